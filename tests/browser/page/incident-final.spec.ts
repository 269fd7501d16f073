// The final drill and the two bonus drills as questions.
import type { Locator, Page } from '@playwright/test';
import { words as debriefWords } from '../../../web/src/labs/incident/debrief/words.en.ts';
import { words as verdictSource } from '../../../web/src/labs/incident/quiz/verdict/words.en.ts';
import { words as source } from '../../../web/src/labs/incident/quiz/words.en.ts';
import { faults } from '../axe.ts';
import { openRun } from '../drill-reference.ts';
import { expect, Lab, moving, speak, testOf, turnTo } from '../lab.ts';
import { answer, openConsole, passQuiz, rightAnswer } from '../quiz-player.ts';
import { seeded } from '../seeded.ts';
import { expectStopFits, windows } from '../stop-window.ts';
import { displayed } from '../words.ts';

const words = { ...displayed(source), ...displayed(verdictSource) };
const test = testOf('incident', (page) => expect(page.locator('.drill')).toBeVisible());

/** No deploy is at fault, a TTL is near, and it has copies and cancelled orders. */
const URGENT = 'payments-v2-1';
/** It has a second bug, copies, and calls with keys on both sides of the cutoff. */
const SECOND_BUG = 'payments-v2-43';
const LOOKUP_DOWN = 'payments-v2-6';

const banner = (page: Page): Locator => page.locator('.dock .banner');
const storedCodes = (page: Page) => page.evaluate(() => localStorage.getItem('dlq-lab-incident-v2') ?? '');
const numbers = async (page: Page, selector: string) => (await page.locator(selector).allInnerTexts()).map(Number);
const sum = (values: number[]) => values.reduce((a, b) => a + b, 0);

for (const variant of [URGENT, SECOND_BUG, LOOKUP_DOWN, 'expired-keys-1', 'agent-v2-1']) {
  test(`${variant} is passed by keyboard from its cards alone, its numbers add up, and it earns the console’s code`, async ({
    page,
    opened,
  }) => {
    await opened(variant);
    const operate = async (control: Locator): Promise<void> => {
      await control.press('Enter');
      await expect(page.locator(':is(dlq-lab-incident, dlq-panel) :focus').first()).toBeVisible();
      await expect(page.locator('[role=tab], dialog')).toHaveCount(0);
      expect([sum(await numbers(page, '.pile b'))]).toEqual(await numbers(page, '[data-spot=dlq] > p b'));
      if (variant === SECOND_BUG || variant === 'agent-v2-1') expect(await faults(page)).toEqual([]);
    };
    await passQuiz(page, { operate });
    await expect(banner(page)).toContainText(debriefWords.verdicts.marked);
    await expect(page.locator('.quiz-ending')).toContainText(`${sum(await numbers(page, '[data-spot] > p b'))} messages reached the DLQ`);
    const codeOfLink = async () => (await openRun(new URL(page.url()).hash.slice(1))).screen({}).code;
    await expect.poll(codeOfLink).toBe((await storedCodes(page)).trim());
    const [held = 0] = await numbers(page, '[data-spot=dlq] > p b');
    await expect(page.locator('.handover [data-reason] b')).toHaveText(held > 0 ? [new RegExp(`^${held} `)] : []);
    await expect(page.locator('[data-action=full-debrief]')).toHaveCount(variant.startsWith('payments') ? 1 : 0);
  });
}

test('a second bug stops the redrive, and sending the rest is never green', async ({ page, opened }) => {
  await opened(SECOND_BUG);
  await passQuiz(page, { until: 'fix_first' });
  await expect(page.locator('[data-option]')).toHaveText([/^Fix it first/, /^Send the rest/]);
  await expect(page.locator('[data-fact=error]')).toContainText('no exchange rate for SGD');
  const [canaryCost] = await numbers(page, '[data-key=held] b');
  await answer(page, ['send_rest']);
  const [used] = await numbers(page, '[data-key=held] b');
  await expect(banner(page)).toHaveClass(/partial|held/);
  await expect(banner(page)).toContainText(new RegExp(`${used} messages used up their one redrive.*would have cost ${canaryCost}\\.`));
});

test('a fix is amber where a rollback would do, and so is a redrive without a canary', async ({ page, opened }) => {
  await opened('payments-v2-5');
  await answer(page, ['start', 'deploy_fix']);
  await expect(banner(page)).toHaveClass(/partial/);
  await passQuiz(page, { until: 'canary' });
  await answer(page, ['redrive']);
  await expect(banner(page)).toHaveClass(/partial/);
  await passQuiz(page);
  await page.locator('[data-action=full-debrief]').click();
  await expect(page.locator('dlq-incident-debrief')).toBeFocused();
});

test('the rollback that would use up the 30 minutes is announced, and closes the incident', async ({ page, opened }) => {
  await opened(URGENT);
  await answer(page, ['start', 'deploy-0']);
  await expect(page.locator('.due')).not.toContainText('end this run');
  await answer(page, ['deploy-1']);
  await expect(page.locator('.due')).toHaveText(words.questions.lastChance(30));
  await answer(page, ['deploy-2']);
  await expect(page.locator('.quiz-status.harm')).toHaveText(words.losses.overdue);
  await expect(page.locator('.dock button')).toHaveText([words.newVariant]);
});

