// The result of a check in one or two sentences, beside the editor.
import misuses from '../../../../crates/tools/report/src/check/misuse.json' with { type: 'json' };
import type { HandlerCounterexample, HandlerProblem, HandlerReport, SqlAdvice } from '../../core/types/code-handler.ts';
import type { Language } from '../../ui/text/language.ts';
import { type Changes, describeChanges } from './changes.ts';
import type { LifecycleReport, Outcome } from './code-client.ts';
import { describeFailure } from './sandbox/texts.ts';
import { type CodeWords, codeWords } from './words.en.ts';

export type CheckOutcome = Outcome<LifecycleReport | HandlerReport>;

export interface Verdict {
  kind: 'idle' | 'running' | 'cancelled' | 'passed' | 'failed' | 'could_not_check';
  title?: string;
  detail: string;
  /** The line of an error in the learner's code. */
  line?: number | undefined;
  /** A warning beside a pass. Backticks mark code. */
  note?: string | undefined;
}

export const isLifecycleReport = (report: LifecycleReport | HandlerReport): report is LifecycleReport => 'invariants' in report;

const couldNotCheck = (words: CodeWords, sentence: string, line?: number | null, message?: string): Verdict => ({
  kind: 'could_not_check',
  title: words.messages.verdicts.could_not_check,
  detail: [sentence, line && `${words.line(line)}${message ? ':' : ''}`, message].filter(Boolean).join(' '),
  line: line ?? undefined,
});

function ofLifecycle(report: LifecycleReport, words: CodeWords, changes: Changes | undefined): Verdict {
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
        detail: `${verdict.broken(report.broken.length, invariants.length)} ${changed || verdict.seeResult}`,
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

/** Fills a message of the CLI's. The values are the learner's text, so none is searched for placeholders. */
const filled = (template: string, values: Record<string, string>): string =>
  template.replace(/\{(\w+)\}/g, (placeholder, name: string) => values[name] ?? placeholder);

function refusal(statement: string, { code, word, expected }: SqlAdvice, words: CodeWords): string {
  const templates: Record<string, string> = words.handler.advice;
  return filled(templates[code] ?? words.handler.problems.unsupported_sql, { statement, word, expected: expected.join(' | ') });
}

function ofProblem(problem: HandlerProblem, words: CodeWords): Verdict {
  const { problems } = words.handler;
  if (problem.kind === 'exception')
    return couldNotCheck(words, adviceFor(problem.message, words) ?? problems.exception, problem.line, problem.message);
  if (problem.kind === 'unsupported') return couldNotCheck(words, problems.unsupported(problem.name), problem.line);
  if ('statement' in problem) {
    // The line comes first, because a long statement can push the rest out of a low window.
    const { statement, advice } = problem;
    const message = advice ? refusal(statement, advice, words) : filled(problems[problem.kind], { statement });
    return couldNotCheck(words, '', problem.line, message);
  }
  return couldNotCheck(words, problem.kind === 'too_many_calls' ? problems.too_many_calls(problem.limit) : problems[problem.kind]);
}

/** The mistake that a run shows, with its line if that is known. Backticks mark code. */
export function causeOf({ cause, line, shared_key }: HandlerCounterexample, { handler }: CodeWords): string | undefined {
  const causes: Record<string, string> = handler.causes;
  const sentence = causes[cause ?? ''];
  return sentence && handler.atLine(line, filled(sentence, { refund: shared_key?.refund ?? '', owner: shared_key?.owner ?? '' }));
}

function ofHandler(report: HandlerReport, words: CodeWords): Verdict {
  switch (report.verdict) {
    case 'passed': {
      const left = report.bounds.left_transaction;
      const note = left && words.handler.atLine(left.line, words.handler.leftTransaction[left.aborted ? 'aborted' : 'open']);
      return { kind: 'passed', title: words.messages.verdicts.passes, detail: words.handler.passed, note };
    }
    case 'failed': {
      const sentences = new Set(report.counterexamples.map(({ violation }) => words.handler.violations[violation].meaning));
      const line = report.counterexamples[0]?.line;
      return { kind: 'failed', title: words.messages.verdicts.breaks_invariant, detail: [...sentences].join(' '), line };
    }
    case 'could_not_check':
      return ofProblem(report.problem, words);
  }
}

const MAY_NOT_FIT: HandlerProblem['kind'][] = ['exception', 'no_sql_handler', 'unsupported_sql', 'sql_parameters'];

/** Whether an SQL handler may have been written for another program. It then often has to change in several places. */
export function mayNotFitSql(outcome: CheckOutcome): boolean {
  if (outcome.kind === 'failure') return outcome.failure.code === 'import';
  if (outcome.kind !== 'report' || isLifecycleReport(outcome.report)) return false;
  return outcome.report.verdict === 'could_not_check' && MAY_NOT_FIT.includes(outcome.report.problem.kind);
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
