// What every part of the console receives: what the learner is looking at, and what they can do.
import type { Action, FindingKind, GroupKey, Query, Screen } from '../../../core/types/incident.ts';
import type { DrillContext } from '../context.ts';
import type { Autoplay } from './autoplay.ts';

/** A narrow screen shows one pane at a time. */
export type Pane = 'groups' | 'evidence';

/** The sheets that open from a card. */
export type EvidenceName = 'message' | 'log' | 'rows' | 'database' | 'deploys';

/** The dialogs that decide nothing about a group. */
export type SheetName = EvidenceName | 'goals' | 'more';

export type DialogName = 'redrive' | 'send_rest' | 'hold' | 'archive' | 'redrive_all' | 'close';

/** What the learner is looking at, and has seen. None of it is part of the run. */
export interface ViewState {
  pane: Pane;
  /** The learner has left the brief. */
  hasStarted: boolean;
  hasOpenedGroup: boolean;
  /** Every lane has a checkbox. */
  isSelecting: boolean;
  isHintShown: boolean;
  /** The latest action brought a post to the channel. */
  hasNewPost: boolean;
  /** The learner has not moved on since the latest result. */
  isResultNew: boolean;
  /** How many messages were HELD when the learner last saw one that had failed again. */
  heldWhenRead: number;
}

export const INITIAL_VIEW: ViewState = {
  pane: 'groups',
  hasStarted: false,
  hasOpenedGroup: false,
  isSelecting: false,
  isHintShown: false,
  hasNewPost: false,
  isResultNew: true,
  heldWhenRead: 0,
};

/** Work may have been cancelled or done by hand, and the learner has not checked. */
export const needsDatabase = ({ brief, has_database }: Screen): boolean => brief.may_be_unwanted && !has_database;

/** Support has posted a complaint, so the run cannot pass. */
export const hasKnownHarm = ({ channel }: Screen): boolean => channel.some(({ topic }) => topic.type === 'complaint');

export const hasTimedOut = ({ error }: Screen['groups'][number]): boolean => error.includes('Timeout');

/** The groups that a decision applies to. */
export const selectedGroups = ({ groups, selected_groups }: Screen): Screen['groups'] =>
  groups.filter(({ key }) => selected_groups.includes(key));

/** The group of {@link ConsoleContext.evidence}. */
export const openGroupOf = (evidence: Screen): Screen['groups'][number] | undefined => selectedGroups(evidence)[0];

/** The open group's card is on screen. */
export const showsCard = ({ isNarrow, view }: ConsoleContext): boolean => !isNarrow || view.pane === 'evidence';

/** Only the selected groups are undecided. */
export function isLastDecision(screen: Screen): boolean {
  const selected = selectedGroups(screen);
  return screen.groups.every((group) => group.undecided === 0 || selected.includes(group));
}

export type Redrive = Extract<Action, { type: 'redrive' }>;

/** The groups of the latest redrive that are still in the DLQ. */
export const redrivenGroups = ({ screen, lastRedrive }: ConsoleContext): Screen['groups'] =>
  screen.groups.filter(({ key }) => lastRedrive?.groups.includes(key));

export interface ConsoleContext extends DrillContext {
  /** Its selection is what a decision applies to: the checked groups, or else the open one. */
  screen: Screen;
  /** The same, with only the open group selected. */
  evidence: Screen;
  /** Its one group is the open one, whose card is shown. */
  query: Query;
  checked: GroupKey[];
  /** With the size of a canary. Unknown after a reload. */
  lastRedrive: Redrive | undefined;
  view: ViewState;
  /** How many lanes of a narrow screen are not wholly in view. */
  hiddenLanes: { above: number; below: number };
  autoplay: Autoplay;
  /** With the lanes that are left of its group. */
  latestComplaint(): { harm: FindingKind; groups: GroupKey[] } | undefined;
  act(action: Action): void;
  look(change: Partial<Query>, checked?: GroupKey[]): void;
  /** Opens an address, as {@link resolveAddress} reads it. */
  open(address: string): void;
  /** Shows a pane. On a narrow screen, the focus moves to it. */
  goTo(pane: Pane): void;
  setView(change: Partial<ViewState>): void;
  toggleHint(): void;
  openDialog(name: DialogName | SheetName): void;
  /** Says why a control is unavailable. */
  explain(reason: string): void;
}
