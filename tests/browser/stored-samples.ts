// Reads the samples in tests/stored, and gives them to a page.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { words as transfer } from '../../web/src/site/transfer/words.en.ts';
import { expect } from './lab.ts';
import { open } from './stored-links.ts';

export type StorageEntries = Record<string, string>;

/** A snapshot of a browser's storage. */
export interface StorageAreas {
  localStorage: StorageEntries;
  sessionStorage?: StorageEntries;
}

/** `file` is a path in tests/stored. */
export const readSample = (file: string): string => readFileSync(new URL(`../stored/${file}`, import.meta.url), 'utf8');

export const readJsonSample = <Sample>(file: string): Sample => JSON.parse(readSample(file));

export const linesOf = (text: string): string[] => text.trim().split('\n');

/** Adds the snapshot's entries to the storage of the open page. */
export async function restoreStorage(page: Page, { localStorage: local, sessionStorage: session = {} }: StorageAreas): Promise<void> {
  await page.evaluate(
    ({ local, session }) => {
      Object.assign(localStorage, local);
      Object.assign(sessionStorage, session);
    },
    { local, session },
  );
}

export const button = (page: Page, name: string): Locator => page.getByRole('button', { name, exact: true }).first();

/** Clicks the control, and returns the text of the file that it downloads. */
export async function download(control: Locator): Promise<string> {
  const [file] = await Promise.all([control.page().waitForEvent('download'), control.click()]);
  return readFileSync(await file.path(), 'utf8');
}

/** Returns a function that gives the detail of the last event of this type, in the page or its frame. Call it before navigating. */
export async function listenFor(page: Page, type: string): Promise<() => Promise<unknown>> {
  await page.addInitScript((type) => addEventListener(type, (event) => Reflect.set(parent, type, (event as CustomEvent).detail)), type);
  return () => page.evaluate((type) => Reflect.get(window, type), type);
}

/** The progress file's sample. The progress link and one storage snapshot have the same work. */
export const progressFile = readSample('progress-file/1/dlq-lab-progress.txt');

/** Checks that the browser has the work of {@link progressFile}. Ends where progress is imported and exported. */
export async function expectWorkOfProgressFile(page: Page): Promise<void> {
  await open(page, 'practice.html');
  await expect(page.locator('.site-card:not(#code, #handlers) .exercises .done')).toHaveCount(4);
  await open(page, 'practice.html#codes');
  await page.getByText(transfer.move).click();
  expect(linesOf(await download(button(page, transfer.download))).sort()).toEqual(linesOf(progressFile).sort());
}
