// What only a narrow drill shows and remembers, and what it says about the latest action.
import type { Action } from '../../../core/types/drill.ts';
import type { Outcome } from '../announcement.ts';

export interface NarrowState {
  /** The learner has opened a group. Until then, and until they have the logs, none offers a decision. */
  hasOpenedGroup: boolean;
  /** Every group has a checkbox. */
  isSelecting: boolean;
  isFoldOpen: boolean;
  /** The latest action brought a post to the channel. */
  hasNewPost: boolean;
  /** The learner has not moved on since the latest result. */
  isResultNew: boolean;
}

export const initialNarrowState: NarrowState = {
  hasOpenedGroup: false,
  isSelecting: false,
  isFoldOpen: false,
  hasNewPost: false,
  isResultNew: false,
};

export interface NarrowView extends NarrowState {
  /** The result or a hint, to put beside the open group. */
  note: unknown;
  set(change: Partial<NarrowState>): void;
}

/** The open tab shows their result. */
const SELF_EVIDENT: Action['type'][] = ['read_logs', 'read_deploys', 'roll_back', 'undo_rollback', 'deploy_fix'];

export const needsWords = (outcome: Outcome): boolean =>
  outcome.type !== 'opened' && !(outcome.type === 'acted' && SELF_EVIDENT.includes(outcome.action.type));
