// Case 1: the guide's advice, told as a story for as long as the learner follows it.
import type { LabScreen } from '../../../../core/view.ts';
import type { LabAction } from '../../../../ui/shell/control-bar.ts';
import type { LoadedContext } from '../../context.ts';
import { adviceOf } from '../../guide/advice.ts';
import type { Commands } from '../../parts/controls/commands.ts';
import { codeOf } from '../../parts/result/code.ts';
import { isCustom } from '../../scenario/link.ts';
import type { CaseStep } from './case-step.ts';

/** The names of the actions that led to the current step. */
export const actionsTaken = ({ moments }: LabScreen): string[] =>
  moments.flatMap(({ place, action }) => {
    if (!action || place === 'ahead' || place === 'aside') return [];
    return typeof action === 'object' ? Object.keys(action) : action;
  });

const CASE_ACTIONS = ['receive_cycle', 'supported', 'remediation_fixed', 'approved', 'redrive', 'consume'];

/** Whether the course's message or the agent's call has come only the way that case 1 leads. */
function followsCase({ screen, run }: LoadedContext): boolean {
  const isOnTrack = actionsTaken(screen).every((name) => CASE_ACTIONS.includes(name));
  const isStray = run.last === 'not_in_dlq' || (typeof run.last === 'object' && ('unchanged' in run.last || 'refusal' in run.last));
  return !isCustom(run.home) && isOnTrack && !isStray && !screen.view.record.hold;
}

export function firstCaseStep(context: LoadedContext, commands: Commands, onward: () => LabAction): CaseStep {
  const { screen, guideWords } = context;
  const advice = adviceOf(context, commands, onward);
  const { task, hasTerms, gate, forward } = advice;
  if (!task || !followsCase(context)) return advice;
  if (screen.task !== 'done') return { task, hasTerms, gate, forward, isStory: true, hidesTakeaway: screen.task === 'receive' };
  const [verdict = '', words = ''] = task;
  const result = { code: codeOf(screen.view.record), verdict, words, tone: 'good' } as const;
  return { task: ['', ...guideWords.closing], hasTerms: true, result, forward, isStory: true };
}
