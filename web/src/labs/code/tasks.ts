// The tasks in order. Their code comes from the files that the core's tests check.
import javascriptLifecycle from '../../../../crates/tools/codecheck/starters/lifecycle.js?raw';
import pythonLifecycle from '../../../../crates/tools/codecheck/starters/lifecycle.py?raw';
import { type CodeLanguage, codeLanguages } from '../../core/code-language.ts';
import { withTodos } from './todos.ts';

export interface Task {
  /** What a handler must do once per message. */
  effect?: 'payment' | 'credit' | 'transfer';
}

const definitions = {
  'state-machine': {},
  'ack-order': { effect: 'payment' },
  'idempotency-key': { effect: 'payment' },
  'key-expiry': { effect: 'payment' },
  inbox: { effect: 'credit' },
  'lock-order': { effect: 'transfer' },
  'no-keys': { effect: 'payment' },
  'agent-tool': { effect: 'payment' },
  'inbox-sql': { effect: 'credit' },
} satisfies Record<string, Task>;

export type TaskName = keyof typeof definitions;

export const tasks: Record<TaskName, Task> = definitions;

export const taskNames = Object.keys(tasks) as TaskName[];

/** The tasks under a course platform. Another one would lower every score that a platform has stored. */
export const scoredTasks = taskNames.filter((name) => name !== 'agent-tool' && name !== 'inbox-sql');

export const isScored = (name: TaskName): boolean => scoredTasks.some((it) => it === name);

export const isTask = (name: string): name is TaskName => Object.hasOwn(tasks, name);

const files = import.meta.glob<string>('../../../../crates/tools/codecheck/exercises/*.{js,py}', {
  eager: true,
  query: '?raw',
  import: 'default',
});

const lifecycleStarters = { javascript: javascriptLifecycle, python: pythonLifecycle };

const comments = { javascript: /^\/\/.*\n/gm, python: /^#.*\n|^ *"""[\s\S]*?"""\n+/gm };

/** The files' comments are in English; the page has the instructions in both languages. */
const withoutComments = (source: string, language: CodeLanguage): string =>
  source.replaceAll('\r', '').replace(comments[language], '').trimStart();

const exerciseFile = (task: TaskName, kind: 'starter' | 'solution', language: CodeLanguage): string =>
  withoutComments(
    files[`../../../../crates/tools/codecheck/exercises/${task}.${kind}.${codeLanguages[language].extension}`] ?? '',
    language,
  );

export const starterOf = (task: TaskName, language: CodeLanguage): string =>
  task === 'state-machine'
    ? withTodos(withoutComments(lifecycleStarters[language], language), language)
    : exerciseFile(task, 'starter', language);

/** The state machine is the course's assignment, so the page shows no solution for it. */
export const solutionOf = (task: TaskName, language: CodeLanguage): string | undefined =>
  task === 'state-machine' ? undefined : exerciseFile(task, 'solution', language);
