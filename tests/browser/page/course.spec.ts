// The whole path in the windows that learners have, and the minutes that Learn states for it.
// A walk takes minutes, so add a check of every screen to `inspector`, and not another walk.
import type { Page } from '@playwright/test';
import { words as handInWords } from '../../../web/src/site/hand-in/words.th.ts';
import { isChapter, type PartId, path, type Stop } from '../../../web/src/site/path.ts';
import { stopName } from '../../../web/src/site/text/navigation.ts';
import { words as overview } from '../../../web/src/site/text/overview.en.ts';
import { words as gradebookWords } from '../../../web/src/teach/gradebook/words.th.ts';
import { words as formWords } from '../../../web/src/ui/hand-in-form/words.th.ts';
import { type Effort, fileOf, walkStop } from '../course-walk.ts';
import { allDecisions, furtherStops } from '../decision.ts';
import { expectNumberInView, fillsStage } from '../decision-picture.ts';
import { expect, listen, speak, test, whole } from '../lab.ts';
import { expectLabelsClear } from '../label-judge.ts';
import { expectStopFits, windows } from '../stop-window.ts';
import { expectMarkedOnce, expectOpensInPlace, markedTerms, unexplainedWords } from '../terms.ts';
import { displayed, labWords } from '../words.ts';

const WORDS_PER_MINUTE = 150;
const SECONDS_PER_CLICK = 10;

const sum = (values: number[]): number => values.reduce((total, value) => total + value, 0);

const estimate = ({ words, clicks, answerSeconds }: Effort): number =>
  words / WORDS_PER_MINUTE + (clicks * SECONDS_PER_CLICK + answerSeconds) / 60;

async function checkMinutes(rows: (Stop & Effort)[]): Promise<void> {
  const lines = rows.map((row) =>
    [stopName(row.id, 'en'), row.words, row.clicks, row.answerSeconds, estimate(row).toFixed(1), row.minutes].join(' | '),
  );
  const table = ['Stop | Words | Clicks | Answers (s) | Estimate (min) | Learn (min)', '---|--:|--:|--:|--:|--:', ...lines];
  await test.info().attach('minutes.md', { body: table.map((line) => `| ${line} |\n`).join(''), contentType: 'text/markdown' });
  for (const [index, row] of rows.entries()) expect.soft(Math.abs(estimate(row) - row.minutes), lines[index]).toBeLessThanOrEqual(1);
  for (const minutes of [rows.map(estimate), rows.map((row) => row.minutes)]) {
    expect.soft(sum(minutes.slice(0, path.dlq.length)), 'chapter 1').toBeLessThanOrEqual(45);
    expect.soft(sum(minutes), 'about three hours').toBeLessThanOrEqual(185);
  }
}

/** Every stop asks for something, and neither position nor length gives half of the answers away. */
function checkQuestions(rows: (Stop & Effort)[]): void {
  expect(rows.filter(({ answerSeconds }) => answerSeconds === 0).map(({ id }) => id)).toEqual([]);
  const decisions = rows.flatMap((row) => row.questions);
  const offPath = furtherStops.flatMap((stop) => stop.decisions);
  expect(decisions).toHaveLength(allDecisions.length - offPath.length);
  const width = (label: string) => [...new Intl.Segmenter().segment(label)].length;
  const guesses: Record<string, (labels: string[]) => number> = {
    first: () => 0,
    second: () => 1,
    last: (labels) => labels.length - 1,
    longest: (labels) => labels.map(width).indexOf(Math.max(...labels.map(width))),
    shortest: (labels) => labels.map(width).indexOf(Math.min(...labels.map(width))),
  };
  for (const [name, guess] of Object.entries(guesses))
    expect.soft(decisions.filter(({ labels, right }) => guess(labels) === right).length, name).toBeLessThanOrEqual(decisions.length / 2);
}

const openedTerms = new Set<string | null>();

/** Also opens each term of the path once. */
async function expectExplained(page: Page, place: string): Promise<void> {
  expect.soft(await unexplainedWords(page), `the English words of ${place}`).toEqual([]);
  for (const term of await markedTerms(page.locator('dlq-panel')).all()) {
    const name = await term.getAttribute('name');
    if (!openedTerms.has(name)) await expectOpensInPlace(page, term);
    openedTerms.add(name);
  }
}

/** What must hold on each screen of a stop. */
function inspector(page: Page, stop: Stop, walk: string): (isUnchanged: boolean) => Promise<void> {
  const expectFillsStage = fillsStage(page);
  // `labels.spec.ts` has the other stops, which Practice links too.
  const checksLabels = ['th, phone', 'en, laptop'].includes(walk) && !/^(incident|code|pattern-exercises)$/.test(stop.page);
  let screen = 0;
  return async (isUnchanged) => {
    await expectStopFits(page, isUnchanged);
    await expectMarkedOnce(page);
    if (walk === 'th, phone') await expectExplained(page, stop.id);
    if (walk === 'en, laptop') await expect(page.locator('main').getByText(/teacher/i)).toHaveCount(0);
    if (checksLabels) await expectLabelsClear(page, `stop ${stop.id} ${screen++}`);
    if (stop.decisions && walk === 'en, laptop') await expectFillsStage();
    if (stop.decisions && walk === 'th, sideways') await expectNumberInView(page);
  };
}

