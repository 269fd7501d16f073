// Goals of a level of the flows, and what was measured of them, in words.
import type { Figure, Goal } from '../../core/types/flow-exercises.ts';
import type { FlowText } from '../../labs/flow/words.en.ts';
import type { FlowLevelsText } from './words.en.ts';
import { rows } from '../../labs/flow/figures.ts';
import type { Units } from '../../labs/flow/units.ts';

/** The core reports when a backlog drained. The task counts from `start`, when the learner acts. */
function say(figure: Figure, value: number, start: number, units: Units): string {
  if (figure === 'drained') return units.time(Math.max(0, value - start));
  return rows.find((row) => row.figure === figure)?.isTime ? units.time(value) : units.count(value);
}

/** A goal as a sentence, with what the runs have shown of it. */
export function goalWords(goal: Goal, measured: (number | null)[], start: number, jobs: Record<string, string>, words: FlowLevelsText, flow: FlowText, units: Units): string {
  if ('says' in goal) return jobs[goal.says[0]] ?? '';
  const [figure, bound] = 'at_most' in goal ? goal.at_most : goal.at_least;
  const sentence = ('at_most' in goal ? words.atMost : words.atLeast)(flow.names[figure], say(figure, bound, start, units));
  if (measured.length === 0) return sentence;
  // Every run must meet the goal, so the worst one is shown.
  const values = measured.filter((value) => value !== null);
  const worst = ('at_most' in goal ? Math.max : Math.min)(...values);
  return `${sentence} ${values.length < measured.length ? words.never : words.measured(say(figure, worst, start, units))}`;
}
