// Launches WebKitGTK on a virtual display, driven over WebDriver.
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { expect } from '@playwright/test';
import { screen } from './screen.ts';

/** WebKit's MiniBrowser. xtask sets this when the driver and Xvfb are installed too. */
const binary = process.env['WEBKIT'];

/** Arguments for `test.skip`. In CI a missing browser is a failure. */
export const withoutWebKit = [!binary && !process.env['CI'], 'no WebKit, or no screen for it, is installed'] as const;

export interface WebKit {
  /** Sends a WebDriver command to the session. Returns its value, or throws its error. */
  send(path: string, body: object): Promise<unknown>;
  close(): Promise<void>;
}

const freePort = () =>
  new Promise<number>((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address() as AddressInfo;
      server.close(() => resolve(port));
    });
  });

async function request(method: string, url: string, body?: object): Promise<unknown> {
  const response = await fetch(url, { method, ...(body ? { body: JSON.stringify(body) } : {}) });
  const { value } = (await response.json()) as { value: unknown };
  if (!response.ok) throw new Error(`${method} ${url}: ${JSON.stringify(value)}`);
  return value;
}

export async function launchWebKit(): Promise<WebKit> {
  expect(binary, 'CI needs WebKit: install webkit2gtk-driver and xvfb').toBeTruthy();
  const display = await screen();
  const port = await freePort();
  // WebKit takes prefers-reduced-motion from the desktop's settings.
  const config = mkdtempSync(`${tmpdir()}/dlq-lab-webkit-`);
  mkdirSync(`${config}/gtk-3.0`);
  writeFileSync(`${config}/gtk-3.0/settings.ini`, '[Settings]\ngtk-enable-animations=0\n');
  const driver = spawn('WebKitWebDriver', [`--port=${port}`], {
    stdio: 'ignore',
    env: {
      ...process.env,
      ...display.env,
      XDG_CONFIG_HOME: config,
      WEBKIT_DISABLE_COMPOSITING_MODE: '1',
      WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS: '1',
    },
  });
  const stop = () => {
    driver.kill();
    display.close();
    rmSync(config, { recursive: true, force: true });
  };
  try {
    const origin = `http://127.0.0.1:${port}`;
    await expect(() => request('GET', `${origin}/status`)).toPass({ timeout: 60_000 });
    const capabilities = { alwaysMatch: { 'webkitgtk:browserOptions': { binary, args: ['--automation'] } } };
    const { sessionId } = (await request('POST', `${origin}/session`, { capabilities })) as { sessionId: string };
    const session = `${origin}/session/${sessionId}`;
    return { send: (path, body) => request('POST', `${session}${path}`, body), close: () => request('DELETE', session).then(stop, stop) };
  } catch (error) {
    stop();
    throw error;
  }
}
