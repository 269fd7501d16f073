// The progress link and file move the map's ticks, which earn no mark.
import type { Page } from '@playwright/test';
import { words as marks } from '../../../web/src/site/hand-in/words.en.ts';
import { words } from '../../../web/src/site/transfer/words.en.ts';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import walk from '../../stored/course-position/3/walk-1.json' with { type: 'json' };
import { completionCodes, stored } from '../exercise.ts';
import { expect, test, whole } from '../lab.ts';
import { open, restore } from '../stored-links.ts';
import { button, download } from '../stored-samples.ts';

test.use({ isNew: true });

const LABS_ONLY = { 'dlq-lab-course-v1': 'v=4&decision.refund=1&decision.outbox=1&decision.periodic-replicas=1' };

/** The storage on arrival at a stop of the recorded walk. Its first drill was passed on a replay. */
const storageAt = (stop: number): object => Object.assign({}, ...walk.slice(0, stop + 1).map(({ changes }) => changes));

async function readMap(page: Page): Promise<{ ticks: string[]; unmarked: string[]; score: string }> {
  await open(page, 'learn.html');
  const names = (kind: string) => page.locator(`.tile.${kind} .name`).allTextContents();
  return { ticks: await names('done'), unmarked: await names('unmarked'), score: await page.locator('.score').innerText() };
}

async function openTransfer(page: Page): Promise<void> {
  await open(page, 'practice.html#codes');
  await page.getByText(words.move).click();
}

async function linkOf(page: Page, storage: object): Promise<string> {
  await open(page, 'tools.html');
  await restore(page, storage);
  await openTransfer(page);
  await button(page, words.copyLink).click();
  return page.getByRole('textbox', { name: words.link, exact: true }).inputValue();
}

const erase = (page: Page): Promise<void> => page.evaluate(() => localStorage.clear());
const status = (page: Page) => page.locator('#codes').getByRole('status');

async function accept(page: Page, link: string): Promise<void> {
  await open(page, link);
  await button(page, words.add).click();
  await expect(status(page)).toHaveText(/new|tick/i);
  await whole(page);
}

for (const [name, storage, count] of [
  ['only labs', LABS_ONLY, 2],
  ['two chapters', storageAt(12), 12],
  ['the whole course', storageAt(29), 29],
] as const) {
  test(`after ${name}, the link gives another browser the same map`, async ({ page }) => {
    const link = await linkOf(page, storage);
    const map = await readMap(page);
    expect(map.ticks).toHaveLength(count);
    await erase(page);
    await accept(page, link);
    expect(await readMap(page)).toEqual(map);
  });
}

test('the file, and a link that a mail program has wrapped and encoded, move the ticks too', async ({ page }) => {
  const link = await linkOf(page, storageAt(29));
  const file = await download(button(page, words.download));
  const map = await readMap(page);
  for (const text of [file, `My link: ${link.replaceAll('~', '%7E').replaceAll(':', '%3A').replace(/.{40}/g, '$&\n> ')} thanks`]) {
    await erase(page);
    await openTransfer(page);
    await page.getByLabel(words.paste).fill(text);
    await button(page, words.add).click();
    await expect(status(page)).toContainText('0 not accepted');
    expect(await readMap(page)).toEqual(map);
  }
});

test('an edited link earns no mark or pass, and replaces no answer', async ({ page }) => {
  await open(page, 'tools.html');
  await restore(page, { 'dlq-lab-tour': 'version=2&age=redrive&complete=false' });
  const cases = ['known_effect', 'no_effect', 'age', 'body', 'final'].map((name) => `:${name}:hold`).join('');
  await accept(page, `practice.html#2.progress.lesson~flow-levels~inbox~missing-row~nope~lifecycle${cases}.`);
  expect(await readMap(page)).toMatchObject({ ticks: { length: 2 }, unmarked: { length: 1 }, score: expect.stringContaining('0 of 7') });
  expect(await stored(page)).toContain('age=redrive');
  await erase(page);
  await open(page, 'practice.html#2.progress.lesson~lifecycle:age:hold~nope.');
  await expect(status(page)).toHaveText(words.noCodes);
  await open(page, 'practice.html#3.progress.refund.');
  await expect(status(page)).toHaveText(words.newerLink);
});

test('ticks that cannot be stored are reported, and left to copy', async ({ page }) => {
  await open(page, 'practice.html#2.progress.refund.');
  await page.evaluate(() => {
    Storage.prototype.setItem = () => {
      throw new DOMException('', 'QuotaExceededError');
    };
  });
  await button(page, words.add).click();
  await expect(status(page)).toContainText('could not be saved');
  await expect(page.getByLabel(words.paste)).toHaveValue(/2\.progress\.refund\./);
});

test('the gradebook grades a link or a file with ticks as it does without them', async ({ page }) => {
  const [ticksOnly, link] = [await linkOf(page, LABS_ONLY), await linkOf(page, storageAt(12))];
  expect(link).toContain('~refund~');
  const file = await download(button(page, words.download));
  const grades = async (...pasted: string[]): Promise<string[]> => {
    await open(page, 'teach.html#codes');
    const chat = [`10:31\tAnan\t${completionCodes[0]}`, `10:32\tMalee\t${pasted[0]}`, `10:33\tPloy\t${pasted[1]}`, pasted[0]];
    chat.push(`10:34\tKrit\t${pasted[2]}`, completionCodes[1]);
    await page.getByRole('textbox', { name: gradebook.field }).fill(chat.join('\n'));
    await button(page, gradebook.grade).click();
    const csv = await download(button(page, gradebook.downloadGrades));
    return [csv, ...(await page.locator('#codes :is(tbody th, td.total, li)').allInnerTexts())];
  };
  const withoutTicks = (it: string) => it.replace(/#2\.progress\.[^.]*\./, '#1.progress.');
  const graded = await grades(link, ticksOnly, file);
  expect(graded[0]).toContain('Malee');
  expect(graded).toEqual(await grades(withoutTicks(link), withoutTicks(ticksOnly), file.replace(/^2\.progress.*/m, '')));
});

test('the hand-in has no ticks', async ({ page }) => {
  await linkOf(page, LABS_ONLY);
  await button(page, marks.copy).click();
  await expect(page.locator('.hand-in-result')).toContainText('no codes');
});
