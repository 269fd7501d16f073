// What is seen of the flows first: two worlds that play, one sentence, and the time in which it happens.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { type Scene, scenes } from '../../../web/src/core/types/flow.ts';
import { expect, moving, openExperiment, speak, testOf, turnTo, whole } from '../lab.ts';
import { expectShared } from '../shared-link.ts';
import { expectStopFits, windows } from '../stop-window.ts';
import { flowTexts } from '../words.ts';
import { lessons } from '../../../web/src/labs/flow/lessons/words.en.ts';
import { outline } from '../../../web/src/labs/flow/outline.ts';
import { words as omitted } from '../../../web/src/ui/omitted/words.en.ts';
import { en } from '../../../web/src/ui/text/en.ts';

const { actions } = en;
const words = flowTexts.en;

const test = testOf('flow', (page) => expect(page.locator('.dock')).toBeVisible());

const press = (page: Page, name: string | RegExp) => page.getByRole('button', { name }).first().click();

/** Goes to a moment of what is shown, in thousandths of it. */
const time = (page: Page, at: string) => slider(page).fill(at);

const slider = (page: Page) => page.getByRole('slider', { name: words.time });

const result = (page: Page) => page.locator('.dock [role=status]');

const forward = (page: Page) => page.locator('[data-forward]');

const title = (page: Page) => page.locator('h2.unseen');

/** Selects a scenario in the picker, and waits until it is drawn. */
async function choose(page: Page, scene: Scene): Promise<void> {
  await page.locator('select.picker').selectOption(scene);
  await expect(title(page)).toHaveText(lessons[scene].title);
}

/** The waiting messages of a world. */
const waiting = (page: Page, world: string) =>
  page
    .getByRole('region', { name: world, exact: true })
    .locator('.count')
    .textContent()
    .then((told) => Number(told?.replace(/\D/g, '')));

/** The scenario with its original settings, which is none of its decision's runs. */
const POISON = '1.flow....poison';

/** The same with a DLQ added during the run, beside its "before" curve. */
const POISON_FIXED = '1.flow.s64000-6...poison~1~b1~k40~s50000~n6~t1000~j1~fp3000/v1~from5625~until79738~beforefrom5625~beforeuntil64000';

const [jammed = '', flowing = ''] = lessons.poison.worlds;

test('the fixed system and the result are in view in every window, and on a laptop so are the other systems and the chart', async ({ page, opened }) => {
  await opened(POISON_FIXED);
  await expect(page.locator('.world')).toHaveCount(3);
  for (const language of ['th', 'en'] as const) {
    await speak(page, language);
    await expect(result(page)).toContainText('329');
    for (const size of Object.values(windows)) {
      await page.setViewportSize(size);
      await expectStopFits(page);
    }
    for (const part of ['.world.wrong', '.world.good >> nth=0', '.world.summary', '.event-chart']) await expect(page.locator(part), `${part} ${language}`).toBeInViewport({ ratio: 0.98 });
  }
});

