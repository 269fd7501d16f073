// Navigation: the five sections, the order of the course, real completion, and stored preferences.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import { pageFile } from '../../../web/src/core/manifest.ts';
import { words as map } from '../../../web/src/site/map/words.en.ts';
import { path } from '../../../web/src/site/path.ts';
import { order, overviews } from '../../../web/src/site/structure.ts';
import { words as course } from '../../../web/src/site/text/course.en.ts';
import { words as glossary } from '../../../web/src/ui/glossary/words.en.ts';
import { texts } from '../../../web/src/ui/text/language.ts';
import { words as navigation } from '../../../web/src/site/text/navigation.en.ts';
import { stopName } from '../../../web/src/site/text/navigation.ts';
import { words as overview } from '../../../web/src/site/text/overview.en.ts';
import storedCodes from '../../stored/completion-codes/1/every-exercise.json' with { type: 'json' };
import { faults } from '../axe.ts';
import { referenceCode } from '../drill-reference.ts';
import { forward } from '../exercise.ts';
import { gradeClass } from '../gradebook.ts';
import { expect, listen, speak, test, turnTo, whole } from '../lab.ts';
import { windows } from '../stop-window.ts';

test.use({ isNew: true });

const DRILL_CODE =
  'dlq1.payments.1.d~u-0~l~b~p~a0~m-1~e11431-0~r-20-20-1~t~r-22-20-1~t2~e12231-0~r-20-20-1~t~r-7-20-1~t~e12511-0~r-20-20-1~t~r-20-20-1~t~z12513-1~z12521-0~k12531~h-0~e14331-0~r-20-20-1~t~r-96-20-1~t5~z14332-1.7.yflyNQo';

const link = (page: Page, name: string) => page.getByRole('link', { name, exact: true });
const openMenu = (page: Page) => page.locator('[data-action=menu]').click();
const resume = (page: Page) => page.locator('.summary .primary');

test('Learn lists the path with its minutes, and links to every lab that is not on it', async ({ page }) => {
  await page.goto('./learn.html#idempotency');
  await expect(page.getByText(map.leads.idempotency)).toBeInViewport();
  for (const [part, stops] of Object.entries(path)) {
    await expect(page.locator(`#${part} .path .name`)).toHaveText(stops.map(({ id }) => stopName(id, 'en')));
    await expect(page.locator(`#${part} hgroup`)).toContainText(overview.minutes(stops.reduce((sum, { minutes }) => sum + minutes, 0)));
  }
  for (const fold of await page.getByRole('button', { name: map.deeper }).all()) await fold.click();
  for (const lab of order.slice(1, -1)) await expect(page.locator(`main a[href^="./${pageFile(lab)}"]`).first()).toBeVisible();
  for (const name of ['Triage cases', overview.coding.code.name, 'Dead-letter triage']) await expect(link(page, name)).toBeVisible();
  await link(page, map.summary).first().click();
  await expect(page.getByRole('heading', { name: navigation.parts.dlq.title })).toBeFocused();
  await expect(page.locator('main')).not.toContainText(/\p{Script=Thai}/u);
  await page.goBack();
  await expect(page.locator('.path')).toHaveCount(6);
});

test('a stop on the same page opens at its top, and Back, Previous and a reload keep the position', async ({ page }) => {
  const expectStop = async (entry: string) => {
    await expect(page.locator('select.picker')).toHaveValue(entry);
    await whole(page);
  };
  // The simulator is tall enough to scroll, and finishes no stop.
  await page.goto('./flow.html#1.flow....hot-key~1~b1~r2400~k200~ks2~w8~ss1~q8/v3~until600000~whole~simulator');
  await whole(page);
  await page.locator('.stop > .picture').evaluate((picture) => picture.scrollTo(0, picture.scrollHeight));
  await expect(page.locator('.stop > .picture')).not.toHaveJSProperty('scrollTop', 0);
  await openMenu(page);
  await page.locator('.pager [rel=next]').click();
  await expectStop('poison');
  await expect(page.locator('.stop > .picture')).toHaveJSProperty('scrollTop', 0);
  await page.goBack();
  await expectStop('hot-key');
  await page.goForward();
  await expectStop('poison');
  await page.reload();
  await openMenu(page);
  await page.locator('.pager [rel=prev]').click();
  await expectStop('hot-key');
  await openMenu(page);
  await link(page, 'Learn').click();
  await expect(resume(page)).toHaveAttribute('href', './flow.html#hot-key');
  // Skipping finishes nothing.
  await whole(page);
  await expect(page.locator('.path .done')).toHaveCount(0);
});

