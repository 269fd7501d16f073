// Each stored snapshot of a browser's storage is restored with the same facts.
import type { Page } from '@playwright/test';
import { pageFile } from '../../../web/src/core/manifest.ts';
import { words as ownWords } from '../../../web/src/exercises/dlq/own-words/words.en.ts';
import { words as patterns } from '../../../web/src/exercises/patterns/words.en.ts';
import { words as editing } from '../../../web/src/labs/code/editing/words.en.ts';
import { words as cases } from '../../../web/src/labs/triage-cases/words.en.ts';
import type { LabName } from '../../../web/src/site/registry.ts';
import { words as review } from '../../../web/src/site/review/words.en.ts';
import { words as authoring } from '../../../web/src/teach/authoring/words.en.ts';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import { words as handInForm } from '../../../web/src/ui/hand-in-form/words.en.ts';
import { codeField, expectSolved } from '../exercise.ts';
import { expect, test } from '../lab.ts';
import { expectRestored, open, restore } from '../stored-links.ts';
import {
  button,
  expectWorkOfProgressFile,
  linesOf,
  progressFile,
  readJsonSample,
  readSample,
  restoreStorage,
  type StorageAreas,
  type StorageEntries,
} from '../stored-samples.ts';
import { classTexts, levelsTexts } from '../words.ts';

interface Row {
  title: string;
  tag?: '@gate';
  /** Runs in a new browser profile that has only the snapshot's entries. */
  check(page: Page, storage: StorageAreas): Promise<void>;
}

const continueLink = (page: Page) => page.getByRole('link', { name: /^Continue/ }).first();

