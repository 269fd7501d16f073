// What the core sends of `triage`. `cargo xtask types` writes this file from the Rust types.
import type { Gate } from './lifecycle.ts';

/** An SQS FIFO message group in which held messages precede messages to redrive. */
export type BlockedGroup = {
  /** The message group ID. */
  group: string;
  /** The numbers of the held messages that must leave the DLQ first. */
  held: Array<number>;
  /** The numbers of the messages behind them that can be redriven or await approval. */
  blocked: Array<number>;
};

/** An agent's tool call. */
export type CallView = { number: number; tool: string; arguments: string; outcome: string; error: string; flags: Array<string> };

/** Messages that may be copies of each other. */
export type CopySet = {
  /** The number and ID of its first messages. */
  messages: Array<[number, string | null]>;
  /** The number of its messages. */
  count: number;
  /** The ID under which the ledger has a possible copy. */
  redriven_as: string | null;
};

/** What the evidence says, the strongest objection first. */
export type DoubtKind = 'completed' | 'unresolved' | 'missing_row';

/** A reason to check a group's answer again. */
export type EvidenceDoubt = {
  /** The group's index. */
  group: number;
  kind: DoubtKind;
  /** The evidence file. */
  file: string;
  /** The column and its value. */
  evidence: string;
};

/** The earliest time at which the broker deletes a held message. */
export type FirstDeletion = {
  /** The message's number. */
  number: number;
  /** The time, in microseconds since the Unix epoch. */
  at: number;
  /** The seconds from the decision until then; negative if that time has passed. */
  seconds_left: number;
};

/** Why a record could not be read. */
export type Flaw = 'not_json' | 'ends_too_early' | 'not_an_object' | 'not_recognized' | 'not_of_the_wanted_format';

/** One gate's result for a message. */
export type GateView = {
  gate: Gate;
  /** Whether the gate passes; null if unknown. */
  passes: boolean | null;
  reason: string;
  /** The field or the author that the result is based on. */
  source: string | null;
};

/** The expanded group, and which of its messages are shown. */
export type GroupFilter = {
  group: number;
  /** Show only messages with this cause ID; null for all messages. */
  cause: string | null;
  /** The page number, from 0. */
  page: number;
  /** The number of the selected message; null for the first on the page. */
  message: number | null;
};

/** One page of a group's messages. */
export type GroupPage = {
  page: number;
  pages: number;
  /** Each message's number, ID and cause. */
  messages: Array<[number, string | null, TriageCause]>;
  selected: MessageView | null;
};

/** The value that a group's messages share at one path. */
export type GroupValue = {
  /** The path. */
  path: string;
  /** The value, if there is exactly one. */
  value: string | null;
  /** The evidence file that has no row for these messages. */
  no_row_in: string | null;
  /** Whether these messages each have evidence rows that disagree at this path. */
  is_conflict: boolean;
  /** Whether the path is an evidence file's outcome column, so that even an empty value must be shown. */
  is_outcome: boolean;
};

/** How well an evidence file matches the export. */
export type JoinSummary = {
  /** The first segment of the file's paths: its name without the extension. */
  name: string;
  /** The file name. */
  file: string;
  /** The path of each column other than the ID column. */
  paths: Array<string>;
  /** The column that says how each operation ended, or the file's `has_row` path. It always splits the groups. */
  outcome_path: string;
  /** The number of rows below the header. */
  rows: number;
  /** How many rows name an exported message. */
  matched_rows: number;
  /** How many messages have a row. */
  matched_messages: number;
  /** How many messages have no row. */
  unmatched_messages: number;
  /** How many messages are held because their rows disagree. */
  conflicts: number;
};

/** How many entries of a ledger name an operation in an export. */
export type LedgerMatches = {
  /** The number of entries: one per CSV entry line, or one per operation in a ledger from `redrive.py`. */
  entries: number;
  /** How many entries have an operation ID that is in the export. */
  matched: number;
};

/** A field that would match an evidence file if it were the operation ID. */
export type MatchingField = {
  file: string;
  path: string;
  /** Whether it is named as a key. Another field may get a new value in each publish. */
  is_key: boolean;
};

