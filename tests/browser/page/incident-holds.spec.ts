// An incident never closes itself with messages on hold unless the page has said so, and the way back works.
import type { Locator, Page } from '@playwright/test';
import { drills, type Screen } from '../../../web/src/core/types/incident.ts';
import { words } from '../../../web/src/labs/incident/words.en.ts';
import { faults } from '../axe.ts';
import { closingMove, type Move } from '../drill-learners.ts';
import { expect, Lab, testOf } from '../lab.ts';
import { ensureConsole } from '../quiz-player.ts';
import { windows } from '../stop-window.ts';

const test = testOf('incident', ensureConsole);
const action = (page: Page, name: string) => page.locator(`[data-action=${name}]`);

const SEEDS = 120;
/** "Not in report" is on hold, and of the other two groups, only the shipped parcels are undecided. */
const BEFORE_LAST_ARCHIVE = '2.incident.l~p~h1163-0~a1361~m1361-1~e1361-0~r1361-16-20-1~t...missing-row-21';

const heldIn = ({ groups }: Screen): number => groups.reduce((sum, { on_hold }) => sum + on_hold, 0);
const wasHoldWrong = ({ debrief }: Screen): boolean => Boolean(debrief?.findings.some(({ kind }) => kind === 'held_recoverable'));

function leavesLookupUnasked({ before, action }: Move): boolean {
  const held = before.groups.filter(({ key, on_hold }) => on_hold > 0 || (action.type === 'hold' && action.groups.includes(key)));
  return !before.provider.has_lookup_failed && held.some(({ provider }) => provider === null || provider === 'no_row');
}

async function press(page: Page, ...names: string[]): Promise<void> {
  for (const name of names) await action(page, name).click();
}

/** One run for each kind of closing action, with a right hold and with a wrong one. */
async function selfClosings(drill: string): Promise<Move[]> {
  const moves = new Map<string, Move>();
  for (let seed = 1; seed <= SEEDS; seed++) {
    const move = await closingMove(drill, seed);
    const kind = `${move.action.type} ${wasHoldWrong(move.after)}`;
    if (move.action.type !== 'close' && heldIn(move.after) > 0 && !moves.has(kind)) moves.set(kind, move);
  }
  return [...moves.values()];
}

/** Goes as far as the press that closes the incident, and returns the warning that must be in view then. */
async function prepare(page: Page, { action: closing }: Move): Promise<Locator> {
  if (!('groups' in closing) || closing.type === 'look_up') return page.locator('dlq-panel .hold-warning');
  await page.locator(`[data-key="${closing.groups[0]}"] .lane`).click();
  await action(page, closing.type).click();
  return page.locator('dialog .hold-warning');
}

for (const [index, drill] of drills.entries()) {
  const viewport = index % 2 ? windows.phone : windows.laptop;
  test(`in generated runs of ${drill}, the same warning comes before every closing with holds, right or wrong`, async ({
    page,
    opened,
  }) => {
    await page.setViewportSize(viewport);
    const moves = await selfClosings(drill);
    expect(moves.map(({ action }) => action.type)).toEqual(expect.arrayContaining(['hold', 'archive', 'tick', 'wait']));
    expect(new Set(moves.map(({ after }) => wasHoldWrong(after))).size).toBe(2);
    for (const move of moves) {
      await opened(move.before.link ?? '');
      const warning = await prepare(page, move);
      const isDialog = await page.getByRole('dialog').isVisible();
      // Stopping a redrive of messages that were on hold leaves them on hold.
      const queued = move.before.groups.reduce((sum, group) => sum + (group.hold_reason ? group.queued : 0), 0);
      const shown = Number(/\d+/.exec(await warning.innerText())?.[0]);
      expect(shown, move.before.link ?? '').toBeGreaterThanOrEqual(heldIn(move.after));
      expect(shown, move.before.link ?? '').toBeLessThanOrEqual(isDialog ? heldIn(move.after) : heldIn(move.before) + queued);
      const isAtOnce = move.action.type === 'hold' || move.action.type === 'archive';
      const cost = / \(\d+ IDs?, \d+ min\)/.exec(await warning.innerText())?.[0];
      const beforeHold = leavesLookupUnasked(move) ? words.holds.lookUpFirst + cost : words.holds.goBackBefore;
      const goBack = move.action.type === 'hold' ? beforeHold : words.holds.goBack;
      const [count, button] = isDialog ? [words.holds.willBe(shown), goBack] : [words.holds.are(shown), ''];
      await expect(warning).toHaveText(count + (isAtOnce ? words.holds.canCloseAtOnce : words.holds.canClose) + button);
      await expect(warning).toBeInViewport({ ratio: 1 });
    }
  });
}

