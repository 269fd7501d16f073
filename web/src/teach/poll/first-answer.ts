// A student's first answer to each poll, kept in this browser for a day.
//
// It is stored as a query string of `ANSWER_CODE=TIME`, in Unix milliseconds.
import { storageKeys } from '../../core/storage.ts';
import { keepTexts, keptTexts } from '../../ui/kept-texts.ts';
import type { PollChoice, PollView } from './class-client.ts';

/** Maps each posted code to the time of the answer. A code already names its question and its poll. */
const STORAGE_KEY = storageKeys.poll;

/** A link on a slide is used again next week, and one of version 1 has no ID that could tell the two polls apart. */
const LIFETIME_MS = 24 * 60 * 60 * 1000;

const isRecent = (time: string | null): boolean => Date.now() - Number(time) < LIFETIME_MS;

export function firstAnswer({ choices }: PollView): PollChoice | undefined {
  const times = keptTexts(STORAGE_KEY);
  return choices.find(({ code }) => isRecent(times.get(code)));
}

/** Returns the answer that counts, which is an earlier one if another tab has answered. */
export function recordAnswer(poll: PollView, choice: PollChoice): PollChoice {
  const earlier = firstAnswer(poll);
  if (earlier) return earlier;
  const expired = [...keptTexts(STORAGE_KEY)].filter(([, time]) => !isRecent(time)).map(([code]) => [code, []]);
  keepTexts(STORAGE_KEY, { ...Object.fromEntries(expired), [choice.code]: [String(Date.now())] });
  return choice;
}
