// A class's files: what each one is, and which check it needs for the task that the teacher chose.

import type { CodeLanguage } from '../../core/code-language.ts';
import { type ReadProblem, readSource } from '../../core/source-file.ts';
import { isTask, type TaskName } from '../../labs/code/tasks.ts';
import type { Selection } from '../../tools/config/selection.ts';
import type { Checker, Job } from './checker.ts';

export interface Submission {
  /** Its path in the folder, which usually names the student. */
  name: string;
  content: { source: string } | { problem: ReadProblem };
  language?: CodeLanguage | undefined;
  /** The task that the file itself names or implies. */
  ownTask?: TaskName | undefined;
  /** The files with this source, including this one. */
  copies: Submission[];
}

export interface TaskChoice {
  /** Empty leaves each file its own task. */
  task: string;
  scope: 'all' | 'unknown';
}

export type Plan =
  | { kind: 'job'; job: Job }
  | { kind: 'other_task'; ownTask: TaskName }
  | { kind: 'problem'; problem: ReadProblem | 'other_language' | 'unknown_task' };

/** What macOS and Windows add to a folder or an archive. */
const SYSTEM_FILE = /(^|\/)(__MACOSX\/|(\.DS_Store|Thumbs\.db|desktop\.ini|\._[^/]*)$)/;

const EXTENSION = /\.(?!txt$)[a-z\d]{1,5}$/i;

/** Sorted by name. */
export async function readSubmissions({ files, unreadable }: Selection, checker: Checker): Promise<Submission[]> {
  const { compare } = new Intl.Collator('th', { numeric: true });
  const entries = [...files, ...unreadable.map((name) => ({ name, file: undefined }))]
    .filter(({ name }) => !SYSTEM_FILE.test(name))
    .sort((a, b) => compare(a.name, b.name));
  const bySource = new Map<string, Submission[]>();
  const submissions: Submission[] = [];
  for (const { name, file } of entries) {
    const submission: Submission = { name, content: await readSource(file), copies: [] };
    submissions.push(submission);
    if (!file || 'problem' in submission.content) continue;
    const { source } = submission.content;
    // Without the folders, whose names belong to the student or the course.
    const { language, task } = await checker.recognize(file.name, source);
    // An extension decides alone: by their contents, a README resembles Python and Java resembles JavaScript.
    submission.language = (EXTENSION.test(file.name) ? (await checker.recognize(file.name, '')).language : language) ?? undefined;
    submission.ownTask = task && isTask(task) ? task : undefined;
    submission.copies = bySource.get(source) ?? [];
    submission.copies.push(submission);
    bySource.set(source, submission.copies);
  }
  return submissions;
}

/** The task that the file's verdict is for. */
export function taskOf({ ownTask }: Submission, { task, scope }: TaskChoice): TaskName | undefined {
  const chosen = isTask(task) ? task : undefined;
  return scope === 'all' ? (chosen ?? ownTask) : (ownTask ?? chosen);
}

export function planOf(submission: Submission, choice: TaskChoice): Plan {
  const { content, language, ownTask } = submission;
  const task = taskOf(submission, choice);
  if ('problem' in content) return { kind: 'problem', problem: content.problem };
  if (!language) return { kind: 'problem', problem: 'other_language' };
  if (!task) return { kind: 'problem', problem: 'unknown_task' };
  if (ownTask && ownTask !== task) return { kind: 'other_task', ownTask };
  return { kind: 'job', job: { task, language, source: content.source } };
}
