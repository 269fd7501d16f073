// What a learner does in the lifecycle exercises, for tests of where progress and drafts are stored.
import { readFileSync } from 'node:fs';
import type { Locator } from '@playwright/test';
import { expect, type Place } from './elsewhere.ts';
import { levelsTexts } from './words.ts';

const words = levelsTexts.en;

const released = readFileSync(new URL('../released/level-codes.json', import.meta.url), 'utf8');

/** A valid completion code for each released lifecycle exercise. */
export const completionCodes = (JSON.parse(released) as { levels: string[] }).levels;

export const exerciseList = (place: Place): Locator => place.locator('summary').filter({ hasText: words.list });

export async function expectSolved(place: Place, count: number): Promise<void> {
  await expect(exerciseList(place)).toBeVisible();
  await expect(place.locator('.levels .mark')).toHaveCount(count);
}

export async function solveFirstContact(place: Place): Promise<void> {
  await place.locator('[data-action=receive_cycle]').press('Enter');
  await expect(place.getByRole('textbox', { name: words.code })).toHaveValue(/^dlq1\.first-contact\./);
}

export async function solvePassingFault(place: Place): Promise<void> {
  const receive = place.locator('[data-action=receive_once]');
  await receive.press('Enter');
  await receive.press('Enter');
  await place.getByRole('checkbox', { name: 'v2', exact: true }).press(' ');
  await receive.press('Enter');
  await expect(place.getByRole('textbox', { name: words.code })).toHaveValue(/^dlq1\.passing-fault\./);
}

export const openNote = (place: Place): Promise<void> => place.getByRole('button', { name: words.writeNote, exact: true }).press('Enter');

/** Selects a field of the open HOLD note, and returns its inputs. */
export async function noteField(place: Place, field: keyof typeof words.rubric): Promise<Locator> {
  const form = place.locator('.note-form');
  await form.getByRole('button', { name: words.rubric[field] }).press('Enter');
  return form.locator('input');
}
