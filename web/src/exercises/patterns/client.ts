// The page's client of the messaging pattern exercises: their files and their grading.
import { PatternExercisesLab } from 'bindings/patterns.js';
import { ExerciseClient } from '../../core/exercise-client.ts';
import { sorted } from '../../core/level-files.ts';
import type { GradeView } from '../../core/types/exercises.ts';
import type { Grade, PatternExercise } from '../../core/types/pattern-exercises.ts';
import { loadCore } from '../../labs/patterns/client.ts';

export const patternExercises = sorted(
  import.meta.glob<PatternExercise>('../../../levels/patterns/*.json', { eager: true, import: 'default' }),
);

export type PatternExercisesEngine = ExerciseClient<GradeView<Grade>>;

export async function loadEngine(): Promise<PatternExercisesEngine> {
  await loadCore();
  return new ExerciseClient(new PatternExercisesLab(patternExercises));
}

export const loadVerifier = loadEngine;
