// The lifecycle exercises: one of each kind is solved by keyboard, feedback stays in view, and progress is saved.
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Level } from '../../../web/src/exercises/dlq/levels-client.ts';
import type { Story } from '../../../web/src/ui/text/levels.ts';
import { check, codeField, completionCodes, due, expectSolved, feedback, forward, noteEvidence, noteReason, openHandIn } from '../exercise.ts';
import { expect, firsts, Lab, test as base, whole } from '../lab.ts';
import { solve, step, use, writeNote } from '../solvers/dlq.ts';
import { expectStopFits, windows } from '../stop-window.ts';
import { thaiDrawnAlike } from '../thai-font.ts';
import { levelsTexts, storiesOf } from '../words.ts';

const path = (relative: string) => fileURLToPath(new URL(relative, import.meta.url));
const json = <T>(relative: string) => JSON.parse(readFileSync(path(relative), 'utf8')) as T;

const files = readdirSync(path('../../../web/levels')).filter((file) => file.endsWith('.json')).sort();
const levels = files.map((file) => ({ name: file.replace(/^\d+-|\.json$/g, ''), level: json<Level>(`../../../web/levels/${file}`) }));

const stories = storiesOf<Story & { goals: string[]; retry?: string }>('levels');

/** Opens a level and fails on anything in the console. */
const test = base.extend<{ level: (name: string) => Promise<Lab> }>({
  level: async ({ page, language }, use) => {
    const told: string[] = [];
    page.on('console', (message) => told.push(message.text()));
    page.on('pageerror', (error) => told.push(String(error)));
    await use(async (name) => {
      await page.goto(`./levels.html#${name}`);
      await expect(page.getByRole('heading', { level: 2, name: stories[language][name]?.title ?? '' }).first()).toBeVisible();
      await whole(page);
      if (language === 'th') expect(await page.evaluate(thaiDrawnAlike)).toEqual([]);
      return new Lab(page, language);
    });
    expect(told).toEqual([]);
  },
});

/** One level a kind, and each control once: natively every solution of every level is graded. That of a tool call has other words (`agent.spec.ts`). */
const ofMessages = levels.filter(({ level }) => level.start?.subject === undefined);
const chosen = firsts(ofMessages, ({ level: { kind, predict, solution } }) => [kind, predict, ...(solution.steps ?? '').split('~').map((step) => step.charAt(0))]);

test.describe('in Thai', () => {
  test.use({ language: 'th' });

  test('each kind of level is solved by keyboard', async ({ page, level: open }) => {
    for (const { name, level } of chosen) {
      const lab = await open(name);
      const code = codeField(page);
      await expect(code).toHaveCount(0);
      await solve(lab, level);
      const story = stories.th[name] as Story;
      await expect(page.getByRole('status', { name: levelsTexts.th.state }), name).toContainText(story.done);
      await expect(code).toHaveValue(new RegExp(`^dlq1\\.${name}\\.`));
    }
  });
});

