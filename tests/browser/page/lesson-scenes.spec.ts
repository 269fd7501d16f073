// The lesson's two scenes: every ending, which of them earn a mark, and what survives a reload.
import type { Locator, Page } from '@playwright/test';
import { NOTE_REASONS, type NoteReason } from '../../../web/src/site/lesson/scenes/decisions.ts';
import { lessonPage } from '../../../web/src/site/registry.ts';
import { faults } from '../axe.ts';
import { completionCodes, forward } from '../exercise.ts';
import { expect, moving, speak, test, whole } from '../lab.ts';
import { expectLabelsClear } from '../label-judge.ts';
import { handOver, pickOption, playScenes, RIGHT_NOTE, reachNote, redriveAt, solveExpiryScene } from '../lesson.ts';
import { expectStopFits, windows } from '../stop-window.ts';
import { open } from '../stored-links.ts';

test.use({ isNew: true });

const scene = (page: Page): Locator => page.locator('.step[aria-current]');
const figure = (page: Page): Locator => scene(page).locator('.headline .figure b');
const rows = (page: Page): Locator => scene(page).locator('.seq-step');
const verdict = (page: Page): Locator => page.locator('dlq-panel .banner');
const press = (page: Page, action: string): Promise<void> => page.locator(`[data-action=${action}]:visible`).click();

const codes = (page: Page): Promise<string[]> =>
  page.evaluate(() => (localStorage.getItem('dlq-lab-levels') ?? '').split('\n').filter(Boolean));

const marks = async (page: Page): Promise<string[]> => (await codes(page)).map((code) => code.split('.')[1] ?? '');

const NOTES = Array.from({ length: 2 ** NOTE_REASONS.length }, (_, subset) => NOTE_REASONS.filter((_, index) => (subset >> index) & 1));

const isRightNote = (asked: NoteReason[]): boolean => asked.join() === RIGHT_NOTE.join();

/** The verdict, its colour, and the picture's last row. */
function endingOf(asked: NoteReason[]): [string, string, string] {
  const [bank, customer] = [asked.includes('unknown_effect'), asked.includes('expired')];
  if (!bank) return [customer ? 'Paid ฿100 for nothing' : 'Nothing happens', 'held', 'Had charged, and keeps the money'];
  if (!customer) return ['Delivered, and nobody wants it', 'held', 'Unwanted'];
  const awaited = [asked.includes('approval_required') && 'an approval', asked.includes('unfixed') && 'a fix'].filter(Boolean);
  if (awaited.length > 0) return [`waits for ${awaited.join(' and ')} that`, 'partial', 'No refund yet'];
  return ['The ฿100 is refunded', 'good', '฿100 back'];
}

test('each moment and each fix has its own ending, and only the creation time earns the mark', async ({ page }) => {
  await open(page, lessonPage('en'));
  await redriveAt(page, 10);
  await expect(verdict(page)).toContainText('No harm yet: charged at age 11');
  await expect(rows(page).last()).toContainText('Consumer to Bank');
  await expect(scene(page).locator('[data-tone=bad]')).toHaveCount(0);
  await press(page, 'retry');

  await redriveAt(page, 12);
  await expect(rows(page).last()).toContainText('Gate 5 refuses');
  await expect(rows(page).last()).toHaveAttribute('data-tone', 'partial');
  await expect(scene(page).locator('.coin')).toHaveCount(0);
  await press(page, 'retry');

  await expect(page.locator('[data-cause]')).toHaveCount(1);
  await redriveAt(page, 11);
  await expect(rows(page).nth(3)).toContainText(/Real age 12\s*Reads age 1$/m);
  await expect(figure(page)).toHaveText('฿100');
  await expect(scene(page).locator('[data-kind=coin][data-tone=bad]')).toHaveCount(1);

  await pickOption(page, 'lower_limit');
  await expect(rows(page).first()).toContainText('A new order');
  await expect(rows(page).nth(3)).toContainText(/Real age 12\s*Reads age 1\s+Limit 6/);
  await expect(figure(page)).toHaveText('฿100');
  await expect(forward(page)).toHaveCount(0);
  expect(await codes(page)).toEqual([]);

  await pickOption(page, 'creation_time');
  await expect(rows(page).first()).toContainText('Inside a new order');
  await expect(rows(page).nth(3)).toContainText(/Real age 12\s*Reads age 12/);
  await expect(figure(page)).toHaveText('฿0');
  await expect(scene(page).locator('.coin')).toHaveCount(0);
  await expect(verdict(page)).toContainText('A redrive does not make an order younger');
  expect(await codes(page)).toEqual(completionCodes.filter((code) => code.includes('.last-tick.')));
});