/** Hands in the walk's work in Thai, and grades it as a teacher does. */
async function expectGraded(page: Page, marks: number): Promise<void> {
  const [form, handIn, gradebook] = [displayed(formWords), displayed(handInWords), displayed(gradebookWords)];
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('./practice.html#codes');
  await page.getByLabel(form.student.name, { exact: true }).fill('มาลี');
  await page.getByLabel(form.student.id).fill('6501');
  await page.getByRole('button', { name: handIn.copy, exact: true }).click();
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toContain('dlqh1.');
  await page.goto('./teach.html#codes');
  await page.getByRole('textbox', { name: gradebook.field }).fill(await copied());
  await page.getByRole('button', { name: gradebook.grade, exact: true }).click();
  await page.getByRole('button', { name: gradebook.assign.askBonus.no, exact: true }).click();
  await expect(page.getByRole('row', { name: 'มาลี' }).getByRole('cell').first()).toHaveText(String(marks));
}

test.use({ isNew: true });

// Thai has no spaces between words, so the minutes are estimated in English.
for (const [language, window] of [
  ['th', 'phone'],
  ['th', 'sideways'],
  ['th', 'laptop'],
  ['en', 'laptop'],
] as const) {
  test.describe(`${language}, ${window}`, () => {
    test.use({ language, viewport: windows[window] });

    test('every screen of the path fits the window', { tag: window === 'phone' ? '@gate' : [] }, async ({ page }) => {
      test.slow();
      const heard = listen(page);
      await page.goto('./index.html');
      const rows: (Stop & Effort)[] = [];
      const walkPart = async (part: PartId) => {
        for (const [index, stop] of path[part].entries()) {
          await test.step(stop.id, async () => {
            await expect(page.locator('.stop-bar .counter')).toHaveText(`${index + 1} / ${path[part].length}`);
            await expect(page.locator('.chapter-link')).toHaveAttribute('href', new RegExp(`learn.html.*#${part}$`));
            const { menu } = labWords[language];
            const title = stop.id === 'lifecycle' ? `${menu.number(1)}: ${menu.first}` : stopName(stop.id, language);
            await expect(page.locator('.stop-bar .title > :first-child')).toHaveText(displayed(title));
            if (language === 'en') await expect(page.locator('.stop-segments :is(.done, .credited)')).toHaveCount(index);
            expect(page.url()).toContain(fileOf(stop, language));
            rows.push({ ...stop, ...(await walkStop(page, stop, language, inspector(page, stop, `${language}, ${window}`))) });
          });
        }
      };
      for (const part of (Object.keys(path) as PartId[]).filter((it) => it !== 'bonus')) {
        await walkPart(part);
        await expect(page).toHaveURL(new RegExp(isChapter(part) ? `#${part}-recap$` : '#end$'));
        await whole(page);
        if (window === 'phone') await expectExplained(page, `the end of ${part}`);
        await expect(page.locator('main.complete')).toHaveCount(1);
        await expect(page.locator('[data-forward]')).toBeInViewport({ ratio: 1 });
        await page.locator(isChapter(part) ? '[data-forward]' : '.split-actions [href$="#codes"]').click();
      }
      await expect(page.locator('.total')).toHaveText(language === 'en' ? /\b7 of 7/ : /7 จาก 7/);
      await page.goBack();
      await page.locator('a.bonus').click();
      await walkPart('bonus');
      await expect(page).toHaveURL(/#end$/);
      await whole(page);
      if (window === 'phone') await expectGraded(page, 7);
      await page.goto('./learn.html');
      heard.check();
      checkQuestions(rows);
      await expect(page.locator('.tile:not(.done) .name')).toHaveCount(0);
      if (language !== 'en') return;
      await checkMinutes(rows);
      await expect(page.locator('.path b + small')).toHaveText(rows.map(({ minutes }) => new RegExp(` ${overview.minutes(minutes)}$`)));
    });
  });
}

test('the end of a set that the learner browses leads back to their own stop', async ({ page }) => {
  await page.goto('./flow-levels.html#ten-thousand-letters');
  await whole(page);
  await page.goto('./flow-levels.html');
  await whole(page);
  await page.locator('.picker').selectOption({ index: (await page.locator('.picker option').count()) - 1 });
  await page.locator('[data-action=skip]').click();
  await expect(page.locator('.picker')).toHaveValue('ten-thousand-letters');
  await expect(page.locator('.stop-bar .counter')).toBeVisible();
});

test('focusing a button of an exercise’s dock does not scroll the picture', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./levels.html#last-tick');
  await whole(page);
  await page.locator('[data-action=redrive]').focus();
  expect(await page.locator('.stop > .picture').evaluate((picture) => picture.scrollTop)).toBe(0);
});

test('the result of a gate’s control does not cover that control', async ({ page }) => {
  await page.setViewportSize(windows.phone);
  await page.goto('./levels.html#last-tick');
  await whole(page);
  await speak(page, 'th');
  const plusOne = page.locator('[data-gate=age] button');
  await plusOne.click();
  await expect(page.locator('dlq-panel .banner').first()).toContainText('REDRIVEN');
  await expect(plusOne).toBeInViewport({ ratio: 0.99 });
});

test('Consume stays in place when a redrive brings up the final gates', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 1000 });
  await page.goto('./levels.html#last-tick');
  await whole(page);
  await page.getByRole('slider').fill('11');
  const consume = page.locator('[data-action=consume]');
  const before = await consume.boundingBox();
  await page.locator('[data-action=redrive]').click();
  await expect(consume).toBeEnabled();
  expect((await consume.boundingBox())?.y).toBe(before?.y);
});
