// The levels of the flows: one of each kind is solved by keyboard alone, by the way its own file gives as the solution.
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import type { FlowLevel } from '../../../web/src/exercises/flow/flow-levels-view.ts';
import { fromDuration, toDuration } from '../../../web/src/labs/flow/duration.ts';
import type { FlowStory } from '../../../web/src/exercises/flow/texts.ts';
import type { Language } from '../../../web/src/ui/text/language.ts';
import { check, codeField, forward, handIn, labResult, stored } from '../exercise.ts';
import { expect, firsts, testOf, turnTo, whole } from '../lab.ts';
import { openForm, set, solve, take, REDRIVE } from '../solvers/flow.ts';
import { expectStopFits, windows } from '../stop-window.ts';
import { displayed, flowTexts, levelsTexts, storiesOf } from '../words.ts';

const path = (relative: string) => fileURLToPath(new URL(relative, import.meta.url));
const json = <T>(relative: string): T => JSON.parse(readFileSync(path(relative), 'utf8')) as T;
const folder = '../../../web/levels/flow';
const levels = readdirSync(path(folder))
  .sort()
  .map((file) => ({ name: file.replace(/^\d+-|\.json$/g, ''), level: json<FlowLevel>(`${folder}/${file}`) }));

const stories = storiesOf<FlowStory>('flow-levels');

// A world runs, and is judged, before anybody does something in it; a choice is not.
function begun(page: Page, language: Language, name: string): Promise<void> {
  const isChoice = levels.find((it) => it.name === name)?.level.kind === 'choose';
  return expect(state(page, language)).toHaveText(isChoice ? levelsTexts[language].notTried : /\d/);
}

const test = testOf('flow-levels', begun);

const state = (page: Page, language: Language = 'en') => page.getByRole('status', { name: levelsTexts[language].state });

const slider = (page: Page) => page.locator('.rate input');

/** One level a kind, and a turn with one number and with many: natively every solution of every level is graded. */
const chosen = firsts(levels, ({ level: { kind, solution } }) => [kind, solution.steps && 'turns', solution.steps?.split('-')[4] && 'numbers']);

test.describe('by keyboard in Thai', () => {
  test.use({ language: 'th' });

  test('each kind of level is solved', async ({ page, opened }) => {
    expect(levels[0]?.level.kind).toBe('run');
    await opened(chosen[0]?.name);
    for (const { name, level } of chosen) {
      await turnTo(page, name);
      await expect(page.getByRole('heading', { level: 2, name: stories.th[name]?.title ?? '' }).first()).toBeVisible();
      await begun(page, 'th', name);
      expect(await stored(page)).not.toContain(`dlq1.${name}.`);
      await solve(page, 'th', name, level);
      await expect(state(page, 'th'), name).toContainText(stories.th[name]?.done ?? '');
      expect(await stored(page)).toContain(`dlq1.${name}.`);
    }
  });
});

test('a wrong way is told why, with what each run has shown, and a solved level is known after a reload', async ({ page, opened }) => {
  await opened('room-to-read');
  await expect(state(page)).toHaveText(levelsTexts.en.goalsMet(2, 3));
  const original = await page.locator('.event-chart .curve').getAttribute('d');
  await set(page, 'w16');
  await check(page);
  await expect(state(page)).toContainText(stories.en['room-to-read']?.wrong['idle'] ?? '');
  await expect(page.locator('.goals li').nth(1)).toContainText('Idle consumers: none (full run: 12)');
  await page.locator('[data-action=reset]').click();
  await expect(page.locator('.goals .met')).toHaveCount(2);
  await solve(page, 'en', 'room-to-read', levels[2]?.level as FlowLevel);
  await expect(state(page)).toContainText(stories.en['room-to-read']?.done ?? '');
  await expect(page.locator('.curve.well')).toHaveCount(1);
  await expect(page.locator('.curve.before')).toHaveAttribute('d', original ?? '');
  for (const part of [state(page), forward(page)]) await expect(part).toBeInViewport({ ratio: 1 });
  await opened('the-storm');
  await expect(page.getByText(levelsTexts.en.solvedOf(1, 9))).toBeVisible();
});

