// The parts of the day that a decision shows, and the time of each frame.
import type { Decision } from '../../ui/decision/table.ts';
import { replicas } from './decisions.ts';
import type { Sight } from './sight.ts';
import { DAY } from './units.ts';

export const AROUND_NOON: Sight = { from: 42_450, span: 1920 };
export const FREEZE: Sight = { from: 43_100, span: 320 };
const EVENING: Sight = { from: 63_750, span: 5490 };
/** The leader has started the noon run. */
const BEFORE_FREEZE = 43_209;

export const FRAMES: readonly number[] = Array(120).fill(36);

export const periodsOf = (decision: Decision): Sight[] => (decision === replicas ? [AROUND_NOON] : [FREEZE, EVENING]);

/** Seconds from midnight. The freeze takes two thirds of its run. */
export function timeAt(decision: Decision, frame: number): number {
  const share = frame / FRAMES.length;
  if (share >= 1) return DAY;
  if (decision === replicas) return AROUND_NOON.from + AROUND_NOON.span * share;
  if (share < 2 / 3) return BEFORE_FREEZE + (FREEZE.from + FREEZE.span - BEFORE_FREEZE) * share * 1.5;
  return EVENING.from + EVENING.span * (share * 3 - 2);
}