test('Continue follows the learner, but not to the home page, a glossary link or optional practice', async ({ page }) => {
  const visit = async (address: string) => {
    await page.goto(address);
    await expect(page.locator('nav.pager')).toBeAttached();
  };
  for (const address of ['./refund.html', './', './delivery.html#1.delivery.s3...at-least-once', './pattern-exercises.html', './cases.html']) await visit(address);
  await expect(page.locator('nav.pager')).toHaveText(`${navigation.backToCourse} ${stopName('refund', 'en')}`);
  await page.locator('[data-action=redrive]').click();
  await expect(page.locator('.lesson')).toBeVisible();
  await openMenu(page);
  await link(page, 'Learn').click();
  await expect(resume(page)).toHaveAttribute('href', './refund.html');
  // Practice returns to the exercise that was skipped, wherever the learner is.
  await page.evaluate((codes) => localStorage.setItem('dlq-lab-levels', codes), storedCodes.levels.slice(1).join('\n'));
  await link(page, 'Practice').click();
  await expect(resume(page)).toHaveAttribute('href', /^\.\/levels\.html#/);
  await expect(page.locator('#cases .badge')).toHaveText(['0 of 8 solved', '1 reviewed']);
  await expect(page.locator('#cases .reviewed')).toHaveAccessibleName(/Reviewed$/);
  await expect(page.locator('#cases .done')).toHaveCount(0);
});

test('every stored position of an earlier version resumes on the path, which counts only its own exercises', async ({ page }) => {
  const store = (entries: Record<string, string>) =>
    page.evaluate((entries) => {
      Object.assign(localStorage, entries);
      dispatchEvent(new StorageEvent('storage'));
    }, entries);
  await page.goto('./learn.html');
  await whole(page);
  const kept = 'refund pattern-exercises handlers flow flow-levels periodic timers clocks workflow end';
  const first = 'first-incident-v2';
  const removed = { 'dlq-recap': 'refund', 'idempotency-recap': 'flow', 'useful-age': 'lag-in-time', 'drain-in-an-hour': 'lag-in-time', 'schedule-levels': 'payments-v2', 'streams-recap': 'payments-v2' };
  const moved = { ...removed, lesson: first, delivery: 'handlers', levels: first, cases: first, code: first, incident: first, agent: 'expired-keys', payments: 'payments-v2', 'crash-levels': 'handlers', tour: 'lifecycle' };
  for (const [last, stop] of [...kept.split(' ').map((id) => [id, id]), ...Object.entries(moved)]) {
    await store({ 'dlq-lab-code-passes-v1': 'agent-tool.python=own', 'dlq-lab-course-v1': `last=${last}&page.second-reader=1&page.hot-key=1` });
    await expect(resume(page)).toHaveText(`Continue: ${stopName(stop as string, 'en')}`);
  }
  await expect(resume(page)).toHaveAttribute('href', './#story-continue');
  // Codes and visits, but no position.
  await store({ 'dlq-lab-code-passes-v1': '', 'dlq-lab-course-v1': 'page.refund=1&page.check=1&page.handlers=1', 'dlq-lab-levels': storedCodes.levels.join('\n') });
  await expect(resume(page)).toHaveAttribute('href', './code.html#idempotency-key');
  await expect(page.locator('.path .done .name')).toHaveText([stopName('lesson', 'en'), stopName('refund', 'en')]);
});

test('Continue from the earlier order opens an unfinished stop that has moved before the position', async ({ page }) => {
  for (const [stored, stop, passes = 'agent-tool.python=own'] of [
    ['last=retry-storm', 'second-reader'],
    ['last=retry-storm&decision.queue-or-log=1', 'hot-key'],
    ['last=exactly-once', 'second-reader'],
    ['last=clocks', 'clocks'],
    ['last=clocks', 'clocks', ''],
    ['v=3&last=lesson', 'first-incident-v2'],
    ['v=3&last=delivery', 'delivery', 'idempotency-key.python=own'],
    ['v=3&last=agent-v2', 'agent-v2'],
    ['v=4&last=lesson', 'lesson'],
    ['v=3&last=retry-storm', 'retry-storm'],
  ] as const) {
    for (const address of ['./', './learn.html']) {
      // This file has the site's storage, and no script that would write to it.
      await page.goto('./icon.svg');
      await page.evaluate((entries) => void Object.assign(localStorage, entries), { 'dlq-lab-course-v1': stored, 'dlq-lab-code-passes-v1': passes });
      await page.goto(address);
      await whole(page);
      await expect(resume(page).or(forward(page))).toHaveText(`Continue: ${stopName(stop, 'en')}`);
    }
  }
});

test('passes of the earlier drills count on Practice, and finish no stop', async ({ page }) => {
  const earlier = await Promise.all(['first-incident-1', 'payments-7', 'agent-3'].map(referenceCode));
  await page.goto('./tools.html');
  await page.evaluate((entries) => void Object.assign(localStorage, entries), {
    'dlq-lab-course-v1': 'page.incident=1&page.agent=1&page.payments=1&last=agent',
    'dlq-lab-incident': earlier.join('\n'),
    'dlq-lab-incident-v2': await referenceCode('expired-keys-7'),
  });
  await link(page, 'Learn').click();
  await expect(page.locator('.path .done .name')).toHaveText([stopName('expired-keys', 'en')]);
  await expect(resume(page)).toHaveAttribute('href', './code.html#agent-tool');
  await link(page, 'Practice').click();
  await page.locator('#incident summary', { hasText: '3 of 3 solved' }).click();
  await page.locator('#incident a').first().click();
  await expect(page.locator('select.picker')).toHaveValue('first-incident');
  await expect(page.locator('nav.pager')).toContainText(navigation.backToCourse);
});

test('the home page offers Continue only to a returning learner', async ({ page }) => {
  const offer = page.locator('[data-forward]', { hasText: /^Continue/ });
  for (const address of ['./', './refund.html']) {
    await page.goto(address);
    await whole(page);
    await expect(offer).toHaveCount(0);
  }
  await page.goto('./');
  await expect(offer).toHaveText(`Continue: ${stopName('refund', 'en')}`);
  await offer.click();
  await expect(page).toHaveURL(/refund\.html/);
});

test('on a phone, Undo is behind one button, whose sheet closes after a press and on Escape', async ({ page }) => {
  await page.setViewportSize(windows.phone);
  await page.goto('./');
  await whole(page);
  const [more, undo] = [page.locator('[data-action=more]'), page.locator('[data-action=undo]')];
  await forward(page).click();
  await expect(page.locator('.state.current .name')).toHaveText('QUARANTINED');
  await expect(undo).toBeHidden();
  await more.click();
  await undo.click();
  await expect(page.locator('.state.current .name')).toHaveText('READY');
  await expect(undo).toBeHidden();
  await more.press('Enter');
  await undo.press('Escape');
  await expect(undo).toBeHidden();
  await expect(more).toBeFocused();
});

test('below 340 px of height a stop scrolls as a whole', async ({ page }) => {
  await page.setViewportSize({ width: 640, height: 300 });
  await page.goto('./');
  await forward(page).click();
  expect(await page.evaluate(() => scrollY)).toBeGreaterThan(0);
});

test('the checklist follows other tabs, survives a reload, and is copied and downloaded as Markdown', async ({ page, context }) => {
  const words = course.checklist;
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const other = await context.newPage();
  for (const tab of [page, other]) await tab.goto('./learn.html#checklist');
  await other.getByLabel(words.rows.dead).fill('on call');
  await expect(page.getByLabel(words.rows.dead)).toHaveValue('on call');
  await other.close();
  await page.getByLabel(words.rows.age).fill('<ledger> is\nnever dropped');
  await page.reload();
  await expect(page.locator('.summary').getByRole('status')).toHaveText('2 of 14 answered');
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: words.download }).click()]);
  const markdown = readFileSync(await file.path(), 'utf8');
  expect(markdown).toContain(`- [ ] ${words.rows.age}\n  - ${words.answer}: \\<ledger> is never dropped\n`);
  expect(markdown).toContain(`- [ ] ${words.rows.idempotent}`);
  for (const [row, scenario] of [[words.rows.choice, 'second-reader'], [words.rows.age, 'useful-age']] as const) {
    const href = `./flow.html#${scenario}`;
    await expect(page.getByRole('listitem').filter({ hasText: row }).getByRole('link')).toHaveAttribute('href', href);
    expect(markdown).toContain(`(${new URL(href, page.url())})`);
  }
  await page.getByRole('button', { name: words.copy }).click();
  await expect(page.locator('.summary').getByRole('status')).toHaveText(words.copied);
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(markdown);
});