test('a duration needs a unit, in either language', () => {
  const read = (typed: string) => fromDuration(typed, flowTexts.th);
  for (const typed of ['4h', ' 4 Hours ', '4 ชม.', '4ชั่วโมง', '240m', '3.5 h 30 min']) expect(read(typed), typed).toBe('14400000');
  for (const typed of ['', '4', '1.5', '-4h', '4x', 'h', '1h 30', '1,5h', '1e3s']) expect(read(typed), typed).toBe('');
  for (const value of [0, 4, 1500, 90_000, 120_000, 86_400_000]) expect(read(toDuration(value, flowTexts.th))).toBe(String(value));
});

test('a lone dead letter is seen only with a threshold of 0 and a human response time, and nothing runs before Check', async ({ page, opened }) => {
  await opened('somebody-looks');
  const { wrong, done } = stories.en['somebody-looks'] as FlowStory;
  const response = page.locator('[name=response]');
  await set(page, 'x10');
  for (const [typed, shown, text] of [
    ['4', page.getByRole('alert'), flowTexts.en.durationHint],
    ['4h', state(page), wrong['no-alert']],
    ['4 ms', state(page), wrong['no-owner']],
  ] as const) {
    await response.fill(typed);
    await response.press('Enter');
    await expect(shown).toContainText(text ?? typed);
  }
  await set(page, 'x0~xr14400000');
  await whole(page);
  await expect(codeField(page)).toHaveCount(0);
  await check(page);
  await expect(state(page)).toContainText(done);
  await response.fill('20 h');
  await check(page);
  await expect(state(page)).toContainText(wrong['too-late'] ?? done);
});

test.describe('on a phone in Thai', () => {
  test.use({ language: 'th', viewport: windows.phone });

  test('no prefilled action solves an exercise, and a calculated rate does at any selected time', async ({ page, opened }) => {
    const words = flowTexts.th;
    const withActions = levels.filter(({ level }) => level.deeds).toReversed();
    await opened(withActions[0]?.name);
    for (const { name, level } of withActions) {
      await turnTo(page, name);
      await expect(page.getByRole('heading', { level: 2, name: stories.th[name]?.title ?? '' }).first()).toBeVisible();
      await begun(page, 'th', name);
      if (name === REDRIVE) await openForm(page);
      for (const [deed] of level.deeds ?? []) {
        if (level.deeds?.length !== 1) await page.locator('select.deed').selectOption(deed);
        await check(page);
        // Only this action has no number to leave empty.
        if (deed === 'redrive_all') await expect(state(page, 'th')).toContainText(stories.th[name]?.wrong['all-at-once'] ?? '');
        else await expect(page.getByRole('alert')).toContainText(words.refusals.not_a_turn);
      }
      expect(await stored(page)).not.toContain('dlq1.');
    }

    await turnTo(page, 'is-it-mended');
    await expect(page.locator('.chart header')).toContainText(words.stage.dlqDepth);
    await whole(page);
    await page.getByRole('slider', { name: words.time }).fill('0');
    await check(page);
    await whole(page);
    await expect(labResult(page)).toContainText(words.stage.inDlq(await page.locator('[data-count=dead]').innerText()));
    // With motion the bar also has Play.
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await page.getByRole('slider', { name: words.time }).fill('500');
    await expectStopFits(page, true);
    await turnTo(page, REDRIVE);
    await openForm(page);
    await expect(page.locator('dlq-lab-flow-stage')).toHaveCount(0);
    await take(page, 'th', 'r0-800');
    await check(page);
    await expect(state(page, 'th')).toContainText(stories.th['ten-thousand-letters']?.done ?? '');
    await expect(slider(page)).toHaveAttribute('aria-valuetext', displayed('วินาทีละ 13.3'));
    await expect(page.locator('.headline .figure')).toHaveText('0');
    await expect(handIn(page), 'on the path, Practice has the code').toHaveCount(0);
  });
});

