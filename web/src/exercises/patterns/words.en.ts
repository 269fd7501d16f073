// The text of the messaging pattern exercises in English.
import type { Shape } from '../../ui/text/en.ts';
import { translated } from '../../ui/text/language.ts';

export const words = {
  reproduces: 'Reproduce the failure',
  keeps: 'Fix the design: no run fails',
  maxOffsetCommits: (limit: number) => `At most ${limit} offset commits`,
  maxStoredIds: (limit: string) => `At most ${limit} stored IDs after a year`,
};

export type PatternExercisesText = Shape<typeof words>;
export const patternExercisesTexts = translated<PatternExercisesText>(words);
