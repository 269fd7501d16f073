// The levels of the crash points: one of each kind is solved by keyboard alone, by the way its own file gives as the solution.
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Locator, Page } from '@playwright/test';
import type { CrashLevel } from '../../../web/src/exercises/crash/crash-levels-view.ts';
import type { CrashStory } from '../../../web/src/exercises/crash/texts.ts';
import { words as crashWords } from '../../../web/src/exercises/crash/words.en.ts';
import type { Language } from '../../../web/src/ui/text/language.ts';
import { en } from '../../../web/src/ui/text/en.ts';
import { th } from '../../../web/src/ui/text/th.ts';
import { codeField, due, feedback, forward, openHandIn } from '../exercise.ts';
import { expect, firsts, testOf, turnTo } from '../lab.ts';
import { expectStopFits, windows } from '../stop-window.ts';
import { deliveryTexts, levelsTexts, storiesOf } from '../words.ts';

const path = (relative: string) => fileURLToPath(new URL(relative, import.meta.url));
const json = <T>(relative: string): T => JSON.parse(readFileSync(path(relative), 'utf8')) as T;
const folder = '../../../web/levels/crash';
const levels = readdirSync(path(folder))
  .sort()
  .map((file) => ({ name: file.replace(/^\d+-|\.json$/g, ''), level: json<CrashLevel>(`${folder}/${file}`) }));

const stories = storiesOf<CrashStory>('crash-levels');

const test = testOf('crash-levels');

async function key(page: Page, target: Locator, key: string): Promise<void> {
  await target.focus();
  await page.keyboard.press(key);
}

/** Down, in a list that is closed or of radios, to a place counted from 0. */
async function down(page: Page, target: Locator, place: number): Promise<void> {
  await target.focus();
  await page.keyboard.press('Home');
  for (let at = 0; at < place; at++) await page.keyboard.press('ArrowDown');
}

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function run(page: Page, language: Language, { solution, strategies }: CrashLevel): Promise<void> {
  const words = deliveryTexts[language];
  const { steps = '', said = '' } = solution;
  const place = Object.keys(words.strategies).filter((name) => strategies.includes(name)).indexOf(said);
  if (strategies.length > 1) await down(page, page.getByRole('combobox', { name: words.strategy }), place);
  const { actions, decision } = { en, th }[language];
  const names: Record<string, string> = { s: actions.step, x: decision.crashHere, f: words.forget, o: words.swap, r: words.repeat(1), d: words.redrive(1) };
  for (const step of steps.split('~')) {
    const [, letter = '', count = ''] = /^(\w)(\d*)$/.exec(step) ?? [];
    const times = letter === 's' ? Number(count || 1) : 1;
    for (let done = 0; done < times; done++) await key(page, button(page, names[letter] ?? ''), 'Enter');
  }
}

/** From its own steps to an order: what is missing is added, then each is taken to its place in the picture. */
async function arrange(page: Page, language: Language, order: string): Promise<void> {
  const words = deliveryTexts[language];
  const letters = { f: 'fetch', b: 'begin', r: 'record', a: 'apply', c: 'commit', k: 'acknowledge' } as const;
  const wanted = [...order].map((letter) => words.column[letters[letter as keyof typeof letters]]);
  const steps = page.locator('.columns li');
  const lies = async () => (await steps.allInnerTexts()).map((name) => name.trim());
  const missing = wanted.filter((name) => ![words.column.fetch, words.column.apply, words.column.acknowledge].includes(name));
  for (const name of missing) await key(page, button(page, `+ ${name}`), 'Enter');
  for (const [place, name] of wanted.entries()) {
    const step = steps.getByRole('button', { name, exact: true });
    if (place > 0) await step.focus();
    // The focus goes along with the step.
    for (let at = (await lies()).indexOf(name); at > place; at--) {
      await page.keyboard.press('ArrowLeft');
      await expect(step).toBeFocused();
    }
  }
  expect(await lies()).toEqual(wanted);
}

async function mend(page: Page, language: Language, { solution, strategies, reasons, order }: CrashLevel): Promise<void> {
  const [said = '', reason = ''] = (solution.said ?? '').split('~');
  if (order) await arrange(page, language, said.split('_')[1] ?? '');
  else await down(page, page.locator('.choosing select').first(), strategies.indexOf(said));
  if (reasons) await down(page, page.locator('.choosing select').last(), reasons.indexOf(reason) + 1);
  await key(page, page.locator('[data-action=check]'), 'Enter');
}

/** One level a kind, and each control once: natively every solution of every level is graded. */
const chosen = firsts(levels, ({ level: { kind, order, reasons, solution } }) => [
  kind,
  order && 'order',
  reasons && 'reasons',
  ...(solution.steps ?? '').split('~').map((step) => step.charAt(0)),
]);

test.describe('by keyboard in Thai', () => {
  test.use({ language: 'th' });

  test('each kind of level is solved', async ({ page, opened }) => {
    await opened();
    for (const { name, level } of chosen) {
      await turnTo(page, name);
      await expect(page.getByRole('heading', { level: 2, name: stories.th[name]?.title ?? '' }).first()).toBeVisible();
      const code = codeField(page);
      await expect(code).toHaveCount(0);
      await (level.kind === 'run' ? run(page, 'th', level) : mend(page, 'th', level));
      await expect(page.getByRole('status', { name: levelsTexts.th.state }), name).toContainText(stories.th[name]?.done ?? '');
      for (const part of ['.dock', '.stage, .sequence']) await expect(page.locator(part), name).toBeInViewport({ ratio: 0.99 });
      await expect(code).toHaveValue(new RegExp(`^dlq1\\.${name}\\.`));
    }
  });
});