test.describe('with motion', () => {
  test.use(moving);

  test('a link opens paused, and on Play one lane jams behind a poison message, and beside it all flow on', async ({ page, opened }) => {
    await opened(POISON);
    await expect(slider(page)).toHaveValue('1000');
    await press(page, actions.play);
    await expect(slider(page)).not.toHaveValue(/^(0|1000)$/);
    await expect(forward(page)).toHaveText(words.stage.skip);
    await expect(forward(page)).toBeEnabled();
    await expect(result(page)).toHaveAttribute('aria-live', 'off');
    await openExperiment(page);
    await press(page, actions.pause);
    await expect(result(page)).toHaveAttribute('aria-live', 'polite');
    // From here on four times as fast.
    await page.getByRole('combobox', { name: words.speed }).selectOption('4');
    await press(page, actions.play);
    await expect(result(page)).toContainText(/behind 3 poison messages/);
    await time(page, '1000');
    expect(await waiting(page, jammed)).toBeGreaterThan(300);
  });

  test('a fix is applied in the run, which plays on until the backlog is gone, and Undo takes it back', async ({ page, opened }) => {
    const [few = '', enough = ''] = lessons['idle-consumers'].worlds;
    await opened('idle-consumers');
    await expect(forward(page)).toHaveText(words.stage.skipToFailure);
    await forward(page).click();
    await press(page, /^Fix:/);
    await expect(result(page)).toHaveText(/8 partitions: (no backlog|\d messages? waiting) \(\d{3} before the fix\)/, { timeout: 30_000 });
    await expect(page).toHaveURL(/#1\.flow\.n\d+-8\.\.\.idle-consumers~1/);
    await expect(page.locator('.world.wrong h3')).toHaveText([words.stage.unfixed(few, true)]);
    expect(await waiting(page, words.stage.fromStart(enough))).toBeLessThan(10);
    await press(page, actions.undo);
    await expect(page.locator('.world h3')).toHaveText([few]);
  });
});

test('a worker is killed and the service breaks where they are drawn, in the worlds of the scene that is chosen, and each is taken back', async ({ page, opened }) => {
  await opened(POISON);
  const chart = page.locator('.card.chart');
  await test.step('without motion the end is drawn at once, and a press goes on in steps', async () => {
    await expect(slider(page)).toHaveValue('1000');
    await expect(result(page)).toContainText(/behind 3 poison messages/);
    await openExperiment(page);
    await press(page, actions.step);
    await expect(slider(page)).toHaveValue('0');
    await press(page, actions.step);
    await expect(slider(page)).toHaveValue('125');
  });
  await test.step('the messages of a dead worker wait until it is back', async () => {
    await time(page, '300');
    await press(page, 'Crash consumer C2');
    await expect(page.getByRole('button', { name: actions.undo })).toBeEnabled();
    await expect(chart).toContainText(words.stage.down);
    await expect.poll(() => page.url()).toMatch(/#1\.flow\.k\d+-2\.\.\.poison~1/);
    await time(page, '370');
    await expect.poll(() => waiting(page, flowing)).toBeGreaterThan(3);
    await press(page, actions.undo);
    await expect.poll(() => page.url()).toMatch(/#1\.flow\.k\d+-2\.0\.\.poison~1/);
    await expect(chart).not.toContainText(words.stage.down);
  });
  await choose(page, 'retention');
  await expect(result(page)).toHaveText('1-hour retention: 18,236 messages lost.');
  await time(page, '990');
  await expect(result(page)).toHaveText('1-hour retention: 18,236 messages lost. 3-hour retention: 0 messages lost.');
  await turnTo(page, POISON);
  await test.step('the service breaks and heals', async () => {
    await time(page, '200');
    await press(page, words.stage.service(false));
    await expect(chart).toContainText(words.stage.outage);
    await time(page, '600');
    await press(page, words.stage.service(true));
    await expect.poll(() => page.url()).toMatch(/#1\.flow\.b\d+~h\d+\.\.\.poison~1/);
    await press(page, actions.undo);
    await expect.poll(() => page.url()).toMatch(/#1\.flow\.b\d+~h\d+\.1\.\.poison~1/);
  });
});

test('each scene has its picture from the core, is mended where it plays, and is taken away with its numbers', async ({ page, opened }) => {
  await opened(POISON);
  await test.step('the link and the numbers are taken where the result stands', async () => {
    await press(page, actions.share);
    await expect(page.getByRole('dialog').getByRole('textbox').first()).toHaveValue(/flow\.html.*#1\.flow\.\.\.\.poison~1/);
    await page.keyboard.press('Escape');
    await openExperiment(page);
    const [file] = await Promise.all([page.waitForEvent('download'), press(page, words.stage.csv)]);
    expect(file.suggestedFilename()).toBe('dlq-lab-poison-waiting.csv');
    const lines = readFileSync(await file.path(), 'utf8').trim().split('\r\n');
    expect(lines[0]).toBe('at_ms,"Unlimited retries","Retry queue + DLQ"');
    expect(lines).toHaveLength(402);
  });
  await choose(page, 'idle-consumers');
  await test.step('a fix from the full run is compared with the incident only', async () => {
    const [few = '', enough = ''] = lessons['idle-consumers'].worlds;
    const peak = page.locator('.chart .most');
    const incident = (await peak.textContent()) ?? '';
    await press(page, words.stage.whole);
    await expect(peak).toHaveText(/^Chart max: 6,2\d\d$/);
    await press(page, /^Fix:/);
    await expect(peak).toHaveText('Chart max: 835');
    await expect(result(page)).toContainText(`(${incident.replace('Chart max: ', '')} before the fix)`);
    await expect(page.locator('.world h3')).toHaveText([words.stage.unfixed(few, true), /^Fixed late/, words.stage.fromStart(enough)]);
    const { dialog, steps } = await expectShared(page);
    expect(dialog).toContain(omitted.flowPanels);
    expect(steps).toMatchObject([{ summary: { scenario: 'idle-consumers', fixed: true } }]);
  });
  await turnTo(page, POISON_FIXED);
  await test.step('an outage that starts at the end of the chart is announced, and has time to show', async () => {
    const before = await page.locator('.chart header').first().innerText();
    await press(page, words.stage.service(false));
    await expect(result(page)).toHaveText(/API outage: every call fails\..* [1-9]\d* waiting to retry/);
    await expect(page.locator('.card.chart')).toContainText(words.stage.outage);
    await expect(page.locator('.chart header').first()).not.toHaveText(before);
  });
  await test.step('a call rate is red only above the capacity of the API', async () => {
    await turnTo(page, '1.flow....retry-storm');
    await expect(page.locator('.card.chart')).toContainText(words.stage.capacity('150'));
    await expect(result(page)).toContainText('over the capacity of 150');
    await expect(page.locator('.world.wrong h3')).toHaveText(lessons['retry-storm'].worlds.slice(0, 1));
    await time(page, '340');
    await expect(page.locator('.world.good')).toHaveCount(2);
  });
  await choose(page, 'retention');
  await test.step('what only another world mends is played in that one', async () => {
    await time(page, '1000');
    const names = page.locator('.world h3');
    const [wrong = '', good = ''] = lessons.retention.worlds;
    await press(page, /^Fix:/);
    await expect(names).toHaveText([wrong, words.stage.rerun(good)]);
    await time(page, '437');
    await expectShared(page);
    await press(page, actions.undo);
    await expect(names).toHaveText([wrong]);
  });
  await test.step('an incident that passes is shown at its worst, and the primary button leads through the fix to the next scene', async () => {
    await choose(page, 'lag-in-time');
    await expect(result(page)).toContainText(/2 consumers: 6\d min behind, with 3\d,\d{3} messages waiting/);
    await page.locator('.dock .primary').click();
    await expect(result(page)).toContainText(/\d s behind.*\(6\d min behind without the fix\)/);
    await page.keyboard.press('Enter');
    await expect(title(page)).not.toHaveText(lessons['lag-in-time'].title);
    // Off the course's path, the picker's order applies.
    await choose(page, 'lag-alert');
    await forward(page).click();
    await expect(title(page)).toHaveText(lessons.drain.title);
  });
});

/** What the broken and the fixed picture say. */
const mechanisms: Partial<Record<Scene, [RegExp, RegExp]>> = {
  replay: [/1,247 processed twice/, /1,247 known IDs skipped/],
  'more-partitions': [/maps to P4.*#6 ran before #1/s, /#1 #2 #3 #4 #5 #6/],
};

test('each scenario without a decision opens by its ID on the failure, which stays beside the fix, and ends with its takeaway', async ({ page, opened }) => {
  await page.setViewportSize(windows.phone);
  await opened('redrive');
  await expect(page.locator('.picker option')).toHaveCount(scenes.length);
  await expect(page.locator('.picker')).toHaveValue('redrive');
  for (const scene of outline.flatMap(([, listed]) => listed)) {
    const { worlds, fix, conclusion } = lessons[scene];
    if (!conclusion) continue;
    await turnTo(page, scene);
    await expect(title(page)).toHaveText(lessons[scene].title);
    if (fix) {
      await expect(page.locator('.world h3')).toHaveText(worlds.slice(0, -1));
      await expect(forward(page)).toHaveText(fix);
      await forward(page).click();
    }
    await expect(result(page)).toContainText(conclusion);
    if (scene === 'more-partitions') await expect(result(page)).toContainText('in the first 160 s (89 grew to 1,904');
    await whole(page);
    await expect(page.locator('.world.wrong h3').first()).toContainText(worlds[0] ?? '');
    await expect(page.locator('.mechanism')).toHaveText(mechanisms[scene] ?? []);
    await expect(page.locator('.picker')).toHaveValue(scene);
    await expect(forward(page)).toHaveAttribute('data-action', /^next-/);
    await expectStopFits(page);
  }
});
