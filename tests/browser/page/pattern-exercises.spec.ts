// The messaging pattern exercises: after the failure, one design question at a time.
import { readdirSync, readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import type { PatternExercise } from '../../../web/src/core/types/pattern-exercises.ts';
import { words } from '../../../web/src/labs/patterns/words.en.ts';
import { faults } from '../axe.ts';
import { codeField, feedback } from '../exercise.ts';
import { expect, Lab, moving, speak, testOf } from '../lab.ts';
import { expectStopFits, windows } from '../stop-window.ts';

const test = testOf('pattern-exercises');

const FOLDER = new URL('../../../web/levels/patterns/', import.meta.url);
const STEPS: Record<string, string> = { s: 'step', x: 'crash', d: 'late_duplicate', r: 'rebalance' };

const control = (page: Page, name: string): Locator => page.locator(`[data-action=${name}], [data-option=${name}]`);

async function press(page: Page, ...names: string[]): Promise<void> {
  for (const name of names) await control(page, name).press('Enter');
}

/** `steps` is in a link's syntax, such as `s3~x`. */
async function reproduce(page: Page, steps: string): Promise<void> {
  for (const step of steps.split('~')) await press(page, ...Array(Number(step.slice(1) || 1)).fill(STEPS[step.charAt(0)]));
}

for (const file of readdirSync(FOLDER)) {
  const name = file.replace(/^\d+-|\.json$/g, '');
  const { solution }: PatternExercise = JSON.parse(readFileSync(new URL(file, FOLDER), 'utf8'));
  test(`${name} asks one choice at a time, each in view on a phone, and earns its solution’s code`, async ({ page, opened }) => {
    await page.setViewportSize(windows.phone);
    await opened(name);
    await expect(page.locator('[data-option], .guarantees'), 'nothing is given away').toHaveCount(0);
    await reproduce(page, solution.steps ?? '');
    const choices = (solution.said ?? '').split('_').slice(1);
    for (const [index] of choices.entries()) {
      if (index > 0) await press(page, 'next-question');
      await expect(page.locator('.design-options')).toHaveCount(1);
      await expect(page.locator('main select, .guarantees, [data-action=crash]')).toHaveCount(0);
      await expectStopFits(page);
      await page.locator(choices.map((choice) => `[data-option=${choice}]`).join()).press('Enter');
      await expect(page.locator('dlq-panel :focus')).toBeVisible();
      await expect(feedback(page)).not.toHaveClass(/held/);
      await expectStopFits(page, true);
    }
    await expect(feedback(page)).toContainText('Solved.');
    await expect(page.locator('.guarantees .same')).toHaveCount(await page.locator('.guarantees li').count());
    expect(await page.evaluate(() => localStorage.getItem('dlq-lab-pattern-exercises'))).toContain(
      `dlq1.${name}.1.${solution.steps}.${solution.said}.`,
    );
  });

  test(`in ${name}, an option is called sound only if the solution’s other answers then pass`, async ({ page, opened }) => {
    const choices = (solution.said ?? '').split('_').slice(1);
    const rightOption = page.locator(choices.map((choice) => `[data-option=${choice}]`).join());
    const openAt = async (question: number): Promise<void> => {
      await opened(name);
      await control(page, 'step').or(page.locator('.design-options, .guarantees, [data-action=change-answer]')).first().waitFor();
      await page.evaluate(() => [localStorage, sessionStorage].map((storage) => storage.clear()));
      await opened(name);
      await reproduce(page, solution.steps ?? '');
      for (let answered = 0; answered < question; answered++) {
        await rightOption.press('Enter');
        await press(page, 'next-question');
      }
    };
    for (const question of choices.keys()) {
      await openAt(question);
      const options = await page.locator('[data-option]').evaluateAll((all) => all.map((it) => it.dataset['option'] ?? ''));
      for (const option of options.filter((it) => !choices.includes(it))) {
        await openAt(question);
        await press(page, option);
        await expect(feedback(page)).toHaveText(/\S/);
        if ((await control(page, 'change-answer').count()) > 0) continue;
        while ((await control(page, 'next-question').count()) > 0) {
          await press(page, 'next-question');
          await rightOption.press('Enter');
        }
        await expect(feedback(page), option).toContainText('Solved.');
      }
    }
  });
}

test('no answer is called sound while an earlier one is wrong', async ({ page, opened }) => {
  await opened('outbox-relay');
  await reproduce(page, 's3~x');
  await press(page, 'relay-publishes-first', 'next-question', 'dedup');
  await page.locator('[data-setting=publishing]').click();
  await press(page, 'commit-then-publish');
  await page.locator('[data-setting=consumer]').click();
  await press(page, 'no-dedup');
  await expect(feedback(page)).toHaveClass(/held/);
  await press(page, 'change-answer');
  await expect(control(page, 'relay-publishes-first')).toBeVisible();
});

test('each answer of the relay plays the run that still fails, and the last one the skipped duplicate', async ({ page, opened }) => {
  const parcels = page.locator('.headline .figure');
  await opened('outbox-relay');
  await press(page, 'step');
  const [frame, button] = await Promise.all(['.seq-transaction > i', '.seq-control button'].map((it) => page.locator(it).boundingBox()));
  expect(button?.y, 'a crash comes after the commit').toBeGreaterThanOrEqual((frame?.y ?? Number.NaN) + (frame?.height ?? 0));
  await press(page, 'step', 'step', 'crash');
  expect(await faults(page)).toEqual([]);
  await press(page, 'commit-then-publish');
  await expect(parcels).toHaveText('0');
  await expect(feedback(page)).toHaveClass(/held/);
  await press(page, 'change-answer', 'relay-publishes-first');
  await expect(parcels).toHaveText('2');
  await press(page, 'next-question', 'dedup');
  await expect(feedback(page)).toContainText('the duplicate has a new ID');

  await opened('outbox-relay');
  await speak(page, 'th');
  await speak(page, 'en');
  await press(page, 'stable-id');
  await expect(parcels).toHaveText('1');
  await expect(page.locator('.seq-step').last()).toContainText(words.diagram.known);
  expect(await faults(page)).toEqual([]);
});

test('an earlier choice can be changed, and a last answer that fails shows every failing guarantee', async ({ page, opened }) => {
  await page.setViewportSize(windows.phone);
  await opened('outbox-relay');
  await reproduce(page, 's3~x');
  await press(page, 'relay-publishes-first', 'next-question', 'dedup', 'next-question', 'new-id');
  await expect(page.locator('.guarantees .changed')).toBeInViewport({ ratio: 1 });
  await page.locator('[data-setting=publishing]').click();
  await press(page, 'publish-then-commit');
  await expect(feedback(page)).toContainText('an order that does not exist');
  expect(await page.evaluate(() => localStorage.getItem('dlq-lab-pattern-exercises'))).toBeFalsy();
});

test('a safe design above its limit leads back to the choice that costs too much', async ({ page, opened }) => {
  await opened('rebalance-batch');
  await reproduce(page, 's2~r');
  await press(page, 'each-record');
  await expect(feedback(page)).toContainText('it takes six commits');
  await press(page, 'change-answer', 'after-batch', 'next-question', 'plain-handler');
  await page.locator('[data-setting]').first().click();
  await press(page, 'each-record');
  await page.locator('[data-setting]').last().click();
  await press(page, 'idempotent-handler');
  await expect(page.locator('.guarantees')).toBeVisible();
  await expect(feedback(page)).toContainText('it takes six commits');
  await press(page, 'change-answer', 'after-batch');
  await expect(feedback(page)).toContainText('Solved.');
  await expect(codeField(page)).toHaveValue(/^dlq1\.rebalance-batch\./);
});

test.describe('in motion', () => {
  test.use(moving);

  test('an answer’s verdict comes after its run', async ({ page, opened }) => {
    await opened('outbox-relay');
    // Before anything plays: a held clock cannot cancel a timer of the real one.
    await new Lab(page, 'en').holdTime();
    await reproduce(page, 's3~x');
    await press(page, 'relay-publishes-first');
    await expect(page.locator('.dock.pending')).toBeVisible();
    await page.clock.runFor(4900);
    await expect(page.locator('.dock.pending')).toHaveCount(0);
    await expect(page.locator('.headline .figure')).toHaveText('2');
  });
});
