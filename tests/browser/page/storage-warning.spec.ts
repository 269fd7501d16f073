// Whatever a learner earns is stored, or else one notice beside the result says that it is not.
import type { Frame, Page } from '@playwright/test';
import { words as marks } from '../../../web/src/site/hand-in/words.en.ts';
import { questions } from '../../../web/src/site/review/questions.ts';
import { texts } from '../../../web/src/ui/text/language.ts';
import ownExercise from '../../stored/links/exercise/1/week-3.json' with { type: 'json' };
import { faults } from '../axe.ts';
import { checkInPage, solutionOf } from '../code-driver.ts';
import { solve } from '../decision.ts';
import { DrillPlayer, leaveBrief } from '../drill-player.ts';
import { built, expect, page as hostPage, test } from '../elsewhere.ts';
import { completionCodes, expectSolved, forward, noteReason, solveFirstContact, solvePassingFault, stored } from '../exercise.ts';
import { Lab, whole } from '../lab.ts';
import { solveExpiryScene } from '../lesson.ts';
import { recordIn, serveCourse, versions } from '../lms.ts';
import { passQuiz } from '../quiz-player.ts';
import { type Heard, listen } from '../screen-reader.ts';
import { step } from '../solvers/dlq.ts';
import { windows } from '../stop-window.ts';
import { levelsTexts } from '../words.ts';

declare const heard: Heard;

const words = texts.en.unsaved;

const notice = (place: Page | Frame) => place.locator('.unsaved');

/** Runs in the page: uses up the quota. */
function fillStorage(): void {
  for (let size = 2 ** 22; size >= 1; size /= 2) {
    try {
      localStorage.setItem(`filler-${size}`, 'x'.repeat(size));
    } catch {
      // Over the quota: continue with a smaller entry.
    }
  }
}

/** Runs in the page: as a browser does that blocks site data. */
function blockStorage(): void {
  for (const name of ['localStorage', 'sessionStorage']) {
    Object.defineProperty(window, name, {
      get: () => {
        throw new DOMException('blocked', 'SecurityError');
      },
    });
  }
}

async function press(page: Page, ...actions: string[]): Promise<void> {
  for (const action of actions) await page.locator(`[data-action=${action}]`).press('Enter');
}

async function answerCases(page: Page): Promise<void> {
  for (let answered = 0; answered < 5; answered++) {
    await press(page, 'hold');
    if (answered < 4) await page.locator('select.picker').selectOption({ index: answered + 2 });
  }
}

async function passInConsole(page: Page, isReplay = false): Promise<void> {
  await page.clock.install();
  await page.clock.pauseAt(Date.now() + 60_000);
  await new DrillPlayer(page).play('expired-keys-7', isReplay);
}

async function passOnReplay(page: Page): Promise<void> {
  await leaveBrief(page);
  await press(page, 'close-incident', 'confirm', 'replay');
  await passInConsole(page, true);
}

async function passCode(page: Page): Promise<void> {
  expect((await page.evaluate(checkInPage, solutionOf('inbox'))).verdict).toBe('passed');
}

async function solveOwnExercise(page: Page): Promise<void> {
  for (const one of ['s1-2', 'a', 'f', 'd', 'k']) await step(new Lab(page, 'en'), one);
}

async function answerReview(page: Page): Promise<void> {
  for (const [index, { right }] of questions.entries()) {
    if (index > 0) await forward(page).press('Enter');
    await page.locator(`.review [data-option=${right}]`).press('Enter');
  }
}

interface Earning {
  address: string;
  earn(page: Page): Promise<unknown>;
  /** What storage has afterwards. */
  stores: RegExp;
  /** What the notice offers to copy. */
  code?: RegExp;
}

const marked = (address: string, exercise: string, earn: Earning['earn']): Earning => {
  const code = new RegExp(`dlq1\\.${exercise}[.-]`);
  return { address, earn, stores: code, code };
};

