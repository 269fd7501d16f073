// The whole path with only the forward button and the reference answers, and the minutes that Learn states for it.
import type { Page } from '@playwright/test';
import { pageFile } from '../../web/src/core/manifest.ts';
import { path, type Stop } from '../../web/src/site/path.ts';
import { words as course } from '../../web/src/site/text/course.en.ts';
import { words as navigation } from '../../web/src/site/text/navigation.en.ts';
import { words as overview } from '../../web/src/site/text/overview.en.ts';
import { referenceAnswers } from './course-answers.ts';
import { expect, listen, test, whole } from './lab.ts';

const WORDS_PER_MINUTE = 150;
const SECONDS_PER_CLICK = 10;
/** Thinking about a recap's question before its answer is shown. */
const SECONDS_PER_RECALL = 15;
const MAX_CLICKS = 40;

interface Effort {
  words: number;
  clicks: number;
  answerSeconds: number;
}

const sum = (values: number[]): number => values.reduce((total, value) => total + value, 0);

const estimate = ({ words, clicks, answerSeconds }: Effort): number =>
  words / WORDS_PER_MINUTE + (clicks * SECONDS_PER_CLICK + answerSeconds) / 60;

/** Runs in the page: all the text of a page to read, or what a lab has in view. Numbers do not make a sentence a new one. */
function visibleTexts(): string[] {
  const isLab = document.querySelector('main > dlq-lab') !== null;
  const textsOf = (element: Element): string[] => {
    const { top, bottom, width } = element.getBoundingClientRect();
    // Text for screen readers is one pixel wide.
    if (width === 1) return [];
    const isRead = element.checkVisibility({ visibilityProperty: true }) && (!isLab || (bottom > 0 && top < innerHeight));
    return [...element.childNodes, ...(element.shadowRoot?.childNodes ?? [])].flatMap((node) => {
      if (node instanceof Element) return textsOf(node);
      return isRead && node instanceof Text ? [node.data.replace(/\d/g, '').trim()] : [];
    });
  };
  return [...document.querySelectorAll('main')].flatMap(textsOf);
}

/** Runs in the page. `corner` is the button's distance from the left and bottom of the window. */
function readButton(button: HTMLElement): { action: string; isEnabled: boolean; isOnTop: boolean; corner: number[] } {
  const { left, bottom, width, height } = button.getBoundingClientRect();
  return {
    action: button.dataset['action'] ?? '',
    isEnabled: button.ariaDisabled === 'false',
    isOnTop: button.contains((button.getRootNode() as ShadowRoot).elementFromPoint(left + width / 2, bottom - height / 2)),
    corner: [left, innerHeight - bottom].map(Math.round),
  };
}

/** Presses forward until it has left the stop. */
async function finish(page: Page, stop: Stop, corner: number[]): Promise<Effort> {
  const forward = page.locator('[data-forward]');
  const answers = [...(referenceAnswers[stop.id] ?? [])];
  const effort = { words: 0, clicks: 0, answerSeconds: sum(answers.map(({ seconds }) => seconds)) };
  const seen = new Set<string>();
  for (let action = ''; action !== 'next-page'; ) {
    await whole(page);
    const button = await forward.evaluate(readButton);
    action = button.action;
    expect(button).toEqual({ action, isEnabled: action !== 'answer', isOnTop: true, corner });
    for (const text of await page.evaluate(visibleTexts)) seen.add(text);
    if (action === 'answer' || (action === 'check' && answers.length > 0)) {
      expect(answers, 'an answer is due').not.toEqual([]);
      await answers.shift()?.give(page);
      continue;
    }
    if (action === 'reveal') effort.answerSeconds += SECONDS_PER_RECALL;
    expect(++effort.clicks).toBeLessThan(MAX_CLICKS);
    await forward.click();
  }
  expect(answers, 'every answer was asked for').toEqual([]);
  return { ...effort, words: [...seen].join(' ').match(/\S*\p{L}\S*/gu)?.length ?? 0 };
}

async function checkMinutes(rows: (Stop & Effort)[]): Promise<void> {
  const lines = rows.map((row) =>
    [navigation.stops[row.id], row.words, row.clicks, row.answerSeconds, estimate(row).toFixed(1), row.minutes].join(' | '),
  );
  const table = ['Stop | Words | Clicks | Answers (s) | Estimate (min) | Learn (min)', '---|--:|--:|--:|--:|--:', ...lines];
  await test.info().attach('minutes.md', { body: table.map((line) => `| ${line} |\n`).join(''), contentType: 'text/markdown' });
  for (const [index, row] of rows.entries()) expect.soft(Math.abs(estimate(row) - row.minutes), lines[index]).toBeLessThanOrEqual(1);
  for (const minutes of [rows.map(estimate), rows.map((row) => row.minutes)]) {
    expect.soft(sum(minutes.slice(0, path.dlq.length)), 'chapter 1').toBeLessThanOrEqual(45);
    expect.soft(Math.abs(sum(minutes) - 180), 'about three hours').toBeLessThanOrEqual(20);
  }
}

test.use({ isNew: true });

for (const viewport of [
  { width: 1280, height: 800 },
  { width: 390, height: 844 },
]) {
  test(`the forward button leads from the main lab to the end of the course at ${viewport.width} px`, async ({ page }) => {
    test.slow();
    const heard = listen(page);
    await page.setViewportSize(viewport);
    await page.goto('./index.html');
    await whole(page);
    const { corner } = await page.locator('[data-forward]').evaluate(readButton);
    const rows: (Stop & Effort)[] = [];
    for (const [part, stops] of Object.entries(path)) {
      const { label } = navigation.parts[part as keyof typeof path];
      for (const [index, stop] of stops.entries()) {
        await test.step(stop.id, async () => {
          await expect(page.locator('.pager .position small')).toHaveText(navigation.position(label, index + 1, stops.length));
          expect(page.url()).toContain(stop.page === 'lesson' ? 'course.en.html' : pageFile(stop.page));
          expect(await page.evaluate(() => scrollY)).toBe(0);
          rows.push({ ...stop, ...(await finish(page, stop, corner)) });
        });
      }
    }
    if (viewport.width === 1280) await checkMinutes(rows);
    await expect(page).toHaveURL(/practice\.html/);
    await page.goto('./learn.html');
    await expect(page.locator('.path small')).toHaveText(rows.map(({ minutes }) => overview.minutes(minutes)));
    // A run that is opened from a link is practice, and earns no code.
    const drills = rows.filter((row) => row.page === 'incident').map(({ minutes }) => minutes);
    await expect(page.locator('.summary label')).toHaveText(course.progress(rows.length - drills.length, rows.length, sum(drills)));
    heard.check();
  });
}

test('the forward button leaves a set that ends at the learner’s own stop', async ({ page }) => {
  await page.goto('./schedule-levels.html#what-must-be-written');
  await whole(page);
  await page.goto('./schedule-levels.html');
  await whole(page);
  await page.locator('.picker').selectOption('what-must-be-written');
  await expect(page).toHaveURL(/#what-must-be-written$/);
  await referenceAnswers['schedule-levels']?.[0]?.give(page);
  for (const action of ['check', 'next-page']) await page.locator(`[data-forward][data-action=${action}]`).click();
  await expect(page).toHaveURL(/#streams-recap$/);
});

test('focusing a button of an exercise’s dock does not scroll the page', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./levels.html#last-tick');
  await whole(page);
  await page.locator('[data-action=redrive]').focus();
  expect(await page.evaluate(() => scrollY)).toBe(0);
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
