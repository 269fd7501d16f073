// The way through a later case. An attempt is the list of stages after the evidence.
import type { Case, Stage } from './cases.ts';

export type Stages = readonly Stage[];

export const stageOf = (stages: Stages): Stage => stages.at(-1) ?? 'evidence';

/** The stage whose link runs. A right redrive runs with the gates on. */
export const playedStage = ({ correct }: Case, stages: Stages): Stage =>
  stageOf(stages) === 'redrive' && correct === 'redrive' ? 'gated' : stageOf(stages);

/** Where the forward button leads; undefined at the question, and once the case is finished. */
export function nextStage({ correct, afterHold, links }: Case, stages: Stages): 'redrive' | 'gated' | 'recovered' | undefined {
  const stage = stageOf(stages);
  if (stage === 'hold' || stage === 'redrive') return stage === correct ? afterHold : 'gated';
  return stage === 'gated' && links.recovered ? 'recovered' : undefined;
}

export const isWrongChoice = ({ correct }: Case, stages: Stages): boolean => stages.length === 1 && stages[0] !== correct;
