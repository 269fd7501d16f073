// The page's client of the levels on crashes: the level files, their grading, and the lab they are played in.
import source from 'core:crash_exercises';
import initCrashLevels, { CrashLevelsLab, DeliveryLab } from 'bindings/crash_exercises.js';
import { ExerciseClient } from '../../core/exercise-client.ts';
import { compile } from '../../core/core.ts';
import type { CrashGrade, CrashLevel } from './crash-levels-view.ts';
import { DeliveryEngine } from '../../labs/delivery/delivery-client.ts';
import type { Cell } from '../../core/types/delivery.ts';
import { sorted } from '../../core/level-files.ts';

export const crashLevels = sorted(import.meta.glob<CrashLevel>('../../../levels/crash/*.json', { eager: true, import: 'default' }));

export type CrashLevelsEngine = ExerciseClient<CrashGrade>;

export async function loadEngine(): Promise<CrashLevelsEngine> {
  await compile(initCrashLevels, source);
  return new ExerciseClient(new CrashLevelsLab(crashLevels));
}

export const loadVerifier = loadEngine;

/** Needs {@link loadEngine} first. */
export const newLab = (): DeliveryEngine => new DeliveryEngine(DeliveryLab);

/** The link to the run that crashes just before its last step. Needs {@link loadEngine} first. */
export const lastCrashOf = (strategy: string): string | undefined =>
  (DeliveryLab.cells(strategy) as Cell[])
    .flatMap(({ turn, runs }) => (typeof turn === 'object' && 'crash_before' in turn ? runs.slice(0, 1) : []))
    .at(-1)?.link;
