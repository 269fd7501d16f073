// The English text of the Teach page's check of a class's code.
import { counted } from '../../ui/text/counted.ts';
import { translated } from '../../ui/text/language.ts';

export const words = {
  title: 'Check a class’s code',
  lead: 'Open or drop your students’ Python and JavaScript files, or the folder that your course platform exports. Each file runs in its own sandbox in this browser, and nothing is uploaded.',
  proof:
    'A pass in Practice is self-reported; this check is the proof. It shows that the code is correct within the checker’s bounds, not who wrote it. Code written to cheat the checker can pass, so read what you grade.',
  task: 'Task',
  ownTask: 'Detect from each file',
  scope: 'Applies to',
  scopes: { all: 'All files', unknown: 'Files whose task is unknown' },
  openFiles: 'Open files',
  openFolder: 'Open a folder',
  cancel: 'Cancel',
  retry: 'Retry unfinished checks',
  csv: 'Save results as CSV',
  running: 'Checking the files…',
  progress: (done: number, total: number) => `${done} of ${counted(total, 'file')} done`,
  loadingPython: (percent: number) => `Loading Python: ${percent}%`,
  noFiles: 'The selection has no files.',
  notLoaded: 'The checker did not load. Check your connection, reload the page and open the files again.',
  summary: (total: number, counts: string[]) => `${counted(total, 'file')}. ${counts.join('. ')}.`,
  results: 'Results by file',
  columns: { file: 'File', task: 'Task', language: 'Language', verdict: 'Verdict', reason: 'Reason', identical: 'Identical to' },
  code: 'Code',
  open: 'Open code',
  openLabel: (file: string) => `Open code: ${file} (new tab)`,
  openHint: 'Open code shows the file in the code lab. Select Check there to see its failing run.',
  tooLongForLink: 'Too long for a link. Paste it into the code lab.',
  unknown: 'Unknown',
  identical: (files: string) => `Identical to ${files}`,
  andMore: (first: string, others: number) => `${first} (and ${others} more)`,
  verdicts: {
    passed: 'Passed',
    failed: 'Failed',
    other_task: 'Different task',
    could_not_check: 'Could not check',
    pending: 'Not checked',
  },
  reasons: {
    checking: 'Checking…',
    passed: 'No issues found within the checker’s bounds.',
    broken: (invariant: string) => `Broken invariant: ${invariant}`,
    differs: (field: string, actual: string, expected: string) =>
      `Differs from the DLQ chapter: ${field} is ${actual}, expected ${expected}.`,
    syntax: (message: string) => `Syntax error (${message})`,
    atLine: (line: number, error: string) => `Line ${line}: ${error}`,
    otherTask: (task: string) => `The file is for “${task}”.`,
  },
  problems: {
    unreadable: 'The browser could not read it.',
    empty: 'The file is empty.',
    binary: 'Not a text file, or UTF-16 without a byte order mark. Save the code as UTF-8.',
    archive: 'An archive. Extract it and open the folder.',
    too_large: 'The file is too large.',
    other_language: 'Not Python, JavaScript or TypeScript.',
    unknown_task: 'The task is unknown. Select it above.',
    python_unavailable: 'This copy of the lab has no Python. Use the full site.',
    python_failed: 'Python did not load. Check your connection.',
    too_slow: 'The check exceeded its time limit.',
    crashed: 'The checker stopped unexpectedly.',
  },
};

export type GradingWords = typeof words;
export const gradingWords = translated<GradingWords>(words);