test('each gate has its own verdict, each note its ending, and only the right note earns the mark', async ({ page }) => {
  await open(page, `${lessonPage('en')}#hold-note`);
  for (const [option, row, says] of [
    ['unfixed', 'Gate 3 passes', 'The cause is fixed'],
    ['expired', 'Gate 5 fails', 'Another fails first'],
    ['unknown_effect', 'Gate 4 fails', 'nobody knows whether the bank charged'],
  ] as const) {
    await expect(forward(page)).toHaveCount(0);
    await pickOption(page, option);
    await expect(rows(page).last()).toContainText(row);
    await expect(verdict(page)).toContainText(says);
  }
  await forward(page).click();
  for (const asked of [...NOTES.filter((note) => !isRightNote(note)), RIGHT_NOTE]) {
    expect(await codes(page)).toEqual([]);
    await expect(page.locator('[data-action=next-section]')).toHaveCount(0);
    await handOver(page, asked);
    const [says, tone, lastRow] = endingOf(asked);
    await expect(verdict(page), asked.join()).toContainText(says);
    await expect(verdict(page)).toContainClass(tone);
    await expect(rows(page).last()).toContainText(lastRow);
    await expect(figure(page)).toHaveText(isRightNote(asked) ? '฿0' : '฿100');
  }
  expect(await codes(page)).toEqual([expect.stringMatching(/^dlq1\.hold-note\.3\.hold\.unknown_effect~expired\./)]);
  await press(page, 'others');
  await handOver(page, []);
  await press(page, 'next-section');
  await expect(scene(page)).toHaveId('checklist');
  expect(await marks(page)).toEqual(['hold-note']);
});

for (const [language, viewport] of [
  ['th', { width: 360, height: 560 }],
  ['en', windows.phone],
  ['en', windows.sideways],
  ['th', windows.sideways],
  ['th', windows.laptop],
] as const) {
  test(`every ending fits ${viewport.width} × ${viewport.height} in ${language}, and axe finds nothing`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await open(page, lessonPage(language));
    const retry = () => press(page, 'retry');
    const steps = [
      ...[10, 12].flatMap((tick) => [() => redriveAt(page, tick), retry]),
      () => redriveAt(page, 11),
      ...['lower_limit', 'creation_time'].map((option) => () => pickOption(page, option)),
      () => forward(page).click(),
      ...['unfixed', 'expired', 'unknown_effect'].map((option) => () => pickOption(page, option)),
      () => forward(page).click(),
      ...[[], ['unknown_effect', 'unfixed'], ['expired', 'unfixed'], NOTE_REASONS, RIGHT_NOTE].map(
        (asked) => () => handOver(page, asked as NoteReason[]),
      ),
    ];
    for (const [index, step] of steps.entries()) {
      await step();
      await expectStopFits(page);
      await expectLabelsClear(page, `lesson ${language} ${viewport.width} ${index}`);
      await expect(scene(page).locator('[data-fitted=hidden]'), `the rows of screen ${index}`).toHaveCount(0);
      if (viewport === windows.phone) expect(await faults(page)).toEqual([]);
    }
  });
}

test('a reload, a change of language and Back keep the place and the solved scene', async ({ page }) => {
  await open(page, 'incident.html?lang=en#first-incident-v2');
  await page.goto(lessonPage('en'));
  await redriveAt(page, 11);
  await page.reload();
  await expect(figure(page)).toHaveText('฿100');
  expect(await codes(page)).toEqual([]);
  await pickOption(page, 'creation_time');
  await page.reload();
  await expect(verdict(page)).toContainClass('good');
  await forward(page).click();
  await reachNote(page);
  await handOver(page, ['expired']);

  await speak(page, 'th');
  await expect(page.locator('.note-items input:checked')).toHaveCount(1);
  await expect(verdict(page)).toContainClass('held');
  await page.goBack();
  await expect(page).toHaveURL(/incident\.html/);
  await page.goto(lessonPage('en'));
  await expect(scene(page)).toHaveId('hold-note');
  await expect(page.locator('.picker option').first()).toContainText('✓');
  await handOver(page, RIGHT_NOTE);
  expect(await marks(page)).toEqual(['last-tick', 'hold-note']);

  await open(page, lessonPage('en'));
  await expect(scene(page)).toHaveId('checklist');
  await open(page, `${lessonPage('en')}#last-tick`);
  await redriveAt(page, 11);
  await press(page, 'next-section');
  await expect(verdict(page)).toContainText('refunded');
  expect(await marks(page)).toEqual(['last-tick', 'hold-note']);
});

