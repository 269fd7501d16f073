// The reference answers to the lesson's exercises.
import { expect, type Locator, type Page } from '@playwright/test';

const press = (lab: Locator, action: string): Promise<void> => lab.page().locator(`dlq-panel [data-action=${action}]`).click();

const answers: Record<string, (lab: Locator) => Promise<void>> = {
  'last-tick': async (lab) => {
    await lab.getByRole('slider').fill('11');
    await press(lab, 'redrive');
    await lab.getByRole('slider').fill('12');
    await press(lab, 'consume');
  },
  'hold-note': async (lab) => {
    await lab.locator('.note-form select').selectOption('unknown_effect');
    for (const index of [2, 3]) await lab.locator('.note-form input').nth(index).check();
    await press(lab, 'check');
  },
};

/** Solves the exercise that the forward button is waiting for. */
export async function solveLessonExercise(page: Page): Promise<void> {
  const name = (await page.locator('.step[aria-current] > dlq-lab').getAttribute('level')) ?? '';
  const lab = page.locator(`dlq-lab[level=${name}]`);
  await answers[name]?.(lab);
  await expect.poll(() => page.evaluate(() => localStorage.getItem('dlq-lab-levels'))).toContain(`dlq1.${name}.`);
}
