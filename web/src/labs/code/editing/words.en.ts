// The text around the editor in English: languages, files, passes and gates.
import type { Shape } from '../../../ui/text/en.ts';
import { translated } from '../../../ui/text/language.ts';

export const words = {
  setup: 'A model checker finds the shortest run that breaks your code.',
  language: 'Programming language',
  editor: (language: string) => `Your ${language} code`,
  keys: {
    javascript: 'Ctrl+Enter or Cmd+Enter checks. Tab leaves the editor.',
    python: 'Ctrl+Enter or Cmd+Enter checks. Tab indents. Esc, then Tab leaves the editor.',
  },
  edit: 'Edit the code',
  due: 'Change the code, then select Check again.',
  checkAgain: 'Check again',
  stop: 'Stop',
  openFile: 'Open file',
  notices: {
    switched: (language: string) => `This is ${language}, so the editor switched to it. Your draft in the other language is kept.`,
    opened: (language: string) => `The file is now your ${language} draft for this exercise.`,
    moved: () => 'This handler uses SQL, so the editor switched to the SQL exercise. Your draft of the other exercise is kept.',
    unrelated: () => 'Open one file, or one Python state machine together with its tests.',
    unreadable: () => 'This file cannot be opened. Choose a .py, .js or .ts file that contains code, up to 1 MB, saved as UTF-8.',
  },
  undoRestores: (language: string) => `Undo restores your previous ${language} draft.`,
  solutionWarning: 'If you view the solution before you pass, your pass is labelled that way.',
  passes: {
    own: 'passed',
    'after-solution': 'passed after viewing the solution',
  },
  recorded: {
    own: 'Recorded in this browser as a self-reported pass.',
    'after-solution': 'Recorded in this browser as a self-reported pass after viewing the solution.',
  },
  onPlatform: {
    solutionWarning: 'If you view the solution before you pass, this exercise will not count toward your score.',
    recorded: {
      own: 'This pass counts toward your self-reported score.',
      'after-solution': 'This pass does not count toward your score, because you viewed the solution first.',
    },
  },
  notRecorded: 'This code came from a link, so the pass is not recorded.',
  handIn: 'Hand in',
  proof: 'For a class, your file is the proof: it can be checked again.',
  download: 'Download your file',
  gates: {
    title: (working: number, total: number) => `Gate checks that work: ${working} of ${total}`,
    summary: (working: number, total: number) => `${working} of ${total} gate checks work.`,
    statuses: {
      works: 'works',
      lets_through: 'lets a message through',
      wrong_result: 'wrong reason, order or fields',
      too_strict: 'holds a valid message',
      not_reached: 'not reached yet',
    },
  },
};

export type EditingWords = Shape<typeof words>;
export const editingWords = translated<EditingWords>(words);
