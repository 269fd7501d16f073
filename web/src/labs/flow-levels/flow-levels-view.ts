// The levels of the flows, named apart from those of the other labs.
import type { Grade } from '../../engine/types/flow-levels.ts';
import type { GradeView } from '../../engine/types/levels.ts';

export type { Level as FlowLevel } from '../../engine/types/flow-levels.ts';
export type FlowGrade = GradeView<Grade>;
