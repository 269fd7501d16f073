// The moves of a prepared run after a given step, each with the screen before it, so that the picture can play them.
import { fieldOf, withFields } from '../../core/links.ts';
import type { Playback } from './run.ts';
import { trial } from './scenario/trial.ts';

/** The link's option for a side effect that had happened. Nobody knows that while the run plays. */
const HAPPENED = 'e';

/** Leaves out the first `count` steps, counting the start as one. */
export function playback(link: string, count: number): Playback {
  const options = fieldOf(link, 'options') ?? '';
  return trial(undefined, (engine) => {
    const screen = engine.run({ open: link });
    const played: Playback = { screen, moved: [], before: [] };
    if (options.includes(HAPPENED)) engine.run({ open: withFields(link, { options: options.replace(HAPPENED, '') }) });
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
