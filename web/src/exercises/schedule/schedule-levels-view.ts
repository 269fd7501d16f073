// The levels of timers, clocks and workflows, named apart from those of the other labs.
import type { GradeView } from '../../core/types/exercises.ts';
import type { Grade } from '../../core/types/schedule-exercises.ts';

export type { EndName as End, Goal as ScheduleGoal, Lab as LevelLab, Level as ScheduleLevel } from '../../core/types/schedule-exercises.ts';
export type ScheduleGrade = GradeView<Grade>;
