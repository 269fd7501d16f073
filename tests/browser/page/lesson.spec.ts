// The lesson: its forward button and its list, its anchors, and reading it on paper or without a script.
import type { Locator, Page } from '@playwright/test';
import { lessonExercises } from '../../../web/src/site/path.ts';
import { lessonPage } from '../../../web/src/site/registry.ts';
import { type Language, languages } from '../../../web/src/ui/text/language.ts';
import { faults } from '../axe.ts';
import { expectSolved, forward } from '../exercise.ts';
import { expect, listen, speak, test, whole } from '../lab.ts';
import { playScenes } from '../lesson.ts';
import { windows } from '../stop-window.ts';
import { briefTexts } from '../words.ts';

test.use({ isNew: true });

async function expectCopyableBrief(page: Page, language: Language): Promise<void> {
  const brief = page.locator('.optional:has(pre)');
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await brief.getByRole('button', { name: briefTexts[language].copy }).click();
  await expect(brief.getByText(briefTexts[language].copied)).toBeVisible();
  const copied = (await page.evaluate(() => navigator.clipboard.readText())).trim();
  expect(copied.split('\n')).toHaveLength(6);
  expect(copied).not.toMatch(/^\s/m);
  expect(copied).toContain('HOLD');
}

const current = (page: Page): Locator => page.locator('.lesson .step:visible');

test('the list follows the two scenes, whose exercises count as solved', async ({ page }) => {
  await page.setViewportSize(windows.phone);
  const heard = listen(page);
  await page.goto(`./${lessonPage('en')}`);
  await whole(page);
  heard.isLoaded = true;
  await expect(current(page)).toHaveId('last-tick');
  await expect(page.locator('.optional:visible')).toHaveCount(0);
  expect(await faults(page)).toEqual([]);
  const screenText = async () => `${await current(page).innerText()} ${await page.locator('dlq-panel .messages').innerText()}`;
  const opening = await screenText();
  await playScenes(page);
  expect(`${opening} ${await screenText()}`.match(/\p{L}\S*/gu)?.length).toBeLessThanOrEqual(200);
  await expect(current(page).getByRole('heading', { level: 1 })).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.checklist summary').last()).toBeInViewport({ ratio: 1 });
  expect(await faults(page)).toEqual([]);
  await expect(forward(page)).toHaveAttribute('data-action', 'next-page');
  await test.step('the folds follow the last step', async () => {
    const brokerLink = page.getByRole('link', { name: 'StartMessageMoveTask' });
    await expect(page.locator('.optional:visible')).toHaveCount(5);
    await expect(brokerLink).toBeHidden();
    await page.locator('.optional > summary', { hasText: 'SQS' }).press('Enter');
    await expect(brokerLink).toBeVisible();
    await expect(page.locator('.folds a[href^="https://docs.aws.amazon.com/"]')).toHaveCount(3);
    await expect(page.locator('article a[href^="https://www.rabbitmq.com/"]')).toHaveCount(2);
    await expect(page.getByRole('link', { name: 'transactional outbox' })).toHaveAttribute(
      'href',
      /delivery\.html.*#1\.patterns\.{4}outbox$/,
    );
    await expect(page.locator('.optional pre')).toBeHidden();
    await page.locator('.optional:has(pre) > summary').press('Enter');
    await expectCopyableBrief(page, 'en');
  });
  expect(await faults(page)).toEqual([]);
  await test.step('on paper there is all the text and no lab', async () => {
    await page.emulateMedia({ media: 'print' });
    const printed = await page.evaluate(() =>
      [...document.querySelectorAll('.lesson :is(h1, h2, h3, li, .story p, details p)')].map((block) => block.checkVisibility()),
    );
    expect(new Set(printed)).toEqual(new Set([true]));
    await expect(page.locator('.scene:visible, [data-forward]:visible')).toHaveCount(0);
    await expect(page.getByRole('navigation')).toHaveCount(0);
    await page.emulateMedia({ media: 'screen' });
  });
  heard.check();
  await page.goto('./levels.html');
  await whole(page);
  await expectSolved(page, lessonExercises.length);
});