test('a wrong way is told why, hints help, and a level can be begun again', async ({ page, level }) => {
  await test.step('a wrong way is told why, and the way back is open', async () => {
    const lab = await level('last-tick');
    const state = page.getByRole('status', { name: levelsTexts.en.state });
    const story = stories.en['last-tick'] as Story;
    await step(lab, 'n12');
    await step(lab, 'd');
    await expect(state).toContainText(story.wrong['too-late'] ?? '');
    await use(lab.move('rewind'));
    await expect(state).not.toContainText(story.wrong['too-late'] ?? '');
    for (const one of ['n11', 'd', 't', 'k']) await step(lab, one);
    await expect(state).toContainText(story.done);
  });
  await test.step('hints come one at a time, and only what the level allows is there', async () => {
    const lab = await level('first-contact');
    const story = stories.en['first-contact'] as Story;
    await page.getByRole('button', { name: levelsTexts.en.hint(1, 2) }).click();
    await expect(page.getByText(story.hints[0] ?? '')).toBeVisible();
    await expect(page.getByText(story.hints[1] ?? '')).toBeHidden();
    await step(lab, 'o');
    await lab.move('reset').click();
    await expect(lab.answer).toContainText('READY');
    // Only what the level allows is there.
    await expect(lab.move('redrive')).toBeHidden();
    await expect(page.getByRole('radio', { name: lab.words.inputs.approved })).toBeHidden();
  });
  await test.step('a correct step gets guidance, and Reset returns to the start of the exercise', async () => {
    const lab = await level('way-back');
    for (const one of ['a', 'f', 's1-2', 'd']) await step(lab, one);
    await expect(page.getByRole('status', { name: levelsTexts.en.state })).toHaveText('Good. Now consume it.');
    await lab.move('reset').click();
    await lab.expectState('QUARANTINED');
  });
  await test.step('Reset keeps the message that an exercise brings', async () => {
    const lab = await level('schema-three');
    await lab.move('reset').click();
    await expect(lab.gate('remediation')).toContainText('v3');
    await step(lab, 'a');
    await step(lab, 'd', 'HELD:unfixed');
    await expect(page.getByRole('status', { name: levelsTexts.en.state })).toContainText(levelsTexts.en.passed);
  });
  await test.step('a trace is not solved by trying every answer', async () => {
    await level('foretell');
    const answers = ['RETRY', 'RETRY', 'RETRY', 'QUARANTINED', 'REDRIVEN', 'HELD:not_quarantined'];
    for (const code of answers) await use(page.locator('.say', { hasText: new RegExp(`^${code}$`) }));
    await expect(page.locator('.ask')).toContainText(stories.en['foretell']?.retry ?? 'missing');
    await expect(codeField(page)).toHaveCount(0);
  });
});

test('the TTL exercise highlights each button only after the clock has moved', async ({ page, level }) => {
  const lab = await level('last-tick');
  const highlighted = page.locator('.dock .primary');
  for (const [action, tick, press] of [['redrive', 'n11', 'd'], ['consume', 't', 'k']] as const) {
    await expect(due(page)).toHaveText(levelsTexts.en.clock[action]);
    await expect(highlighted).toHaveCount(0);
    await step(lab, tick);
    await expect(highlighted).toHaveAttribute('data-action', action);
    await step(lab, press);
  }
});

test('what was done outlives a reload', async ({ page, level }) => {
  await test.step('a note has its facts filled in, is graded only by Check, and keeps its draft', async () => {
    await level('hold-note');
    await expect(page.locator('.note-form dl')).toContainText(/video-review-17.*29ccf525a210.*result is unknown.*14 ticks \(TTL 12\)/);
    await expect(forward(page)).toHaveCount(0);
    await expect(due(page)).toHaveText(levelsTexts.en.completeNote);
    await check(page);
    await expect(feedback(page)).toContainText(levelsTexts.en.incomplete);
    await noteReason(page).selectOption({ label: '5. Age (expired)' });
    await expect(due(page)).toHaveText(levelsTexts.en.completeEvidence);
    await noteEvidence(page).nth(2).check();
    await check(page);
    await expect(feedback(page)).toContainText(levelsTexts.en.wrongReason);
    await noteReason(page).selectOption('unknown_effect');
    await expect(feedback(page)).toHaveText(levelsTexts.en.notTried);
    await page.reload();
    await check(page);
    await expect(feedback(page)).toContainText(levelsTexts.en.wrongEvidence);
  });
  await test.step('a solved level is known, and can be forgotten', async () => {
    const lab = await level('first-contact');
    const heard = page.evaluate(
      () => new Promise<{ level: string; code: string }>((done) => document.addEventListener('dlq-lab-level-passed', (event) => done((event as CustomEvent).detail), { once: true })),
    );
    await step(lab, 'c');
    expect((await heard).level).toBe('first-contact');
    expect((await heard).code).toMatch(/^dlq1\.first-contact\.1\.c\.\.[\w-]{7}$/);
    await page.reload();
    await expect(page.locator('.picker option').first()).toHaveText('1. Warm-up: a poison message ✓');
    await openHandIn(page);
    await page.getByRole('button', { name: levelsTexts.en.forget }).click();
    await expect(page.getByText(levelsTexts.en.solvedOf(0, levels.length))).toBeVisible();
  });
});

