// What is open around a run, whichever view shows it, and how a new result changes that.
import type { Gate } from '../../../core/view.ts';
import type { ToolsText } from '../../../ui/text/tools.ts';

export type PanelName = keyof ToolsText['tabs']['names'];

export type DialogName = 'keys' | 'editor' | 'scenario';

export interface PanelState {
  readonly panel?: PanelName | undefined;
  /** The dialog that was opened last. It closes by itself. */
  readonly dialog?: DialogName | undefined;
  /** The gate that is pointed at, pressed or focused; `final` is any of the five that are checked again. */
  readonly pointed?: Gate | 'final' | undefined;
  readonly isExperimentOpen: boolean;
}

export const CLOSED: PanelState = { isExperimentOpen: false };

/** The note belongs to one hold. Any other panel stays open. */
export function afterResult(state: PanelState, opensNote: boolean): PanelState {
  const kept = state.panel === 'note' ? undefined : state.panel;
  return { ...state, pointed: undefined, panel: opensNote ? 'note' : kept };
}
