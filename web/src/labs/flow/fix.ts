// Finds a scenario's fix among the actions of its run.
import type { FlowView, InterventionView } from '../../core/types/flow.ts';

export const failingWorld = ({ compared }: FlowView): number => compared[0]?.[0] ?? 0;

/** The actions in the failing system. */
export const actionsOf = (view: FlowView): InterventionView[] => view.worlds[failingWorld(view)]?.turns ?? [];

/** A variant with a script of its own ignores the user's actions. */
export const takesActions = ({ compared, worlds }: FlowView, index = 0): boolean =>
  JSON.stringify(worlds[compared[index]?.[0] ?? 0]?.turns) === JSON.stringify(worlds[0]?.turns);

const fixIndex = (view: FlowView): number =>
  actionsOf(view).findLastIndex(({ deed, numbers }) => deed === view.mend?.[0] && String(numbers) === String(view.mend[1]));

/** When the fix was applied, if it was. */
export const fixedAt = (view: FlowView): number | undefined => actionsOf(view)[fixIndex(view)]?.at;

/** How many actions to undo to get the run before its fix. */
export const actionsSinceFix = (view: FlowView): number => actionsOf(view).length - fixIndex(view);
