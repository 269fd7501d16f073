// What the flow lab is being used for.
import type { InterventionName, Parameter } from '../../core/types/flow.ts';
import type { Choice } from '../../ui/decision/table.ts';

/** What an exercise allows, each with its maximum. */
export interface Limits {
  settings: ReadonlyMap<Parameter, number>;
  deeds: ReadonlyMap<InterventionName, number>;
  /** When the exercise's one action runs, and the time that is shown first. */
  from: number;
  /** The exercise draws the run itself, and needs only the form. */
  hasOwnPicture?: boolean;
}

/** A comparison runs a scenario beside its variants. The other modes run one system. */
export type Mode = { kind: 'comparison' } | { kind: 'decision'; choice: Choice } | { kind: 'exercise'; limits: Limits };
