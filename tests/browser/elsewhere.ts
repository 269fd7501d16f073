// Other people's servers, each an origin of its own, and what a lab that is opened there must do.
import { createServer, type Server } from 'node:http';
import { readFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import type { FrameLocator, Locator, Page } from '@playwright/test';
import type { Language } from '../../web/src/ui/text/language.ts';
import { test as base, expect } from './lab.ts';
import { labWords, toolsTexts } from './words.ts';

export { expect };

/** The build under test. */
export const dist = process.env['DLQ_LAB_DIST'] ?? fileURLToPath(new URL('../../dist', import.meta.url));
export const siteFolder = `${dist}/site`;

/** A page, frame or element that a lab stands in. */
export type Place = Page | FrameLocator | Locator;

export interface Answer {
  type: string;
  body: string | Buffer;
  headers?: Record<string, string>;
}

/** A file of the build, as any host sends it; another origin may read it. */
export const built = (file: string): Answer => ({
  type: file.endsWith('.js') ? 'text/javascript' : 'text/html; charset=utf-8',
  body: readFileSync(`${siteFolder}/${file}`),
  headers: { 'access-control-allow-origin': '*' },
});

export const page = (body: string, headers: Record<string, string> = {}): Answer => ({
  type: 'text/html; charset=utf-8',
  body: `<!doctype html><html lang="en"><title>elsewhere</title><link rel="icon" href="data:,"><body>${body}</body></html>`,
  headers,
});

export interface Elsewhere {
  /** Serves these by their paths, at an origin of its own; gives that. */
  serve(answers: Record<string, Answer>): Promise<string>;
  /** All that was said in the console, and all that was asked for. */
  said: string[];
  asked: string[];
}

/** A server with these answers by their paths, and its origin. */
export async function listen(answers: Record<string, Answer>): Promise<{ server: Server; origin: string }> {
  const server = createServer(({ url = '' }, response) => {
    const answer = answers[url.split('?')[0] as string];
    response.writeHead(answer ? 200 : 404, { 'content-type': answer?.type ?? 'text/plain', ...answer?.headers });
    response.end(answer?.body);
  });
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  return { server, origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}` };
}

export const test = base.extend<{ elsewhere: Elsewhere }>({
  elsewhere: async ({ page }, use) => {
    const servers: Server[] = [];
    const said: string[] = [];
    const asked: string[] = [];
    page.on('console', (message) => said.push(`${message.type()}: ${message.text()}`));
    page.on('pageerror', (error) => said.push(String(error)));
    page.on('request', (request) => asked.push(request.url()));
    const serve = async (answers: Record<string, Answer>) => {
      const { server, origin } = await listen(answers);
      servers.push(server);
      return origin;
    };
    await use({ serve, said, asked });
    for (const server of servers) server.close();
  },
});

/** Leads the message of a lab the course's way, to SUCCEEDED, by keyboard: a click may still go to a frame that was just scrolled away. */
export async function leadToSuccess(place: Place, language: Language): Promise<void> {
  const { answer, moves } = toolsTexts[language];
  const { inputs, deliver } = labWords[language];
  const told = place.getByRole('status', { name: answer.title });
  const move = (name: keyof typeof moves) => place.getByRole('button', { name: moves[name], exact: true }).press('Enter');
  const turnOn = async (name: string) => {
    const box = place.getByLabel(name, { exact: true });
    await box.press(' ');
    await expect(box).toBeChecked();
  };
  await place.getByRole('button', { name: deliver, exact: true }).press('Enter');
  await expect(told).toContainText(answer.moved.QUARANTINED);
  // A lab with cases asks for the fix, and a compact one shows gate 3's controls.
  const fix = place.locator('[data-option=deploy]');
  await expect(fix.or(place.getByLabel('v2', { exact: true }))).toBeVisible();
  if (await fix.count()) await fix.press('Enter');
  else for (const name of ['v2', inputs.fixed]) await turnOn(name);
  await turnOn(inputs.approved);
  await move('redrive');
  await expect(told).toContainText(answer.moved.REDRIVEN);
  await move('consume');
  await expect(told).toContainText('SUCCEEDED');
}

/** Waits until the check of the course's rules has ended. */
export async function check(place: Place): Promise<void> {
  await expect(place.getByRole('status').getByText(/\d,\d{3}/)).toBeVisible();
}
