// The view inside an exercise or a poll: only the allowed controls, and no advice.
import type { StateName } from '../../../../core/view.ts';
import type { LabAction } from '../../../../ui/shell/control-bar.ts';
import type { RunContext } from '../../context.ts';
import type { LabControl } from '../../parts/controls/allowed.ts';
import { type Commands, commandsOf, historyCommands, undoAndReset } from '../../parts/controls/commands.ts';
import { firstMove, moveAction, withHold } from '../../parts/controls/move-buttons.ts';
import { gatesOf } from '../../parts/gates/gates.ts';
import { messageCard } from '../../parts/message-card.ts';
import type { Parts } from '../../parts/parts.ts';
import { pictureOf } from '../../parts/picture/picture.ts';
import { nextOutcome, showsForecast } from '../../parts/result/forecast.ts';
import { resultOf } from '../../parts/result/result.ts';

export interface Exercise {
  /** The only controls that are shown. Without any, the run can only be looked at. */
  allowed: readonly LabControl[];
  /** The state that the exercise asks for. */
  goal: StateName | undefined;
  /** Undo stops at this step. */
  firstStep: number | undefined;
  reset(): void;
}

/** The commands that an exercise can allow, each with its control. */
const COMMAND_CONTROLS = {
  receive_once: 'receive_once',
  receive_cycle: 'receive_cycle',
  redrive: 'redrive',
  consume: 'consume',
  hold: 'hold',
  tick: 'clock',
} as const;

/** An exercise that only receives never reaches the gates. */
export const reachesGates = (allowed: readonly LabControl[]): boolean =>
  allowed.length === 0 || allowed.some((control) => !control.startsWith('receive'));

function allowedCommands(context: RunContext, { allowed, firstStep, reset }: Exercise): Commands {
  const all = commandsOf(context, reset);
  const commands = historyCommands(context, reset);
  for (const [name, control] of Object.entries(COMMAND_CONTROLS) as [keyof typeof COMMAND_CONTROLS, LabControl][])
    if (allowed.includes(control)) commands[name] = all[name];
  return context.run.step === firstStep ? { ...commands, back: undefined } : commands;
}

function actionsOf(context: RunContext, commands: Commands): LabAction[] {
  const { screen, run, words } = context;
  // Trying again is offered only where work is missing; otherwise the learner takes back a decision.
  if (screen.can_rewind)
    return [{ name: 'rewind', label: screen.guide.advice === 'rewind' ? words.rewind : words.goBack, run: run.rewind }];
  const allowed = screen.view.moves.filter(({ name }) => commands[name]);
  // Redrive is not highlighted where it is the learner's choice.
  const primary = screen.can_hold && commands.hold ? undefined : firstMove(screen, allowed);
  const moves = allowed.map(({ name, starts_here }) => ({
    ...moveAction(name, context, commands),
    isPrimary: name === primary,
    isEnabled: starts_here,
  }));
  return commands.hold ? withHold(moves, { ...moveAction('hold', context, commands), isEnabled: screen.can_hold }) : moves;
}

export function exerciseView(context: RunContext, exercise: Exercise): Parts {
  const { run, screen, travel, text, words } = context;
  const { allowed, goal } = exercise;
  const allows = (control: LabControl): boolean => allowed.includes(control);
  const commands = allowed.length > 0 ? allowedCommands(context, exercise) : undefined;
  const next = nextOutcome(context, allows);
  return {
    picture: { ...pictureOf(context), goal, next: next?.transition, hasBank: allows('effect') },
    gates: reachesGates(allowed) ? { ...gatesOf(context), allows } : undefined,
    message: messageCard(screen, context, showsForecast(run)),
    result: resultOf(run.last, screen, next, text, words),
    showResult: travel.leg && travel.skip,
    controls: commands && { actions: actionsOf(context, commands), ...undoAndReset(commands) },
    keys: commands,
    reference: { screen, panels: 'facts', hasHistory: true },
  };
}
