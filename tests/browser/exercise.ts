// Drives the exercise frame, and solves the lifecycle exercises that tests of stored progress need.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { expect, type Place } from './elsewhere.ts';

const storedCodes = readFileSync(new URL('../stored/completion-codes/1/every-exercise.json', import.meta.url), 'utf8');

/** A valid completion code for each lifecycle exercise. */
export const completionCodes = (JSON.parse(storedCodes) as { levels: string[] }).levels;

export const forward = (place: Place): Locator => place.locator('[data-forward]');

export const check = (place: Place): Promise<void> => place.locator('[data-action=check]').press('Enter');

export const feedback = (place: Place): Locator => place.locator('.dock .feedback');

/** The sentence that says what to do now. */
export const due = (place: Place): Locator => place.locator('.dock .due');

/** The result of the lab inside the exercise. */
export const labResult = (place: Place): Locator => place.locator('.dock .banner:not(.feedback)');

export const pick = (place: Place, id: string): Promise<string[]> => place.locator('select.picker').selectOption(id);

export const handIn = (place: Place): Locator => place.locator('.hand-in summary');

export const openHandIn = (place: Place): Promise<void> => handIn(place).press('Enter');

/** It exists once there is a code, and is hidden until Hand in is opened. */
export const codeField = (place: Place): Locator => place.locator('.hand-in input[readonly]');

/** Everything in browser storage. On the course's path an exercise stores its code without showing it. */
export const stored = (page: Page): Promise<string> => page.evaluate(() => Object.values({ ...localStorage }).join('\n'));

export async function expectSolved(place: Place, count: number): Promise<void> {
  await expect(handIn(place)).toBeVisible();
  await expect(place.locator('.picker option', { hasText: '✓' })).toHaveCount(count);
}

export async function solveFirstContact(place: Place): Promise<void> {
  await place.locator('[data-action=receive_cycle]').press('Enter');
  await expect(codeField(place)).toHaveValue(/^dlq1\.first-contact\./);
}

export async function solvePassingFault(place: Place): Promise<void> {
  const receive = place.locator('[data-action=receive_once]');
  await receive.press('Enter');
  await receive.press('Enter');
  await place.getByRole('checkbox', { name: 'v2', exact: true }).press(' ');
  await receive.press('Enter');
  await expect(codeField(place)).toHaveValue(/^dlq1\.passing-fault\./);
}

export const noteReason = (place: Place): Locator => place.locator('.note-form select');

export const noteEvidence = (place: Place): Locator => place.locator('.note-form input');
