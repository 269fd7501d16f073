// The levels of the three walls, named apart from those of the other labs.
import type { GradeView } from '../../core/types/exercises.ts';
import type { Grade } from '../../core/types/walls-exercises.ts';

export type { Goal as WallsGoal, Kind as WallsKind, Level as WallsLevel } from '../../core/types/walls-exercises.ts';
export type WallsGrade = GradeView<Grade>;