test('an invalid field earns no code with its earlier value', async ({ page, opened }) => {
  await opened('somebody-looks');
  for (const [threshold, response, codes] of [['10', '1h', 0], ['0', '99d', 0], ['0', '1h', 1]] as const) {
    await page.locator('[name=alert]').fill(threshold);
    await page.locator('[name=response]').fill(response);
    await check(page);
    await whole(page);
    await expect(codeField(page)).toHaveCount(codes);
  }
});

test('after a redrive of all at once, each release of the slider runs that rate', async ({ page, opened }) => {
  const { wrong, done } = stories.en[REDRIVE] as FlowStory;
  const expectRun = async (rate: string, late: string, harm: string[], redBars: [live: boolean, old: boolean]) => {
    await expect(page.locator('.headline .caption')).toContainText(rate);
    await expect(slider(page)).toHaveAttribute('aria-valuetext', rate);
    await expect(page.locator('.headline .figure')).toHaveText(late);
    await expect(page.locator('.harm')).toHaveText(harm);
    const hasRed = async (plot: string) => (await page.locator(`${plot} .late:visible`).count()) > 0;
    expect([await hasRed('.sent .bars > :first-child'), await hasRed('.plot.dlq')]).toEqual(redBars);
  };
  await opened(REDRIVE);
  await expect(page.locator('.headline .figure')).toHaveText('0');
  await expect(slider(page)).toHaveCount(0);
  await page.locator('[data-cause]').press('Enter');
  await expect(slider(page)).toBeFocused();
  await expectRun('All at once', '6,403', ['↙ 6,403 live orders took over 2 s'], [true, false]);
  await expect(labResult(page)).toContainText('10,000 old orders at once. Behind them, 6,403 live orders were late.');
  await expect(page.locator('.sent .cut')).toHaveText(/^↑ 11,\d{3} in 30 s$/);
  // The queue is first in, first out, so no order is on time between two late ones.
  await expect(page.locator('.sent .bars > :has(.late):has(.live)')).toHaveCount(1);
  await expect(forward(page)).toHaveCount(0);

  await slider(page).fill('9');
  await expect(page.locator('.headline .caption')).toContainText('80 a second');
  await expect(state(page)).toContainText(wrong['all-at-once'] ?? done);
  await slider(page).fill('3');
  await expectRun('10 a second', '1,000', ['1,000 missed the deadline ↓'], [false, true]);
  await expect(state(page)).toContainText(wrong['too-slow'] ?? done);
  expect(await stored(page)).not.toContain('dlq1.');

  for (const rate of [12, 20, 40, 60]) {
    await slider(page).press('ArrowRight');
    await expectRun(`${rate} a second`, '0', [], [false, false]);
    await expect(state(page)).toContainText(rate < 60 ? done : 'Solved. But this rate leaves no headroom');
  }
  expect(await stored(page)).toContain(`dlq1.${REDRIVE}.1.r0-`);
  await expect(forward(page)).toBeVisible();
  await slider(page).press('ArrowRight');
  await expect(page.locator('.headline .figure')).toHaveText('3,677');
  await expect(forward(page)).toHaveCount(0);
  await page.locator('[data-action=reset]').click();
  await page.locator('[data-cause]').click();
  await expect(slider(page)).toHaveAttribute('aria-valuetext', 'All at once');
});

test('the drain exercise counts its goal from the restart, as its title does', async ({ page }) => {
  await page.goto('./flow-levels.html?lang=en#drain-in-an-hour');
  await expect(page.getByText(/Time until first caught up: at most (1 h|60 min)/)).toBeVisible();
});