const passed = (address: string): Earning => ({
  address,
  earn: passCode,
  stores: /inbox\.javascript=own/,
  code: /^dlqs1\.inbox\.js\.own$/,
});

const withoutCode = ({ address, earn, stores }: Earning): Earning => ({ address, earn, stores });

const receive = (page: Page) => press(page, 'receive_cycle');

const earnings: Record<string, Earning> = {
  'the tick of the main lab’s cases': { address: 'index.html#story4', earn: answerCases, stores: /(?=.*known_effect=hold).*final=hold/ },
  'the tick of a decision': { address: 'refund.html', earn: solve, stores: /decision\.refund=1/ },
  'the tick of a decision that a worker runs': { address: 'flow.html#hot-key', earn: solve, stores: /decision\.hot-partition=1/ },
  'the tick of the review': { address: 'learn.html#end', earn: answerReview, stores: /page\.end=1/ },
  'the tick of a drill that is passed on a replay': {
    address: 'incident.html#expired-keys-7',
    earn: passOnReplay,
    stores: /passed\.expired-keys/,
  },
  'the mark of a drill’s questions': marked('incident.html#missing-row-7', 'missing-row', passQuiz),
  'the mark of a drill’s console': marked('incident.html#expired-keys-7', 'expired-keys', passInConsole),
  'the mark of the lesson’s scene': marked('course.en.html', 'last-tick', solveExpiryScene),
  'the code of an exercise': marked('levels.html#first-contact', 'first-contact', receive),
  'the code of a triage case': marked('cases.html#consumer-upgrade', 'consumer-upgrade', (page) => press(page, 'redrive')),
  'the code of a teacher’s exercise': marked(ownExercise.link, 'custom', solveOwnExercise),
  'a coding pass': passed('code.html#inbox'),
  'an embedded drill’s mark': marked('embed.html?lab=incident-v2#missing-row-7', 'missing-row', passQuiz),
  'an embedded scene’s mark': marked('embed.html?lab=lesson', 'last-tick', solveExpiryScene),
  'an embedded coding pass': passed('embed.html?lab=code&level=inbox&compact'),
  'an embedded exercise in self-study': withoutCode(marked('embed.html?lab=levels&compact&self-study', 'first-contact', receive)),
};

test.describe('on a phone', () => {
  test.use({ viewport: windows.phone, isNew: true, permissions: ['clipboard-read', 'clipboard-write'] });

  for (const [name, { address, earn, stores, code }] of Object.entries(earnings)) {
    const openAndEarn = async (page: Page): Promise<void> => {
      await page.addInitScript(listen);
      await page.goto(`./${address}`);
      await whole(page);
      await expect(notice(page), 'before there is work to lose').toHaveCount(0);
      await earn(page);
    };

    test(`${name} is stored without a notice`, async ({ page }) => {
      await openAndEarn(page);
      await expect.poll(() => stored(page)).toMatch(stores);
      await expect(notice(page)).toHaveCount(0);
      expect(await page.evaluate(() => heard.ever)).not.toContain(words.notSaved);
    });

    for (const [state, prepare] of Object.entries({ full: fillStorage, blocked: blockStorage })) {
      test(`${name}: with ${state} storage, one notice is in view and is announced once`, async ({ page }) => {
        await page.addInitScript(prepare);
        await openAndEarn(page);
        await expect(notice(page)).toContainText(words.notSaved);
        await expect(notice(page)).toBeInViewport({ ratio: 0.98 });
        await expect(notice(page)).toHaveCSS('opacity', '1');
        await expect(page.locator('[aria-live] > [aria-hidden=true]:not(svg)')).toHaveCount(0);
        const timesSaid = (sentence: string) => page.evaluate((it) => heard.ever.filter((said) => said === it).length, sentence);
        expect([await timesSaid(words.notSaved), await timesSaid(words.keepCodes)]).toEqual([1, code ? 1 : 0]);
        if (!code) return expect(notice(page)).not.toContainText('code');
        await notice(page).getByRole('button', { name: words.copy }).press('Enter');
        await expect(notice(page)).toContainText(words.copied);
        expect(await page.evaluate(() => navigator.clipboard.readText())).toMatch(code);
      });
    }
  }

  test('a sandboxed frame shows the notice, and the code that it may not copy', async ({ page, elsewhere }) => {
    const host = await elsewhere.serve({ '/embed.html': built('embed.html') });
    const frame = `<iframe title="Lab" src="${host}/embed.html?lab=levels&lang=en&compact" sandbox="allow-scripts" width="370" height="640"></iframe>`;
    await page.goto(await elsewhere.serve({ '/': hostPage(frame) }));
    const lab = page.frameLocator('iframe');
    await solveFirstContact(lab);
    await expect(lab.locator('.unsaved')).toBeInViewport({ ratio: 0.98 });
    await lab.locator('.unsaved').getByRole('button').press('Enter');
    await expect(lab.getByRole('textbox', { name: words.codes })).toHaveValue(completionCodes[0] ?? '');
  });
});

