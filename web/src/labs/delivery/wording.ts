// A view's values in words: money, answers, faults.
import { BAHT } from '../../ui/text/money.ts';
import { agents, type Answer, type DeliveryView, type FaultModel, type RowName, type Step, type Verdict } from '../../core/types/delivery.ts';
import type { Announcement } from '../../ui/answer.ts';
import type { Text } from '../../ui/text/en.ts';
import type { DeliveryText } from './words.en.ts';

/** Whether a strategy is that of an agent's run. */
export const isRun = (name: RowName): boolean => agents.some((agent) => agent === name);

/** The built-in strategies, each as a link writes it. */
export const rowNames = (words: DeliveryText): RowName[] => Object.keys(words.strategies) as RowName[];

/** The title of a strategy as a link writes it; a custom order has none of its own. */
export const titleOf = (strategy: string, words: DeliveryText): string => words.strategies[strategy as RowName] ?? words.own;

/** Money in the smallest unit, as whole units with two places. */
export const money = (amount: number): string => amount.toLocaleString('en');

export const baht = (amount: number): string => `${BAHT}${money(amount)}`;

export const tones: Record<Verdict, Announcement['tone']> = { running: '', exact: 'good', lost: 'held', doubled: 'held', stuck: 'held', held: '', unapproved: 'held' };

export const signs: Record<Verdict, string> = { running: '…', exact: '✓', lost: '✕', doubled: '×2', stuck: '∞', held: '■', unapproved: '!' };

export function answerWords(answer: Answer, words: DeliveryText): string {
  if (typeof answer === 'string') return words.answer[answer];
  if ('held' in answer) return words.stopped[answer.held];
  return 'did' in answer ? words.answer.did(words.step[answer.did]) : words.refused[answer.refused];
}

export function answerCode(answer: Answer): string {
  if (typeof answer === 'string') return answer;
  if ('held' in answer) return `HELD:${answer.held}`;
  return 'did' in answer ? answer.did : `refused:${answer.refused}`;
}

/** What a step came to, in short. */
function tried(answer: Answer | null, text: Text, words: DeliveryText): string {
  if (answer === 'swallowed' || answer === 'failed') return words.tried[answer];
  if (answer === 'asked') return words.step.ask_person;
  return answer !== null && typeof answer === 'object' && 'did' in answer ? words.step[answer.did] : text.actions.step;
}

/** What was done, for the timeline. */
export function actionWords(action: string, answer: Answer | null, text: Text, words: DeliveryText): string {
  const number = Number(action[1] ?? 0) + 1;
  const known: Record<string, () => string> = {
    x: () => text.actions.crash,
    r: () => words.repeat(number),
    d: () => words.redrive(number),
    f: () => words.forget,
    o: () => words.swap,
    w: () => words.reword,
  };
  return known[action[0] ?? '']?.() ?? tried(answer, text, words);
}

/** All steps of a view, in one line. */
export const allSteps = ({ steps, give_up }: Pick<DeliveryView, 'steps' | 'give_up'>): Step[] => [...steps, ...give_up].map(({ step }) => step);

/** The step before which the process dies. */
const placeOf = (faults: Exclude<FaultModel, string>): number => ('crash_before' in faults ? faults.crash_before : faults.reword_and_crash_before);

/** A fault in words. */
export function faultTold(faults: FaultModel, steps: Step[], words: DeliveryText): string {
  if (typeof faults === 'string') return words.turn[faults];
  const step = steps[placeOf(faults)];
  if (!step) return '';
  return 'crash_before' in faults ? words.dies(words.column[step]) : `${words.dies(words.column[step])}, ${words.turn.reword}`;
}
