// The levels of timers, clocks and workflows, named apart from those of the other labs.
import type { GradeView } from '../../engine/types/levels.ts';
import type { Grade } from '../../engine/types/schedule-levels.ts';

export type { EndName as End, Goal as ScheduleGoal, Lab as LevelLab, Level as ScheduleLevel } from '../../engine/types/schedule-levels.ts';
export type ScheduleGrade = GradeView<Grade>;