test('on a laptop, the story column opens a fold in place of the step, and leads back', async ({ page }) => {
  await page.setViewportSize(windows.laptop);
  await page.goto(`./${lessonPage('en')}#two-holds`);
  await whole(page);
  await expect(page.locator('#two-holds .pair')).toContainText('It stays QUARANTINED');
  await expect(page.locator('#two-holds .pair')).toBeInViewport({ ratio: 1 });
  const link = page.locator('dlq-panel').getByRole('button', { name: 'The six states' });
  await link.press('Enter');
  await expect(link).toHaveAttribute('aria-expanded', 'true');
  await expect(current(page)).toHaveCount(0);
  await expect(page.locator('.optional:visible li')).toHaveCount(6);
  await expect(page.locator('.optional:visible')).toContainText('calls both HOLD');
  expect(await faults(page)).toEqual([]);
  await forward(page).click();
  await expect(current(page)).toHaveId('checklist');
  await expect(page.locator('.optional:visible')).toHaveCount(0);
});

test('a gate’s anchor opens its row, with its reason code and its case', async ({ page }) => {
  await page.setViewportSize(windows.phone);
  await page.goto(`./${lessonPage('th')}#hold-note`);
  await whole(page);
  const codes = 'not_quarantined approval_required unfixed unknown_effect expired operation_id_changed body_changed replay_limit';
  for (const [index, code] of codes.split(' ').entries()) {
    await page.evaluate((number) => location.assign(`#gate-${number}`), index + 1);
    const row = page.locator('.checklist details[open]');
    await expect(row.locator('.gate-icon')).toHaveText(`${index + 1}`);
    await expect(row.locator('summary')).toBeInViewport();
    await expect(row.locator('code')).toHaveText(`HELD:${code}`);
    await expect(row.getByRole('link').first()).toHaveAttribute('href', new RegExp(`#story${index + 1}$`));
  }
});

test('the menu skips the stop for the next drill, which solves nothing', async ({ page }) => {
  await page.goto(`./${lessonPage('th')}`);
  await whole(page);
  await page.locator('.stop-bar [data-action=menu]').click();
  await page.locator('.pager [rel=next]').click();
  await expect(page).toHaveURL(/incident\.html.*#missing-row/);
  expect(await page.evaluate(() => localStorage.getItem('dlq-lab-levels') ?? '')).toBe('');
});

test('in Practice, a redrive before the last valid tick is a mistake at once', async ({ page }) => {
  await page.goto('./levels.html?lang=en#last-tick');
  await whole(page);
  const panel = page.locator('dlq-panel');
  for (const tick of ['0', '10']) {
    await page.getByRole('slider').fill(tick);
    await panel.locator('[data-action=redrive]').click();
    await expect(panel.locator('.banner.held')).toContainText('You could have redriven it later');
    await expect(panel.locator('.banner.good, .due')).toHaveCount(0);
    await expect(panel.locator('.primary')).toHaveAttribute('data-action', 'try-again');
    await panel.locator('.primary').click();
    await whole(page);
  }
  await page.getByRole('slider').fill('11');
  await panel.locator('[data-action=redrive]').click();
  await expect(panel.locator('.banner.good')).toContainText('REDRIVEN');
  await expect(panel.locator('.banner.held')).toHaveCount(0);
});

test('the picker leads past the scenes, and an anchor opens its state above the text', async ({ page }) => {
  await page.goto(`./${lessonPage('th')}`);
  await whole(page);
  await page.locator('.stop-bar .picker').selectOption('checklist');
  await expect(page).toHaveURL(/#checklist$/);
  await page.locator('.fold-links button').last().click();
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
  await page.getByRole('button', { name: 'Common questions' }).click();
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
      await expect(page.locator('.story:visible')).toHaveCount(1);
      await expect(page.locator('.optional:visible')).toHaveCount(5);
      await page.locator('#gate-4 summary').click();
      await expect(page.getByText('HELD:unknown_effect')).toBeVisible();
      await expect(page.getByRole('article').getByRole('button')).toHaveCount(0);
      await expect(page.getByText(/JavaScript/)).toHaveCount(lessonExercises.length);
    }
    await page.goto('./');
    await page.getByRole('link', { name: 'The lesson can be read' }).click();
    await expect(page.getByRole('heading', { level: 1 })).toBeVisible();
  });
});
