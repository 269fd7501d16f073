// The worker for millions of timers. It works in slices, so that it can hear a stop, and has the clock that the core lacks.
import source from 'core:timers';
import initTimers, { BulkLab } from 'bindings/timers.js';
import { answering } from '../../engine/worker-replies.ts';
import { pause } from '../../engine/pause.ts';
import { isRefused } from '../../engine/refused.ts';
import type { Tally } from '../../engine/types/bulk.ts';

/** What a page asks: whether the core is there, a run of a store, or the end of the run that goes on. */
export type Question = { id: number } & ({ ask: 'ready' } | { ask: 'run'; store: number; timers: string } | { ask: 'stop' });

/** How far a run is, told without being asked. */
export type Progress = Pick<Tally, 'inserted' | 'rung'>;

/** A run that came to its end, or the code of why it did not begin. */
export type Ran = { tally: Tally; milliseconds: number } | { refused: string };

/** Steps between two looks at the messages that came. */
const SLICE = 50_000;

let latest = 0;

/** Runs a store to its end; null when that was stopped. Only its own work is measured, not the waiting between two slices. */
async function run(id: number, store: number, timers: string): Promise<Ran | null> {
  latest = id;
  let milliseconds = 0;
  const measured = <Value>(work: () => Value): Value => {
    const began = performance.now();
    const value = work();
    milliseconds += performance.now() - began;
    return value;
  };
  let lab: BulkLab;
  try {
    lab = measured(() => new BulkLab(store, timers));
  } catch (error) {
    if (isRefused(error)) return { refused: error.code };
    throw error;
  }
  try {
    while (!measured(() => lab.go_on(SLICE))) {
      const { inserted, rung } = lab.tally() as Tally;
      postMessage({ inserted, rung } satisfies Progress);
      await pause();
      if (latest !== id) return null;
    }
    return { tally: lab.tally() as Tally, milliseconds };
  } finally {
    lab.free();
  }
}

answering<Question>(initTimers({ module_or_path: source() }), (question) => {
  if (question.ask === 'run') return run(question.id, question.store, question.timers);
  if (question.ask === 'stop') latest = question.id;
  return null;
});
