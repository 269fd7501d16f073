// The levels of timers, clocks and workflows: a run that is led to its end solves them, and a choice is made in the lab and tried.
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import type { ScheduleLevel } from '../../../web/src/exercises/schedule/schedule-levels-view.ts';
import { words } from '../../../web/src/exercises/schedule/words.en.ts';
import { texts } from '../../../web/src/ui/text/language.ts';
import { check, codeField, labResult, stored } from '../exercise.ts';
import { expect, firsts, test, turnTo } from '../lab.ts';
import { clocksTexts, levelsTexts, storiesOf, timersTexts, workflowTexts } from '../words.ts';

const path = (relative: string) => fileURLToPath(new URL(relative, import.meta.url));
const folder = '../../../web/levels/schedule';
const levels = readdirSync(path(folder))
  .sort()
  .map((file) => ({ name: file.replace(/^\d+-|\.json$/g, ''), level: JSON.parse(readFileSync(path(`${folder}/${file}`), 'utf8')) as ScheduleLevel }));
const stories = storiesOf('schedule-levels').en;

const state = (page: Page) => page.getByRole('status', { name: levelsTexts.en.state });

/** Plays a run in the lab within, as a press on one of its matrix does. */
const lead = (page: Page, { lab, solution }: ScheduleLevel) =>
  page.locator(`dlq-lab-${lab}`).evaluate((element, link) => (element as unknown as { play(link: string): void }).play(link), `1.${lab}.${solution.steps ?? ''}...${solution.said ?? ''}`);

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name });

const { actions } = texts.en;
const [clocks, timers] = [clocksTexts.en, timersTexts.en];

const CLAIM = 'a-claim-that-holds';
const FINALE = 'what-must-be-written';

/** Builds a design that survives every crash, sees it fail on a timeout, and fixes that too. */
async function assemble(page: Page): Promise<void> {
  const { claim, update, keys, recovery } = words.parts;
  for (const name of [claim.options.lease, update.options.conditional, keys.options.keys]) await page.getByRole('radio', { name }).check();
  await check(page);
  await expect(state(page)).toContainText(stories[FINALE]?.wrong['timeout'] ?? FINALE);
  await page.locator('.counterexamples button').click();
  await expect(labResult(page)).toHaveText(workflowTexts.en.timeout.results.wronglyCanceled);
  await page.getByRole('radio', { name: recovery.options.reconcile }).check();
}

/** A level keeps back what its lab would answer on its own page, and offers only the variants that it is about. */
const keptBack: Record<string, (page: Page) => Promise<void>> = {
  'never-rings': async (page) => {
    await expect(page.getByText(timers.worker(2))).toHaveCount(0);
    for (const name of [timers.move.poll(), actions.crash]) await page.locator('.dock').getByRole('button', { name }).click();
    await expect(labResult(page)).toContainText(timers.afterCrash.PENDING(1));
    await expect(page.getByText(timers.crashedBefore(timers.worker(1)))).toContainText('Claim');
    await button(page, actions.reset).click();
    for (const name of [timers.move.poll(), timers.move.claim(), actions.crash]) {
      await expect(page.locator('.queries [aria-current=step]')).toBeInViewport();
      await page.locator('.dock').getByRole('button', { name }).click();
    }
    await expect(state(page)).toContainText(levelsTexts.en.passed);
    await button(page, actions.reset).click();
    await expect(state(page)).not.toContainText(levelsTexts.en.passed);
  },
  'older-and-winning': async (page) => {
    await expect(button(page, `A: ${clocks.write}`)).toBeVisible();
    await expect(button(page, clocks.fix)).toHaveCount(0);
    await expect(button(page, clocks.policy['vector-clock'])).toHaveCount(0);
  },
  'somebody-is-told': async (page) => {
    await expect(button(page, clocks.policy['vector-clock'])).toBeVisible();
    await expect(page.getByText(clocks.honest)).toHaveCount(0);
  },
};

test('each kind of level is solved, a wrong choice is shown a run that speaks against it, and no lab answers for its level', async ({ page }) => {
  await page.goto('./schedule-levels.html?lang=en');
  // Each kind in each lab: natively every solution of every level is graded.
  const chosen = firsts(levels.filter(({ name }) => name !== CLAIM), ({ level: { kind, lab } }) => [`${kind} ${lab}`]);
  expect(chosen.map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(keptBack)));
  for (const { name, level } of chosen) {
    await turnTo(page, name);
    await expect(page.getByRole('heading', { level: 2, name: stories[name]?.title ?? '' }).first()).toBeVisible();
    await keptBack[name]?.(page);
    if (level.kind === 'choose') {
      await check(page);
      await expect(state(page)).toContainText(levelsTexts.en.wrongWay);
      await page.locator('.counterexamples button').first().click();
      await expect(labResult(page)).toHaveClass(/held/);
      await button(page, actions.reset).click();
      await expect(button(page, actions.undo)).toBeDisabled();
    }
    await (name === FINALE ? assemble(page) : lead(page, level));
    if (level.kind === 'choose') {
      await expect(state(page)).toHaveText(levelsTexts.en.notTried);
      await check(page);
    }
    await expect(state(page), name).toContainText(stories[name]?.done ?? '');
    await expect(page.locator('.feedback')).toBeInViewport({ ratio: 0.99 });
    await expect(button(page, actions.reset)).toHaveCount(1);
    expect(await stored(page)).toContain(`dlq1.${name}.`);
  }
});

test('a claim is built from its choices: the SQL follows at once, and the outcome only after Check', async ({ page }) => {
  await page.goto(`./schedule-levels.html?lang=en#${CLAIM}`);
  const { poll, effect, attempts } = words.parts;
  const failure = page.getByRole('region', { name: words.failure });
  for (const [mistake, event, fix, sql] of [
    ['no-lease', timers.legend.died, poll.options.expired, "\n  OR status = 'CLAIMED' AND lease_expires_at < now())\nORDER BY"],
    ['too-short', timers.legend.again, effect.options.unique, '\nON CONFLICT DO NOTHING'],
    ['no-cap', timers.legend.failed, attempts.options.capped, 'attempts >= 3'],
  ] as const) {
    await check(page);
    await expect(state(page)).toContainText(stories[CLAIM]?.wrong[mistake] ?? CLAIM);
    await expect(failure).toContainText(event);
    await page.getByRole('radio', { name: fix }).press('Space');
    await expect(failure).toHaveCount(0);
    await expect(state(page)).toHaveText(levelsTexts.en.notTried);
    expect(await page.getByRole('region', { name: timers.sql }).textContent()).toContain(sql);
  }
  await page.reload();
  await check(page);
  await expect(codeField(page)).toHaveValue(/^dlq1\.a-claim-that-holds\.2\./);
});

for (const language of ['en', 'th'] as const) {
  test(`no fixed position of the options solves a design exercise (${language})`, async ({ page }) => {
    await page.goto(`./schedule-levels.html?lang=${language}`);
    for (const name of [CLAIM, FINALE]) {
      await turnTo(page, name);
      const parts = page.locator('.builder .part');
      await expect(parts).toHaveCount(4);
      for (const position of [0, 1, -1]) {
        for (const part of await parts.all()) await part.getByRole('radio').nth(position).check();
        await check(page);
        await expect(page.locator('.dock .feedback'), `${name}, position ${position}`).toContainText(levelsTexts[language].wrongWay);
      }
    }
  });
}
