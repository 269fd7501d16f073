// With `self-study`, no set of exercises speaks of grading, and each stores and reports a pass as it does without.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { exerciseSets } from '../../../web/src/site/registry.ts';
import { referenceLink } from '../drill-reference.ts';
import { type Attributes, embed, hosts } from '../embedded-view.ts';
import { feedback, forward } from '../exercise.ts';
import { expect, openLabMenu, test, turnTo, whole } from '../lab.ts';
import { answer, failQuiz, openConsole, passQuiz } from '../quiz-player.ts';
import { solvers } from '../solvers/linked.ts';
import { labWords } from '../words.ts';

const GRADING =
  /hand(ed|s)?.in\b|completion code|\bgrad(e|ed|es|ing)\b|teacher|student ID|\bscored?\b|\bno\smark\b|\bclass\b|self-reported|ส่งงาน|รหัสยืนยัน|คะแนน|ผู้สอน|นักศึกษา|ชั้นเรียน|รายงานเอง/gi;

const EXERCISES: Record<string, string> = {
  levels: 'last-tick',
  'walls-levels': 'yes-then-no',
  'crash-levels': 'second-time',
  'pattern-exercises': 'outbox-relay',
  'flow-levels': 'poison-in-the-way',
  'schedule-levels': 'never-rings',
  cases: 'retry-all',
  code: 'idempotency-key',
  incident: 'first-incident',
  'incident-v2': 'first-incident-v2',
};

/** Runs in the page: every text and label, in closed folds too. */
function allText(): string {
  const textOf = (node: Node): string =>
    node instanceof Element
      ? [node.ariaLabel, ...[...node.childNodes, ...(node.shadowRoot?.childNodes ?? [])].map(textOf)].join(' ')
      : ((node instanceof Text && !node.parentElement?.matches('style, script') && node.data) || '').replaceAll('\u2060', '');
  return textOf(document.body);
}

async function gradingPhrases(page: Page): Promise<string[]> {
  await whole(page);
  return (await page.evaluate(allText)).match(GRADING) ?? [];
}

const expectNone = async (page: Page): Promise<void> => expect(await gradingPhrases(page)).toEqual([]);

/** The same screen has such a phrase without the attribute, so the search can find one. */
async function expectNoneOnlyInSelfStudy(page: Page): Promise<void> {
  const lab = page.locator('dlq-lab').first();
  for (const compact of [true, false]) {
    await lab.evaluate((it, values) => Object.assign(it, values), { compact });
    await expectNone(page);
  }
  await lab.evaluate((it) => Object.assign(it, { selfStudy: false }));
  expect(await gradingPhrases(page)).not.toEqual([]);
}

const press = async (page: Page, ...actions: string[]): Promise<void> => {
  for (const action of actions) await page.locator(`[data-action=${action}]`).press('Enter');
};

test('every set has an exercise here', () => {
  expect(Object.keys(EXERCISES).sort()).toEqual([...exerciseSets, 'code'].sort());
});

