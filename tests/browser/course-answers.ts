// The reference answers of the path's stops, in order, each with the time that the course allows a learner for it.
import type { Frame, Page } from '@playwright/test';
import { words as patternsEn } from '../../web/src/labs/patterns/words.en.ts';
import { words as patternsThSource } from '../../web/src/labs/patterns/words.th.ts';
import type { StopId } from '../../web/src/site/path.ts';
import { questions } from '../../web/src/site/review/questions.ts';
import type { Language } from '../../web/src/ui/text/language.ts';
import { solutionOf } from './code-driver.ts';
import { DrillPlayer, leaveBrief } from './drill-player.ts';
import { referenceLink } from './drill-reference.ts';
import { expect, turnTo } from './lab.ts';
import { handOver, RIGHT_NOTE, redriveAt } from './lesson.ts';
import { failQuiz } from './quiz-player.ts';
import { expectStopFits } from './stop-window.ts';
import { displayed } from './words.ts';

const patternsTh = displayed(patternsThSource);

interface Answer {
  /** Thinking, and the answer's own clicks and typing. */
  seconds: number;
  give(page: Page, language: Language): Promise<void>;
}

const SECONDS = { click: 10, decision: 30, run: 60, design: 180, code: 300, shortDrill: 300, drill: 900 };

const press = (page: Page, action: string): Promise<void> => page.locator(`[data-action=${action}]`).click();

const decision = (action: string): Answer => ({ seconds: SECONDS.decision, give: (page) => press(page, action) });

const design = (give: Answer['give']): Answer => ({ seconds: SECONDS.design, give });

const handler = (task: string): Answer => ({
  seconds: SECONDS.code,
  async give(page) {
    await page.locator('.cm-content').press('ControlOrMeta+a');
    await page.keyboard.insertText(solutionOf(task));
  },
});

async function playDrill(page: Page, variant: string, isReplay = false): Promise<void> {
  await page.clock.pauseAt((await page.evaluate(() => Date.now())) + 60_000);
  await new DrillPlayer(page).play(variant, isReplay);
}

async function passOnReplay(page: Page, variant: string): Promise<void> {
  await leaveBrief(page);
  for (const action of ['close-incident', 'confirm']) await press(page, action);
  await page.locator('[data-forward][data-action=replay]').click();
  await playDrill(page, variant, true);
}

const openReference = async (page: Page, variant: string): Promise<void> => turnTo(page, await referenceLink(variant));

/** Only chooses the variant. The walk answers its questions, one screen at a time. */
const quiz = (variant: string): Answer => ({ seconds: 0, give: (page) => turnTo(page, variant) });

/** The English walk plays each drill in the console. The others open the reference's link, which is quicker and finishes no stop. */
const drill = (variant: string, seconds: number, play = playDrill, open = openReference): Answer => ({
  seconds,
  async give(page, language) {
    if (language !== 'en') return open(page, variant);
    await turnTo(page, variant);
    await play(page, variant);
  },
});

/** Stops the failures, gets the provider's report and archives a group by clicks. The reference's link does the rest. */
async function decideFinalDrill(page: Page, variant: string): Promise<void> {
  await turnTo(page, `2.incident.l~d..p.${variant}`);
  const click = async (...selectors: string[]) => {
    for (const selector of selectors) {
      await page.locator(selector).click();
      await expectStopFits(page);
    }
  };
  await click('[data-action=show-deploys]', '[data-action=roll_back] >> nth=0', '.group .lane >> nth=0', '[data-action=request_report]');
  // A wide window shows both panes, and has no switch.
  if (await page.locator('.groups').isHidden()) await click('[data-action=switch-pane]');
  await expect(page.locator('.group')).toHaveCount(5);
  // This group has the calls that the provider executed.
  await click('[data-key="1152"] .lane', '[data-action=archive]', 'dialog [value=already_done]', '[data-action=confirm]');
  await expect(page.locator('.group')).toHaveCount(4);
  await expect(page.locator('.group.open')).toBeInViewport({ ratio: 0.99 });
  await openReference(page, variant);
}

async function crashRelay(page: Page): Promise<void> {
  for (const action of ['step', 'step', 'step', 'crash']) await press(page, action);
  if ((page.viewportSize()?.height ?? 0) >= 520) await expect(page.locator('.exercise select').first()).toBeInViewport({ ratio: 1 });
}

