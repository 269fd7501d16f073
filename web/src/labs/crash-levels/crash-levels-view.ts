// The levels of the crash points, named apart from those of the other labs.
import type { Grade } from '../../engine/types/crash-levels.ts';
import type { GradeView } from '../../engine/types/levels.ts';

export type { Level as CrashLevel } from '../../engine/types/crash-levels.ts';
export type CrashGrade = GradeView<Grade>;
