// The links, page addresses, browser storage, hand-ins and SCORM data of release 49357560 open with the same facts.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { words as authoring } from '../../../web/src/teach/authoring/words.en.ts';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import { words as transfer } from '../../../web/src/ui/hand-in-form/words.en.ts';
import { expect, test } from '../elsewhere.ts';
import { recordIn, serveCourse, versions } from '../lms.ts';
import { open, restore } from '../released-links.ts';

type Stored = Record<string, string>;

const fixture = <Sample>(name: string): Sample =>
  JSON.parse(readFileSync(new URL(`../../released/49357560/${name}`, import.meta.url), 'utf8')) as Sample;

const addresses = fixture<Record<string, string[]>>('addresses.json');
const exercise = fixture<{ link: string; code: string }>('exercise-link.json');
const storage = fixture<{ localStorage: Stored }>('storage.json').localStorage;
const handIns = fixture<{ name: string; id: string; lines: string[] }[]>('hand-ins.json');
const scorm = fixture<{ version: string; score: string; location: string; suspend_data: string; localStorage: Stored }[]>('scorm.json');

test.use({ isNew: true });

async function openWithStorage(page: Page, address: string): Promise<void> {
  await open(page, 'tools.html');
  await restore(page, storage);
  await open(page, address);
}

/** Returns a function that gives the detail of the last event of this type, in the page or its frame. */
async function listenFor(page: Page, type: string): Promise<() => Promise<unknown>> {
  await page.addInitScript((type) => addEventListener(type, (event) => Reflect.set(parent, type, (event as CustomEvent).detail)), type);
  return () => page.evaluate((type) => Reflect.get(window, type), type);
}

for (const [file, entries] of Object.entries(addresses)) {
  test(`each address ${file}#ENTRY of 49357560 opens its entry`, async ({ page }) => {
    for (const entry of entries) {
      await open(page, `${file}#${entry}`);
      await expect(page.locator('dlq-lab')).toHaveJSProperty('entry', entry);
    }
  });
}

test('the exercise link of 49357560 opens the exercise that its code solves', { tag: '@gate' }, async ({ page }) => {
  const progress = await listenFor(page, 'dlq-lab-progress');
  await open(page, exercise.link);
  await expect(page.getByText('Week 3: อีเมล & retry').filter({ visible: true }).first()).toBeVisible();
  await page.locator('dlq-lab').evaluate((lab, code) => lab.setAttribute('solved', code), exercise.code);
  await expect.poll(progress).toMatchObject({ solved: 1, total: 1, codes: [exercise.code] });
});

test.describe('the browser storage of 49357560', () => {
  test('continues the course at the same stop', async ({ page }) => {
    await openWithStorage(page, 'learn.html');
    await expect(page.getByRole('link', { name: /^Continue/ }).first()).toHaveAttribute('href', /delivery\.html.*#two-workers$/);
  });

  test('counts the cases and the drill as done', async ({ page }) => {
    await openWithStorage(page, 'learn.html');
    await expect(page.locator('.path .done')).toHaveCount(2);
  });

  test('resumes the unfinished drill', async ({ page }) => {
    await openWithStorage(page, 'incident.html');
    await expect(page).toHaveURL(/#2\.incident\.w\.\.\.payments-v2-7$/);
  });

  test('names the student of the last hand-in', async ({ page }) => {
    await openWithStorage(page, 'practice.html#codes');
    await expect(page.getByLabel(transfer.student.name, { exact: true })).toHaveValue('มาลี ใจดี');
    await expect(page.getByLabel(transfer.student.id)).toHaveValue('0065');
  });

  test('keeps the draft of the exercise editor', async ({ page }) => {
    await openWithStorage(page, 'teach.html#exercise');
    await expect(page.getByLabel(authoring.field)).toHaveValue('{ "name": "ร่าง & draft+1",');
  });

  test('grades the hand-ins with the teacher’s own exercise', async ({ page }) => {
    await openWithStorage(page, 'teach.html#codes');
    await page.getByRole('textbox', { name: gradebook.field }).fill(handIns.flatMap(({ lines }) => lines).join('\n'));
    await page.getByRole('combobox', { name: gradebook.assign.label }).selectOption(gradebook.assign.submitted);
    await page.getByRole('button', { name: gradebook.grade, exact: true }).click();
    const total = (name: string) => page.getByRole('row', { name }).getByRole('cell').first();
    await expect(total('มาลี ใจดี')).toHaveText('2');
    await expect(total('Anan')).toHaveText('6');
  });
});

for (const runtime of versions) {
  test.describe(`the SCORM ${runtime.version} data of 49357560`, () => {
    const sample = scorm.find(({ version }) => version === runtime.version) as (typeof scorm)[number];

    test('gives the same score', { tag: '@gate' }, async ({ page, elsewhere }) => {
      const launch = await serveCourse(page, elsewhere, runtime, 'incident-v2');
      await launch('learner-a', sample.suspend_data);
      await expect.poll(() => recordIn(page)).toMatchObject({ ...runtime.grade(Number(sample.score)), suspend_data: sample.suspend_data });
    });

    test('keeps the score in its location when a code is lost', async ({ page, elsewhere }) => {
      const launch = await serveCourse(page, elsewhere, runtime, 'incident-v2');
      const { location } = sample;
      const record = runtime.version === '1.2' ? { core: { student_id: 'learner-a', lesson_location: location } } : { location };
      const sco = await launch('learner-a', sample.suspend_data.split('\n')[0], { record });
      await expect(sco.getByText(`${sample.score}%`)).toBeVisible();
      expect(await recordIn(page)).toMatchObject(runtime.unscored);
    });

    test('resumes the learner’s unfinished drill', async ({ page, elsewhere }) => {
      const launch = await serveCourse(page, elsewhere, runtime, 'incident-v2');
      await launch('learner-a');
      await restore(page, sample.localStorage);
      const link = await listenFor(page, 'dlq-lab-link');
      await launch('learner-a', sample.suspend_data);
      await expect.poll(link).toEqual({ link: '2.incident.w...missing-row-7' });
    });
  });
}
