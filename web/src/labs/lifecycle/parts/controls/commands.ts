// What the lab's buttons and keys do. A view starts from `commandsOf`, and replaces or removes some.
import type { Move } from '../../../../core/view.ts';
import { command } from '../../../../ui/keys.ts';
import type { Control, Controls } from '../../../../ui/shell/control-bar.ts';
import type { RunContext } from '../../context.ts';
import { NOTE } from '../../focus.ts';
import { type Command, keyOf, keys } from './keys.ts';

/** `back` is undefined while there is nothing to undo. */
export type Commands = { [Name in Command]?: (() => unknown) | undefined } & { restart(): void };

const MOVES = ['receive_once', 'receive_cycle', 'redrive', 'consume'] as const satisfies Move[];

const forEachMove = (commandOf: (name: Move) => () => unknown): Partial<Commands> =>
  Object.fromEntries(MOVES.map((name) => [name, commandOf(name)]));

/** Runs a move, or first asks for a prediction. */
function move(name: Move, { run, focus }: RunContext): void {
  if (!run.options.isPredicting) run.desk.act(name);
  else if (run.predictions.ask(name)) focus.on('.option');
}

/** Moving through the history, which changes no run. */
export const historyCommands = ({ run, screen, panels }: RunContext, restart: () => void): Commands => ({
  back: screen.can_undo ? run.back : undefined,
  forward: run.forward,
  restart,
  help: () => panels.openDialog('keys'),
});

export function commandsOf(context: RunContext, restart: () => void): Commands {
  const { run, focus } = context;
  return {
    ...forEachMove((name) => () => move(name, context)),
    ...historyCommands(context, restart),
    hold: () => {
      run.hold();
      focus.on(NOTE);
    },
    tick: () => run.desk.act('tick'),
    predict: () => run.setOptions({ isPredicting: !run.options.isPredicting }),
  };
}

/** A move that is not offered has no button. Its key first warns, because a stray key must not turn a finished message into HELD. */
export function cautiousCommands(context: RunContext, restart: () => void): Commands {
  const { run, screen } = context;
  const isStray = (name: Move): boolean => screen.view.moves.some((it) => it.name === name && it.starts_here && !it.is_offered);
  const cautious = (name: Move) => () => (isStray(name) && run.last !== 'not_in_dlq' ? run.announce('not_in_dlq') : move(name, context));
  return { ...commandsOf(context, restart), ...forEachMove(cautious) };
}

export const controlOf = (name: Command, commands: Commands, isEnabled = true): Control => ({
  run: () => commands[name]?.(),
  key: keyOf(name),
  isEnabled,
});

export const undoAndReset = (commands: Commands): Controls => ({
  undo: controlOf('back', commands, commands.back !== undefined),
  reset: controlOf('restart', commands),
});

export function onKey(event: KeyboardEvent, commands: Commands | undefined): void {
  const pressed = command(event, keys);
  // A dock that is rendered in place passes the same event on to the lab.
  if (!commands || !pressed || event.defaultPrevented) return;
  event.preventDefault();
  commands[pressed]?.();
}
