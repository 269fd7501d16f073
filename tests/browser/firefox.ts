// Launches the installed Firefox, driven over WebDriver BiDi.
import { expect, test } from '@playwright/test';
import puppeteer, { type Browser } from 'puppeteer-core';
import { hasScreen, screen } from './screen.ts';

const executablePath = process.env['FIREFOX'];

/** Arguments for `test.skip`. In CI a missing browser is a failure. */
export const withoutFirefox = [!executablePath && !process.env['CI'], 'no Firefox is installed'] as const;

export interface Firefox {
  browser: Browser;
  close(): Promise<void>;
}

export async function launchFirefox(): Promise<Firefox> {
  expect(executablePath, 'CI needs Firefox: install it, or set FIREFOX').toBeTruthy();
  // Headless Firefox has no WebGL.
  const display = hasScreen ? await screen() : undefined;
  try {
    const browser = await puppeteer.launch({
      browser: 'firefox',
      headless: !display,
      env: { ...process.env, ...display?.env },
      ...(executablePath ? { executablePath } : {}),
      extraPrefsFirefox: { 'intl.accept_languages': 'en', 'ui.prefersReducedMotion': 1 },
      timeout: 120_000,
      // One call can wait for Python to start and then for a check.
      protocolTimeout: test.info().project.timeout,
    });
    return { browser, close: () => browser.close().finally(() => display?.close()) };
  } catch (error) {
    display?.close();
    throw error;
  }
}
