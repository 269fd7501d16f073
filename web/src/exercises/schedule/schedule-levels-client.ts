// The page's client of the levels on timers, clocks and workflows: the level files and their grading.
import source from 'core:schedule_exercises';
import initScheduleLevels, { ClocksLab, PayoutTimeoutLab, ScheduleLevelsLab, TimersLab, WorkflowLab } from 'bindings/schedule_exercises.js';
import { ClocksEngine } from '../../labs/clocks/clocks-client.ts';
import { ExerciseClient } from '../../core/exercise-client.ts';
import { compile } from '../../core/core.ts';
import { sorted } from '../../core/level-files.ts';
import type { ScreenView, TimersView } from '../../core/types/timers.ts';
import type { LevelLab, ScheduleGrade, ScheduleLevel } from './schedule-levels-view.ts';
import { TimersEngine } from '../../labs/timers/timers-client.ts';
import { WorkflowScenarios } from '../../labs/workflow/scenarios.ts';
import { WorkflowEngine } from '../../labs/workflow/workflow-client.ts';

export const scheduleLevels = sorted(import.meta.glob<ScheduleLevel>('../../../levels/schedule/*.json', { eager: true, import: 'default' }));

export class ScheduleLevelsEngine extends ExerciseClient<ScheduleGrade, ScheduleLevelsLab> {
  /** A session of a lab in which levels are played. */
  lab(name: LevelLab): ClocksEngine | TimersEngine | WorkflowScenarios {
    if (name === 'clocks') return new ClocksEngine(ClocksLab);
    return name === 'timers' ? new TimersEngine(TimersLab) : new WorkflowScenarios(new WorkflowEngine(WorkflowLab), PayoutTimeoutLab);
  }

  /** The view of an assembled claim before any action, which has its SQL. */
  claim(design: string): TimersView {
    return (ScheduleLevelsLab.claim(design, false) as ScreenView).view;
  }

  /** The end of a run in which an assembled claim fails; null for any other design. */
  claimFailure(design: string): ScreenView | null {
    return ScheduleLevelsLab.claim(design, true) as ScreenView | null;
  }

  /** The link to a variant of a level's lab, before anything was done. */
  start(name: string, variant: string): string {
    return this.core.start(name, variant) ?? '';
  }
}

export async function loadEngine(): Promise<ScheduleLevelsEngine> {
  await compile(initScheduleLevels, source);
  return new ScheduleLevelsEngine(new ScheduleLevelsLab(scheduleLevels));
}

export const loadVerifier = loadEngine;
