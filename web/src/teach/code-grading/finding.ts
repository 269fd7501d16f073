// One file's verdict, with its reason in a few words. They go into a CSV file, so the code lab's words lose their joiners.
import type { LifecycleReport } from '../../labs/code/code-client.ts';
import type { TaskName } from '../../labs/code/tasks.ts';
import { type CheckOutcome, isLifecycleReport, verdictOf } from '../../labs/code/verdict.ts';
import { codeWords } from '../../labs/code/words.en.ts';
import { withoutJoiners } from '../../ui/text/joiners.ts';
import type { Language } from '../../ui/text/language.ts';
import type { JobResult } from './checker.ts';
import type { Plan } from './submissions.ts';
import { type GradingWords, gradingWords } from './words.en.ts';

export interface Finding {
  verdict: keyof GradingWords['verdicts'];
  reason: string;
}

export const taskTitle = (task: TaskName, language: Language): string => withoutJoiners(codeWords[language].tasks[task].title);

function lifecycleFailure(report: LifecycleReport, language: Language): string | undefined {
  const { reasons, andMore } = gradingWords[language];
  const { messages, lifecycle } = codeWords[language];
  const [first, ...others] = report.broken;
  if (first) {
    const reason = reasons.broken(withoutJoiners(messages.invariants[first]));
    return others.length > 0 ? andMore(reason, others.length) : reason;
  }
  const [difference] = report.difference?.steps.at(-1)?.differences ?? [];
  const test = report.unit_tests?.cases.find(({ result }) => result === 'failed');
  if (!difference) return test && `${test.name}: ${test.message}`;
  const { field, actual, expected } = difference;
  return reasons.differs(field === 'answer' ? withoutJoiners(lifecycle.returned) : field, actual, expected);
}

/** The code's own error, without the advice that the code lab gives to its author. */
function errorMessage(outcome: CheckOutcome, { reasons }: GradingWords): string | undefined {
  if (outcome.kind === 'failure') {
    const { code, message } = outcome.failure;
    if (code === 'syntax') return message && reasons.syntax(message);
    return code === 'exception' ? message : undefined;
  }
  if (outcome.kind !== 'report') return undefined;
  const { report } = outcome;
  if (isLifecycleReport(report)) return report.error?.code === 'exception' ? report.error.detail : undefined;
  return report.verdict === 'could_not_check' && report.problem.kind === 'exception' ? report.problem.message : undefined;
}

/** What the code lab's verdict quotes from the student's code. */
function quoteIn(outcome: CheckOutcome): string | undefined {
  if (outcome.kind === 'failure') return outcome.failure.message;
  if (outcome.kind !== 'report') return undefined;
  const { report } = outcome;
  if (isLifecycleReport(report)) return report.error?.detail;
  if (report.verdict !== 'could_not_check') return undefined;
  if (report.problem.kind === 'exception') return report.problem.message;
  if ('statement' in report.problem) return report.problem.statement;
  return report.problem.kind === 'unsupported' ? report.problem.name : undefined;
}

function ofOutcome(outcome: CheckOutcome, language: Language): Finding {
  const words = gradingWords[language];
  const { kind, detail: shown, line } = verdictOf(outcome, language);
  const quote = quoteIn(outcome);
  const detail = quote ? shown.split(quote).map(withoutJoiners).join(quote) : withoutJoiners(shown);
  if (kind === 'passed') return { verdict: kind, reason: words.reasons.passed };
  if (kind === 'failed') {
    const reason = outcome.kind === 'report' && isLifecycleReport(outcome.report) && lifecycleFailure(outcome.report, language);
    return { verdict: kind, reason: reason || detail };
  }
  const message = errorMessage(outcome, words);
  return { verdict: 'could_not_check', reason: message && line ? words.reasons.atLine(line, message) : detail };
}

/** `status` is undefined until the file's turn. */
export function findingOf(
  status: JobResult | Exclude<Plan, { kind: 'job' }> | { kind: 'checking' } | undefined,
  language: Language,
): Finding {
  const { reasons, problems } = gradingWords[language];
  if (!status) return { verdict: 'pending', reason: '' };
  switch (status.kind) {
    case 'cancelled':
      return { verdict: 'pending', reason: '' };
    case 'checking':
      return { verdict: 'pending', reason: reasons.checking };
    case 'problem':
      return { verdict: 'could_not_check', reason: problems[status.problem] };
    case 'other_task':
      return { verdict: 'other_task', reason: reasons.otherTask(taskTitle(status.ownTask, language)) };
    default:
      return ofOutcome(status, language);
  }
}