/** Messages with the same values at the grouping paths. */
export type MessageGroup = {
  /** One value per path; empty for the group of all remaining messages. */
  values: Array<GroupValue>;
  /** The `where` that selects exactly these messages, if there is one. */
  selector: Selector | null;
  /** The number of messages in the group. */
  count: number;
  /** How many of them can be redriven. */
  redrive: number;
  /** How many of them lack only the approval. */
  ready: number;
  /** The lowest known age, in seconds. */
  min_age_seconds: number | null;
  /** The highest known age, in seconds. */
  max_age_seconds: number | null;
  /** The row index of the group's first message. */
  sample: number;
  /** The results: redrives, then messages that await approval, then the most common holds. */
  outcomes: Array<TriageOutcome>;
  /** Whether the cause is stated to be fixed, if that is the same for every message. */
  fixed: boolean | null;
  /** The stated side effect, if it is the same for every message. */
  effect: StatedEffect | null;
};

/** One message with its evidence. */
export type MessageView = {
  number: number;
  file: string;
  line: number;
  /** The selector that matches this message in a rule; null if it has neither a message ID nor an operation ID. */
  selector: { [key in string]: string } | null;
  gates: Array<GateView>;
  /** Its outcome in each evidence file. */
  outcomes: Array<GroupValue>;
  operation_id: string | null;
  sha256: string | null;
  age_seconds: number | null;
  error: string;
  /** The message's origin and attempt counts, each with a label. */
  facts: Array<[string, string]>;
  warnings: Array<string>;
  body: string | null;
  /** The body decoded from base64, if that gives text. */
  decoded: string | null;
  /** Why the exact body cannot be downloaded; null if it can. */
  no_body: string | null;
  command: string | null;
  /** Why there is no redrive command; null if there is one. */
  no_command: string | null;
};

/** A question whose answer can change a result. */
export type OpenQuestion = {
  /** The question. */
  question: Question;
  /** The term that answers it. */
  term: string;
  /** How many messages wait for the answer. */
  count: number;
};

/** The location of a record in the export. */
export type Place = {
  /** The record's number, from 1. Unreadable records are counted too. */
  number: number;
  /** The start offset in UTF-8 bytes, not counting a byte order mark. */
  offset: number;
  /** Its length in UTF-8 bytes. */
  length: number;
  /** The line on which it begins, from 1. */
  line: number;
};

/** A fact that the user must supply. */
export type Question =
  | 'dead'
  | 'approval'
  | 'fix'
  | 'schema'
  | 'effect'
  | 'unmatched'
  | 'creation'
  | 'time_to_live'
  | 'expiration'
  | 'operation'
  | 'independence'
  | 'encoding'
  | 'original'
  | 'redrives'
  | 'redrive_budget';

/** A rule of the terms file. */
export type RuleView = { selector: Selector; label: string; statements: Array<[string, string]> };

/** A rule's `where`. Every path must match: a list matches any of its values, and `null` a missing or empty field. */
export type Selector = { [path: string]: string | null | (string | null)[] };

/** Whether an earlier attempt had its side effect. */
export type StatedEffect = 'none' | 'happened' | 'unknown';

/** A change to one term. */
export type TermEdit = {
  term: string;
  /** The term's new value. An empty value removes the term. */
  value: string;
  /** The selector of the rule to change; null to change the term for all messages. */
  selector: Selector | null;
};

/** The category of a message's result. If several holds are final, the first in this order is reported. */
export type TriageCause =
  | 'redrive'
  | 'awaiting_approval'
  | 'already_redriven'
  | 'effect_happened'
  | 'conflict'
  | 'duplicate'
  | 'expired'
  | 'unsupported_schema'
  | 'not_fixed'
  | 'effect_unknown'
  | 'other'
  | 'unanswered';

/** One gate's result for one message. */
export type TriageGate = {
  gate: Gate;
  /** Whether the gate's condition is met, even if an earlier gate holds the message; null if unknown. */
  passes: boolean | null;
  /** The reason for the result, as a code. Later versions add reasons. */
  reason: string;
  /** The reason for the result, as a sentence. */
  explanation: string;
};

/** The decision on one message. */
export type TriageMessage = {
  file: string;
  place: Place;
  /** A system's ID, such as `sqs`. Later versions add systems. */
  system: string;
  operation_id: string | null;
  sha256: string | null;
  /** A hold code, such as `approval_required`; null if the message can be redriven. */
  hold: string | null;
  /** The specific reason for the hold; null if the message can be redriven. Later versions add reasons. */
  reason: string | null;
  /** The message's outcome in the overview, such as `duplicate`. Later versions add causes. */
  cause: string;
  /** Whether it has that cause only if it is a copy of another message. It may be a separate operation, so do not discard it. */
  may_be_copy: boolean;
  /** The index of the message's group in the overview. */
  group: number;
  warnings: Array<string>;
};

