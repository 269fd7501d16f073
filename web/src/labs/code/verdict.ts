// The result of a check in one or two sentences, beside the editor.
import misuses from '../../../../crates/report/src/check/misuse.json' with { type: 'json' };
import type { CodeInvariantResult, CodeReport } from '../../core/types/code.ts';
import type { HandlerProblem, HandlerReport } from '../../core/types/code-handler.ts';
import type { Language } from '../../ui/text/language.ts';
import { type Changes, describeChanges } from './changes.ts';
import type { Outcome } from './code-client.ts';
import { describeFailure } from './sandbox/texts.ts';
import { type CodeWords, codeWords } from './words.en.ts';

export type CheckOutcome = Outcome<CodeReport | HandlerReport>;

export interface Verdict {
  kind: 'idle' | 'running' | 'cancelled' | 'passed' | 'failed' | 'could_not_check';
  title?: string;
  detail: string;
  /** The line of an error in the learner's code. */
  line?: number | undefined;
}

export const isLifecycleReport = (report: CodeReport | HandlerReport): report is CodeReport => 'invariants' in report;

/** The broken invariants, the one with the shortest run first. */
export const brokenInvariants = ({ invariants }: CodeReport): CodeInvariantResult[] =>
  invariants
    .filter(({ status }) => status === 'broken')
    .sort((a, b) => (a.counterexample?.steps.length ?? 0) - (b.counterexample?.steps.length ?? 0));

const couldNotCheck = (words: CodeWords, sentence: string, line?: number | null, message?: string): Verdict => ({
  kind: 'could_not_check',
  title: words.messages.verdicts.could_not_check,
  detail: [sentence, line && `${words.line(line)}${message ? ':' : ''}`, message].filter(Boolean).join(' '),
  line: line ?? undefined,
});

function ofLifecycle(report: CodeReport, words: CodeWords, changes: Changes | undefined): Verdict {
  const { error, invariants } = report;
  const { verdict, messages } = words;
  const changed = changes && describeChanges(changes, words);
  switch (report.verdict) {
    case 'passes':
      return { kind: 'passed', title: messages.verdicts.passes, detail: verdict.allHold(invariants.length) };
    case 'breaks_invariant':
      return {
        kind: 'failed',
        title: messages.verdicts.breaks_invariant,
        detail: `${verdict.broken(brokenInvariants(report).length, invariants.length)} ${changed || verdict.seeResult}`,
      };
    case 'differs':
      return {
        kind: 'failed',
        title: messages.verdicts.differs,
        detail: [report.difference ? verdict.onlyDiffers : messages.unit_tests.failed_test, changed].filter(Boolean).join(' '),
      };
    case 'could_not_check':
      return couldNotCheck(words, error ? messages.errors[error.code] : '', error?.line, error?.detail);
  }
}

/** The runtimes describe a misuse of the API in English, and this is its advice in the page's language. */
function adviceFor(exception: string, words: CodeWords): string | undefined {
  const [, key = ''] = misuses.find(([phrase = '']) => exception.includes(phrase)) ?? [];
  const advice: Record<string, string> = words.handler.misuse;
  return advice[key];
}

function ofProblem(problem: HandlerProblem, words: CodeWords): Verdict {
  const { problems } = words.handler;
  if (problem.kind === 'exception')
    return couldNotCheck(words, adviceFor(problem.message, words) ?? problems.exception, problem.line, problem.message);
  if (problem.kind === 'unsupported') return couldNotCheck(words, problems.unsupported(problem.name), problem.line);
  if ('statement' in problem) {
    // The line comes first, because a long statement can push the rest out of a low window.
    const message = problems[problem.kind].replace('{statement}', () => problem.statement);
    return couldNotCheck(words, '', problem.line, message);
  }
  return couldNotCheck(words, problem.kind === 'too_many_calls' ? problems.too_many_calls(problem.limit) : problems[problem.kind]);
}

function ofHandler(report: HandlerReport, words: CodeWords): Verdict {
  switch (report.verdict) {
    case 'passed':
      return { kind: 'passed', title: words.messages.verdicts.passes, detail: words.handler.passed };
    case 'failed': {
      const sentences = new Set(report.counterexamples.map(({ violation }) => words.handler.violations[violation].meaning));
      return { kind: 'failed', title: words.messages.verdicts.breaks_invariant, detail: [...sentences].join(' ') };
    }
    case 'could_not_check':
      return ofProblem(report.problem, words);
  }
}

export function verdictOf(outcome: CheckOutcome | undefined, language: Language, changes?: Changes): Verdict {
  const words = codeWords[language];
  switch (outcome?.kind) {
    case undefined:
      return { kind: 'idle', detail: words.verdict.idle };
    case 'cancelled':
      return { kind: 'cancelled', detail: words.verdict.cancelled };
    case 'failure':
      return { ...couldNotCheck(words, describeFailure(outcome.failure, language)), line: outcome.failure.line };
    case 'report':
      return isLifecycleReport(outcome.report) ? ofLifecycle(outcome.report, words, changes) : ofHandler(outcome.report, words);
  }
}
