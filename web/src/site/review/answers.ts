// The stored answers of the final review. Format version 1 is a query string: `first.QUESTION=OPTION&last.QUESTION=OPTION`.
import { storageKeys } from '../../core/storage.ts';
import { keptTexts } from '../../ui/kept-texts.ts';
import { saveFields } from '../../ui/saving/save-work.ts';
import { type Question, questions } from './questions.ts';

const answerTo = ({ id }: Question, attempt: 'first' | 'last'): string | null => keptTexts(storageKeys.review).get(`${attempt}.${id}`);

export function recordAnswer(question: Question, option: string): void {
  const first = answerTo(question, 'first') ?? option;
  saveFields(undefined, storageKeys.review, { [`first.${question.id}`]: [first], [`last.${question.id}`]: [option] });
}

export const unanswered = (): Question[] => questions.filter((it) => answerTo(it, 'first') === null);

export const score = (): number => questions.filter((it) => answerTo(it, 'first') === it.right).length;

/** The questions whose latest answer is wrong. */
export const misses = (): Question[] => questions.filter((it) => (answerTo(it, 'last') ?? it.right) !== it.right);
