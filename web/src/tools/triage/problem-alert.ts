// An error with its file and line.
import { html, nothing } from 'lit';
import { withCode } from './format.ts';
import { MAX_MEGABYTES, type Problem } from './protocol.ts';
import type { BenchText } from './words.en.ts';

export function problemAlert(problem: Problem | undefined, words: BenchText): unknown {
  if (!problem) return nothing;
  const sentence =
    'message' in problem ? problem.message : problem.code === 'tooLarge' ? words.tooLarge(MAX_MEGABYTES) : words.problems[problem.code];
  const location = problem.line ? words.location(problem.file ?? '', problem.line) : problem.file;
  return html`<p class="problem" role="alert">${location ? html`<b>${location}:</b> ` : nothing}${withCode(sentence)}</p>`;
}
