// The cases' stored progress: the open case for this tab, and the first choice in each case for this browser.
//
// The choices are a query string, `version=2&CASE=hold&…&complete=true&first_fix=OPTION`. Version 1 has no `first_fix`, the first
// option chosen in case 1; that case's own choice says only that it was finished. The position has no version. In `sessionStorage` it
// is the open case's anchor, or a number from an older release; in `localStorage` it is `seen`, once the cases were finished
// or left.
import { localStore, sessionStore, storageKeys } from '../../../../core/storage.ts';
import { type Changes, keepTexts, keptTexts } from '../../../../ui/kept-texts.ts';
import { saveFields, type WorkOwner } from '../../../../ui/saving/save-work.ts';

export type Choice = 'hold' | 'redrive';

/** In sessionStorage an anchor, `OVER`, or the number of gates explained so far (older releases). In localStorage, `seen`. */
const PLACE = storageKeys.tourPosition;

/** In localStorage: `complete` is true once every case is answered. */
const ANSWERS = storageKeys.tourAnswers;

const OVER = '10';

/** The link that opens the first unanswered case. */
export const RESUME = 'story-continue';

/** Whether the cases were finished or left, so that the `story` attribute no longer resumes them. */
export function isOver(): boolean {
  const here = sessionStore.read(PLACE);
  return here === null ? localStore.read(PLACE) !== null : here === OVER;
}

export function markOver(): void {
  sessionStore.write(PLACE, OVER);
  localStore.write(PLACE, 'seen');
}

/** The anchor to resume at, if this tab is in the middle of the cases. */
export function savedAnchor(): string | undefined {
  const saved = sessionStore.read(PLACE) ?? '';
  if (/^[1-8]$/.test(saved)) return `story${Number(saved) + 1}`;
  return saved.startsWith('story') ? saved : undefined;
}

export const saveAnchor = (anchor: string): void => void sessionStore.write(PLACE, anchor);

const stored = (): URLSearchParams => keptTexts(ANSWERS);

/** Cases 2 to 6. */
const MAIN_CASES = ['known_effect', 'no_effect', 'age', 'body', 'final'];

export const areComplete = (answers: { has(name: string): boolean }): boolean => MAIN_CASES.every((name) => answers.has(name));

/** Whether cases 2 to 6 have been answered. */
export const isComplete = (): boolean => areComplete(stored());

export const savedAnswers = (): Map<string, Choice> =>
  new Map([...stored()].filter((entry): entry is [string, Choice] => entry[1] === 'hold' || entry[1] === 'redrive'));

export const savedFirstFix = (): string | undefined => stored().get('first_fix') ?? undefined;

/** Every write has the format's version and `complete`. */
function changesOf(fields: Iterable<[field: string, value: string]>): Changes {
  const all: [string, string][] = [['version', '2'], ['complete', stored().get('complete') ?? 'false'], ...fields];
  return Object.fromEntries(all.map(([field, value]) => [field, [value]]));
}

export const saveAnswers = (owner: WorkOwner, answers: Map<string, Choice>, complete: boolean): void =>
  saveFields(owner, ANSWERS, changesOf([...answers, ['complete', String(complete)]]));

export const saveFirstFix = (owner: WorkOwner, option: string): void =>
  saveFields(owner, ANSWERS, changesOf([['first_fix', savedFirstFix() ?? option]]));

/** The fields of the six cases, which a progress link carries. */
const isMoved = ([field]: [string, string]): boolean => ['dead_letter', 'first_fix', ...MAIN_CASES].includes(field);

export const answersToMove = (): [field: string, value: string][] => [...stored()].filter(isMoved);

/** Adds another device's fields, and replaces no first answer. Returns whether they were stored. */
export function mergeAnswers(moved: Map<string, string>): boolean {
  const answered = stored();
  return keepTexts(ANSWERS, changesOf([...moved].filter(isMoved).filter(([field]) => !answered.has(field))));
}

export function clearAnswers(): void {
  const removed: Changes = Object.fromEntries([...stored().keys()].map((field) => [field, []]));
  keepTexts(ANSWERS, { ...removed, ...changesOf([['complete', 'false']]) });
}
