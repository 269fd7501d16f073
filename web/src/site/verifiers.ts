// Loads what replays the completion codes of each exercise set.
import { type Verifier, verifierLoaders } from '../engine/verifiers.ts';
import type { ExerciseSet } from './structure.ts';

const verifiers = verifierLoaders(async () => new (await import('../labs/flow-levels/flow-levels-client.ts')).FlowJudge());

export const loadVerifier = (set: ExerciseSet): Promise<Verifier> => verifiers[set]();
