// The levels of the flows, named apart from those of the other labs.
import type { Grade } from '../../core/types/flow-exercises.ts';
import type { GradeView } from '../../core/types/exercises.ts';

export type { Level as FlowLevel } from '../../core/types/flow-exercises.ts';
export type FlowGrade = GradeView<Grade>;
