// Stops 1.2 and 1.4, which ask one question at a time.
import type { Locator, Page } from '@playwright/test';
import { words as debriefWords } from '../../../web/src/labs/incident/debrief/words.en.ts';
import { words as verdictSource } from '../../../web/src/labs/incident/quiz/verdict/words.en.ts';
import { words as source } from '../../../web/src/labs/incident/quiz/words.en.ts';
import { faults } from '../axe.ts';
import { openRun } from '../drill-reference.ts';
import { expect, Lab, moving, speak, testOf, turnTo } from '../lab.ts';
import { answer, failQuiz, openConsole, passQuiz, rightAnswer } from '../quiz-player.ts';
import { seeded } from '../seeded.ts';
import { expectStopFits, windows } from '../stop-window.ts';
import { displayed } from '../words.ts';

const words = { ...displayed(source), ...displayed(verdictSource) };
const test = testOf('incident', (page) => expect(page.locator('.drill')).toBeVisible());

/** In the first two variants of `missing-row`, the trap is a late call and a call to the fallback account. */
const [FIRST_ALERT, LATE, FALLBACK] = ['first-incident-v2-1', 'missing-row-1', 'missing-row-2'];

const options = (page: Page): Locator => page.locator('[data-option]');
const banner = (page: Page): Locator => page.locator('.dock .banner');
const storedCodes = (page: Page) => page.evaluate(() => localStorage.getItem('dlq-lab-incident-v2') ?? '');
const count = async (page: Page, spot: string) => Number(await page.locator(`[data-spot=${spot}] > p b`).innerText());
const minutes = async (page: Page) => (await page.locator('.quiz-ending dd').allInnerTexts()).map((text) => Number.parseInt(text, 10));

for (const [variant, answers] of [
  [FIRST_ALERT, ['deploy-0', 'redrive', 'look_up', 'redrive-part']],
  [LATE, ['archive', 'redrive', 'look_up', 'redrive-part']],
  [FALLBACK, ['archive', 'redrive', 'look_up', 'redrive-part']],
] as const) {
  test(`${variant} is passed by keyboard from its cards alone, and earns the console's code`, async ({ page, opened }) => {
    await opened(variant);
    const steps = await page.locator('dlq-lab').evaluateHandle((lab) => {
      const heard: unknown[] = [];
      lab.addEventListener('dlq-lab-step', (event) => heard.push((event as CustomEvent).detail.answer));
      return heard;
    });
    const operate = async (control: Locator): Promise<void> => {
      await control.press('Enter');
      await expect(page.locator(':is(dlq-lab-incident, dlq-panel) :focus').first()).toBeVisible();
      await expect(page.locator('[role=tab], dialog, .links')).toHaveCount(0);
      if (variant !== LATE) expect(await faults(page)).toEqual([]);
    };
    const pressed = await passQuiz(page, { operate });
    expect(pressed.filter((name) => name !== 'start' && name !== 'next-question')).toEqual(answers);
    await expect(page.locator('.verdict')).toBeFocused();
    await expect(banner(page)).toContainText(debriefWords.verdicts.marked);

    // The address follows the last answer a little later.
    await expect(page).toHaveURL(/~k.*~z[^~]+$/);
    const { code, screen } = (await openRun(new URL(page.url()).hash.slice(1))).screen({});
    expect((await storedCodes(page)).trim()).toBe(code);
    expect(await minutes(page)).toEqual([screen.elapsed, screen.elapsed]);
    await expect(page.locator('.quiz-ending')).toContainText(
      `${await count(page, 'succeeded')} redriven + ${screen.counts.archived} archived.`,
    );
    expect(await steps.jsonValue()).toEqual(expect.arrayContaining(['read_logs', 'look_up', 'redrive', 'tick', 'archive']));
  });
}