export async function fixRelay(page: Page | Frame, language: Language): Promise<void> {
  const patterns = { en: patternsEn, th: patternsTh }[language];
  for (const choice of ['relay-publishes-first', 'stable-id', 'dedup'] as const) {
    const label = patterns.choices[choice];
    await page.locator('select', { hasText: label }).selectOption({ label });
  }
}

const redriveRate = (position: number): Answer => ({
  seconds: SECONDS.decision,
  async give(page) {
    await page.locator('[data-cause], .rate input').waitFor();
    for (const cause of await page.locator('[data-cause]').all()) await cause.click();
    await page.locator('.rate input').fill(String(position));
  },
});

const moment = (tick: number): Answer => ({ seconds: SECONDS.click, give: (page) => redriveAt(page, tick) });

const holdNote = (asked: typeof RIGHT_NOTE): Answer => ({ seconds: SECONDS.decision, give: (page) => handOver(page, asked) });

export const referenceAnswers: Partial<Record<StopId, Answer[]>> = {
  lifecycle: ['hold', 'unchecked', 'hold', 'hold', 'hold'].map(decision),
  lesson: [moment(10), moment(11), holdNote(RIGHT_NOTE)],
  'first-incident-v2': [quiz('first-incident-v2-7')],
  'missing-row': [quiz('missing-row-7')],
  handlers: [handler('idempotency-key')],
  'agent-tool': [handler('agent-tool')],
  inbox: [handler('inbox')],
  'pattern-exercises': [{ seconds: SECONDS.run, give: crashRelay }, design(fixRelay)],
  'expired-keys': [drill('expired-keys-7', SECONDS.shortDrill)],
  'agent-v2': [drill('agent-v2-7', SECONDS.shortDrill)],
  // 65, 10 and 20 messages a second.
  'flow-levels': [8, 3, 5].map(redriveRate),
  'payments-v2': [drill('payments-v2-7', SECONDS.drill, passOnReplay, decideFinalDrill)],
  end: questions.map(() => ({ seconds: SECONDS.decision, give: (page: Page) => page.locator('.review button').first().click() })),
};

const pressing = (...actions: string[]): Answer => ({
  seconds: 0,
  async give(page) {
    for (const action of actions) await press(page, action);
  },
});

const after = (mistake: Answer, stop: StopId): Answer[] => [mistake, ...(referenceAnswers[stop] ?? [])];

const giveUp = (variant: string, ...before: string[]): Answer[] => [pressing(...before, 'close-incident', 'confirm'), drill(variant, 0)];

const duplicateWork: Answer = {
  seconds: 0,
  async give(page) {
    await failQuiz(page);
    await expect(page.locator('[data-forward]')).toHaveAttribute('data-action', 'retry');
  },
};

/** The stops without a decision, each with a wrong answer first. Every run is played to its end. */
export const answersWithMistakes: Partial<Record<StopId, Answer[]>> = {
  lifecycle: ['unchecked', 'hold', 'unchecked', 'unchecked', 'unchecked'].map(decision),
  lesson: [moment(12), moment(10), moment(11), holdNote([]), holdNote(['unknown_effect']), holdNote(RIGHT_NOTE)],
  'first-incident-v2': [quiz('first-incident-v2-7'), duplicateWork],
  'missing-row': [quiz('missing-row-7'), duplicateWork],
  handlers: after(pressing('check'), 'handlers'),
  inbox: after(pressing('check'), 'inbox'),
  'pattern-exercises': after(pressing('step', 'step', 'step', 'step', 'step', 'again'), 'pattern-exercises').toSpliced(
    2,
    0,
    pressing('check'),
  ),
  'expired-keys': giveUp('expired-keys-7'),
  'agent-tool': after(pressing('check'), 'agent-tool'),
  'agent-v2': giveUp('agent-v2-7'),
  // Its reference answers begin with two wrong rates.
  'flow-levels': referenceAnswers['flow-levels'] ?? [],
  'payments-v2': giveUp('payments-v2-7', 'close-sheet'),
  end: questions.map(({ right }) => ({
    seconds: 0,
    give: (page: Page) => page.locator(`.review button:not([data-option=${right}])`).first().click(),
  })),
};
