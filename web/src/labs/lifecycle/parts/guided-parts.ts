// The parts of a run that the learner operates with every control. The cases, Free play and a single run start from these.
import { html } from 'lit';
import type { Gate } from '../../../core/view.ts';
import type { Announcement } from '../../../ui/answer.ts';
import type { LabAction } from '../../../ui/shell/control-bar.ts';
import { labLink } from '../../../ui/shell/lab-link.ts';
import type { RunContext } from '../context.ts';
import { type Commands, undoAndReset } from './controls/commands.ts';
import { afterRefusal, deliverAction, firstMove, type MoveAction, moveAction, offeredMoves } from './controls/move-buttons.ts';
import { type Gates, gatesOf } from './gates/gates.ts';
import { messageCard } from './message-card.ts';
import type { GuidedParts } from './parts.ts';
import { pictureOf } from './picture/picture.ts';
import type { Reference } from './reference/reference.ts';
import { nextOutcome, showsForecast } from './result/forecast.ts';
import { resultOf } from './result/result.ts';

/** What a view tells the learner to do next. */
export interface Guidance {
  /** The title and the instruction. */
  task?: readonly string[] | undefined;
  /** The task has only our own words, with marked terms. Another one can quote the user's text. */
  hasTerms?: boolean | undefined;
  /** The gate that the task is about. */
  gate?: Gate | undefined;
  /** Why that is not the gate which the diagram marks as refusing. */
  why?: string | undefined;
  forward?: LabAction | undefined;
  /** Asks for an answer, in place of a forward action. */
  due?: string;
  /** Replaces the run's other moves. */
  actions?: LabAction[];
  /** Replaces the description of the last command. */
  result?: Announcement;
}

/** What the buttons and the keys of such a run do. */
export interface Operations {
  commands: Commands;
  share(): void;
}

export const startAgain = ({ text }: RunContext, { restart }: Commands): LabAction => ({
  name: 'again',
  label: text.actions.again,
  run: restart,
});

/** The guidance until the guide has loaded. */
export function firstGuidance(context: RunContext, commands: Commands): Guidance {
  const { screen, run, words } = context;
  const move = firstMove(screen);
  const isAdvised = showsForecast(run) && !screen.view.altered;
  if (isAdvised && screen.guide.advice === 'receive') return { task: words.guide.start, forward: deliverAction(context, commands) };
  return { task: isAdvised ? [] : undefined, forward: move ? moveAction(move, context, commands) : startAgain(context, commands) };
}

function controlsOf(
  context: RunContext,
  { commands, share }: Operations,
  { forward, due, actions }: Guidance,
): GuidedParts['controls'] & object {
  const { screen, run, text } = context;
  const all: MoveAction[] = actions ?? (screen.task === 'recover' ? afterRefusal(context) : offeredMoves(context, commands));
  const isForward = ({ name }: LabAction): boolean =>
    name === forward?.name || (name === 'receive_once' && forward?.name === 'receive_cycle');
  const { question } = run.predictions;
  return {
    ...(question ? { due: text.predict.ask(text.moves[question.move]) } : { forward, due }),
    actions: all.filter((action) => !isForward(action)),
    ...undoAndReset(commands),
    share: { run: share },
  };
}

export type OperatedParts = GuidedParts & { gates: Gates; controls: object; reference: Reference };

export function guidedParts(context: RunContext, operations: Operations, guidance: Guidance): OperatedParts {
  const { run, screen, travel, text, words, panels, way, later } = context;
  const { task, hasTerms, gate, why, due, result } = guidance;
  const { right, wrong } = run.predictions.tally;
  const next = result ? undefined : nextOutcome(context);
  const isStart = !screen.can_undo && !run.anchor;
  return {
    story: { kind: 'advice', task, hasTerms, why, setup: isStart ? words.setup : '' },
    picture: {
      ...pictureOf(context),
      // A task says what comes next.
      next: task ? undefined : next?.transition,
      footnote: run.options.isPredicting ? html`<p class="note tally">${text.predict.tally(right, wrong)}</p>` : undefined,
    },
    gates: { ...gatesOf(context), hasVerdicts: showsForecast(run) && !due, about: gate ?? (why ? screen.guide.blocked_by : undefined) },
    note: panels.state.panel === 'note' ? later((tools, loaded) => tools.decisionNote(loaded)) : undefined,
    message: messageCard(screen, context, showsForecast(run)),
    result: result ?? resultOf(run.last, screen, next, text, words),
    showResult: travel.leg && travel.skip,
    controls: controlsOf(context, operations, guidance),
    keys: operations.commands,
    reference: {
      screen,
      panels: 'all',
      hasHistory: true,
      hasTakeaway: true,
      link: run.isToolCall ? labLink('code', words.codeTool, 'agent-tool', way) : undefined,
    },
  };
}
