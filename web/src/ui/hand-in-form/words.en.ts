// The text of the Hand in form, in English.
import { translated } from '../text/language.ts';

export const words = {
  student: { name: 'Name', id: 'Student ID' },
  idNote: 'No student ID? Enter what your teacher uses instead.',
  handIn: 'Hand in',
  needs: { name: 'Enter your name first.', id: 'Enter your student ID first.' },
  empty: 'You have no codes yet. Solve an exercise first.',
  handedIn: (student: string, lines: number) =>
    `Copied the hand-in for ${student}. Nothing was sent: paste ${lines > 1 ? `all ${lines} lines` : 'the line'} in your teacher’s form or chat.`,
  notCopied: 'Copying is blocked here. The text below is selected; copy it manually.',
  field: 'Your hand-in',
  failed: 'The hand-in could not be written. Check your connection, then try again.',
  whose: (previous: string) => `This browser last handed in as ${previous}. Whose work is stored here?`,
  mine: 'All mine: hand it in',
  theirs: 'Somebody else’s',
  nextStudent: 'Next student',
  clearTitle: 'Clear this browser for the next student?',
  clearLead:
    'Hand in or copy the progress link first: both save the completion codes. Neither saves drafts, notes, the checklist, unfinished drills or the position in the course. The language and a teacher’s own exercises stay.',
  copyLink: 'Copy progress link',
  clear: 'Clear everything',
  cancel: 'Cancel',
};

export type HandInText = typeof words;
export const handInTexts = translated<HandInText>(words);
