// The word joiners of the Thai screens stay out of downloads, and a user's own stay in.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { outline } from '../../../web/build/outline.ts';
import { words as agent } from '../../../web/src/labs/lifecycle/agent/words.th.ts';
import { words as grading } from '../../../web/src/teach/code-grading/words.th.ts';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.th.ts';
import storedCodes from '../../stored/completion-codes/1/every-exercise.json' with { type: 'json' };
import { expect, Lab, test } from '../lab.ts';
import { open } from '../stored-links.ts';

/** As if copied from one of our screens. */
const OWN = 'ฐาน\u2060ข้อมูล';

/** Checks that the file has the user's text this often, and no other joiner. Returns its contents. */
async function expectDownload(page: Page, button: string, count: number): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: button, exact: true }).click()]);
  const text = readFileSync(await file.path(), 'utf8');
  const ours = text.split(OWN);
  expect(ours.join().match(/.{0,20}\u2060.{0,20}/g)).toBeNull();
  expect(ours).toHaveLength(count + 1);
  return text;
}

test('the results of a class’s code have only the students’ joiners', async ({ page }) => {
  const starter = (task: string) =>
    readFileSync(new URL(`../../../crates/tools/codecheck/exercises/${task}.starter.js`, import.meta.url), 'utf8');
  const tasks = (outline.th.code?.exercises ?? []).filter(({ name }) => name !== 'state-machine');
  const sources = {
    ...Object.fromEntries(tasks.map(({ name }) => [`${name}.js`, starter(name)])),
    [`${OWN}.no-keys.js`]: `async function handler() {\n  undefined['${OWN}'];\n}\n`,
    'top.key-expiry.js': `throw '${OWN}';\n`,
  };
  await open(page, 'teach.html?lang=th');
  const files = Object.entries(sources).map(([name, source]) => ({ name, mimeType: '', buffer: Buffer.from(source) }));
  await page.locator('#code input[type=file]:not([webkitdirectory])').setInputFiles(files);
  await expect(page.getByRole('button', { name: grading.csv })).toBeVisible({ timeout: 120_000 });
  const csv = await expectDownload(page, grading.csv, 3);
  for (const { title } of tasks) expect(csv).toContain(title);
});

test('the gradebook’s downloads have only the teacher’s joiners', async ({ page }) => {
  const exercise = readFileSync(new URL('../../../crates/labs/exercises/tests/email-redrive.json', import.meta.url), 'utf8');
  await open(page, 'teach.html?lang=th');
  const buffer = Buffer.from(exercise.replaceAll(/"title": "[^"]*"/g, `"title": "${OWN}"`));
  await page.locator('#exercise input[type=file]').setInputFiles({ name: 'own.json', mimeType: '', buffer });
  const code = `dlq1.${await page.locator('#exercise li code').textContent()}.c..AAAAAAA`;
  await page
    .getByRole('textbox', { name: gradebook.field })
    .fill(`Name\tCodes\nAnan\t${code} ${Object.values(storedCodes).flat().join(' ')}`);
  await page.getByRole('button', { name: gradebook.grade, exact: true }).click();
  await expectDownload(page, gradebook.downloadDetails, 1);
  await expectDownload(page, gradebook.downloadGrades, 1);
});

test('the decision note of a tool call has only its author’s joiners', async ({ page }) => {
  await open(page, 'index.html?lang=th#1.lifecycle.c~d..a');
  const lab = new Lab(page, 'th');
  await lab.panel('note');
  await lab.note.getByRole('textbox', { name: lab.text.note.name }).fill(OWN);
  expect(await expectDownload(page, lab.text.note.markdown, 1)).toContain(agent.text.note?.failed);
});
