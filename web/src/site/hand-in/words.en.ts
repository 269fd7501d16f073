// The text of the hand-in screen, in English.
import { counted } from '../../ui/text/counted.ts';
import { translated } from '../../ui/text/language.ts';

export const words = {
  title: 'Hand in your work',
  total: (marks: number, total: number) => `Your teacher will see ${marks} of ${total} marks.`,
  course: 'The course',
  inStop: (stop: string) => `in “${stop}”`,
  replayed: 'you passed after seeing its answers',
  playNew: 'Play a new one',
  start: 'Start',
  others: (count: number) => `Other solved exercises, also handed in (${count})`,
  othersNote: 'An exercise counts only if your teacher assigns it. Coding passes are listed, but earn no mark.',
  teachersOwn: (count: number) => `You solved ${counted(count, 'exercise')} that your teacher wrote.`,
  unverifiedOwn: 'An exercise that your teacher wrote: not verified until you open it',
  copy: 'Copy my hand-in',
  paste: 'Then paste it into your teacher’s form or chat.',
  stored: 'Your work is stored only in this browser, which may clear it. A progress link saves your marks and your ticks.',
  nextStudent: 'Shared computer? Next student',
};

export type MarksText = typeof words;
export const marksTexts = translated<MarksText>(words);
