// Each key of the lab with what it does, for the sheet that tells them.
import type { ToolsText } from '../../../../ui/text/tools.ts';
import { type Command, keys } from '../controls/keys.ts';

export function namedKeys({ moves, actions, timeline, keys: words }: ToolsText): [key: string, does: string][] {
  const named: Record<Command, string> = {
    hold: actions.hold,
    receive_once: moves.receive_once,
    receive_cycle: moves.receive_cycle,
    redrive: moves.redrive,
    consume: moves.consume,
    tick: actions.tick,
    back: timeline.back,
    forward: timeline.forward,
    restart: actions.reset,
    help: words.help,
    predict: words.predict,
  };
  return Object.entries(keys).map(([key, command]) => [key, named[command]]);
}
