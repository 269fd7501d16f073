// The SCORM package of each exercise set in the scorm-again runtime: its score, a failed save, and its language.
import AxeBuilder from '@axe-core/playwright';
import type { Frame } from '@playwright/test';
import { folders } from '../../../web/build/labs.ts';
import { words as editing } from '../../../web/src/labs/code/editing/words.en.ts';
import { words as codeWords } from '../../../web/src/labs/code/words.en.ts';
import { words as casesEn } from '../../../web/src/labs/triage-cases/words.en.ts';
import { words as casesTh } from '../../../web/src/labs/triage-cases/words.th.ts';
import { packagedSets } from '../../../web/src/site/scorm/sets.ts';
import { scormWords } from '../../../web/src/site/scorm/texts.ts';
import storedCodes from '../../stored/completion-codes/1/every-exercise.json' with { type: 'json' };
import { checkInPage, solutionOf } from '../code-driver.ts';
import { referenceCode } from '../drill-reference.ts';
import { expect, test } from '../elsewhere.ts';
import { completionCodes, solveFirstContact } from '../exercise.ts';
import { whole } from '../lab.ts';
import { recordIn, serveCourse, versions } from '../lms.ts';
import { passQuiz } from '../quiz-player.ts';
import { windows } from '../stop-window.ts';

const words = scormWords.en;

/** One solved exercise of each set. */
const stored = {
  ...storedCodes,
  'pattern-exercises': ['dlq1.rebalance-batch.1.s2~r.rebalance_after-batch_idempotent-handler.4KaQFW8'],
  incident: [
    'dlq1.payments.1.d~u-0~l~b~p~a0~m-1~e11431-0~r-20-20-1~t~r-22-20-1~t2~e12231-0~r-20-20-1~t~r-7-20-1~t~e12511-0~r-20-20-1~t~r-20-20-1~t~z12513-1~z12521-0~k12531~h-0~e14331-0~r-20-20-1~t~r-96-20-1~t5~z14332-1.7.yflyNQo',
  ],
  code: ['dlqs1.inbox.py.own'],
  cases: [],
};

/** The exercises that are solved in the page. */
const PLAYED: Record<string, string> = { cases: 'consumer-upgrade', 'incident-v2': 'first-incident-v2' };

const UNKNOWN = ['dlq2.first-contact.of-a-later-version', 'dlq1.custom-email-1a2b.1.c..AAAAAAA', 'dlqs1.later-task.py.own'];

