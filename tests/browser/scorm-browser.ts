// The browser around the SCORM packages' code, for tests that run it in Node: its storage, its connection and its clock.
import { test } from '@playwright/test';

/** Like the real one, it lists its keys as its own properties. */
class MemoryStorage {
  getItem(key: string): string | null {
    return (Reflect.get(this, key) as string | undefined) ?? null;
  }

  setItem(key: string, value: string): void {
    Reflect.set(this, key, value);
  }
}

export interface Browser {
  onLine: boolean;
  /** In milliseconds. It moves only when a test moves it. */
  now: number;
  /** Undefined where it is blocked. */
  storage: MemoryStorage | undefined;
  reset(): void;
}

/** Each test of the calling file starts with an empty browser that is online. */
export function useBrowser(): Browser {
  const browser: Browser = {
    onLine: true,
    now: 0,
    storage: undefined,
    reset: () => void Object.assign(browser, { onLine: true, now: Date.UTC(2026, 0), storage: new MemoryStorage() }),
  };
  const globals = {
    navigator: () => browser,
    localStorage: () => browser.storage,
  };
  const originals = Object.keys(globals).map((name) => [name, Object.getOwnPropertyDescriptor(globalThis, name)] as const);
  const { now } = Date;
  test.beforeEach(() => {
    browser.reset();
    Date.now = () => browser.now;
    for (const [name, get] of Object.entries(globals)) Object.defineProperty(globalThis, name, { get, configurable: true });
  });
  test.afterEach(() => {
    Date.now = now;
    for (const [name, original] of originals) Object.defineProperty(globalThis, name, original ?? { value: undefined, configurable: true });
  });
  return browser;
}