test('a scene whose mark was cleared starts again, and does not look solved', async ({ page }) => {
  const solutions = {
    'last-tick': () => solveExpiryScene(page),
    'hold-note': () => reachNote(page).then(() => handOver(page, RIGHT_NOTE)),
  };
  for (const [exercise, solve] of Object.entries(solutions)) {
    await open(page, `${lessonPage('en')}#${exercise}`);
    await solve();
    await page.evaluate(() => localStorage.removeItem('dlq-lab-levels'));
    await page.reload();
    await whole(page);
    await expect(page.locator('[data-action=next-section], dlq-panel .banner.good')).toHaveCount(0);
    await solve();
    expect(await marks(page)).toEqual([exercise]);
  }
});

test('the picture shows the note as it is written, beside the facts', async ({ page }) => {
  await open(page, `${lessonPage('en')}#hold-note`);
  await reachNote(page);
  await handOver(page, ['expired']);
  await expect(rows(page).first()).toContainText('Check: customer');
  await page.getByLabel('Did the bank charge?').check();
  await expect(rows(page).first()).toContainText('Timeout: no answer');
  await expect(rows(page).last()).toContainText(/Hold: gate 4\s+Check: bank, customer/);
  await expect(verdict(page)).toHaveText('');
  expect(await codes(page)).toEqual([]);
});

test('Undo and Reset lead back through the second scene, and earn nothing', async ({ page }) => {
  await open(page, `${lessonPage('en')}#hold-note`);
  await reachNote(page);
  await handOver(page, ['expired']);
  await press(page, 'undo');
  await expect(figure(page)).toHaveText('฿?');
  await press(page, 'undo');
  await expect(verdict(page)).toContainClass('good');
  await forward(page).click();
  await press(page, 'reset');
  await expect(page.locator('[data-option]')).toHaveCount(3);
  await expect(forward(page)).toHaveCount(0);
  expect(await codes(page)).toEqual([]);
});

test('a scene’s code is offered for copying where it cannot be stored', async ({ page }) => {
  await page.addInitScript(() => {
    Storage.prototype.setItem = () => {
      throw new Error('full');
    };
  });
  await open(page, lessonPage('en'));
  await solveExpiryScene(page);
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.getByRole('button', { name: 'Copy code' }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/^dlq1\.last-tick\./);
  await expect(forward(page)).toBeVisible();
});

test('without the core, each scene says so and leads on to the list', async ({ page }) => {
  await page.route('**/*.wasm', (route) => route.abort());
  await page.goto(lessonPage('en'));
  for (const id of ['last-tick', 'hold-note']) {
    await expect(scene(page)).toHaveId(id);
    await expect(page.getByRole('alert')).toBeInViewport();
    await expect(page.getByRole('button', { name: 'Try again' })).toBeVisible();
    await forward(page).press('Enter');
  }
  await expect(page.locator('.gate-icon:visible')).toHaveCount(8);
});

test('both scenes can be played by keyboard, and the focus is never lost', async ({ page }) => {
  await open(page, lessonPage('en'));
  await page.locator('[data-cause="11"]').press('Enter');
  await expect(page.locator('dlq-panel .due')).toBeFocused();
  await page.locator('[data-option=creation_time]').press('Enter');
  await expect(forward(page)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { level: 1, name: 'The next engineer' })).toBeFocused();
  await page.locator('[data-option=unknown_effect]').press('Enter');
  await expect(forward(page)).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.locator('dlq-panel .due')).toBeFocused();
  for (const key of ['Tab', 'Tab', 'Tab', 'Space', 'Tab', 'Space', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(forward(page)).toBeFocused();
  expect(await marks(page)).toEqual(['last-tick', 'hold-note']);
});

test.describe('with motion', () => {
  test.use(moving);

  test('a note’s verdict waits for its run, but its mark does not', async ({ page }) => {
    await page.clock.install();
    await open(page, `${lessonPage('en')}#hold-note`);
    await reachNote(page);
    await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 60_000);
    await handOver(page, RIGHT_NOTE);
    await expect(figure(page)).toHaveText('฿?');
    await expect(verdict(page)).toHaveText('');
    await expect(forward(page)).toHaveCount(0);
    expect(await marks(page)).toEqual(['hold-note']);
    await page.clock.runFor(5000);
    await expect(verdict(page)).toContainText('refunded');
    await expect(forward(page)).toBeFocused();
  });
});

test('the scenes’ marks count on the map', async ({ page }) => {
  await open(page, lessonPage('en'));
  await playScenes(page);
  await whole(page);
  await open(page, 'learn.html');
  await expect(page.locator('.score')).toContainText('2 of 7');
  await expect(page.locator('.path .done a')).toHaveAttribute('href', /course\.en\.html/);
});