test('a wrong way is told why and played, going back leads out of it, and a solved level is known after a reload', async ({ page, opened }) => {
  await opened('outside-call');
  const words = deliveryTexts.en;
  const state = page.getByRole('status', { name: levelsTexts.en.state });
  await test.step('a consumer that is not right shows the shortest run to each bad end', async () => {
    await expect(forward(page)).toHaveCount(0);
    await expect(due(page)).toHaveText(crashWords.noReason);
    await page.locator('.choosing select').last().selectOption({ index: 1 });
    await page.locator('[data-action=check]').click();
    await expect(state).toContainText(stories.en['outside-call']?.wrong['doubled'] ?? '');
    await expect(page.getByRole('region', { name: words.strategies['call-then-commit'] })).toContainText(words.ending.paid_twice);
    // Another choice waits to be tried.
    await page.getByRole('combobox', { name: words.strategy }).selectOption('commit-then-call');
    await expect(state).toHaveText(levelsTexts.en.notTried);
    await expect(page.locator('.dock .held')).toBeHidden();
    await page.locator('[data-action=check]').click();
    await expect(state).toContainText(stories.en['outside-call']?.wrong['lost'] ?? '');
    await opened('outside-call');
    await expect(page.getByRole('combobox', { name: words.strategy })).toHaveValue('commit-then-call');
    await expect(state).toContainText(stories.en['outside-call']?.wrong['lost'] ?? '');
  });
  await button(page, en.actions.reset).click();
  await expect(page.getByRole('combobox', { name: words.strategy })).toHaveValue('call-then-commit');
  await expect(state).toHaveText(levelsTexts.en.notTried);
  await turnTo(page, 'second-time');
  await expect(button(page, en.actions.play)).toBeVisible();
  // No crash point is drawn that Play would pass through.
  await expect(page.getByRole('slider')).toBeHidden();
  await button(page, en.actions.step).click();
  await button(page, en.decision.crashHere).click();
  await button(page, en.actions.play).click();
  await expect(state).toContainText(stories.en['second-time']?.wrong['too-soon'] ?? '');
  await button(page, en.actions.reset).click();
  await expect(state).not.toContainText(stories.en['second-time']?.wrong['too-soon'] ?? '');
  await run(page, 'en', levels[0]?.level as CrashLevel);
  await expect(state).toContainText(stories.en['second-time']?.done ?? '');
  await opened('second-time');
  await expect(state).toContainText(stories.en['second-time']?.done ?? '');
  await expect(page.getByText(levelsTexts.en.solvedOf(1, 12))).toBeVisible();
});

test('on a phone, Skip moves on, and the lab’s controls and the feedback share the panel', async ({ page, opened }) => {
  await page.setViewportSize(windows.phone);
  await opened('second-time');
  await expect(forward(page)).toHaveCount(0);
  await page.locator('[data-action=skip]').click();
  await expect(page.locator('.picker')).toHaveValue('poison-gone');
  await turnTo(page, 'second-time');
  await run(page, 'en', levels[0]?.level as CrashLevel);
  await expect(feedback(page)).toContainText(levelsTexts.en.passed);
  await expect(page.locator('.dock')).toHaveCount(1);
  await expectStopFits(page);
  await expect(codeField(page)).toBeHidden();
  await openHandIn(page);
  await expect(codeField(page)).toBeVisible();
  await forward(page).click();
  await expect(page.locator('.picker')).toHaveValue('poison-gone');
});

test('each message is named in the order of its delivery, with the amounts of the story', async ({ page, opened }) => {
  await opened('order-stays-yours');
  await run(page, 'en', levels.find(({ name }) => name === 'order-stays-yours')?.level as CrashLevel);
  await expect(page.locator('.seq-label', { hasText: 'Deliver' })).toHaveText(['Deliver r2', 'Deliver r1']);
  await expect(page.locator('.seq-thing[data-kind=record]', { hasText: '฿' })).toHaveText(['฿250', '฿100']);
  expect(stories.en['order-stays-yours']?.story).toMatch(/฿100.*฿250/);
  expect(JSON.stringify(stories)).not.toMatch(/\d\.\d\d (baht|บาท)/);
});

test('the crash that loses the poison message says to play on', async ({ page, opened }) => {
  await opened('poison-gone');
  await page.getByRole('combobox', { name: deliveryTexts.en.strategy }).selectOption('offset-then-dlq');
  for (let step = 0; step < 10; step++) await button(page, en.actions.step).click();
  await button(page, en.decision.crashHere).click();
  await expect(page.locator('dlq-panel')).toContainText(deliveryTexts.en.playOn);
  await button(page, en.actions.play).click();
  await expect(page.locator('.seq-step:has([data-state=missing])')).toContainText('r1 never reaches the DLQ');
});

test('a design that never acknowledges is not called exactly once', async ({ page, opened }) => {
  await opened('two-crashes');
  await page.evaluate(() => sessionStorage.setItem('dlq-lab-attempt-v1', 'exercise=two-crashes&design=at-least-once_fb_&isChecked=true'));
  await opened('two-crashes');
  await expect(page.locator('.dock .banner').first()).toHaveText(crashWords.unfinished);
});
