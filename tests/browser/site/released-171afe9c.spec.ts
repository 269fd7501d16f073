// The links, browser storage, SCORM data and downloads of release 171afe9c open with the same facts.
import { readFileSync } from 'node:fs';
import type { Locator, Page } from '@playwright/test';
import { words as patterns } from '../../../web/src/exercises/patterns/words.en.ts';
import { words as editing } from '../../../web/src/labs/code/editing/words.en.ts';
import { words as cases } from '../../../web/src/labs/triage-cases/words.en.ts';
import type { PackagedSet } from '../../../web/src/site/scorm/sets.ts';
import { words as transfer } from '../../../web/src/site/transfer/words.en.ts';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import { texts } from '../../../web/src/ui/text/language.ts';
import { expect, test } from '../elsewhere.ts';
import { codeField } from '../exercise.ts';
import { Lab, turnTo } from '../lab.ts';
import { recordIn, serveCourse, versions } from '../lms.ts';
import { expectRestored, open, recordReports, reported, valuesOf } from '../released-links.ts';
import { classTexts, levelsTexts } from '../words.ts';

type Areas = Record<'localStorage' | 'sessionStorage', Record<string, string>>;

const fixture = (name: string): string => readFileSync(new URL(`../../released/171afe9c/${name}`, import.meta.url), 'utf8');

const links = JSON.parse(fixture('links.json')) as Record<'code' | 'starter' | 'progress', string> & {
  views: { link: string; shows: string }[];
};
const storage = JSON.parse(fixture('storage.json')) as Areas;
const poll = JSON.parse(fixture('poll.json')) as { ask: string };
const scorm = JSON.parse(fixture('scorm.json')) as (Areas & { version: string; lab: PackagedSet; score: string; suspend_data: string })[];
const linesOf = (file: string): string[] => file.trim().split('\n');
const entries = linesOf(fixture('dlq-lab-progress.txt'));

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).first();

const restore = (page: Page, { localStorage: local, sessionStorage: session }: Areas) =>
  page.evaluate(([local, session]) => void [Object.assign(localStorage, local), Object.assign(sessionStorage, session)], [local, session]);

async function download(control: Locator): Promise<string> {
  const [file] = await Promise.all([control.page().waitForEvent('download'), control.click()]);
  return readFileSync(await file.path(), 'utf8');
}

test('each view suffix of 171afe9c shows what it did, and Share keeps it', async ({ page }) => {
  expect(links.views).toHaveLength(16);
  await recordReports(page);
  for (const { link, shows } of links.views) {
    const [, fragment = ''] = link.split('#');
    await open(page, link);
    // A second run is compared at the same time, which that release called "before".
    const words = fragment.endsWith('rerun') ? shows.replace('before the fix', 'without the fix') : shows;
    await expect(page.locator('.dock .banner').first(), link).toContainText(words);
    await expect.poll(() => reported(page), link).toEqual({ link: fragment, errors: [] });
    await button(page, texts.en.actions.share).click();
    const shared = async () => (await page.locator('.share input').first().inputValue()).split('#')[1];
    await expect.poll(shared, link).toBe(fragment);
    // The lab reports the view that it shows, so the same run without the suffix fails the check.
    const [run = ''] = fragment.split('/');
    await turnTo(page, run);
    await expect.poll(async () => (await reported(page)).link, `${link} without its suffix`).not.toBe(fragment);
  }
});

test('the code links of 171afe9c open in Python', async ({ page }) => {
  const editor = page.locator('.cm-content');
  const lines = ['# draft ทดสอบ & 2', 'tx.insert(refund_id, True)'];
  const linesInEditor = async () => {
    const source = (await editor.allTextContents()).join();
    return lines.filter((line) => source.includes(line));
  };
  await expectRestored(page, links.code, linesInEditor, lines);
  // Otherwise the page could resume the task and language of the first link.
  await page.evaluate(() => localStorage.clear());
  const choices = async () => ({
    task: await valuesOf(page.locator('select.picker')),
    isPython: (await page.getByRole('radio', { name: 'Python', checked: true, includeHidden: true }).count()) > 0,
  });
  await expectRestored(page, links.starter, choices, { task: ['inbox'], isPython: true });
});

/** Ends where progress is imported and exported. */
async function expectFourSolved(page: Page): Promise<void> {
  await open(page, 'practice.html');
  await expect(page.locator('.site-card:not(#code, #handlers) .exercises .done')).toHaveCount(4);
  await open(page, 'practice.html#codes');
  await page.getByText(transfer.move).click();
}

test('the progress link and file of 171afe9c are imported', { tag: '@gate' }, async ({ page }) => {
  await expectRestored(page, links.progress, () => button(page, transfer.add).count(), 1);
  await button(page, transfer.add).click();
  await expect(page.locator('#codes [role=status]')).toContainText('0 not accepted');
  await expectFourSolved(page);
  expect(linesOf(await download(button(page, transfer.download))).sort()).toEqual(entries.toSorted());
  const file = { name: 'progress.txt', mimeType: 'text/plain', buffer: Buffer.from(fixture('dlq-lab-progress.txt')) };
  await page.getByLabel(transfer.file).setInputFiles(file);
  await expect(page.locator('#codes').getByRole('status')).toHaveText(transfer.result(0, entries.length, 0));
});