for (const language of ['en', 'th'] as const) {
  test.describe(language, () => {
    test.use({ language });

    for (const [lab, level] of Object.entries(EXERCISES)) {
      test(`self-study: an exercise of ${lab} is solved without a word about grading`, async ({ page }) => {
        await page.goto(`./embed.html?lab=${lab}&level=${level}&lang=${language}&self-study`);
        await expectNone(page);
        await solvers[lab.replace('-v2', '')]?.(page, level, language, () => expectNone(page));
        await expect(forward(page)).toHaveAttribute('data-action', /^(again|next-entry)$/);
        await expectNoneOnlyInSelfStudy(page);
      });
    }

    test('self-study: a failed quiz, its practice run and a pass say nothing about marks', async ({ page }) => {
      await page.goto(`./embed.html?lab=incident-v2&lang=${language}&self-study#first-incident-v2-7`);
      await failQuiz(page);
      await expectNone(page);
      await answer(page, ['retry']);
      await turnTo(page, 'first-incident-v2-7');
      await expectNone(page);
      await passQuiz(page);
      await expectNoneOnlyInSelfStudy(page);
    });

    test('self-study: a failed drill and its replay say nothing about marks', async ({ page }) => {
      await page.goto(`./embed.html?lab=incident-v2&lang=${language}&self-study#first-incident-v2-7`);
      await openConsole(page);
      await press(page, 'start', 'more-options', 'redrive-all', 'confirm', 'wait');
      await page.locator('[data-action=close-incident]').first().press('Enter');
      await press(page, 'confirm', 'full-debrief');
      await expectNone(page);
      await press(page, 'replay');
      await expectNone(page);
      await turnTo(page, await referenceLink('first-incident-v2-7'));
      await expectNoneOnlyInSelfStudy(page);
    });

    test('self-study: blocked storage and an author’s exercise ask for no code', async ({ page }) => {
      const guide = readFileSync(new URL('../../../EMBEDDING.md', import.meta.url), 'utf8');
      await page.goto(`./embed.html?lang=${language}&self-study`);
      await page.locator('dlq-lab').evaluate(
        (lab, exercise) => {
          Storage.prototype.setItem = () => {
            throw new Error('full');
          };
          Object.assign(lab, { exercise });
        },
        /```json exercise-file\n(.*?)```/s.exec(guide)?.[1],
      );
      await expect(page.locator('.goals')).toBeVisible();
      const { approved, fixed } = labWords[language].inputs;
      for (const input of ['v2', approved, fixed]) await page.getByLabel(input, { exact: true }).press(' ');
      await press(page, 'redrive', 'consume');
      await expect(feedback(page)).toHaveClass(/good/);
      await expect(page.locator('.unsaved')).toBeVisible();
      await expectNoneOnlyInSelfStudy(page);
    });

    for (const host of hosts) {
      test(`self-study: Share in the ${host} offers only a link, which passes the attribute on`, async ({ page }) => {
        const frame = await embed(page, host, { lab: 'lifecycle', lang: language, start: '1.lifecycle.c', 'self-study': '' });
        await openLabMenu(frame.locator('dlq-lab'));
        await frame.locator('[data-action=share]').press('Enter');
        await expect(frame.locator('dlq-share .share input')).toHaveValue(/&self-study#/);
        const embedding = frame.locator('dlq-share .embedding');
        await expect(embedding).toHaveCount(0);
        const text = await frame.evaluate(allText);
        expect(text.match(GRADING)).toBeNull();
        expect(text).not.toMatch(/Moodle|SCORM/);
        await frame.locator('dlq-lab').evaluate((lab) => Object.assign(lab, { selfStudy: false }));
        await expect(embedding).toContainText('Moodle');
      });
    }
  });
}

test('self-study: every nested lab follows the attribute', async ({ page }) => {
  const nested = page.locator('dlq-lab > div > * :is(dlq-lab-patterns, dlq-lab-lifecycle, dlq-lab-flow, dlq-lab-delivery, dlq-lab-walls)');
  const embeds = [
    { lab: 'delivery', start: 'outbox' },
    ...['check', 'levels', 'walls-levels', 'crash-levels', 'pattern-exercises', 'flow-levels'].map((lab) => ({ lab, start: '' })),
  ];
  for (const attributes of embeds) {
    await embed(page, 'element', { ...attributes, 'self-study': '' });
    await expect(nested, attributes.lab).toHaveJSProperty('selfStudy', true);
    await page.locator('dlq-lab').evaluate((lab) => lab.removeAttribute('self-study'));
    await expect(nested, attributes.lab).toHaveJSProperty('selfStudy', false);
  }
});

for (const { exercise, attributes, solve } of [
  { exercise: 'first-contact', attributes: { lab: 'levels', level: 'first-contact' }, solve: (page: Page) => press(page, 'receive_cycle') },
  { exercise: 'missing-row', attributes: { lab: 'incident-v2', start: 'missing-row-7' }, solve: (page: Page) => passQuiz(page) },
] as { exercise: string; attributes: Attributes; solve(page: Page): Promise<unknown> }[]) {
  test(`self-study: a pass of ${exercise} is stored and reported with its code, as without the attribute`, async ({ page }) => {
    const passes = [];
    for (const mode of [{}, { 'self-study': '' }] as Attributes[]) {
      await embed(page, 'element', { ...attributes, compact: '', ...mode });
      const passed = page.evaluate(
        () => new Promise((resolve) => addEventListener('dlq-lab-level-passed', (event) => resolve((event as CustomEvent).detail))),
      );
      await solve(page);
      passes.push([await passed, await page.evaluate((key) => localStorage.getItem(key), `dlq-lab-${attributes['lab']}`)]);
      await page.evaluate(() => [localStorage.clear(), sessionStorage.clear()]);
    }
    const code = expect.stringContaining(`dlq1.${exercise}.`);
    expect(passes[0]).toEqual([expect.objectContaining({ code }), code]);
    expect(passes[1]).toEqual(passes[0]);
  });
}
