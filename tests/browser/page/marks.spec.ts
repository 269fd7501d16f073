// The hand-in screen's marks against the gradebook's, which sees only the copied lines.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { words as transfer } from '../../../web/src/site/transfer/words.en.ts';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import storedCodes from '../../stored/completion-codes/1/every-exercise.json' with { type: 'json' };
import course from '../../stored/course-position/3/walk-1.json' with { type: 'json' };
import { referenceCode } from '../drill-reference.ts';
import { expect, replace, test, whole } from '../lab.ts';
import { open } from '../stored-links.ts';

const LEARNERS = 200;
const DRILLS = ['first-incident-v2', 'missing-row', 'expired-keys', 'agent-v2', 'payments-v2'];
const FATES = [
  'solved',
  'solved',
  'imported',
  'skipped',
  'replayed',
  'replayed, then imported',
  'damaged',
  'damaged, then imported',
  'wrong',
];

const hash = (text: string): Buffer => createHash('sha256').update(text).digest();

/** The code without its steps or its answer, but with a valid checksum. */
function unsolved(code: string): string {
  const body = `${code.split('.').slice(0, 3).join('.')}..`;
  return `${body}.${hash(body).subarray(0, 5).toString('base64url')}`;
}

/** Every learner has solved one exercise outside the course, so that there is something to hand in. */
function learner(seed: number, codes: Record<string, string[]>): { stored: Record<string, string>; imported: string[] } {
  const stored: Record<string, string> = { 'dlq-lab-crash-levels': storedCodes['crash-levels'][0] ?? '' };
  const [imported, replays]: [string[], string[]] = [[], []];
  for (const [key, list] of Object.entries(codes)) {
    const kept = list.flatMap((code) => {
      const name = code.split('.')[1] ?? '';
      const fate = FATES[hash(`${seed} ${name}`).readUInt16BE() % FATES.length] ?? '';
      if (fate.endsWith('imported')) imported.push(code);
      if (fate.startsWith('replayed') && DRILLS.includes(name)) replays.push(`passed.${name}=true`);
      if (fate.startsWith('damaged')) return code.slice(0, -1);
      return { solved: code, wrong: unsolved(code) }[fate] ?? [];
    });
    stored[key] = kept.join('\n');
  }
  return { stored: { ...stored, 'dlq-lab-replay-passes-v1': replays.join('&') }, imported };
}

/** Runs in the page. */
function readScreen(): { totals: string[]; bonus: number; credited: string[]; lines: string; isSorted: boolean } {
  return {
    totals: document.querySelector('.total')?.textContent?.match(/\d+ of \d+/g) ?? [],
    bonus: Number(/Bonus: (\d) of 2/.exec(document.body.textContent ?? '')?.[1]),
    credited: [...document.querySelectorAll('.marks .credited .name')].map((it) => it.textContent ?? '').sort(),
    lines: document.querySelector<HTMLTextAreaElement>('.hand-in-form textarea')?.value ?? '',
    isSorted: !document.querySelector('.marks .credited + :not(.credited)'),
  };
}

async function downloadGrades(page: Page): Promise<{ total: string; credited: string[] }[]> {
  await whole(page);
  const [file] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: gradebook.downloadGrades }).click()]);
  const [headings = [], ...rows] = readFileSync(await file.path(), 'utf8')
    .trim()
    .split('\r\n')
    .map((line) => line.slice(1, -1).split('","'));
  const titles = headings.map((heading) => /\d+[.:] (.*)/.exec(heading)?.[1]);
  return rows.map((row) => ({
    total: `${row[3]} of ${headings[3]?.match(/\d+/)}`,
    credited: titles.flatMap((title, column) => (title && row[column] === '1' ? title : [])).sort(),
  }));
}

