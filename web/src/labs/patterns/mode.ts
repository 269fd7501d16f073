// What a pattern's run is shown for.
import type { Choice } from '../../ui/decision/table.ts';
import type { FaultRun } from './fault-runs.ts';

/** How far an exercise is: the design is locked until the failure is reproduced, and its checks are hidden until they are asked for. */
export type ExercisePhase = 'reproduce' | 'fix' | 'checked';

export interface DecisionMode {
  kind: 'decision';
  choice: Choice;
  /** Of the design on screen. */
  runs: FaultRun[];
}

export type Mode = DecisionMode | { kind: 'experiment' } | { kind: 'exercise' };