test('goals, feedback and Next stay in view with the actions, and the hold exercise is won by holding', async ({ page, level }) => {
  const words = levelsTexts.en;
  const lab = await level('hold-is-right');
  const state = page.getByRole('status', { name: words.state });
  await lab.effect('unknown');
  await lab.press('redrive');
  await expect(state).toContainText(words.wrongWay);
  await lab.move('rewind').click();
  for (const number of [1, 2]) await lab.button(words.hint(number, 2)).click();
  await lab.press('hold');
  await lab.expectState('QUARANTINED');
  await expect(state).toContainText(words.passed);
  await expect(codeField(page)).toHaveValue(/^dlq1\.hold-is-right\.2\.u~hold\./);
  const parts = [state, forward(page), lab.move('hold')];
  for (const viewport of [windows.laptop, windows.phone]) {
    await page.setViewportSize(viewport);
    for (const target of [page.getByRole('list', { name: words.goals }), lab.gate('known_effect')]) {
      await target.scrollIntoViewIfNeeded();
      for (const part of [target, ...parts]) await expect(part).toBeInViewport({ ratio: 0.99 });
    }
  }
  await forward(page).click();
  await expect(page.getByRole('heading', { level: 2, name: stories.en['hold-note']?.title ?? '' })).toBeFocused();
});

test('the panel names the open goal, and a hint comes into view when it is asked for', async ({ page, level }) => {
  await page.setViewportSize(windows.phone);
  const lab = await level('hold-is-right');
  const story = stories.en['hold-is-right'];
  await expect(due(page)).toHaveText(levelsTexts.en.due(story?.goals[0] ?? ''));
  for (const hint of story?.hints ?? []) {
    await lab.gate('body').scrollIntoViewIfNeeded();
    await page.locator('[data-action=hint]').click();
    await expect(page.getByText(hint)).toBeInViewport({ ratio: 0.99 });
  }
  await expect(page.getByText(story?.story ?? '')).toBeVisible();
  await expectStopFits(page, true);
});

test('an embedded exercise has one dock, which keeps the focus when a button is used up', async ({ page, level }) => {
  const lab = await level('last-tick');
  await page.evaluate(() => document.body.replaceChildren(Object.assign(document.createElement('dlq-lab'), { lab: 'levels', level: 'last-tick' })));
  await whole(page);
  for (const one of ['n12', 'd']) await step(lab, one);
  await expect(page.locator('.dock')).toHaveCount(1);
  await expect(feedback(page)).toContainText(levelsTexts.en.wrongWay);
  await expect(lab.move('rewind')).toBeFocused();
});

test('an author’s note exercise asks for the note once its message is held', async ({ page, level }) => {
  const lab = await level('first-contact');
  const start = { steps: 'c~s1-2~u~f~n14' };
  const solution = { steps: 'a~hold', said: 'unknown_effect~expired' };
  const course = levels.find(({ name }) => name === 'hold-note')?.level;
  const text = { en: stories.en['hold-note'] };
  const exercise = JSON.stringify({ ...course, format: 1, name: 'note', allowed: ['approval'], start, solution, text });
  await page.evaluate((exercise) => document.body.replaceChildren(Object.assign(document.createElement('dlq-lab'), { lab: 'levels', exercise })), exercise);
  await step(lab, 'a');
  await expect(noteReason(page)).toHaveCount(0);
  await step(lab, 'hold');
  await writeNote(lab);
  await expect(codeField(page)).toHaveValue(/^dlq1\.custom-note-/);
});

test('version 1 codes of the hold exercises count as progress', async ({ page, level }) => {
  await page.addInitScript((codes) => localStorage.setItem('dlq-lab-levels', codes), completionCodes.join('\n'));
  await level('hold-is-right');
  await expectSolved(page, levels.length);
});

test('every goal has its text in both languages', () => {
  for (const { name, level } of levels) {
    for (const texts of Object.values(stories)) expect(texts[name]?.goals, name).toHaveLength(level.goal.length);
  }
});

test('where nothing may be kept, the page says so and goes on', async ({ page, level }) => {
  await page.addInitScript(() => {
    Object.defineProperty(window, 'localStorage', {
      get: () => {
        throw new DOMException('no', 'SecurityError');
      },
    });
  });
  const lab = await level('first-contact');
  await page.getByText(levelsTexts.en.solvedOf(0, levels.length)).click();
  await step(lab, 'c');
  await expect(page.getByText(lab.text.unsaved.notSaved)).toBeVisible();
  await expect(page.getByText(levelsTexts.en.solvedOf(1, levels.length))).toBeVisible();
});