test(`${LEARNERS} generated learners see the marks that the gradebook gives them, with and without the bonus`, async ({ page }) => {
  test.slow();
  const finished: Record<string, string | undefined> = Object.assign({}, ...course.map(({ changes }) => changes));
  const codes = {
    ...Object.fromEntries(
      ['levels', 'pattern-exercises', 'flow-levels'].map((set) => [`dlq-lab-${set}`, finished[`dlq-lab-${set}`]?.split('\n') ?? []]),
    ),
    'dlq-lab-incident-v2': await Promise.all(DRILLS.map((drill) => referenceCode(`${drill}-7`))),
  };
  await open(page, 'practice.html#codes');
  await page.getByText(transfer.move).click();
  const screens: ReturnType<typeof readScreen>[] = [];
  for (let seed = 0; seed < LEARNERS; seed++) {
    const { stored, imported } = learner(seed, codes);
    const id = String(1000 + seed);
    // An import reads the storage again, even if it finds no code.
    await page.evaluate(
      ({ stored, values }) => {
        localStorage.clear();
        Object.assign(localStorage, stored);
        for (const [selector, value] of Object.entries(values)) Object.assign(document.querySelector(selector) ?? {}, { value });
        document.querySelector<HTMLElement>('.transfer > button')?.click();
      },
      { stored, values: { '.transfer textarea': imported.join('\n'), '[name=name]': `Student ${id}`, '[name=id]': id } },
    );
    await page.waitForFunction(
      (text) => !document.body.textContent?.includes(text) && !document.querySelector('[aria-busy]'),
      transfer.verifying,
    );
    await page.locator('.student .primary').dispatchEvent('click');
    await page.waitForFunction(
      (last) => (document.querySelector<HTMLTextAreaElement>('.hand-in-form textarea')?.value ?? last) !== last,
      screens.at(-1)?.lines ?? '',
    );
    screens.push(await page.evaluate(readScreen));
  }
  expect(screens.every(({ isSorted }) => isSorted)).toBe(true);
  expect(new Set(screens.flatMap(({ credited }) => credited)).size).toBe(9);

  await open(page, 'teach.html#codes');
  await replace(page.getByRole('textbox', { name: gradebook.field }), screens.map(({ lines }) => lines).join('\n'));
  await page.getByRole('button', { name: gradebook.grade, exact: true }).click();
  await page.getByRole('button', { name: gradebook.assign.askBonus.no }).click();
  await expect(page.locator('thead .total small')).toHaveText('/ 7');
  expect((await downloadGrades(page)).map(({ total }) => [total])).toEqual(screens.map(({ totals }) => totals));
  await page.getByLabel(gradebook.assign.bonus).check();
  await expect(page.locator('thead .total small')).toHaveText('/ 9');
  expect(await downloadGrades(page)).toEqual(
    screens.map(({ totals, bonus, credited }) => ({ total: `${Number.parseInt(totals[0] ?? '', 10) + bonus} of 9`, credited })),
  );
});

test('the bonus checkbox starts clear, keeps its state in the course and chapter 2, and stores only the exercises', async ({ page }) => {
  await open(page, 'teach.html#codes');
  const [choice, bonus] = [page.getByRole('combobox', { name: gradebook.assign.label }), page.getByLabel(gradebook.assign.bonus)];
  await expect(bonus).not.toBeChecked();
  await choice.selectOption('Chapter 2: Idempotent consumers');
  await expect(bonus).not.toBeChecked();
  expect(await page.evaluate(() => ({ ...localStorage }))).toEqual({
    'dlq-lab-story': 'seen',
    'dlq-lab-assigned-v1': 'pattern-exercises outbox-relay\ncode idempotency-key\ncode inbox',
  });
  await bonus.check();
  await page.reload();
  await expect(choice).toHaveValue('Chapter 2: Idempotent consumers');
  await expect(bonus).toBeChecked();
  await choice.selectOption('Chapter 1: Dead-letter queues');
  await expect(bonus).toHaveCount(0);
  await choice.selectOption({ index: 0 });
  await expect(bonus).toBeChecked();
});

test('the gradebook asks about the bonus before any total, only if a hand-in has its codes, and only once', async ({ page }) => {
  const [question, totals] = [page.getByText(gradebook.assign.askBonus.question), page.locator('thead .total small')];
  const grade = async (drill: string) => {
    await page.goto('about:blank');
    await open(page, 'teach.html#codes');
    await page.getByRole('textbox', { name: gradebook.field }).fill(`Student A ${await referenceCode(`${drill}-7`)}`);
    await page.getByRole('button', { name: gradebook.grade, exact: true }).click();
  };
  await grade('missing-row');
  await expect(totals).toHaveText('/ 7');
  await grade('agent-v2');
  await expect(question).toBeVisible();
  await expect(totals.or(page.getByRole('button', { name: gradebook.downloadGrades }))).toHaveCount(0);
  await page.getByRole('button', { name: gradebook.assign.askBonus.yes }).click();
  await expect(totals).toHaveText('/ 9');
  await grade('agent-v2');
  await expect(totals).toHaveText('/ 9');
});