test('the last decision leads back to the held group, which can then be settled and passed', async ({ page, opened }) => {
  await page.setViewportSize(windows.phone);
  await opened(BEFORE_LAST_ARCHIVE);
  await new Lab(page, 'en').holdTime();
  await expect(page.locator('.hold-warning')).toHaveCount(0);
  await press(page, 'archive');
  await expect(page.locator('dialog .hold-warning')).toContainText(words.holds.willBe(22));
  await expect(page.getByRole('dialog')).not.toContainText(words.lastDecision);
  await press(page, 'back-to-held');
  await expect(page.locator('.open-group')).toHaveAttribute('data-key', '1163');
  await press(page, 'look-up');
  for (const key of ['1162', '1362']) {
    await page.locator(`[data-key="${key}"] .lane`).click();
    await press(page, 'archive');
    await page.locator('dialog [value=already_done]').check();
    if (key === '1362') await press(page, 'back-to-held');
    else await press(page, 'confirm');
  }
  await expect(page.locator('.open-group')).toHaveAttribute('data-key', '1161');
  await press(page, 'redrive');
  await page.locator('dialog [value=none]').check();
  await page.getByRole('radio', { name: words.redrive.all(8) }).check();
  await press(page, 'confirm', 'wait', 'archive');
  await expect(page.locator('.hold-warning')).toHaveCount(0);
  await page.locator('dialog [value=already_done]').check();
  await press(page, 'confirm');
  await expect(page.locator('.verdict.passed')).toBeVisible();
});

test('the last hold offers the lookup first, for earlier holds too, and the incident stays open', async ({ page, opened }) => {
  await page.setViewportSize(windows.phone);
  await opened(BEFORE_LAST_ARCHIVE);
  await press(page, 'hold');
  await expect(action(page, 'look-up-first')).toContainText('22 IDs');
  await expect(action(page, 'look-up-first')).toBeInViewport({ ratio: 1 });
  await page.locator('dialog [value=missing_evidence]').check();
  await expect(page.locator('dialog .primary')).toHaveCount(0);
  expect(await faults(page)).toEqual([]);
  await press(page, 'look-up-first');
  await expect(page).toHaveURL(/~k1163\./);
  await press(page, 'hold');
  await expect(page.locator('dialog .hold-warning button')).toHaveText(words.holds.goBackBefore);
});

test('a redrive of the last held group takes all of it, unless the learner accepts the warning', async ({ page, opened }) => {
  // A hold for a missing fix keeps the incident open.
  await opened('2.incident.l~p~k1163~h1161-1~a1361~m1361-1~e1361-0~r1361-16-20-1~t~a1162_1362~z1162_1362-0...missing-row-21');
  await expect(page.locator('dlq-panel .hold-warning')).toContainText(words.holds.are(8));
  expect(await faults(page)).toEqual([]);
  await press(page, 'redrive');
  await expect(action(page, 'confirm')).toHaveText(words.redrive.confirm(8));
  await expect(page.locator('dialog .hold-warning')).toHaveCount(0);
  await page.getByRole('radio', { name: words.redrive.canary(3) }).check();
  await expect(page.locator('dialog .hold-warning')).toContainText(words.holds.willBe(5));
  expect(await faults(page)).toEqual([]);
});

test('Hold warns before any other group is decided, and "Send the rest" repeats it', async ({ page, opened }) => {
  await opened('2.incident.l~p...missing-row-21');
  await press(page, 'hold');
  await expect(page.locator('dialog .hold-warning')).toContainText(words.holds.willBe(22));
  await opened('2.incident.l~p~h1163-0~a1361~m1361-1~e1361-0~r1361-3-3-1~t...missing-row-21');
  await press(page, 'send-rest');
  await expect(page.locator('dialog .hold-warning')).toContainText(words.holds.willBe(22));
  await press(page, 'back-to-held');
  await expect(page.locator('.group.open')).toHaveAttribute('data-key', '1163');
});

test('a decision on messages that arrived after a lookup lists the answered ones too, and warns as the last one', async ({
  page,
  opened,
}) => {
  await opened('2.incident.l~h116-3~k143~f...first-incident-v2-308');
  await page.locator('[data-key="143"] .lane').click();
  await press(page, 'archive');
  await expect(page.locator('dialog .selection li')).toHaveCount(2);
  await expect(page.locator('dialog .hold-warning')).toContainText(words.holds.canCloseAtOnce);
  await page.locator('dialog [value=already_done]').check();
  await press(page, 'confirm');
  await expect(page.locator('.verdict')).toBeVisible();
});
