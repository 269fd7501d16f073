// One step of a case, as parts.
import type { RunContext } from '../../context.ts';
import { type Guidance, guidedParts, type OperatedParts, type Operations } from '../../parts/guided-parts.ts';

export interface CaseStep extends Guidance {
  /** The run follows a case, so the screen has only what the case needs. */
  isStory?: boolean;
  /** The result has only our own words, with marked terms. */
  hasTermsInResult?: boolean;
  /** The takeaway would give an answer away. */
  hidesTakeaway?: boolean;
}

/** A case has one button or its own actions. The run's other moves are then in the reference. */
function asStory(parts: OperatedParts, { run, screen }: RunContext, { actions }: CaseStep): OperatedParts {
  // The first case's redrive restarts the cycle's count, but not the total.
  const counters = !run.anchor && screen.checkpoint === 'consume' ? 'shown' : 'optional';
  return {
    ...parts,
    story: { ...parts.story, kind: 'case' },
    picture: { ...parts.picture, counters },
    gates: { ...parts.gates, inputs: 'brief', isTerse: true },
    ...(!actions && { controls: { ...parts.controls, actions: [] }, reference: { ...parts.reference, moves: parts.controls.actions } }),
  };
}

export function stepParts(context: RunContext, operations: Operations, step: CaseStep): OperatedParts {
  const guided = guidedParts(context, operations, step);
  const { story, picture, gates, reference } = guided;
  const parts: OperatedParts = {
    ...guided,
    story: { ...story, hasTermsInResult: step.hasTermsInResult },
    // In the later cases, the fix is not what happened last.
    picture: context.run.anchor && picture.remarks === 'always' ? { ...picture, remarks: 'on-failure' } : picture,
    gates: { ...gates, inputs: 'guided' },
    reference: { ...reference, hasTakeaway: !step.hidesTakeaway },
  };
  return step.isStory ? asStory(parts, context, step) : parts;
}
