// The levels of the crash points, named apart from those of the other labs.
import type { Grade } from '../../core/types/crash-exercises.ts';
import type { GradeView } from '../../core/types/exercises.ts';

export type { Level as CrashLevel } from '../../core/types/crash-exercises.ts';
export type CrashGrade = GradeView<Grade>;