for (const scorm of versions) {
  test(`SCORM ${scorm.version}: each set's package scores without parameters, and keeps unknown codes`, async ({ page, elsewhere }) => {
    const own: Record<string, string[]> = { ...stored, 'incident-v2': [await referenceCode('missing-row-1')] };
    const otherSets: Record<string, string> = { levels: 'incident', incident: 'incident-v2', 'incident-v2': 'incident' };
    expect([folders.incident.levels, folders['incident-v2'].levels]).toEqual([3, 5]);
    for (const set of packagedSets) {
      const launch = await serveCourse(page, elsewhere, scorm, set);
      const earlier = (own[set] ?? []).slice(0, 1);
      const others = [...(own[otherSets[set] ?? ''] ?? completionCodes.slice(0, 1)), ...UNKNOWN];
      const sco = await launch('learner-a', [...earlier, ...others].join('\n'));
      if (set === 'cases') {
        await sco.locator('dlq-lab').evaluate((lab) => lab.setAttribute('start', 'consumer-upgrade'));
        await sco.locator('[data-action=redrive]').press('Enter');
      }
      if (set === 'incident-v2') await passQuiz(sco);
      const total = set === 'code' ? 7 : (folders[set].levels ?? 0);
      const played = PLAYED[set];
      const solved = played ? [expect.stringMatching(`^dlq1\\.${played}\\.`)] : [];
      const count = earlier.length + solved.length;
      await expect.poll(() => recordIn(page), set).toMatchObject(scorm.grade(Math.round((100 * count) / total)));
      expect((await recordIn(page)).suspend_data.split('\n'), set).toEqual([...earlier, ...solved, ...others]);
      await expect(sco.locator('a[href], [data-action=share], .warning'), set).toHaveCount(0);
    }
    expect(elsewhere.said.filter((line) => !line.includes('GL Driver Message'))).toEqual([]);
  });

  test(`SCORM ${scorm.version}: on a phone, every drill is passed by its questions, and raises the score`, async ({ page, elsewhere }) => {
    await page.setViewportSize(windows.phone);
    const sco = await (await serveCourse(page, elsewhere, scorm, 'incident-v2'))('learner-a', '');
    const drills = ['first-incident-v2', 'missing-row', 'payments-v2', 'expired-keys', 'agent-v2'];
    for (const [index, drill] of drills.entries()) {
      await sco.locator('dlq-lab').evaluate((lab, start) => lab.setAttribute('start', start), drill);
      await expect(sco.locator('[data-action=start]')).toBeVisible();
      await passQuiz(sco);
      await expect.poll(() => recordIn(page), drill).toMatchObject(scorm.grade(20 * (index + 1)));
    }
    const codes: string[] = (await recordIn(page)).suspend_data.split('\n');
    expect(codes.map((code) => code.split('.')[1]).sort()).toEqual(drills.toSorted());
  });

  test(`SCORM ${scorm.version}: a failed save shows the codes until a retry succeeds, and Thai is remembered`, async ({
    page,
    elsewhere,
  }) => {
    const launch = await serveCourse(page, elsewhere, scorm, 'levels');
    const sco = await launch('learner-a', '', { parameters: '?lab=crash-levels' });
    await page.evaluate(`commit = lms.${scorm.prefix}Commit; lms.${scorm.prefix}Commit = () => 'false'; undefined`);
    await solveFirstContact(sco);
    await expect(sco.getByRole('alert')).toHaveText(`${words.unsaved} ${words.keepCodes}`);
    await expect(sco.getByRole('alert')).toBeInViewport();
    await expect(sco.getByRole('textbox', { name: words.codes })).toHaveValue(completionCodes[0] ?? '');
    await expect(sco.getByText(words.saved)).toHaveCount(0);
    if (scorm.version === '1.2') expect((await new AxeBuilder({ page }).include(['iframe', '.notices']).analyze()).violations).toEqual([]);
    await page.evaluate(`lms.${scorm.prefix}Commit = commit; undefined`);
    await expect(sco.getByText(words.saved)).toBeVisible();
    await expect(sco.getByRole('alert')).toHaveCount(0);

    await sco.locator('.language select').selectOption('th');
    await expect(sco.getByText(scormWords.th.saved)).toBeVisible();
    expect(await recordIn(page)).toMatchObject(scorm.language('th'));
    await expect((await launch('learner-a', '', { record: scorm.language('en') })).locator('html')).toHaveAttribute('lang', 'th');
  });
}

const [scorm12] = versions as [(typeof versions)[number]];

test.describe('in a Thai browser', () => {
  test.use({ locale: 'th-TH' });

  test('a package is in Thai, unless the platform prefers English', async ({ page, elsewhere }) => {
    const launch = await serveCourse(page, elsewhere, scorm12);
    await expect((await launch('learner-a')).locator('.language select')).toHaveValue('th');
    await expect((await launch('learner-a', '', { record: scorm12.language('English') })).locator('.language select')).toHaveValue('en');
  });
});

test('work that the platform lacks is offered, nothing is called saved offline, and no name is asked for', async ({ page, elsewhere }) => {
  const launch = await serveCourse(page, elsewhere, scorm12, 'levels');
  await solveFirstContact(await launch('learner-a'));
  await expect((await launch('learner-b')).locator('.offer')).toHaveCount(0);
  const sco = await launch('learner-a');
  await expect(sco.locator('.offer')).toContainText(words.offer.question(1));
  expect((await new AxeBuilder({ page }).include(['iframe', '.notices']).analyze()).violations).toEqual([]);
  await sco.getByRole('button', { name: words.offer.accept }).click();
  await expect.poll(() => recordIn(page)).toMatchObject({ ...scorm12.grade(8), suspend_data: completionCodes[0] });
  await expect(sco.locator('.offer')).toHaveCount(0);
  await sco.locator('.hand-in summary').click();
  await expect(sco.locator('.hand-in input')).toHaveValue(completionCodes[0] ?? '');
  for (const isOffline of [true, false]) {
    await page.context().setOffline(isOffline);
    await expect(sco.getByText(words.saved)).toHaveCount(isOffline ? 0 : 1);
  }
});

