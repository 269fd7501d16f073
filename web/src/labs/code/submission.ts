// The file that a learner hands in: the code that passed, under a comment that names its task.

import { type CodeLanguage, codeLanguages } from '../../core/code-language.ts';
import { download } from '../../ui/download.ts';
import type { PassKind } from '../../ui/exercise/code-passes.ts';
import type { TaskName } from './tasks.ts';

export interface Submission {
  task: TaskName;
  language: CodeLanguage;
  source: string;
  kind: PassKind;
}

function contentOf({ task, language, source, kind }: Submission): string {
  const { comment } = codeLanguages[language];
  const marks = [`task: ${task}`, ...(kind === 'after-solution' ? ['solution: viewed'] : [])];
  // A shebang is valid only on the first line.
  const [shebang = ''] = /^#!.*\n/.exec(source) ?? [];
  const code = source.slice(shebang.length).replace(/^(?:(?:#|\/\/) dlq-lab (?:task|solution):.*\n)+/, '');
  return `${shebang}${marks.map((mark) => `${comment} dlq-lab ${mark}\n`).join('')}${code}`;
}

export const downloadSubmission = (submission: Submission): void =>
  download(`${submission.task}.${codeLanguages[submission.language].extension}`, 'text/plain', contentOf(submission));