test('a wrong rollback breaks one more group and cannot be chosen again, and a needless lookup costs its minutes', async ({
  page,
  opened,
}) => {
  await opened(FIRST_ALERT);
  await answer(page, ['start']);
  const boxes = () => options(page).evaluateAll((all) => all.map((it) => it.getBoundingClientRect().top));
  const before = await boxes();
  await answer(page, ['deploy-1']);
  await expect(banner(page)).toHaveClass(/partial/);
  await expect(page.locator('.pile b')).toHaveText(['23', '3', '18']);
  await expect(page.locator('mark')).toHaveText(/tax_id/);
  expect(await boxes()).toEqual(before);
  await answer(page, ['deploy-1']);
  await expect(page.locator('.quiz-status')).toContainText('17:49');
  await answer(page, ['deploy-0']);
  await expect(page.locator('.is-failing')).toHaveCount(0);

  await answer(page, ['next-question']);
  const cost = Number(/(\d+) min/.exec(await page.locator('[data-option=look_up]').innerText())?.[1]);
  await answer(page, ['look_up']);
  await expect(banner(page)).toHaveClass(/partial/);
  await expect(banner(page)).toContainText(words.results.needless(cost));
  await expect(options(page)).toHaveText([/^Redrive/, /^Archive/]);
  await passQuiz(page);
  const [own = 0, best = 0] = await minutes(page);
  expect(own).toBeGreaterThan(best + cost);
  expect(await storedCodes(page)).toContain('dlq1.first-incident-v2.2.');
});

for (const { variant, until, wrong, harm, clue, advice } of [
  {
    variant: FIRST_ALERT,
    until: 'redrive',
    wrong: 'archive',
    harm: /^20 orders lost$/,
    clue: 'mark:text("KeyError")',
    advice: words.advice.redrive,
  },
  {
    variant: FIRST_ALERT,
    until: 'look_up',
    wrong: 'redrive',
    harm: /^15 .* twice$/,
    clue: 'mark:text("POST")',
    advice: words.advice.lookUpBeforeRedrive,
  },
  {
    variant: LATE,
    until: 'archive',
    wrong: 'redrive',
    harm: /^13 .* twice$/,
    clue: '[data-fact=report] mark',
    advice: words.advice.archiveDone,
  },
  {
    variant: LATE,
    until: 'look_up',
    wrong: 'archive',
    harm: /^13 orders lost$/,
    clue: '.time-bar.marked',
    advice: words.advice.lookUpBeforeArchive,
  },
  {
    variant: FALLBACK,
    until: 'look_up',
    wrong: 'redrive',
    harm: /^16 .* twice$/,
    clue: 'mark:text("fallback")',
    advice: words.advice.lookUpBeforeRedrive,
  },
]) {
  test(`in ${variant}, ${wrong} in place of ${until} closes the incident, and marks the clue`, async ({ page, opened }) => {
    await opened(variant);
    await expect(banner(page)).toContainText(words.harmCloses);
    await passQuiz(page, { until });
    await expect(page.locator(`${clue}, .harmed`)).toHaveCount(0);
    await answer(page, [wrong]);
    await expect(page.locator('.quiz-status.harm')).toHaveText(harm);
    await expect(page.locator(clue)).toBeVisible();
    await expect(banner(page)).toContainText(advice);
    await expect(page.locator('.dock button')).toHaveText([words.newVariant]);
    expect(await storedCodes(page)).toBe('');
  });
}

test('the trays and the ending count only messages that reached the DLQ', async ({ page, opened }) => {
  await opened(FIRST_ALERT);
  await answer(page, ['start', 'deploy-1', 'deploy-0']);
  expect(await count(page, 'succeeded')).toBe(0);
  const waiting = await count(page, 'dlq');
  await passQuiz(page);
  expect((await count(page, 'succeeded')) + (await count(page, 'archived'))).toBe(waiting);
  await expect(page.locator('.quiz-ending')).toContainText(`${waiting} messages reached the DLQ`);
});

test('on a low phone, the line that a lookup’s verdict cites is in view, and its mark stays within that line', async ({ page, opened }) => {
  await page.setViewportSize({ width: 360, height: 560 });
  for (const variant of [LATE, FALLBACK]) {
    await opened(variant);
    await answer(page, ['start', 'next-question', 'look_up']);
    await expect(page.locator('mark')).toBeInViewport({ ratio: 1 });
    await passQuiz(page, { until: 'redrive-part' });
    await expect(page.locator('.marked .track:has(.calls)')).toBeInViewport({ ratio: 1 });
    await expect(page.locator('[data-fact=lookup]')).toBeInViewport({ ratio: 0.98 });
  }
  await expect(page.locator('.excerpt mark')).toHaveCSS('outline-style', 'none');
});

