// The controls that an exercise can allow. The lab shows only those; the core refuses the others when it grades.
import type { Control } from '../../../../core/types/exercises.ts';

export type LabControl = Control | 'hold';

export type Allows = (control: LabControl) => boolean;

export const allowsEverything: Allows = () => true;
