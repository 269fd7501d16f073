// The moves of a prepared run after a given step, each with the screen before it, so that the picture can play them.
import type { Playback } from '../run.ts';
import { withEffectUnknown } from '../scenario/link.ts';
import { trial } from '../scenario/trial.ts';

/** Leaves out the first `count` steps, counting the start as one. */
export function playback(link: string, count: number): Playback {
  return trial(undefined, (engine) => {
    const screen = engine.run({ open: link });
    const played: Playback = { screen, moved: [], before: [] };
    // While the run plays, nobody knows yet that a side effect had happened.
    engine.run({ open: withEffectUnknown(link) });
    let previous = engine.run({ jump: count - 1 });
    for (let step = count; step < screen.moments.length; step++) {
      const next = engine.run('redo');
      played.moved.push(...next.moved);
      played.before.push(...next.moved.map(() => previous));
      previous = next;
    }
    return played;
  });
}