test('after a failure the same variant is practice, and a new one shuffles its groups and earns the mark', async ({ page, opened }) => {
  await opened(LATE);
  await failQuiz(page);
  await turnTo(page, LATE);
  await expect(banner(page)).toContainText(words.isPractice);
  await passQuiz(page);
  await expect(banner(page)).toContainText(debriefWords.noMark.passed);
  expect(await storedCodes(page)).toBe('');

  const firstAnswers = new Set<string | undefined>();
  for (const number of [2, 3, 4, 5, 6, 7]) {
    await turnTo(page, `missing-row-${number}`);
    await answer(page, ['start', 'next-question']);
    firstAnswers.add(await rightAnswer(page));
  }
  expect(firstAnswers.size).toBeGreaterThan(1);
  await failQuiz(page);
  await answer(page, ['retry']);
  await expect(banner(page)).not.toContainText(words.isPractice);
  await passQuiz(page);
  expect(await storedCodes(page)).toContain('dlq1.missing-row.2.');
});

test('a reload, Back and a change of language lose no answer', async ({ page, opened }) => {
  await opened(FIRST_ALERT);
  const state = () => page.locator('.piles b, .quiz-status time').allInnerTexts();
  for (const name of ['start', 'deploy-1', 'deploy-0', 'redrive', 'redrive', 'look_up']) {
    await answer(page, [name]);
    if ((await rightAnswer(page)) === 'next-question') await answer(page, ['next-question']);
    const [shown, next] = [await state(), await rightAnswer(page)];
    await turnTo(page, 'payments-1');
    await page.goBack();
    await expect.poll(state).toEqual(shown);
    await opened();
    await turnTo(page, FIRST_ALERT);
    await speak(page, 'th');
    expect([await state(), await rightAnswer(page)]).toEqual([shown, next]);
    await speak(page, 'en');
  }
  await passQuiz(page);
  expect(await storedCodes(page)).toContain('dlq1.first-incident-v2.2.');
});

test('the console takes a run over with its answers, and opens any run that the questions cannot have produced', async ({
  page,
  opened,
}) => {
  await opened(LATE);
  await answer(page, ['start', 'next-question', 'archive']);
  const left = await count(page, 'dlq');
  await openConsole(page);
  await expect(page.locator('[data-spot=dlq] b')).toHaveText(String(left));
  await expect(page.locator('[data-action=open-console]')).toHaveCount(0);
  await page.locator('[data-action=wait]').click();
  await opened();
  await expect(page.locator('.workspace')).toBeVisible();
  await turnTo(page, FALLBACK);
  await expect(page.locator('.quiz')).toBeVisible();
});

test.describe('in motion', () => {
  test.use(moving);

  test('a harmful redrive first succeeds, and only then is reported', async ({ page, opened }) => {
    await opened(FALLBACK);
    await passQuiz(page, { until: 'look_up' });
    const [succeeded, waiting] = [await count(page, 'succeeded'), await count(page, 'dlq')];
    await new Lab(page, 'en').holdTime();
    await page.locator('[data-option=redrive]').press('Enter');
    await expect.poll(() => count(page, 'succeeded')).toBe(succeeded + waiting);
    await expect(page.locator('.harm, .harmed, .poison, .complaint, mark')).toHaveCount(0);
    await expect(page.locator('.dock.pending')).toBeVisible();
    await page.clock.runFor(4900);
    await expect(page.locator('.succeeded.harmed .poison').first()).toBeVisible();
    await expect(page.locator('.complaint')).toContainText(words.complaints.duplicated(16));
    await expect(page.locator('.dock.pending')).toHaveCount(0);
  });
});

for (const language of ['th', 'en'] as const) {
  for (const [name, viewport] of Object.entries(windows)) {
    test.describe(`${name}, ${language}`, () => {
      test.use({ language, viewport });

      test('a learner who errs has the piles, the facts, the question and its answers in view together', async ({ page, opened }) => {
        const pick = seeded(viewport.width + language.charCodeAt(0));
        for (const variant of [FIRST_ALERT, 'first-incident-v2-2', LATE, FALLBACK, 'missing-row-3', 'missing-row-4']) {
          await opened(`2.incident...p.${variant}`);
          for (let right = await rightAnswer(page); ; right = await rightAnswer(page)) {
            await expectStopFits(page);
            // Sideways, an empty lane and a lookup's line can be below the picture's edge. The dock has the lookup's result.
            const facts = name === 'sideways' ? '[data-fact=report], .track:has(.calls)' : '.fact, .track';
            for (const part of await page.locator(`.piles, .attempt, .excerpt, ${facts}`).all())
              await expect(part).toBeInViewport({ ratio: 0.98 });
            if (!right) break;
            const open = await page
              .locator('[data-option][aria-disabled=false]')
              .evaluateAll((all) => all.map((it) => it.dataset['option'] ?? ''));
            await answer(page, [pick([right, right, ...open.filter((it) => it === 'look_up'), ...open])]);
          }
        }
      });
    });
  }
}
