// How far an exercise is: the design is locked until the failure is reproduced, and its checks are hidden until they are asked for.
export type ExercisePhase = 'reproduce' | 'fix' | 'checked';
