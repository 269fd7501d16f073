// Runs the lab's commands, from a button or a key, as far as the mode allows them.
import type { Move } from '../../../../core/view.ts';
import { command } from '../../../../ui/keys.ts';
import type { Control } from '../../../../ui/shell/control-bar.ts';
import type { LabContext } from '../../context.ts';
import { type Command, keyOf, keys } from './keys.ts';

/** Runs a move, or first asks for a prediction. */
function move(name: Move, { run, screen, allows, isFree, isFreePlay, focusOn }: LabContext): void {
  if (!allows(name)) return;
  // Only a key gets here while the button is disabled, and a stray key must not turn a finished message into HELD.
  const isStray = isFree && !isFreePlay && screen.view.moves.some((it) => it.name === name && it.starts_here && !it.is_offered);
  if (isStray && run.last !== 'not_in_dlq') run.announce('not_in_dlq');
  else if (!run.options.isPredicting) run.desk.act(name);
  else if (run.predictions.ask(name)) focusOn('.option');
}

const commands: Record<Command, (context: LabContext) => void> = {
  receive_once: (context) => move('receive_once', context),
  receive_cycle: (context) => move('receive_cycle', context),
  redrive: (context) => move('redrive', context),
  consume: (context) => move('consume', context),
  hold: ({ run, allows, focusOn, caseName, isOnSite, hasControlsInPicture }) => {
    if (allows('hold')) run.hold();
    // An embedded case goes on above the note, and scrolling to that would hide the diagram.
    focusOn(caseName && !isOnSite && !hasControlsInPicture ? '.task' : '.decision h3');
  },
  tick: ({ run, allows }) => allows('clock') && run.desk.act('tick'),
  back: ({ undo }) => undo?.(),
  forward: ({ run }) => run.forward(),
  predict: ({ run, isFree }) => isFree && run.setOptions({ isPredicting: !run.options.isPredicting }),
  restart: ({ reset }) => reset(),
  help: ({ openDialog }) => openDialog('keys'),
};

export const controlOf = (name: Command, context: LabContext, isEnabled = true): Control => ({
  run: () => commands[name](context),
  key: keyOf(name),
  isEnabled,
});

export function onKey(event: KeyboardEvent, context: LabContext): void {
  const pressed = command(event, keys);
  // A dock that is rendered in place passes the same event on to the lab.
  if (!pressed || event.defaultPrevented || context.allowed?.length === 0) return;
  event.preventDefault();
  commands[pressed](context);
}