test('of two labs in a page, only the one whose work is not saved says so', async ({ page, elsewhere }) => {
  const labs = ['first-contact', 'passing-fault'].map(
    (level) => `<dlq-lab id="${level}" lab="levels" level="${level}" compact bare></dlq-lab>`,
  );
  const body = `<script type="module" src="dlq-lab.js"></script><main><h1>Chapter</h1>${labs.join('')}</main>`;
  await page.addInitScript(blockStorage);
  await page.goto(await elsewhere.serve({ '/': hostPage(body), '/dlq-lab.js': built('dlq-lab.js') }));
  await solveFirstContact(page.locator('#first-contact'));
  await expect(page.locator('#first-contact .unsaved')).toBeVisible();
  await expect(notice(page)).toHaveCount(1);
});

test('under a course platform, only its own page says whether progress is saved', async ({ page, elsewhere }) => {
  await page.addInitScript(blockStorage);
  const [scorm] = versions;
  const sco = await (await serveCourse(page, elsewhere, scorm as (typeof versions)[number], 'incident-v2'))('learner-a');
  await passQuiz(sco);
  await expect.poll(async () => (await recordIn(page)).suspend_data).toContain('dlq1.first-incident-v2.');
  await expect(sco.locator('.unsaved')).toHaveCount(0);
});

async function openAndFillStorage(page: Page, exercise: string): Promise<void> {
  await page.goto(`./levels.html?lang=en#${exercise}`);
  await whole(page);
  await page.evaluate(fillStorage);
}

test('progress that does not fit is reported, and saved with the next write', async ({ page }) => {
  await openAndFillStorage(page, 'first-contact');
  await solveFirstContact(page);
  await expect(notice(page)).toContainText(words.keepCodes);
  await expect(page.getByText(levelsTexts.en.kept)).toHaveCount(0);
  expect(await faults(page)).toEqual([]);
  await page.evaluate(() => localStorage.clear());
  await forward(page).click();
  await solvePassingFault(page);
  await expect(notice(page)).toHaveCount(0);
  await page.reload();
  await expectSolved(page, 2);
});

test('a mark is saved when the learner comes back after making room', async ({ page }) => {
  await page.goto('./incident.html#missing-row-7');
  await whole(page);
  await page.evaluate(fillStorage);
  await passQuiz(page);
  await expect(notice(page)).toContainText(words.keepCodes);
  await page.evaluate(() => {
    for (const key of Object.keys(localStorage).filter((it) => it.startsWith('filler-'))) localStorage.removeItem(key);
    dispatchEvent(new Event('focus'));
  });
  await expect(notice(page)).toHaveCount(0);
  await page.goto('./practice.html#codes');
  await expect(page.getByText(marks.total(1, 7))).toBeVisible();
});

test('a note that does not fit is reported', async ({ page }) => {
  await openAndFillStorage(page, 'hold-note');
  await noteReason(page).selectOption('expired');
  await expect(notice(page).locator('p')).toHaveText([words.notSaved, words.copyDraft]);
});
