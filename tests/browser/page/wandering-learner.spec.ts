// The main lab never loses a learner who presses random controls, Back, Forward and reload. The clock is paused, so a seed has one run.
import type { Browser, Page } from '@playwright/test';
import { expect, keepsNothing, listen, test, whole } from '../lab.ts';
import { seeded } from '../seeded.ts';
import { windows } from '../stop-window.ts';
import { look, type Press, pressAnything, type Seen } from '../wandering-learner.ts';

const STEPS = 40;
const SHARE_OF_PRESSES = 0.75;
const SEEDS = 200;
const SEEDS_PER_TEST = 10;
const SEEDS_IN_SHORT_SUITE = 4;

/** Between two steps, in milliseconds: a quick second tap, a glance, and the whole motion. */
const PAUSES = [20, 300, 6000];

const FRACTIONS = Array.from({ length: 1000 }, (_, index) => index / 1000);

const isOnSite = (page: Page): boolean => page.url() !== 'about:blank';

/** Closing a dialog and choosing in the picker are the two actions. */
function expectWayBack({ unfinished, offered, entry, hasButtonToCases }: Seen): void {
  if (unfinished) expect(offered).toContain(unfinished);
  if (entry === 'story-free') expect(hasButtonToCases, 'Free play has a button to the cases').toBe(true);
}

async function takeWayBack(page: Page, { hasDialog, unfinished }: Seen): Promise<void> {
  if (!unfinished) return;
  if (hasDialog) await page.keyboard.press('Escape');
  await page.locator('.stop-bar .picker').selectOption(unfinished);
  await whole(page);
  expect((await look(page)).entry).toBe(unfinished);
  const asks = unfinished === 'story' ? '[data-action=receive_cycle], [data-action=receive_once]' : '[data-action=unchecked]';
  await expect(page.locator('dlq-panel').locator(asks).first()).toBeVisible();
}

function judge(before: Seen, press: Press | undefined, after: Seen): void {
  const mayClear = press?.isReset && before.entry === 'story-recap';
  if (!mayClear) expect(after.answers, 'only the recap’s Reset removes answers').toMatchObject(before.answers);
  const hasLedOn = press?.isForward && after.entry !== before.entry;
  if (hasLedOn) expect(before.hasResult, 'the forward button skips no verdict').toBe(true);
  expectWayBack(after);
}

/** Back from the first page of a tab leaves the site, and Forward returns. A gate's control must not have made that so. */
async function goBack(page: Page, last: Press | undefined, before: Seen): Promise<void> {
  await page.goBack();
  if (isOnSite(page)) return;
  expect(last?.isGateControl && before.entry === 'story-free', 'Back left the site from Free play').toBeFalsy();
  await page.goForward();
}

async function wander(page: Page, seed: number, log: string[]): Promise<void> {
  const pick = seeded(seed);
  const random = () => pick(FRACTIONS);
  await page.clock.install({ time: 0 });
  await page.clock.pauseAt(60_000);
  await page.goto('./');
  await whole(page);
  let before = await look(page);
  let press: Press | undefined;
  for (let step = 0; step < STEPS; step++) {
    const last: Press | undefined = press;
    const moves = {
      Back: () => goBack(page, last, before),
      Forward: () => page.goForward(),
      reload: () => page.reload(),
      'the way back': () => takeWayBack(page, before),
    };
    const move =
      random() < SHARE_OF_PRESSES ? undefined : pick(['Back', 'Back', 'Back', 'Forward', 'Forward', 'reload', 'the way back'] as const);
    press = move ? undefined : await pressAnything(page, random);
    log.push(move ?? press?.description ?? '');
    if (move) await moves[move]();
    await whole(page);
    await page.clock.fastForward(pick(PAUSES));
    const after = await look(page);
    judge(before, press, after);
    before = after;
  }
  await takeWayBack(page, before);
}

async function playSeeds(browser: Browser, baseURL: string | undefined, seeds: number[]): Promise<void> {
  for (const seed of seeds) {
    const viewport = seed % 2 === 0 ? windows.laptop : windows.phone;
    const context = await browser.newContext({ ...(baseURL && { baseURL }), viewport, reducedMotion: 'no-preference' });
    await context.addInitScript(keepsNothing);
    // Chromium warns about a page that prints twice in a row.
    await context.addInitScript(() => Object.assign(window, { print: () => undefined }));
    const page = await context.newPage();
    const heard = listen(page);
    const log: string[] = [];
    try {
      await wander(page, seed, log);
      heard.check();
    } catch (error) {
      throw new Error(`Seed ${seed}, after: ${log.join('; ')}`, { cause: error });
    } finally {
      await context.close();
    }
  }
}

/** The seeds after `from`, up to `to`. */
const range = (from: number, to: number): number[] => Array.from({ length: to - from }, (_, index) => from + index + 1);

test('the first few wandering learners find their way back to the lifecycle lab’s cases', { tag: '@gate' }, ({ browser, baseURL }) =>
  playSeeds(browser, baseURL, range(0, SEEDS_IN_SHORT_SUITE)),
);

for (let first = 0; first < SEEDS; first += SEEDS_PER_TEST) {
  const seeds = range(Math.max(first, SEEDS_IN_SHORT_SUITE), first + SEEDS_PER_TEST);
  test(`wandering learners ${seeds[0]} to ${seeds.at(-1)} find their way back to the lifecycle lab’s cases`, ({ browser, baseURL }) =>
    playSeeds(browser, baseURL, seeds));
}