test('the checklist warns while its answers cannot be stored, and keeps them', async ({ page }) => {
  const { rows } = course.checklist;
  await page.goto('./learn.html#checklist');
  await page.evaluate(() => {
    for (let size = 2 ** 23; size >= 1; size /= 2) {
      try {
        localStorage.setItem(`filler-${size}`, 'x'.repeat(size));
      } catch {
        // A smaller entry may still fit.
      }
    }
  });
  await page.getByLabel(rows.choice).fill('a log, for replay');
  await expect(page.locator('.unsaved p')).toHaveText([texts.en.unsaved.notSaved, texts.en.unsaved.copyDraft]);
  await expect(page.locator('.unsaved')).toBeInViewport();
  await page.evaluate(() => localStorage.clear());
  await page.getByLabel(rows.dead).fill('on call');
  await expect(page.locator('.unsaved')).toHaveCount(0);
  await page.reload();
  await expect(page.getByLabel(rows.choice)).toHaveValue('a log, for replay');
});

test('every glossary term links to a state that its lab accepts', async ({ page }) => {
  test.slow();
  await page.goto('./learn.html#glossary');
  const links = page.locator('dt a');
  await expect(links).toHaveText(Object.values(glossary).map(({ name }) => name));
  for (const address of new Set(await links.evaluateAll((all: HTMLAnchorElement[]) => all.map(({ href }) => href)))) {
    await page.goto(address);
    await whole(page);
    await expect(page.getByRole('alert').filter({ hasText: /\S/ }), address).toHaveCount(0);
  }
});

