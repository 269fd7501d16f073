// The levels of the three walls, named apart from those of the other labs.
import type { GradeView } from '../../engine/types/levels.ts';
import type { Grade } from '../../engine/types/walls-levels.ts';

export type { Goal as WallsGoal, Kind as WallsKind, Level as WallsLevel } from '../../engine/types/walls-levels.ts';
export type WallsGrade = GradeView<Grade>;
