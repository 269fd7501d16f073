// Replays each distinct code once, with the verifier of its own set, in slices that keep the page responsive.
import { exerciseOf } from '../../core/links.ts';
import { pause } from '../../core/pause.ts';
import type { Row } from '../../core/types/exercises.ts';
import type { GradedSet, OwnExercise } from './sets.ts';

const SLICE_MS = 10;

export class Replayer {
  /** Kept between runs, so that correcting a column replays nothing. */
  readonly #verdicts = new Map<string, Row>();

  /** The verdicts on the codes of known exercises. A verifier is loaded when its first code comes up. */
  async run(codes: string[], sets: GradedSet[], own: OwnExercise[], signal: AbortSignal, report: (done: number) => void): Promise<Row[]> {
    const verifiers = new Map([
      ...sets.flatMap(({ exercises, verifier }) => (verifier ? exercises.map(({ name }) => [name, verifier] as const) : [])),
      ...own.map(({ id, verifier }) => [id, verifier] as const),
    ]);
    const rows: Row[] = [];
    let sliceStart = performance.now();
    for (const [done, code] of codes.entries()) {
      const verifier = verifiers.get(exerciseOf(code));
      const row = verifier && (this.#verdicts.get(code) ?? (await verifier.roster(code))[0]);
      if (row) {
        // The teacher can add another version of their own exercise, which changes its verdicts.
        if (!own.some(({ id }) => id === row.level)) this.#verdicts.set(code, row);
        rows.push(row);
      }
      if (performance.now() - sliceStart > SLICE_MS) {
        report(done + 1);
        await pause();
        sliceStart = performance.now();
      }
      signal.throwIfAborted();
    }
    return rows;
  }
}