test('the browser storage of 171afe9c is restored', async ({ page }) => {
  const [pollCode = '', answeredAt] = storage.localStorage['dlq-lab-poll']?.split('=') ?? [];
  // A poll answer expires after a day.
  await page.clock.setFixedTime(Number(answeredAt) + 60_000);
  await open(page, 'practice.html');
  await restore(page, storage);
  await page.reload();
  await expectFourSolved(page);
  expect(linesOf(await download(button(page, transfer.download))).sort()).toEqual(entries.toSorted());

  await open(page, 'check.html');
  await page.locator('.stop-bar [data-action=menu]').click();
  await expect(page.locator('nav.pager a[href*="pattern-exercises.html"]').first()).toBeVisible();
  await open(page, 'cases.html#arrived-today');
  await expect(page.locator('.banner')).toContainText(cases.stakes.missed);
  await open(page, 'incident.html');
  await expect(page).toHaveURL(/#1\.incident\.w\.\.\.payments-7$/);
  await open(page, 'code.html#inbox');
  await expect(page.locator('.cm-content')).toContainText('# draft ทดสอบ & 2');
  await expect(page.locator('.picker option:checked')).toContainText(editing.passes['after-solution']);
  const answerCode = page.getByRole('group', { name: classTexts.en.code }).locator('.code');
  await expectRestored(page, poll.ask, async () => (await answerCode.allTextContents()).map((code) => code.trim()), [pollCode]);

  await open(page, 'pattern-exercises.html#outbox-relay');
  await expect(page.getByRole('status', { name: levelsTexts.en.state })).toHaveText(patterns.nowFix);

  await open(page, 'index.html');
  await page.evaluate(
    (exercise) => document.body.replaceChildren(Object.assign(document.createElement('dlq-lab'), { exercise })),
    fixture('exercise.json'),
  );
  await expect(codeField(page)).toHaveValue(entries.find((it) => it.includes('custom-')) ?? '');
});

test('the SCORM data of 171afe9c gives the same scores, and a learner keeps their own storage', async ({ page, elsewhere }) => {
  expect(scorm).toHaveLength(4);
  for (const sample of scorm) {
    const runtime = versions.find(({ version }) => version === sample.version) as (typeof versions)[number];
    const launch = await serveCourse(page, elsewhere, runtime, sample.lab);
    let sco = await launch('learner-a', sample.suspend_data);
    await expect.poll(() => recordIn(page), sample.lab).toMatchObject(runtime.grade(Number(sample.score)));
    expect((await recordIn(page)).suspend_data).toBe(sample.suspend_data);
    if (sample.lab === 'pattern-exercises') continue;

    await restore(page, sample);
    sco = await launch('learner-a', sample.suspend_data);
    const start = (name: string) => sco.locator('dlq-lab').evaluate((lab, name) => lab.setAttribute('start', name), name);
    if (sample.lab === 'cases') {
      await start('arrived-today');
      await expect(sco.locator('.banner')).toContainText(cases.stakes.missed);
    } else if (sample.lab === 'code') {
      await start('ack-order');
      await expect(sco.locator('.cm-content')).toContainText('Solution of the `ack-order` exercise');
    } else {
      await expect(sco.locator('html')).toHaveAttribute('lang', 'th');
      await expect(sco.locator('.clock time')).toHaveText('17:45');
    }
  }
});

test('the submissions of 171afe9c give the same grades', async ({ page }) => {
  // Headings, and cells with a remark in parentheses, are display text.
  const values = (csv: string) =>
    csv
      .trim()
      .split('\r\n')
      .slice(1)
      .map((row) => row.split('","').map((cell) => cell.replace(/.*\((.*)\)$/, '$1')));
  await open(page, 'teach.html');
  const card = page.locator('#codes');
  await card.getByRole('textbox', { name: gradebook.field }).fill(fixture('submissions.csv'));
  await card.getByRole('combobox', { name: gradebook.assign.label }).selectOption(gradebook.assign.submitted);
  await button(page, gradebook.grade).click();
  const exercise = { name: 'exercise.json', mimeType: 'application/json', buffer: Buffer.from(fixture('exercise.json')) };
  await page.locator('#exercise input[type=file]').setInputFiles(exercise);
  await expect(card.getByRole('row', { name: '0065' }).getByRole('cell').first()).toHaveText('5');
  expect(values(await download(button(page, gradebook.downloadGrades)))).toEqual(values(fixture('grades.csv')));
  const withoutTitles = (csv: string) => values(csv).map((row) => row.toSpliced(2, 1));
  expect(withoutTitles(await download(button(page, gradebook.downloadDetails)))).toEqual(withoutTitles(fixture('verified-codes.csv')));
});

test('the link in a decision note of 171afe9c gives the same note', { tag: '@gate' }, async ({ page }) => {
  const { link, ...facts } = JSON.parse(fixture('decision-note.json')) as { link: string };
  const { hash } = new URL(link);
  await recordReports(page);
  await expectRestored(page, `index.html${hash}`, async () => `#${(await reported(page)).link}`, hash);
  const lab = new Lab(page, 'en');
  const note = await lab.panel('note');
  expect(JSON.parse(await download(note.getByRole('button', { name: lab.text.note.json })))).toMatchObject(facts);
});
