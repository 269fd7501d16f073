// What every part of the drill's page receives: the screen, the text, and what the learner can do.
import type { Action, FindingKind, GroupKey, Query, Screen } from '../../core/types/incident.ts';
import type { Text } from '../../ui/text/en.ts';
import type { Language } from '../../ui/text/language.ts';
import type { Autoplay } from './console/autoplay.ts';
import type { IncidentWords } from './words.en.ts';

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
  showsFullDebrief: boolean;
  /** In a quiz, the learner has not left the latest answer's verdict. */
  showsVerdict: boolean;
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
  showsFullDebrief: false,
  showsVerdict: false,
};

/** A full drill has about 300 messages, more ways to group them, and its task only on request. */
export const isFullDrill = ({ drill }: Screen): boolean => drill === 'payments-v2' || drill === 'payments' || drill === 'agent';

/** An agent's drill has transcripts in place of logs. */
export const hasTranscripts = ({ drill, brief }: Screen): boolean => drill === 'agent' || brief.can_resume;

/** The agent's calls carry no idempotency key, although its provider would keep one. */
export const keyHours = ({ brief }: Screen): number | null => (brief.can_resume ? null : brief.key_hours);

/** The learner has taken no step, and no time has passed. */
export const isUntouched = ({ timeline, elapsed }: Screen): boolean => timeline.length === 1 && elapsed === 0;

/** Work may have been cancelled or done by hand, and the learner has not checked. */
export const needsDatabase = ({ brief, has_database }: Screen): boolean => brief.may_be_unwanted && !has_database;

/** Support has posted a complaint, so the run cannot pass. */
export const hasKnownHarm = ({ channel }: Screen): boolean => channel.some(({ topic }) => topic.type === 'complaint');

export const hasTimedOut = ({ error }: Screen['groups'][number]): boolean => error.includes('Timeout');

/** The groups that a decision applies to. */
export const selectedGroups = ({ groups, selected_groups }: Screen): Screen['groups'] =>
  groups.filter(({ key }) => selected_groups.includes(key));

/** The group of {@link DrillContext.evidence}. */
export const openGroupOf = (evidence: Screen): Screen['groups'][number] | undefined => selectedGroups(evidence)[0];

/** The open group's card is on screen. */
export const showsCard = ({ isNarrow, view }: DrillContext): boolean => !isNarrow || view.pane === 'evidence';

/** Only the selected groups are undecided. */
export function isLastDecision(screen: Screen): boolean {
  const selected = selectedGroups(screen);
  return screen.groups.every((group) => group.undecided === 0 || selected.includes(group));
}

export type Redrive = Extract<Action, { type: 'redrive' }>;

/** The groups of the latest redrive that are still in the DLQ. */
export const redrivenGroups = ({ screen, lastRedrive }: DrillContext): Screen['groups'] =>
  screen.groups.filter(({ key }) => lastRedrive?.groups.includes(key));

export interface DrillContext {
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
  /** The dock is the site's story column. */
  hasColumn: boolean;
  isNarrow: boolean;
  /** In a host page or a SCORM package. */
  isEmbedded: boolean;
  selfStudy: boolean;
  /** The drill has a mark to earn, and the learner has no completion code for it, from any variant. */
  lacksMark: boolean;
  /** The drill has a mark to earn, and this run has a completion code. */
  hasEarnedMark: boolean;
  /** How many lanes of a narrow screen are not wholly in view. */
  hiddenLanes: { above: number; below: number };
  autoplay: Autoplay;
  language: Language;
  text: Text;
  words: IncidentWords;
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