test('a case of the main lab opens without a request, and Back returns to the same state', async ({ lab, page }) => {
  await lab.press('receive_cycle');
  await expect(page).toHaveURL(/lifecycle\.c/);
  await turnTo(page, 'story4');
  await expect(page.locator('select.picker')).toHaveValue('story4');
  await page.goBack();
  await expect(page.locator('select.picker')).toHaveValue('story');
  await lab.expectState('QUARANTINED');
});

test('Practice counts only codes that verify, continues at the first unsolved exercise, and follows other tabs', async ({ page, context }) => {
  await page.goto('./practice.html#incident');
  const sizes = { drills: 5, incident: 3, levels: 13, 'walls-levels': 3, 'crash-levels': 12, 'pattern-exercises': 4, 'flow-levels': 9, 'schedule-levels': 8, code: 1, handlers: 8 };
  for (const [id, size] of Object.entries(sizes)) await expect(page.locator(`#${id}`).getByRole('listitem')).toHaveCount(size);
  await expect(page.getByText('0 of 13 solved')).toBeVisible();
  const other = await context.newPage();
  await other.goto('./tools.html');
  const codes = storedCodes.levels.map((code) => code.replace('way-back.1.s1-2', 'way-back.1.s1'));
  await other.evaluate((codes) => localStorage.setItem('dlq-lab-levels', codes), codes.join('\n'));
  await expect(page.getByText('12 of 13 solved')).toBeVisible();
  await expect(page.locator('a[href$="#hold-is-right"]')).toHaveAccessibleName(/^Solved/);
  await other.evaluate((code) => localStorage.setItem('dlq-lab-incident', code), DRILL_CODE);
  await expect(page.locator('#incident')).toContainText('1 of 3 solved');
  await expect(page.locator('#drills .done')).toHaveCount(0);
  await expect(page.locator('a[href$="#payments"]')).toHaveAccessibleName(/^Solved/);
  await page.getByRole('link', { name: /^Continue/ }).click();
  await expect(page).toHaveURL(/levels\.html#way-back$/);
});

test('Teach grades a class in every exercise set, exports it as text, and writes drill links', async ({ page }) => {
  // Teach offers the earlier drills to whoever has opened one.
  await page.goto('./incident.html#agent');
  await whole(page);
  const heard = listen(page);
  await page.goto('./teach.html');
  await whole(page);
  await gradeClass(page, DRILL_CODE);
  heard.isLoaded = true;
  await expect(page.getByRole('textbox', { name: overview.drills.ownLink })).toHaveValue(/incident\.html#payments-v2$/);
  await page.getByRole('combobox', { name: overview.drills.drill, exact: true }).selectOption('agent');
  await page.getByRole('textbox', { name: overview.drills.variant }).fill('01x2');
  await expect(page.getByRole('textbox', { name: overview.drills.sameLink })).toHaveValue(/incident\.html#agent-12$/);
  await expect(link(page, 'Download SCORM 1.2')).toHaveAttribute('href', './dlq-lab-scorm-levels-1.2.zip');
  await page.getByRole('combobox', { name: 'SCORM version' }).selectOption('2004');
  for (const set of ['code', 'incident-v2']) {
    await page.locator('#scorm').getByRole('combobox', { name: 'Exercise set' }).selectOption(set);
    await expect(link(page, 'Download SCORM 2004')).toHaveAttribute('href', `./dlq-lab-scorm-${set}-2004.zip`);
  }
  await expect(page.locator('#scorm option[value=incident], #scorm option[value=""]')).toHaveCount(0);
  await expect(link(page, 'Download the whole course')).toHaveAttribute('href', './dlq-lab-course.html');
  heard.check();
});

test('Teach reports a verifier that cannot load, and keeps the input', async ({ page }) => {
  await page.route('**/*.wasm', (route) => route.abort());
  await page.goto('./teach.html');
  const field = page.getByRole('textbox', { name: gradebook.field });
  await field.fill('a code');
  await page.getByRole('button', { name: gradebook.grade, exact: true }).click();
  await expect(page.getByRole('alert')).toContainText('could not be verified');
  await expect(field).toHaveValue('a code');
});

test('language and theme chosen in the lesson are remembered, and only a valid address overrides them', { tag: '@gate' }, async ({ page }) => {
  const root = page.locator('html');
  await page.goto('./course.en.html');
  await openMenu(page);
  await page.getByRole('combobox', { name: texts.en.chrome.theme }).selectOption('dark');
  await speak(page, 'th');
  await expect(page).toHaveURL(/course\.html/);
  expect(await page.evaluate(() => localStorage.getItem('dlq-lab-preferences'))).toBe('v=1&theme=dark&lang=th');
  await page.goto('./refund.html?lang=%3Cscript%3E&theme=loud');
  await expect(root).toHaveAttribute('lang', 'th');
  await expect(page.locator('dlq-lab')).toHaveCSS('color-scheme', 'dark');
  await page.goto('./tools.html?lang=en');
  await expect(root).toHaveAttribute('lang', 'en');
  await speak(page, 'th');
  await page.reload();
  await expect(link(page, 'เครื่องมือ')).toBeVisible();
});

test('without storage, the config checker is two key presses away and the theme goes along', async ({ page }) => {
  await page.addInitScript("Object.defineProperty(window, 'localStorage', { get() { throw new DOMException('denied', 'SecurityError'); } })");
  await page.goto('./practice.html');
  await page.getByRole('combobox', { name: texts.en.chrome.theme }).selectOption('dark');
  await link(page, 'Learn').press('Enter');
  await expect(link(page, map.start)).toHaveAttribute('href', './?theme=dark');
  await link(page, 'Tools').press('Enter');
  await link(page, 'Queue config checker').press('Enter');
  await expect(page).toHaveURL(/settings\.html\?theme=dark/);
  await expect(link(page, 'Tools')).toHaveAttribute('aria-current', 'true');
});

test('the overview pages are accessible and fit 320 px', async ({ page }) => {
  await page.setViewportSize({ width: 320, height: 700 });
  for (const name of [...overviews.map((it) => `${it}.html`), 'learn.html#dlq-recap', 'learn.html#end', 'practice.html#codes']) {
    await page.goto(`./${name}`);
    await whole(page);
    for (const language of ['en', 'th'] as const) {
      await speak(page, language);
      await page.emulateMedia({ colorScheme: language === 'en' ? 'dark' : 'light' });
      expect(await page.evaluate(() => (document.querySelector('.picture, .split-body') ?? document.documentElement).scrollWidth), name).toBe(320);
      expect(await faults(page), name).toEqual([]);
    }
  }
});