for (const { variant, at, wrong, harm, clue, advice } of [
  {
    variant: URGENT,
    at: 'archive',
    wrong: 'redrive',
    harm: /unwanted orders ran$/,
    clue: '[data-fact=database] mark',
    advice: 'archiveUnwanted',
  },
  { variant: 'payments-v2-14', at: 'archive', wrong: 'canary', harm: /twice$/, clue: 'mark:text("201")', advice: 'archiveDone' },
  { variant: LOOKUP_DOWN, at: 'hold', wrong: 'archive', harm: /lost$/, clue: '.time-bar.marked', advice: 'hold' },
  {
    variant: 'expired-keys-1',
    at: 'look_up',
    wrong: 'redrive',
    harm: /twice$/,
    clue: '[data-fact=key] mark',
    advice: 'lookUpBeforeRedrive',
  },
  {
    variant: 'agent-v2-1',
    at: 'look_up',
    wrong: 'restart',
    harm: /repeated a write$/,
    clue: '.attempt.marked',
    advice: 'lookUpThenResume',
  },
] as const) {
  test(`in ${variant}, ${wrong} in place of ${at} closes the incident, and marks the clue`, async ({ page, opened }) => {
    await opened(variant);
    await passQuiz(page, { until: at });
    await expect(page.locator(`${clue}, .harmed`)).toHaveCount(0);
    await answer(page, [wrong]);
    await expect(page.locator('.quiz-status.harm')).toHaveText(harm);
    await expect(page.locator(clue)).toBeVisible();
    await expect(page.locator('.complaint')).toBeVisible();
    await expect(banner(page)).toContainText(words.advice[advice]);
    expect(await storedCodes(page)).toBe('');
  });
}

test('a reload, Back and a change of language lose no answer of the final', async ({ page, opened }) => {
  await opened(SECOND_BUG);
  const state = () => page.locator('.piles b, .quiz-status time').allInnerTexts();
  for (const until of ['get-evidence', 'fix_first', 'archive', 'redrive-part']) {
    await passQuiz(page, { until });
    const shown = await state();
    await turnTo(page, 'payments-1');
    await page.goBack();
    await expect.poll(state).toEqual(shown);
    await opened();
    await turnTo(page, SECOND_BUG);
    await speak(page, 'th');
    expect([await state(), await rightAnswer(page)]).toEqual([shown, until]);
    await speak(page, 'en');
  }
  await passQuiz(page);
  expect(await storedCodes(page)).toContain('dlq1.payments-v2.2.');
});

test('an attempt that left the questions resumes in the console, and is still a first attempt', async ({ page, opened }) => {
  await opened(SECOND_BUG);
  await passQuiz(page, { until: 'get-evidence' });
  await openConsole(page);
  await page.locator('[data-action=request_report]').click();
  await opened();
  await expect(page.locator('.workspace')).toBeVisible();
  await expect(page).toHaveURL(/~p\.\.\.payments-v2-43$/);
});

test.describe('in motion', () => {
  test.use(moving);

  test('the piles split by our database, and then by the report', async ({ page, opened }) => {
    await opened(`2.incident.l~d~u-0..p.${SECOND_BUG}`);
    await expect(page.locator('.pile')).toHaveCount(4);
    await new Lab(page, 'en').holdTime();
    await page.locator('[data-action=get-evidence]').press('Enter');
    await expect(page.locator('.pile')).toHaveCount(5);
    await expect(page.locator('.arrived')).toHaveCount(1);
    await page.clock.runFor(4900);
    await expect(page.locator('.pile')).toHaveCount(7);
    await expect(page.locator('.arrived')).toHaveCount(2);
  });
});

for (const language of ['th', 'en'] as const) {
  for (const name of ['phone', 'laptop'] as const) {
    test.describe(`${name}, ${language}`, () => {
      test.use({ language, viewport: windows[name] });

      test('a learner who errs has the piles, the facts, the question and its answers in view together', async ({ page, opened }) => {
        const pick = seeded(windows[name].width + language.charCodeAt(0));
        for (const variant of [URGENT, SECOND_BUG, LOOKUP_DOWN, 'payments-v2-9', 'expired-keys-2', 'agent-v2-2']) {
          await opened(`2.incident...p.${variant}`);
          for (let right = await rightAnswer(page); right; right = await rightAnswer(page)) {
            const open = await page
              .locator('[data-option][aria-disabled=false]')
              .evaluateAll((all) => all.map((it) => it.dataset['option'] ?? ''));
            await expectStopFits(page, open.length === 0);
            for (const part of open.length > 0 ? await page.locator(':is(.piles, .attempt, .excerpt, .fact, .track):visible').all() : [])
              await expect(part, `${variant}, before ${right}`).toBeInViewport({ ratio: 0.98 });
            await answer(page, [pick([right, right, ...open.filter((it) => it === 'look_up' || it === 'deploy_fix')])]);
          }
          await expectStopFits(page);
        }
      });
    });
  }
}

test('the incident note says that its table counts operations, and has the debrief’s count of messages', async ({ page, opened }) => {
  await opened('payments-v2-3432');
  await passQuiz(page);
  const [archived] = await numbers(page, '[data-spot=archived] > p b');
  await page.locator('[data-action=full-debrief]').click();
  const note = page.locator('dlq-incident-debrief pre');
  await expect(note).toContainText(debriefWords.note.countsOperations);
  await expect(note).toContainText(`succeeded, ${archived} archived`);
});

test('on a low phone, every fact of a question is in view, and the DLQ has at most three piles', async ({ page, opened }) => {
  await page.setViewportSize({ width: 360, height: 560 });
  for (const variant of [SECOND_BUG, LOOKUP_DOWN]) {
    await opened(variant);
    for (let right = await rightAnswer(page); right; right = await rightAnswer(page)) {
      if (await page.locator('[data-stage=question] [data-subject=group]').isVisible()) {
        for (const fact of await page.locator('.fact:visible').all()) await expect(fact).toBeInViewport({ ratio: 0.98 });
        expect(await page.locator('.pile').count()).toBeLessThanOrEqual(3);
      }
      await answer(page, [right]);
    }
  }
});
