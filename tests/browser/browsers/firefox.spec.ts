// The second engine: a short walk through both pages in Firefox, driven over WebDriver BiDi, wherever one is installed.
import { pathToFileURL } from 'node:url';
import { words as cases } from '../../../web/src/labs/lifecycle/views/cases/words.en.ts';
import { test } from '@playwright/test';
import type { ElementHandle, Page } from 'puppeteer-core';
import { en } from '../../../web/src/ui/text/en.ts';
import { siteFolder } from '../elsewhere.ts';
import { type Firefox, launchFirefox, withoutFirefox } from '../firefox.ts';
import { expect } from '../lab.ts';
import { loseContext } from '../lost-context.ts';
import { thaiDrawnAlike } from '../thai-font.ts';
import { checkTexts, labWords, toolsTexts, wallsTexts } from '../words.ts';

test.skip(...withoutFirefox);

let firefox: Firefox;

test.beforeAll(async () => {
  firefox = await launchFirefox();
});

test.afterAll(() => firefox?.close());

/** Opens an address, a page of the site where it is none, and collects all that it complains of. */
async function open(path: string): Promise<{ page: Page; said: string[] }> {
  const page = await firefox.browser.newPage();
  page.setDefaultTimeout(60_000);
  const said: string[] = [];
  page.on('console', (message) => said.push(`${message.type()}: ${message.text()}`));
  page.on('pageerror', (error) => said.push(String(error)));
  await page.goto(new URL(path, test.info().project.use.baseURL).href);
  return { page, said };
}

interface Sought {
  kind: string;
  /** What a person knows it by; where none is given, the first of its kind is meant. */
  name?: string | undefined;
}

/** Runs in the page: the element that is sought, in the shadow trees too. */
function known({ kind, name }: Sought): Element | null {
  const trees: ParentNode[] = [document];
  const plain = (text: string | null | undefined) => text?.trim().replace(/\s+/g, ' ');
  for (const tree of trees) {
    for (const element of tree.querySelectorAll('*')) {
      if (element.shadowRoot) trees.push(element.shadowRoot);
      if (!element.matches(kind)) continue;
      const labels = element instanceof HTMLInputElement ? [...(element.labels ?? [])] : [element];
      if (name === undefined || [element.ariaLabel, ...labels.map(({ textContent }) => plain(textContent))].includes(name)) return element;
    }
  }
  return null;
}

/** Waits for what has this name; not by `waitForFunction`, which makes a function of a text: the pages' policy forbids that. */
async function seen(page: Page, kind: string, name?: string): Promise<ElementHandle<Element>> {
  const find = async () => (await page.evaluateHandle(known, { kind, name })).asElement() as ElementHandle<Element> | null;
  await expect.poll(async () => (await find()) !== null, { timeout: 60_000, message: name ?? kind }).toBe(true);
  return (await find()) ?? Promise.reject(new Error(`${name ?? kind} has gone`));
}

const press = async (page: Page, kind: string, name?: string) => (await seen(page, kind, name)).click();

const sees = async (page: Page, name: string, words: string) => {
  const status = await seen(page, '[role=status]', name);
  await expect.poll(() => status.evaluate((element) => element.textContent)).toContain(words);
};

const answers = (page: Page, words: string) => sees(page, en.answer.title, words);

const move = async (page: Page, name: keyof typeof en.moves) => {
  await press(page, 'button', en.moves[name]);
};

test('a link is opened, facts are turned, and the message goes the whole way; and Thai is drawn with a font that has it', async () => {
  const { page, said } = await open('#1.lifecycle.o');
  await answers(page, 'RETRY');
  await press(page, 'button', en.actions.reset);
  await press(page, 'button', labWords.en.deliver);
  await answers(page, 'QUARANTINED');
  await press(page, 'button', cases.first.options.deploy);
  await press(page, 'summary', en.experiment);
  await move(page, 'redrive');
  await answers(page, 'HELD:approval_required');
  await press(page, 'button', en.actions.undo);
  await answers(page, 'QUARANTINED');
  await press(page, 'input', labWords.en.inputs.approved);
  await move(page, 'redrive');
  await answers(page, en.answer.moved.REDRIVEN);
  await move(page, 'consume');
  await answers(page, 'SUCCEEDED');
  await expect.poll(() => page.url()).toMatch(/#1\.lifecycle\.c.*~k$/);
  await press(page, 'button', toolsTexts.th.language);
  await seen(page, 'button', toolsTexts.th.actions.reset);
  expect(await page.evaluate(thaiDrawnAlike)).toEqual([]);
  expect(said).toEqual([]);
  await page.close();
});

test('the one file, opened from a disk, runs a check', async () => {
  const { page, said } = await open(`${pathToFileURL(`${siteFolder}/dlq-lab.html`).href}?lang=en&lab=check#1.lifecycle.c`);
  await sees(page, checkTexts.en.result, checkTexts.en.holds('3,360'));
  expect(said).toEqual([]);
  await page.close();
});

test('on the site a check finds what breaks with one gate off', async () => {
  const words = checkTexts.en;
  const { page, said } = await open('check.html#1.lifecycle.c');
  await sees(page, words.result, words.holds('3,360'));
  await press(page, 'input', words.gate(2, en.gates.names.approval));
  await sees(page, words.result, words.breaks(1));
  expect(said).toEqual([]);
  await page.close();
});

test('the three walls are seen from another side, and again when their context was lost', async () => {
  const words = wallsTexts.en;
  const { page, said } = await open('walls.html#1.lifecycle.c~t3~s1-2~a~f');
  await answers(page, words.prompts.redrive);
  // Without a picture the table stands in its place.
  const hasWebGl = await page.evaluate(() => document.createElement('canvas').getContext('webgl2') !== null);
  if (hasWebGl) {
    const canvas = await seen(page, 'canvas');
    const picture = async () => Buffer.from(await canvas.screenshot()).toString('base64');
    const before = await picture();
    await press(page, 'button', words.views.above);
    await expect.poll(picture).not.toBe(before);
    const above = await picture();
    await canvas.evaluate(loseContext);
    await expect.poll(picture).toBe(above);
  } else await seen(page, 'td');
  expect(said.filter((line) => !line.includes('WebGL'))).toEqual([]);
  await page.close();
  test.skip(!hasWebGl && !process.env['CI'], 'this Firefox has no WebGL2: only the fallback table was tested');
  expect(hasWebGl, 'CI needs WebGL2 in Firefox: install xvfb and Mesa').toBe(true);
});
