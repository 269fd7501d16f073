// The lesson: its forward button and exercises, its released anchors, and reading it on paper or without a script.
import type { Page } from '@playwright/test';
import { lessonExercises } from '../../../web/src/site/path.ts';
import { lessonPage } from '../../../web/src/site/registry.ts';
import { type Language, languages } from '../../../web/src/ui/text/language.ts';
import { faults } from '../axe.ts';
import { expectSolved, forward } from '../exercise.ts';
import { expect, listen, speak, test, whole } from '../lab.ts';
import { solveLessonExercise } from '../lesson.ts';
import { windows } from '../stop-window.ts';
import { briefTexts } from '../words.ts';

test.use({ isNew: true });

async function expectCopyableBrief(page: Page, language: Language): Promise<void> {
  const brief = page.locator('.optional:has(pre)');
  await expect(brief.locator('pre')).toBeHidden();
  await brief.locator('summary').press('Enter');
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await brief.getByRole('button', { name: briefTexts[language].copy }).click();
  await expect(brief.getByText(briefTexts[language].copied)).toBeVisible();
  const copied = (await page.evaluate(() => navigator.clipboard.readText())).trim();
  expect(copied.split('\n')).toHaveLength(6);
  expect(copied).not.toMatch(/^\s/m);
  expect(copied).toContain('HOLD');
}

const BLOCKS = '.lesson > p, .lesson > ul > li';

/** Presses Keep reading while it is offered, and collects the paragraphs that were wholly in view. */
async function readSection(page: Page, seen: Set<string>): Promise<void> {
  for (let presses = 0; presses < 10; presses++) {
    await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
    const inView = await page.locator(BLOCKS).evaluateAll((all) => {
      const view = document.querySelector('.picture')?.getBoundingClientRect() as DOMRect;
      const isWhole = ({ top, bottom }: DOMRect) => top >= view.top - 1 && bottom <= view.bottom + 1;
      return all.filter((it) => isWhole(it.getBoundingClientRect())).map((it) => it.textContent);
    });
    for (const text of inView) seen.add(text);
    if ((await forward(page).getAttribute('data-action')) !== 'read-on') return;
    await forward(page).click();
  }
}

async function toNextStep(page: Page, seen: Set<string>): Promise<void> {
  await readSection(page, seen);
  await forward(page).click();
}

test('the forward button leads through each section and exercise, and the exercises count as solved', async ({ page }) => {
  await page.setViewportSize(windows.phone);
  const heard = listen(page);
  await page.goto(`./${lessonPage('en')}`);
  await whole(page);
  heard.isLoaded = true;
  const current = page.locator('.lesson > [aria-current]');
  const seen = new Set<string>();
  await expect(page.getByRole('heading', { level: 1 })).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.contents a')).toHaveCount(8);
  await expect(page.getByRole('paragraph').filter({ hasText: 'HELD' })).toContainText('calls both HOLD');
  for (const name of lessonExercises) {
    // The section before this one only links to its exercise.
    await toNextStep(page, seen);
    await toNextStep(page, seen);
    await expect(current).toBeFocused();
    await toNextStep(page, seen);
    await expect(current).toHaveAttribute('level', name);
    await expect(page.locator('dlq-panel .due')).toBeVisible();
    await expect(page.locator('[data-action=next-section]')).toHaveCount(0);
    await solveLessonExercise(page);
  }
  await toNextStep(page, seen);
  await readSection(page, seen);
  await expect(forward(page)).toHaveAttribute('data-action', 'next-page');
  expect([...seen].sort(), 'no paragraph was skipped').toEqual((await page.locator(BLOCKS).allTextContents()).sort());
  await test.step('the reference sections are collapsed', async () => {
    const brokerLink = page.getByRole('link', { name: 'StartMessageMoveTask' });
    await expect(brokerLink).toBeHidden();
    await page.locator('.optional > summary', { hasText: 'Amazon SQS' }).press('Enter');
    await expect(brokerLink).toBeVisible();
    await expect(page.locator('article a[href^="https://docs.aws.amazon.com/"]')).toHaveCount(3);
    await expect(page.locator('article a[href^="https://www.rabbitmq.com/"]')).toHaveCount(2);
    await expect(page.getByRole('link', { name: 'transactional outbox' })).toHaveAttribute(
      'href',
      /delivery\.html.*#1\.patterns\.{4}outbox$/,
    );
    await expectCopyableBrief(page, 'en');
  });
  expect(await faults(page)).toEqual([]);
  await test.step('on paper there is the text and no lab', async () => {
    await page.emulateMedia({ media: 'print' });
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
    await expect(page.locator('dlq-lab:visible, [data-forward]:visible')).toHaveCount(0);
    await expect(page.getByRole('navigation')).toHaveCount(0);
    await page.emulateMedia({ media: 'screen' });
  });
  heard.check();
  await page.goto('./levels.html');
  await whole(page);
  await expectSolved(page, lessonExercises.length);
});

test('a reader can scroll past the exercises, and a released anchor opens its state above the text', async ({ page }) => {
  await page.goto(`./${lessonPage('th')}`);
  await whole(page);
  await page.keyboard.press('End');
  await expect(forward(page)).toHaveAttribute('data-action', 'next-page');
  await expectCopyableBrief(page, 'th');
  await Promise.all([page.waitForEvent('load'), page.evaluate(() => location.assign('#1.lifecycle.c~s1-2~a~f~n11'))]);
  await whole(page);
  const lab = page.locator('dlq-lab[addressed]');
  await expect(lab.locator('.state.current .name')).toHaveText('QUARANTINED');
  await expect(lab).toBeInViewport();
  await expect(forward(page)).toHaveCount(1);
  expect(await faults(page)).toEqual([]);
  await lab.locator('[data-action=redrive]').click();
  await expect(page).toHaveURL(/~n11~d$/);
  await speak(page, 'en');
  await whole(page);
  await page.getByText('Common questions').click();
  await page.getByRole('link', { name: 'in the lab', exact: true }).click();
  await expect(page.locator('dlq-lab-lifecycle [data-gate]')).toHaveCount(8);
  await expect(page.locator('html')).toHaveAttribute('lang', 'en');
});

test.describe('without a script', () => {
  test.use({ javaScriptEnabled: false });

  test('the lesson can be read in every language, with all eight gates', async ({ page }) => {
    for (const lesson of languages.map(lessonPage)) {
      await page.goto(`./${lesson}`);
      await expect(page.getByRole('navigation').first().getByRole('link')).toHaveCount(5);
      await expect(page.locator('.gate-icon:visible')).toHaveCount(8);
      await expect(page.getByRole('article').getByRole('button')).toHaveCount(0);
      await expect(page.getByText(/JavaScript/)).toHaveCount(lessonExercises.length);
    }
    await page.goto('./');
    await page.getByRole('link', { name: 'The lesson can be read' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  });
});