test('in Moodle’s player, each DLQ exercise opens with an input in view if it has any', async ({ page, elsewhere }) => {
  const launch = await serveCourse(page, elsewhere, scorm12, 'levels');
  for (const width of [714, 366]) {
    const sco = await launch('learner-a', '', { parameters: '?lang=th' });
    await page.locator('iframe').evaluate((frame, width) => frame.setAttribute('style', `width: ${width}px; height: 666px`), width);
    for (const name of completionCodes.map((code) => code.split('.')[1] ?? '')) {
      await sco.locator('dlq-lab').evaluate((lab, name) => lab.setAttribute('level', name), name);
      await expect(sco.locator('.brief select')).toHaveValue(name);
      await whole(page.frames()[1] as Frame);
      const [first] = await sco
        .locator('.played :is(.gate, .note-form, .prompt) :is(input, select, textarea, button.say)')
        .filter({ visible: true })
        .all();
      const [input, dock] = [await first?.boundingBox(), await sco.locator('.dock').boundingBox()];
      expect(input ? input.y + input.height / 2 : 0, `${name} at ${width}`).toBeLessThan(dock?.y ?? 0);
    }
  }
});

test('the triage package says that every case counts, and calls none optional', async ({ page, elsewhere }) => {
  const launch = await serveCourse(page, elsewhere, scorm12, 'cases');
  const sco = await launch('learner-a');
  await expect(sco.getByText(casesEn.onPlatform.setup(22))).toBeVisible();
  await expect(sco.locator('.picker optgroup')).toHaveCount(0);
  const gates = ['Known effect', '', 'Approval', 'Quarantined', '', 'Remediation', 'Known effect', 'Age'];
  for (const [index, gate] of gates.entries()) {
    if (index > 0) await sco.locator('[data-forward]').press('Enter');
    await sco.locator(`[data-action=${gate ? 'hold' : 'redrive'}]`).press('Enter');
    if (gate) await sco.locator('.which-gate').getByRole('button', { name: gate }).press('Enter');
    await expect(sco.locator('.dock')).toContainText(casesEn.earned);
  }
  expect(await recordIn(page)).toMatchObject(scorm12.grade(36));
  for (const [language, { onPlatform, coreFinished }] of Object.entries({ en: casesEn, th: casesTh })) {
    await sco.locator('.language select').selectOption(language);
    await expect(sco.locator('.dock')).toContainText(onPlatform.coreFinished(22));
    await expect(sco.locator('.dock')).not.toContainText(coreFinished);
  }
});

test('the coding package checks Python, and scores only passes without the solution', async ({ page, elsewhere }) => {
  const launch = await serveCourse(page, elsewhere, scorm12, 'code');
  // A pass from an earlier attempt, which the platform no longer has.
  await page.addInitScript(() => localStorage.setItem('dlq-lab-code-passes-v1:learner-a', 'no-keys.python=own'));
  const sco = await launch('learner-a', 'dlqs1.inbox.js.seen');
  await expect(sco.getByText(words.selfReported)).toBeVisible();
  expect(await recordIn(page)).toMatchObject(scorm12.unscored);
  await sco.getByRole('radio', { name: 'Python' }).press(' ');
  for (const [task, kind] of [
    ['inbox', 'after-solution'],
    ['ack-order', 'own'],
  ] as const) {
    await sco.locator('dlq-lab').evaluate((lab, task) => lab.setAttribute('start', task), task);
    await expect(sco.locator('.picker :checked')).toContainText(codeWords.tasks[task].title);
    expect(await page.frames()[1]?.evaluate(checkInPage, solutionOf(task, 'python'))).toMatchObject({ verdict: 'passed' });
    await expect(sco.getByText(editing.onPlatform.recorded[kind])).toBeVisible();
  }
  const suspend_data = 'dlqs1.inbox.js.seen\ndlqs1.inbox.py.seen\ndlqs1.ack-order.py.own';
  expect(await recordIn(page)).toMatchObject({ ...scorm12.grade(14), suspend_data });
});
