// How a learner plays the lesson's two scenes.
import type { Page } from '@playwright/test';
import { NOTE_REASONS, type NoteReason } from '../../web/src/site/lesson/scenes/decisions.ts';

export const RIGHT_NOTE: NoteReason[] = ['unknown_effect', 'expired'];

export const redriveAt = (page: Page, tick: number): Promise<void> => page.locator(`[data-cause="${tick}"]`).click();

export const pickOption = (page: Page, option: string): Promise<void> => page.locator(`[data-option=${option}]`).click();

export async function handOver(page: Page, asked: NoteReason[]): Promise<void> {
  for (const [index, reason] of NOTE_REASONS.entries())
    await page.locator('.note-items input').nth(index).setChecked(asked.includes(reason));
  await page.locator('[data-action=hand-over]').click();
}

export async function solveExpiryScene(page: Page): Promise<void> {
  await redriveAt(page, 11);
  await pickOption(page, 'creation_time');
}

export async function reachNote(page: Page): Promise<void> {
  await pickOption(page, 'unknown_effect');
  await page.locator('[data-forward]').click();
}

/** From the stop's first screen to its list. */
export async function playScenes(page: Page): Promise<void> {
  await solveExpiryScene(page);
  await page.locator('[data-forward]').click();
  await reachNote(page);
  await handOver(page, RIGHT_NOTE);
  await page.locator('[data-forward]').click();
}
