// After Next student, no tab shows the last student's work or stores it for the next one.
import type { BrowserContext, Page } from '@playwright/test';
import { words as marks } from '../../../web/src/site/hand-in/words.en.ts';
import { words as map } from '../../../web/src/site/map/words.en.ts';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import { words as form } from '../../../web/src/ui/hand-in-form/words.en.ts';
import { solutionOf } from '../code-driver.ts';
import { choose } from '../decision.ts';
import { check, completionCodes, stored } from '../exercise.ts';
import { expect, Lab, test, whole } from '../lab.ts';
import { passQuiz } from '../quiz-player.ts';
import { step } from '../solvers/dlq.ts';
import { open, restore } from '../stored-links.ts';
import { linesOf, readSample } from '../stored-samples.ts';

test.use({ isNew: true });

async function nextStudent(context: BrowserContext): Promise<void> {
  const tab = await context.newPage();
  await open(tab, 'practice.html#codes');
  await tab.getByRole('button', { name: marks.nextStudent }).click();
  await Promise.all([tab.waitForEvent('load'), tab.getByRole('button', { name: form.clear }).click()]);
  await tab.close();
}

const press = (page: Page, action: string): Promise<void> => page.locator(`[data-action=${action}]`).press('Enter');
const receives = (page: Page) => new Lab(page, 'en').counter('total');

async function startExercise(page: Page, address = 'levels.html#passing-fault'): Promise<void> {
  await open(page, address);
  await step(new Lab(page, 'en'), 'o');
  await expect(receives(page)).toHaveText('1');
}

test('the code lab forgets a pass and its solution', async ({ page, context }) => {
  await open(page, 'code.html#inbox');
  await page.locator('.editor').getByRole('textbox').press('ControlOrMeta+a');
  await page.keyboard.insertText(solutionOf('inbox'));
  await check(page);
  await expect(page.locator('.verdict')).toHaveAttribute('data-verdict', 'passed', { timeout: 60_000 });
  await nextStudent(context);
  await expect(page.locator('.verdict')).toHaveAttribute('data-verdict', 'idle');
  await check(page);
  await expect(page.locator('.verdict')).toHaveAttribute('data-verdict', 'failed', { timeout: 60_000 });
  expect(await stored(page)).not.toContain('own');
});

for (const address of ['levels.html#passing-fault', 'embed.html?lab=levels&level=passing-fault']) {
  test(`${address} forgets an attempt, and keeps the next student’s`, async ({ page, context }) => {
    await startExercise(page, address);
    await nextStudent(context);
    await expect(receives(page)).toHaveText('0');
    await startExercise(page, address);
    await open(page, address);
    await expect(receives(page)).toHaveText('1');
  });
}

for (const stop of ['delivery.html#two-workers', 'course.en.html', 'learn.html#end']) {
  test(`${stop}, open in another tab, is not the next student’s place until they use it`, async ({ page, context }) => {
    await open(page, stop);
    await Promise.all([page.waitForEvent('load'), nextStudent(context)]);
    await whole(page);
    const other = await context.newPage();
    await open(other, 'learn.html');
    await expect(other.getByRole('link', { name: map.start })).toBeVisible();
    await page.locator('main :is([data-cause], [data-option])').first().press('Enter');
    await expect(other.getByRole('link', { name: map.start })).toHaveCount(0);
  });
}

test('a tab that was at another site forgets its attempt', async ({ page, context }) => {
  await startExercise(page);
  await page.goto('about:blank');
  await nextStudent(context);
  await page.goBack();
  await whole(page);
  await expect(receives(page)).toHaveText('0');
});

test('a page that missed the event in the back/forward cache stores nothing, and forgets when it is shown', async ({ page, context }) => {
  // Playwright turns that cache off.
  await page.addInitScript(() => addEventListener('storage', (event) => event.stopImmediatePropagation()));
  await startExercise(page);
  await nextStudent(context);
  for (const one of ['o', 's1-2', 'o']) await step(new Lab(page, 'en'), one);
  await expect(receives(page)).toHaveText('3');
  expect(await stored(page)).not.toContain('dlq1.');
  await page.evaluate(() => dispatchEvent(new PageTransitionEvent('pageshow', { persisted: true })));
  await expect(receives(page)).toHaveText('0');
});

test('a drill starts again, without the steps in its address', async ({ page, context }) => {
  await open(page, 'incident.html#missing-row-1');
  await passQuiz(page, { until: 'look_up' });
  await expect(page).toHaveURL(/~z/);
  await nextStudent(context);
  await expect(page).not.toHaveURL(/~z/);
  await whole(page);
  await expect(page.locator('[data-action=start]')).toBeVisible();
  expect(await stored(page)).not.toContain('%7Ez');
});

test('the cases do not store the last student’s answers again', async ({ page, context }) => {
  await open(page, 'index.html#story5');
  await press(page, 'unchecked');
  await expect.poll(() => stored(page)).toContain('age=redrive');
  await nextStudent(context);
  await expect(page.locator('[data-action=hold]')).toBeVisible();
  await press(page, 'hold');
  await expect.poll(() => stored(page)).toContain('age=hold');
});

test('a decision asks again', async ({ page, context }) => {
  await open(page, 'refund.html');
  await choose(page, 'keyed');
  await expect.poll(() => stored(page)).toContain('decision.refund');
  await nextStudent(context);
  await expect(page.locator('[data-cause]').first()).toBeVisible();
  await whole(page);
  expect(await stored(page)).not.toContain('decision.refund');
});

test('a poll forgets its answer', async ({ page, context }) => {
  const [question, , code = ''] = linesOf(readSample('polls/1/answers.tsv'))[1]?.split('\t') ?? [];
  await open(page, 'tools.html');
  await restore(page, { 'dlq-lab-poll': `${code}=${Date.now()}` });
  await open(page, `class.html#${question}`);
  await expect(page.locator('.answer .code')).toHaveText(code);
  await nextStudent(context);
  await expect(page.locator('.answer .code')).toHaveCount(0);
});

test('the hand-in forgets a typed name', async ({ page, context }) => {
  await open(page, 'practice.html#codes');
  await page.getByLabel(form.student.name).fill('Malee');
  await nextStudent(context);
  await expect(page.getByLabel(form.student.name)).toHaveValue('');
});

test('the Teach page and a tool keep what was pasted', async ({ page, context }) => {
  const [tool, exercise] = [await context.newPage(), await context.newPage()];
  await open(tool, 'crontab.html');
  await open(page, 'teach.html#codes');
  await page.getByRole('textbox', { name: gradebook.field }).fill(`Malee ${completionCodes[0]}`);
  // As in the exercise editor's preview.
  await page.evaluate(() => document.body.append(Object.assign(document.createElement('dlq-lab'), { lab: 'levels' })));
  await whole(page);
  const stays = [page, tool].map((tab) =>
    tab.evaluate(
      () =>
        new Promise((resolve) => {
          addEventListener('beforeunload', () => resolve(false));
          new BroadcastChannel('test').onmessage = () => resolve(true);
        }),
    ),
  );
  await startExercise(exercise);
  await nextStudent(context);
  await expect(receives(exercise)).toHaveText('0');
  await exercise.evaluate(() => new BroadcastChannel('test').postMessage(''));
  expect(await Promise.all(stays)).toEqual([true, true]);
  await expect(page.getByRole('textbox', { name: gradebook.field })).toHaveValue(/^Malee/);
});
