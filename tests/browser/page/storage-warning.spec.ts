// An exercise warns when it cannot write to browser storage.
import type { Page } from '@playwright/test';
import { expectSolved, forward, noteReason, solveFirstContact, solvePassingFault } from '../exercise.ts';
import { expect, test, whole } from '../lab.ts';
import { levelsTexts } from '../words.ts';

const words = levelsTexts.en;

/** Opens an exercise, then uses up the storage quota. */
async function openAndFillStorage(page: Page, exercise: string): Promise<void> {
  await page.goto(`./levels.html?lang=en#${exercise}`);
  await whole(page);
  await expect(page.getByRole('alert')).toHaveCount(0);
  await page.evaluate(() => {
    for (let step = 2 ** 22; step >= 1; step /= 2) {
      try {
        localStorage.setItem(`filler-${step}`, 'x'.repeat(step));
      } catch {
        // Over the quota: continue with a smaller step.
      }
    }
  });
}

test('progress that does not fit is reported, and saved with the next write', async ({ page }) => {
  await openAndFillStorage(page, 'first-contact');
  await solveFirstContact(page);
  await expect(page.getByRole('alert')).toHaveText(`${words.notKept} ${words.copyCodes}`);
  await expect(page.getByText(words.kept)).toHaveCount(0);
  await page.evaluate(() => localStorage.clear());
  await forward(page).click();
  await solvePassingFault(page);
  await expect(page.getByRole('alert')).toHaveCount(0);
  await page.reload();
  await expectSolved(page, 2);
});

test('a note that does not fit is reported', async ({ page }) => {
  await openAndFillStorage(page, 'hold-note');
  await noteReason(page).selectOption('expired');
  await expect(page.getByRole('alert')).toHaveText(words.draftNotKept);
});

test('blocked storage is reported once there is a code to lose', async ({ page }) => {
  await page.addInitScript(() => {
    Object.defineProperty(window, 'localStorage', {
      get: () => {
        throw new DOMException('blocked', 'SecurityError');
      },
    });
  });
  await page.goto('./levels.html?lang=en#first-contact');
  await expectSolved(page, 0);
  await expect(page.getByRole('alert')).toHaveCount(0);
  await solveFirstContact(page);
  await expect(page.getByRole('alert')).toHaveText(`${words.notKept} ${words.copyCodes}`);
});
