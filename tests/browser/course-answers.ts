// The reference answers of the path's stops, in order, each with the time that the course allows a learner for it.
import type { Page } from '@playwright/test';
import type { StopId } from '../../web/src/site/path.ts';
import { questions } from '../../web/src/site/review/questions.ts';
import type { Language } from '../../web/src/ui/text/language.ts';
import { solutionOf } from './code-driver.ts';
import { expect, turnTo } from './lab.ts';
import { handOver, RIGHT_NOTE, redriveAt } from './lesson.ts';
import { failQuiz } from './quiz-player.ts';

interface Answer {
  /** Thinking, and the answer's own clicks and typing. */
  seconds: number;
  give(page: Page, language: Language): Promise<void>;
}

const SECONDS = { click: 10, decision: 30, run: 60, code: 300 };

const press = (page: Page, action: string): Promise<void> => page.locator(`[data-action=${action}]`).click();

const decision = (action: string): Answer => ({ seconds: SECONDS.decision, give: (page) => press(page, action) });

const handler = (task: string): Answer => ({
  seconds: SECONDS.code,
  async give(page) {
    await page.locator('.cm-content').press('ControlOrMeta+a');
    await page.keyboard.insertText(solutionOf(task));
  },
});

/** Only chooses the variant. The walk answers its questions, one screen at a time. */
const quiz = (variant: string): Answer => ({ seconds: 0, give: (page) => turnTo(page, variant) });

async function crashRelay(page: Page): Promise<void> {
  for (const action of ['step', 'step', 'step', 'crash']) await press(page, action);
}

const option = (name: string): Answer => ({ seconds: SECONDS.decision, give: (page) => page.locator(`[data-option=${name}]`).click() });

const RELAY_FIX = ['relay-publishes-first', 'dedup', 'stable-id'].map(option);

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
  'pattern-exercises': [{ seconds: SECONDS.run, give: crashRelay }, ...RELAY_FIX],
  'expired-keys': [quiz('expired-keys-7')],
  'agent-v2': [quiz('agent-v2-7')],
  // 65, 10 and 20 messages a second.
  'flow-levels': [8, 3, 5].map(redriveRate),
  'payments-v2': [quiz('payments-v2-7')],
  end: questions.map(() => ({ seconds: SECONDS.decision, give: (page: Page) => page.locator('.review button').first().click() })),
};

const pressing = (...actions: string[]): Answer => ({
  seconds: 0,
  async give(page) {
    for (const action of actions) await press(page, action);
  },
});

const after = (mistake: Answer, stop: StopId): Answer[] => [mistake, ...(referenceAnswers[stop] ?? [])];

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
    option('commit-then-publish'),
  ),
  'expired-keys': [quiz('expired-keys-7'), duplicateWork],
  'agent-tool': after(pressing('check'), 'agent-tool'),
  'agent-v2': [quiz('agent-v2-7'), duplicateWork],
  // Its reference answers begin with two wrong rates.
  'flow-levels': referenceAnswers['flow-levels'] ?? [],
  'payments-v2': [quiz('payments-v2-7'), duplicateWork],
  end: questions.map(({ right }) => ({
    seconds: 0,
    give: (page: Page) => page.locator(`.review button:not([data-option=${right}])`).first().click(),
  })),
};