/** A likely mistake in the options that does not stop the analysis. */
export type TriageNotice = {
  /** The kind of notice, such as `unknown_path`, `unmatched_rule` or `unconfirmed_file`. */
  code: string;
  /** The path, the rule's `where`, the file name or the messages' numbers. */
  subject: string;
};

/** A result, and how many messages have it. */
export type TriageOutcome = {
  /** The category. */
  cause: TriageCause;
  /** The gate that holds the messages. */
  gate: Gate | null;
  /** Why that gate holds them. */
  reason: string | null;
  /** The number of messages. */
  count: number;
};

/** The summary of all messages, regardless of the selection. */
export type TriageOverview = {
  /** The number of readable messages. */
  total: number;
  /** How many messages can be redriven. */
  redrive: number;
  /** How many messages lack only the approval. */
  ready: number;
  /** The paths that define the groups. */
  by: Array<string>;
  /** The groups, the largest first. If there are too many, the last has all remaining messages. */
  groups: Array<MessageGroup>;
  /** The results: redrives, then messages that await approval, then the most common holds. */
  outcomes: Array<TriageOutcome>;
  /** Every question that can still change a result, in gate order with approval last. */
  questions: Array<OpenQuestion>;
  /** The chosen path of the operation ID. */
  operation_path: string | null;
  /** The most likely operation ID path, among those whose value survives a redrive. */
  likely_operation_path: string | null;
  /** The candidate paths with their message counts, the most common first. */
  operation_paths: Array<[string, number]>;
  /** The declared schemas with their message counts, the most common first. */
  schemas: Array<[string, number]>;
  /** The source queues with their message counts, the most common first. */
  queues: Array<[string, number]>;
  /** Suggested paths for `by`. */
  paths: Array<string>;
  /** How well each evidence file matches the export. */
  joins: Array<JoinSummary>;
  /** How many messages each rule selects. */
  rule_matches: Array<number>;
  /** Likely mistakes in the options. */
  notices: Array<TriageNotice>;
  /** Each reason why the Body gate passed, with its count, among the messages that can be redriven or await approval. */
  body_bases: Array<[string, number]>;
  /** When the broker deletes the first held message, if that is known. */
  first_deletion?: FirstDeletion;
  /** The FIFO message groups that held messages block, if there are any. */
  blocked_groups?: Array<BlockedGroup>;
};

/** The decisions, without bodies or evidence. */
export type TriageResult = {
  messages: Array<TriageMessage>;
  unreadable: Array<UnreadableRecord>;
  ledger: LedgerMatches | null;
  has_holds: boolean;
};

/** The result of one action on the triage page. */
export type TriageScreen = {
  overview: TriageOverview;
  /** Whether the suggested operation ID is named as a key. Another field may get a new value in each publish. */
  suggests_key: boolean;
  systems: Array<string>;
  /** The terms that are set. Lists are separated by commas. */
  terms: { [key in string]: string };
  rules: Array<RuleView>;
  /** The label of each cause in the overview. */
  causes: { [key in string]: string };
  /** The sentence for each reason in the overview. */
  reasons: { [key in string]: string };
  /** The hold code of the selected or first message, or `redrive`. */
  answer: string;
  ledger: string | null;
  /** The sentence for each notice in the overview, followed by the alerts about held messages. */
  notices: Array<string>;
  /** For the evidence files that match no message, the fields whose values they have. */
  matching_fields: Array<MatchingField>;
  /** How the messages within each group differ. In a large export, null for a group that is not expanded. */
  differences: Array<Array<string> | null>;
  /** The groups whose answer about the side effect is at odds with the evidence. */
  doubts: Array<EvidenceDoubt>;
  copies: Array<CopySet>;
  copy_set_count: number;
  /** For each kind of warning: its sentence, the field of its first occurrence, and the number of occurrences. */
  warnings: Array<[string, string, number]>;
  /** The file, line and problem of the first unreadable records. */
  unreadable: Array<[string, number, string]>;
  unreadable_count: number;
  calls: Array<CallView>;
  call_count: number;
  expanded: GroupPage | null;
};

/** A record that is not a readable message. */
export type UnreadableRecord = { file: string; place: Place; flaw: Flaw };
