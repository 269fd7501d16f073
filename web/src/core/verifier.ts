// What replays the completion codes of an exercise set, and how the verdicts of several sets combine.
import type { Row } from './types/exercises.ts';

export interface Verifier {
  /** Verifies a list of completion codes: one row for each line. */
  roster(list: string): Row[] | Promise<Row[]>;
}

/** Adds another set's verdicts on the same list: each line gets the verdict of the set that knows its exercise. */
export const mergeVerdicts = (rows: Row[], others: Row[]): Row[] =>
  others.map((other, index) => {
    const row = rows[index];
    return row && row.verdict !== 'unknown_level' ? row : other;
  });
