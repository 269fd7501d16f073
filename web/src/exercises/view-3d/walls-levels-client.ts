// The page's client of the levels on the three walls: the level files, their grading, and the lab they are played in.
import source from 'core:walls_exercises';
import initWallsLevels, { WallsLab, WallsLevelsLab } from 'bindings/walls_exercises.js';
import { ExerciseClient } from '../../core/exercise-client.ts';
import { compile } from '../../core/core.ts';
import { sorted } from '../../core/level-files.ts';
import { WallsEngine } from '../../labs/view-3d/walls-client.ts';
import type { WallsGrade, WallsLevel } from './walls-levels-view.ts';

export const wallsLevels = sorted(import.meta.glob<WallsLevel>('../../../levels/walls/*.json', { eager: true, import: 'default' }));

export type WallsLevelsEngine = ExerciseClient<WallsGrade>;

export async function loadEngine(): Promise<WallsLevelsEngine> {
  await compile(initWallsLevels, source);
  return new ExerciseClient(new WallsLevelsLab(wallsLevels));
}

export const loadVerifier = loadEngine;

/** Needs {@link loadEngine} first. */
export const newLab = (): WallsEngine => new WallsEngine(new WallsLab());