/** What each file in tests/stored/browser-storage/mixed must restore. */
const SNAPSHOTS: Record<string, Row[]> = {
  'solved-exercises.json': [
    {
      title: 'keeps each exercise solved',
      tag: '@gate',
      async check(page, storage) {
        for (const [key, value] of Object.entries(storage.localStorage)) {
          const codes = linesOf(value);
          // The address of an exercise is its name.
          const [, exercise] = codes[0]?.split('.') ?? [];
          await open(page, `${pageFile(key.replace('dlq-lab-', '') as LabName)}?lang=en#${exercise}`);
          await expect(codeField(page), key).toHaveValue(codes[0] ?? '');
          const total = await page.locator('.picker option').count();
          await expect(page.getByText(levelsTexts.en.solvedOf(codes.length, total)), key).toBeVisible();
        }
      },
    },
  ],

  'note-and-checklist.json': [
    {
      title: 'keeps the note, the checklist and the 3D exercise',
      async check(page) {
        await open(page, 'levels.html#hold-note');
        await expect(page.locator('.note-form bdi')).toHaveText('video-review-17 ทดสอบ & more');
        await open(page, 'learn.html#checklist');
        await expect(page.locator('.checklist input').first()).toHaveValue('Kept for 14 days; ดูทุกเช้า');
        await open(page, 'walls-levels.html');
        await expectSolved(page, 1);
      },
    },
  ],

  'preferences-and-drafts.json': [
    {
      title: 'keeps the preferences, the progress, the drafts and the cases’ answers',
      tag: '@gate',
      async check(page) {
        await open(page, 'practice.html');
        await expect(page.locator('html')).toHaveAttribute('lang', 'th');
        await expect(page.locator('html')).toHaveCSS('color-scheme', 'dark');
        await open(page, 'practice.html?lang=en');
        await expect(page.locator('section:not(#code, #handlers) .exercises .done')).toHaveCount(6);
        await open(page, 'code.html?lang=en#ack-order');
        await expect(page.getByText('// draft ทดสอบ & 1')).toBeVisible();
        await open(page, 'levels.html?lang=en#hold-note');
        await expect(page.locator('.note-form bdi')).toHaveText('video-review-17 ร่าง & 2');
        await open(page, 'learn.html?lang=en#checklist');
        await expect(page.locator('.checklist input').first()).toHaveValue('14 วัน; daily');
        await open(page, 'index.html?lang=en#story-recap');
        for (const [index, grade] of ['needless', 'unsafe', 'open'].entries())
          await expect(page.locator('.recap .case').nth(index)).toContainClass(grade);
      },
    },
  ],

  'unfinished-work.json': [
    { title: 'exports the same progress file', check: expectWorkOfProgressFile },
    {
      title: 'leads back to the last stop',
      async check(page) {
        await open(page, 'check.html');
        await page.locator('.stop-bar [data-action=menu]').click();
        await expect(page.locator('nav.pager a[href*="pattern-exercises.html"]').first()).toBeVisible();
      },
    },
    {
      title: 'keeps the wrong answer in the triage cases',
      async check(page) {
        await open(page, 'cases.html#arrived-today');
        await expect(page.locator('.banner')).toContainText(cases.stakes.missed);
      },
    },
    {
      title: 'resumes the unfinished drill',
      async check(page) {
        await open(page, 'incident.html');
        await expect(page).toHaveURL(/#1\.incident\.w\.\.\.payments-7$/);
      },
    },
    {
      title: 'keeps the coding draft and its pass',
      async check(page) {
        await open(page, 'code.html#inbox');
        await expect(page.locator('.cm-content')).toContainText('# draft ทดสอบ & 2');
        await expect(page.locator('.picker option:checked')).toContainText(editing.passes['after-solution']);
      },
    },
    {
      title: 'keeps the answer to the poll',
      async check(page, storage) {
        const [pollCode = '', answeredAt] = storage.localStorage['dlq-lab-poll']?.split('=') ?? [];
        // A poll answer expires after a day.
        await page.clock.setFixedTime(Number(answeredAt) + 60_000);
        const { ask } = readJsonSample<{ ask: string }>('polls/2/poll.json');
        const answerCode = page.getByRole('group', { name: classTexts.en.code }).locator('.code');
        await expectRestored(page, ask, async () => (await answerCode.allTextContents()).map((code) => code.trim()), [pollCode]);
      },
    },
    {
      title: 'resumes the unfinished pattern exercise',
      async check(page) {
        await open(page, 'pattern-exercises.html#outbox-relay');
        await expect(page.locator('.goals .met')).toContainText(patterns.reproduces);
        await expect(page.locator('[data-option=relay-marks-first]')).toBeVisible();
      },
    },
    {
      title: 'keeps the completion code of an author’s exercise',
      async check(page) {
        await open(page, 'index.html');
        await page.evaluate(
          (exercise) => document.body.replaceChildren(Object.assign(document.createElement('dlq-lab'), { exercise })),
          readSample('exercise-file/1/email-redrive.json'),
        );
        await expect(codeField(page)).toHaveValue(linesOf(progressFile).find((code) => code.includes('custom-')) ?? '');
      },
    },
  ],

  'own-exercise.json': [
    {
      title: 'continues the course at the same stop, and counts the cases and the drill as done',
      async check(page) {
        await open(page, 'learn.html');
        await expect(continueLink(page)).toHaveAttribute('href', /delivery\.html.*#two-workers$/);
        await expect(page.locator('.path .done')).toHaveCount(2);
      },
    },
    {
      title: 'resumes the unfinished drill',
      async check(page) {
        await open(page, 'incident.html');
        await expect(page).toHaveURL(/#2\.incident\.w\.\.\.payments-v2-7$/);
      },
    },
    {
      title: 'names the student of the last hand-in',
      async check(page) {
        await open(page, 'practice.html#codes');
        await expect(page.getByLabel(handInForm.student.name, { exact: true })).toHaveValue('มาลี ใจดี');
        await expect(page.getByLabel(handInForm.student.id)).toHaveValue('0065');
      },
    },
    {
      title: 'keeps the draft of the exercise editor',
      async check(page) {
        await open(page, 'teach.html#exercise');
        await expect(page.getByLabel(authoring.field)).toHaveValue('{ "name": "ร่าง & draft+1",');
      },
    },
    {
      title: 'grades the hand-ins with the teacher’s own exercise',
      async check(page) {
        const handIns = readJsonSample<{ lines: string[] }[]>('hand-ins/1/two-students.json');
        await open(page, 'teach.html#codes');
        await page.getByRole('textbox', { name: gradebook.field }).fill(handIns.flatMap(({ lines }) => lines).join('\n'));
        await page.getByRole('combobox', { name: gradebook.assign.label }).selectOption(gradebook.assign.submitted);
        await button(page, gradebook.grade).click();
        const total = (name: string) => page.getByRole('row', { name }).getByRole('cell').first();
        await expect(total('มาลี ใจดี')).toHaveText('2');
        await expect(total('Anan')).toHaveText('6');
      },
    },
  ],

  'review-and-replay.json': [
    {
      title: 'continues after the answered decision, and counts the replayed drill and the review as done',
      async check(page) {
        await open(page, 'learn.html');
        await expect(continueLink(page)).toHaveAttribute('href', './flow.html#poison');
        const done = () => page.locator('.path .done a').evaluateAll((all) => all.map((it) => it.getAttribute('href')));
        await expect.poll(done).toEqual(['./incident.html#first-incident-v2', './flow.html#hot-key', './learn.html#end']);
      },
    },
    {
      title: 'keeps the review’s miss',
      async check(page) {
        await open(page, 'learn.html#missed');
        await expect(page.locator('.review h2')).toHaveText(review.number(1, 1));
      },
    },
    {
      title: 'keeps the teacher’s assignment',
      async check(page) {
        await open(page, 'teach.html#codes');
        await expect(page.getByRole('combobox', { name: gradebook.assign.label }).locator(':checked')).toHaveText(/^Chapter 2/);
      },
    },
  ],

  'first-fix.json': [
    {
      title: 'keeps the first fix and each first choice in the cases',
      async check(page) {
        await open(page, 'index.html#story-recap');
        const grades = await page.locator('.recap button').evaluateAll((all) => all.map((it) => it.ariaLabel?.replace(/.*\(|\)/g, '')));
        expect(grades).toEqual(['wrong fix', 'correct', 'needless hold', 'not answered', 'not answered', 'not answered']);
      },
    },
  ],

  'own-words.json': [
    {
      title: 'shows what the learner wrote in their own words',
      tag: '@gate',
      async check(page) {
        for (const [exercise, text] of [
          ['hold-note', 'ถามธนาคารก่อน & hold until it answers\nOwner: on-call'],
          ['last-tick', 'age = now - created_at'],
        ] as const) {
          await open(page, `levels.html#${exercise}`);
          await page.getByText(ownWords.title).click();
          await expect(page.getByLabel(ownWords.exercises[exercise].question)).toHaveValue(text);
        }
      },
    },
  ],
};

/** A file has either both storage areas by name, or only the entries of `localStorage`. */
function readSnapshot(file: string): StorageAreas {
  const snapshot = readJsonSample<object>(`browser-storage/mixed/${file}`);
  return 'localStorage' in snapshot ? (snapshot as StorageAreas) : { localStorage: snapshot as StorageEntries };
}

test.use({ isNew: true });

for (const [file, rows] of Object.entries(SNAPSHOTS)) {
  for (const { title, tag = [], check } of rows) {
    test(`${file} ${title}`, { tag }, async ({ page }) => {
      const storage = readSnapshot(file);
      await open(page, 'tools.html');
      await restoreStorage(page, storage);
      await check(page, storage);
    });
  }
}

// Either area is enough, so each is restored without the other.
for (const area of ['localStorage', 'sessionStorage'] as const) {
  test(`note-and-checklist.json skips the story, which its ${area} records as seen`, async ({ page }) => {
    const entries = readSnapshot('note-and-checklist.json')[area];
    const embedWithStory = () =>
      page.evaluate(() => document.body.replaceChildren(Object.assign(document.createElement('dlq-lab'), { story: true })));
    await open(page, 'index.html');
    await restore(page, { 'dlq-lab-tour': 'version=1&dead_letter=redrive' });
    await embedWithStory();
    await expect(page.locator('[data-case=known_effect]')).toBeVisible();
    await page.evaluate(() => sessionStorage.clear());
    await restoreStorage(page, { localStorage: {}, [area]: entries });
    await embedWithStory();
    await expect(page.locator('[data-case=dead_letter]')).toBeVisible();
  });
}
