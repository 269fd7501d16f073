// Opens a stored link, and shows that the check of it depends on the state in the link.
import type { Locator, Page } from '@playwright/test';
import { expect, whole } from './lab.ts';

/** What the page's lab has reported through its events. */
interface Reports {
  link: string;
  errors: { code: string; link: string }[];
}

declare const reports: Reports;

/** Call it before the first navigation. */
export async function recordReports(page: Page): Promise<void> {
  await page.addInitScript(() => {
    Object.assign(window, { reports: { link: '', errors: [] } });
    addEventListener('dlq-lab-link', (event) => Object.assign(reports, (event as CustomEvent).detail));
    addEventListener('dlq-lab-error', (event) => reports.errors.push((event as CustomEvent).detail));
  });
}

export const reported = (page: Page): Promise<Reports> => page.evaluate(() => reports);

/** Loads the page again even if only the fragment differs. */
export async function open(page: Page, address: string): Promise<void> {
  await page.goto('about:blank');
  await page.goto(address);
  await whole(page);
}

/** Adds these entries to the local storage of the open page. */
export const restore = (page: Page, entries: object): Promise<void> =>
  page.evaluate((all) => void Object.assign(localStorage, all), entries);

/** `read` must return `expected` at `address`, and something else on the same page without the fragment. */
export async function expectRestored<Facts>(page: Page, address: string, read: () => Promise<Facts>, expected: Facts): Promise<void> {
  await open(page, address.replace(/#.*/, ''));
  expect<unknown>(await read(), `the check of ${address} must fail without its state`).not.toEqual(expected);
  await open(page, address);
  await expect.poll<unknown>(read, address).toEqual(expected);
}

/** The values of the matching controls. It does not wait for one to appear. */
export const valuesOf = (controls: Locator): Promise<string[]> =>
  controls.evaluateAll((all) => all.map((control) => (control as HTMLInputElement).value));
