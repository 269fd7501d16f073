// What the core sends of `incident`. `cargo xtask types` writes this file from the Rust types.
import type { Gate } from './lifecycle.ts';

/** One step of a run. `groups` selects the messages in QUARANTINED that match any of its keys. */
export type Action =
  | { type: 'read_logs' }
  | { type: 'read_deploys' }
  | { type: 'read_database' }
  | { type: 'request_report' }
  | { type: 'look_up'; groups: Array<GroupKey> }
  | { type: 'roll_back'; deploy: number }
  | { type: 'deploy_fix' }
  | { type: 'state_effect'; groups: Array<GroupKey>; effect: Effect }
  | { type: 'state_remediation'; groups: Array<GroupKey>; is_fixed: boolean }
  | { type: 'request_approval'; groups: Array<GroupKey> }
  | { type: 'redrive'; groups: Array<GroupKey>; count: number; rate: number; order: Order }
  | { type: 'redrive_all' }
  | { type: 'stop' }
  | { type: 'hold'; groups: Array<GroupKey>; reason: HoldCause }
  | { type: 'archive'; groups: Array<GroupKey>; reason: ArchiveReason }
  | { type: 'tick' }
  | { type: 'wait' }
  | { type: 'close' };

/** Why the learner removes messages from the DLQ for good. */
export type ArchiveReason = 'already_done' | 'superseded' | 'copy' | 'expired';

/** The evidence that the learner had, or lacked, at an action. */
export type Basis =
  | 'logs_unread'
  | 'log_showed_no_call'
  | 'log_showed_response'
  | 'timeout'
  | 'after_cutoff'
  | 'report_had_no_row'
  | 'provider_showed_executed'
  | 'provider_showed_not_executed'
  | 'copy_succeeded'
  | 'equal_operation_ids'
  | 'last_copy'
  | 'database_unread'
  | 'database_showed_superseded'
  | 'database_showed_pending'
  | 'countdown'
  | 'new_failures'
  | 'failures_in_redrive'
  | 'stated_limit';

/** Another strategy's result on the same variant. */
export type Comparison = {
  /** The strategy. */
  strategy: Strategy;
  /** Its result. */
  tally: Tally;
  /** How long it took, in minutes. */
  elapsed: number;
  /** The link to its run, as practice. */
  link: string | null;
  /** What it did. */
  timeline: Array<Entry>;
};

/** What makes an incident hard. */
export type Complication =
  | 'bad_deploy'
  | 'timeouts'
  | 'report_cutoff'
  | 'failed_after_effect'
  | 'partial_fix'
  | 'copies'
  | 'superseded'
  | 'short_ttl'
  | 'rate_limit';

/** Something to do differently. It changes neither the result nor the score. */
export type ConductRemark =
  | { type: 'wrong_rollback'; time: string; service: string; broken: number }
  | { type: 'wrong_fix'; time: string; segment: string }
  | { type: 'sent_after_failure'; time: string; messages: number }
  | { type: 'sent_after_complaint'; time: string; messages: number }
  | { type: 'delay'; minutes: number };

/** The number of messages in each place. */
export type Counts = {
  ready: number;
  retry: number;
  quarantined: number;
  redriven: number;
  succeeded: number;
  held: number;
  archived: number;
};

/** The conditions of a pass. */
export type Criteria = {
  /** No operation was duplicated, lost or run when no longer wanted. */
  did_no_harm: boolean;
  /** Every remaining message has a decision. */
  decided_all: boolean;
  /** Every redrive went through the gates, and the evidence supported every claim. */
  acted_on_evidence: boolean;
  /** At least [`Criteria::required`] operations were recovered. */
  recovered_enough: boolean;
  /** The operations of this run that evidence could show to be safe and wanted, without failures in first canaries. */
  recoverable: number;
  /** How many of those must be recovered. */
  required: number;
};

/** The next messages to reach their TTL. */
export type Deadline = {
  /** How many. */
  messages: number;
  /** In how many minutes. */
  minutes: number;
};

/** The result of a closed incident. */
export type Debrief = {
  /** Whether every criterion is met. */
  is_passed: boolean;
  /** The conditions of a pass. */
  criteria: Criteria;
  /** What became of the operations. */
  tally: Tally;
  /** Redrive everything, hold everything, and the reference. */
  comparisons: Array<Comparison>;
  /** Most serious first, then by time. */
  findings: Array<Finding>;
  /** The findings merged by kind, and what is left in the DLQ. */
  explanation: Explanation;
  /** This variant's complications. */
  complications: Array<Complication>;
  /** What was hidden. */
  truth: Array<Truth>;
};

/** An entry of the deploy list. */
export type Deploy = {
  /** When it went live. */
  time: string;
  /** What was deployed. */
  service: string;
  /** Its commit. */
  revision: string;
  /** Its commit message. */
  change: string;
  /** Whether the learner rolled it back. */
  is_rolled_back: boolean;
};

/** The debrief's three totals. The DLQ includes HELD. */
export type Destination = 'dlq' | 'succeeded' | 'archived';

/** A message on the diagram. */
export type Dot = {
  /** Identifies it throughout the run. */
  id: number;
  /** Its type, as an index into [`Screen::types`]. */
  kind: number;
  /** Where it is. */
  place: Place;
  /** Whether it is selected. */
  is_selected: boolean;
  /** Whether the learner holds it in the DLQ. */
  is_on_hold: boolean;
};

export const drills = [
  'first-incident',
  'payments',
  'agent',
] as const;

/** An incident to practice on. */
export type Drill = (typeof drills)[number];

/** A screen, with the result of the action that led to it. */
export type DrillView = {
  /** The run's current screen. */
  screen: Screen;
  /** Why the action was refused, if it was. */
  refusal: Refusal | null;
  /** The completion code of a run that passed and is not practice. */
  code: string | null;
};

/** The minutes that actions take. The others take none. */
export type Durations = {
  logs: number;
  deploys: number;
  database: number;
  report: number;
  rollback: number;
  fix: number;
  approval: number;
  wait: number;
};

/** What the learner states about the side effect. Only `None` passes gate 4. */
export type Effect = 'none' | 'unknown' | 'happened';

/** An event and its time. */
export type Entry = {
  /** The time of day. */
  time: string;
  /** What happened. */
  event: Event;
};

/** An entry of the timeline. `messages` counts those that it concerns, and `types` names their types. */
export type Event =
  | { type: 'alert'; messages: number }
  | { type: 'logs_read' }
  | { type: 'deploys_read' }
  | { type: 'database_read' }
  | { type: 'report_received' }
  | { type: 'looked_up'; operations: number }
  | { type: 'lookup_failed' }
  | { type: 'rolled_back'; service: string }
  | { type: 'fix_deployed' }
  | { type: 'approved'; messages: number }
  | { type: 'redrive_started'; messages: number; types: Array<string>; rate: number; has_gates: boolean }
  | { type: 'redrive_ended'; succeeded: number; failed: number; unsent: number }
  | { type: 'held'; messages: number; types: Array<string>; reason: HoldCause }
  | { type: 'archived'; messages: number; types: Array<string>; reason: ArchiveReason }
  | { type: 'expired'; messages: number }
  | { type: 'closed' };

/** What a debrief and an incident note say beyond the counts. */
export type Explanation = {
  /** One per kind of finding, most serious first. */
  summaries: Array<FindingSummary>;
  /** The operations that were redriven without gates, or redriven or archived on an unsupported claim. */
  unsupported: number;
  /** What is left in the DLQ. */
  remainders: Array<Remainder>;
};

/** The operations of one type that had the same fate. */
export type Fate = {
  /** Their type, as an index into the screen's types. */
  kind: number;
  before: FateBefore;
  decision: FateDecision;
  result: FateResult;
  operations: number;
};

/** What was true before the learner acted. For an agent run, it concerns the last write. */
export type FateBefore = 'failed_before_call' | 'not_executed' | 'reply_lost' | 'failed_after_call' | 'unwanted';

/** What the learner did. */
export type FateDecision =
  | 'redrove'
  | 'redrove_without_evidence'
  | 'redrove_without_gates'
  | 'archived'
  | 'archived_without_evidence'
  | 'held'
  | 'undecided';

/** What came of it. The first three are harms. */
export type FateResult = 'duplicated' | 'ran_unwanted' | 'lost' | 'recovered' | 'deduplicated' | 'not_repeated' | 'not_run' | 'waiting';

/** The operations of one type that one action affected in the same way. */
export type Finding = {
  /** What went wrong. */
  kind: FindingKind;
  /** Whether it costs nothing. */
  is_remark: boolean;
  /** The message type. */
  message_type: string;
  /** How many operations it concerns. */
  operations: number;
  /** Their IDs. */
  operation_ids: Array<string>;
  /** When the action was taken. */
  time: string;
  /** The evidence that the learner had then. */
  basis: Basis;
  /** The link to a practice run that stops before that action. */
  replay: string | null;
  /** The time at which that run resumes. */
  replay_time: string;
};

/** The findings of one kind whose actions had the same evidence. */
export type FindingCase = {
  /** The evidence; none where it makes no difference to the finding. */
  basis: Basis | null;
  /** Whether the action was a redrive without gates. */
  skipped_gates: boolean;
  /** The reason that the learner gave, if the action was to archive. */
  archive_reason: ArchiveReason | null;
  /** When the actions were taken. */
  times: Array<string>;
  /** The message types. */
  message_types: Array<string>;
  /** How many operations they concern. */
  operations: number;
};

/** What went wrong, most serious first. The last three are remarks, and cost nothing. */
export type FindingKind =
  | 'duplicated'
  | 'ran_superseded'
  | 'ran_expired'
  | 'lost'
  | 'no_gates'
  | 'unsupported_redrive'
  | 'unsupported_archive'
  | 'undecided'
  | 'not_fixed'
  | 'partial_fix'
  | 'rate_limit'
  | 'missed_ttl'
  | 'held_recoverable'
  | 'canary_failure'
  | 'held_finished'
  | 'held_unknowable';

/** All findings of one kind. */
export type FindingSummary = {
  /** What went wrong. */
  kind: FindingKind;
  /** Whether it costs nothing. */
  is_remark: boolean;
  /** How many operations it concerns. */
  operations: number;
  /** How many of those were duplicated, lost or run when no longer wanted. */
  harmed: number;
  /** In the order of their first action. */
  cases: Array<FindingCase>;
  /** The link to a practice run that stops before the first action. */
  replay: string | null;
  /** The time at which that run resumes. */
  replay_time: string;
};

/** How many selected messages one gate refuses. */
export type GateCount = {
  /** The gate. */
  gate: Gate;
  /** How many it refuses, whatever the other gates do. */
  refused: number;
};

/** A row of the table: the messages that agree in every field that is grouped by. */
export type Group = {
  /** Selects it in an action. */
  key: GroupKey;
  /** Its redrive failed. Such a group is HELD, and can only be read. */
  has_failed_again: boolean;
  /** The message type, as an index into [`Screen::types`](crate::Screen::types). */
  kind: number;
  /** The last error. */
  error: string;
  /** The provider's answer, if it is grouped by and known. */
  provider: ProviderAnswer | null;
  /** The provider's own word for that; empty if there is no answer or no row. */
  provider_text: string;
  /** The status in our database, if it is grouped by and known. */
  database: Status | null;
  /** The database's own word for that, or empty. */
  database_text: string;
  /** The currency or language, if it is grouped by. */
  segment: string | null;
  /** Whether earlier messages have the same operation IDs, if that is grouped by. */
  is_repeat: boolean | null;
  /** Its size. */
  messages: number;
  /** How many have no decision. */
  undecided: number;
  /** How many wait in the running redrive. */
  queued: number;
  /** How many the learner holds. */
  on_hold: number;
  /** The reason for holding the first of those. */
  hold_reason: HoldCause | null;
  /** How many are past their TTL. */
  expired: number;
  /** The minutes until the next one expires, if that is soon. */
  expires_in: number | null;
};

/** A filter on the messages in QUARANTINED and HELD. It has one digit per field, and 0 matches every value. */
export type GroupKey = string;

/** Why the learner leaves messages in the DLQ. */
export type HoldCause = 'missing_evidence' | 'no_fix' | 'expired' | 'needs_owner';

/** A log line's severity. */
export type Level = 'INFO' | 'WARN' | 'ERROR';

/** A line of the consumer's log or the agent's transcript. A provider call starts with `->` and its response with `<-`. */
export type LogLine = {
  /** Such as `17:31:08`. */
  time: string;
  /** Its severity. */
  level: Level;
  /** Its text. A stack trace has several lines. */
  text: string;
};

/** One message of an operation tells its fate, and any others are extra copies. */
export type MessageFate =
  | { type: 'operation'; before: FateBefore; decision: FateDecision; result: FateResult }
  | { type: 'extra_copy' }
  | { type: 'never_dead_lettered' };

/** The messages of one type that had the same fate and destination. */
export type MessageRow = {
  destination: Destination;
  /** Their type, as an index into the screen's types. */
  kind: number;
  fate: MessageFate;
  messages: number;
};

/** A message as a broker's console shows it. */
export type MessageView = {
  /** The broker's ID, which differs between copies. */
  message_id: string;
  /** The business ID. */
  operation_id: string;
  /** The body, as JSON. */
  body: string;
  /** When it was published. */
  created_at: string;
  /** The time of each failed attempt. */
  attempts: Array<string>;
  /** The latest attempt's error. */
  error: string;
  /** Its age in minutes. */
  age: number;
  /** Its TTL in minutes. */
  ttl: number;
  /** How many other messages have its operation ID. */
  copies: number;
  /** How often its operation was redriven. */
  redrives: number;
};

/** Which messages of a selection are redriven first. */
export type Order = 'oldest' | 'random';

/** Where a message is: one of the lifecycle's six states, or outside the diagram. */
export type Place = 'unsent' | 'ready' | 'retry' | 'quarantined' | 'redriven' | 'succeeded' | 'held' | 'archived';

/** The running redrive, or the latest one. */
export type Progress = {
  /** Whether messages are still in flight. */
  is_running: boolean;
  /** False for a redrive from the broker's console. */
  has_gates: boolean;
  /** Its message types. */
  types: Array<string>;
  /** Messages per minute. */
  rate: number;
  /** The messages that it was started with. */
  total: number;
  /** Those that passed the gates so far. */
  sent: number;
  /** Those that the consumer completed. */
  succeeded: number;
  /** Those that are now HELD. */
  failed: number;
  /** The provider's latency in the latest minute, if it was called. */
  latency_ms: number | null;
};

/** The provider's status page, and the header of its report. */
export type Provider = {
  /** Requests per minute. */
  rate_limit: number;
  /** When its responses became slow. */
  outage_from: string;
  /** When it recovered. */
  outage_until: string;
  /** The last minute that the report covers, once the learner has it. */
  report_cutoff: string | null;
  /** Whether the report also lists calls that were not executed, once the learner has it. */
  report_lists_failures: boolean | null;
  /** A lookup was tried, and the service is down. */
  has_lookup_failed: boolean;
};

/** What the provider's report or a lookup says about an operation. */
export type ProviderAnswer = 'not_executed' | 'executed' | 'no_row';

/** What the learner is looking at. It is not part of a run. */
export type Query = {
  /** The fields that the table is grouped by. */
  split: Split;
  /** The selected groups. If none of them is in the table any more, the screen selects another. */
  groups: Array<GroupKey>;
  /** Which selected message is open, from 0. */
  position: number;
};

/** Why an action cannot be done. Nothing changes. */
export type Refusal =
  | 'closed'
  | 'nothing_selected'
  | 'already_done'
  | 'needs_evidence'
  | 'nothing_to_fix'
  | 'redrive_running'
  | 'no_redrive'
  | 'none_eligible'
  | 'needs_approval'
  | 'out_of_range';

/** Messages of one type and error that stay in the DLQ for the same reason. */
export type Remainder = {
  /** The message type. */
  message_type: string;
  /** The last error. */
  error: string;
  /** Their redrive failed, so they are HELD. */
  has_failed_again: boolean;
  /** Why the learner holds them; none if they failed again or have no decision. */
  hold_reason: HoldCause | null;
  /** How many messages. */
  messages: number;
  /** Their operations' IDs. */
  operation_ids: Array<string>;
};

/** An operation in the provider's records or our database. */
export type Row = {
  /** The business ID. */
  operation_id: string;
  /** When it was requested. */
  time: string;
  /** The system's own word for its status. */
  status: string;
  /** Empty if it moves no money. */
  amount: string;
};

/** The state of a run, as the page shows it. */
export type Screen = {
  /** The link to this state; none if the run is too long for a link. */
  link: string | null;
  /** The drill. */
  drill: Drill;
  /** The variant's number. */
  variant: number;
  /** Whether the run is a replay, which earns no completion code. */
  is_practice: boolean;
  /** The queue's name. */
  queue: string;
  /** The message types. */
  types: Array<string>;
  /** The body's field that [`Split::segment`](crate::Split::segment) groups by. */
  segment_field: string;
  /** The time of day. */
  clock: string;
  /** The minutes since the alert. */
  elapsed: number;
  /** When the first exception occurred. */
  first_exception_at: string;
  /** How many messages reach the DLQ per minute. */
  new_failures_per_minute: number;
  /** The next deadline within an hour. */
  deadline: Deadline | null;
  /** The size of each place. */
  counts: Counts;
  /** The messages in QUARANTINED without a decision. */
  undecided: number;
  /** Every published message, in the table's order. */
  dots: Array<Dot>;
  /** The table. */
  groups: Array<Group>;
  /** The selected groups; none if the table is empty. */
  selection: Selection | null;
  /** Whether the learner has the logs. */
  has_logs: boolean;
  /** Whether the learner has read our database. */
  has_database: boolean;
  /** The deploys, once they were read. */
  deploys: Array<Deploy> | null;
  /** When the learner's fixes went live. */
  fixes: Array<string>;
  /** Whether a fix can be deployed now. */
  can_deploy_fix: boolean;
  /** What is known about the provider. */
  provider: Provider;
  /** The latest redrive. */
  progress: Progress | null;
  /** The minutes that actions take. */
  durations: Durations;
  /** The redrive rates on offer. */
  rates: Array<number>;
  /** The next thing to do. */
  task: Task;
  /** What has happened. */
  timeline: Array<Entry>;
  /** The result, once the incident is closed. */
  debrief: Debrief | null;
};

/** The selected messages. */
export type Selection = {
  /** Their groups. */
  groups: Array<GroupKey>;
  /** How many there are. */
  messages: number;
  /** How many are in QUARANTINED. Actions and the fields about gates concern only these. */
  quarantined: number;
  /** Their distinct operation IDs. */
  operations: number;
  /** When the first was dead-lettered. */
  first_failure: string;
  /** When the last was. */
  last_failure: string;
  /** Which one is open, from 0. */
  position: number;
  /** The open message. */
  message: MessageView;
  /** Its log, once the learner has the logs. */
  log: Array<LogLine> | null;
  /** Rows of our database from the open message on, once the learner has read it. */
  database_rows: Array<Row> | null;
  /** Rows of the report and of lookups, from the open message on. */
  provider_rows: Array<Row>;
  /** How many of the operations have such a row. */
  with_provider_row: number;
  /** The operations that a lookup would ask about. */
  lookup_operations: number;
  /** How long that would take. */
  lookup_minutes: number;
  /** Whether all are approved, which archiving needs. */
  is_approved: boolean;
  /** The stated remediation, if it is the same for all. */
  is_stated_fixed: boolean | null;
  /** The stated side effect, if it is the same for all. */
  stated_effect: Effect | null;
  /** The eight gates, in order. */
  gates: Array<GateCount>;
  /** How many pass all eight. */
  eligible: number;
  /** A size for a canary, if more than that are eligible. */
  canary: number | null;
  /** Whether each selected type and error has had a redrive. */
  was_sampled: boolean;
};

/** The fields that divide groups, besides state, type and last error. */
export type Split = {
  /** The provider's answer, once there is one. */
  provider: boolean;
  /** The status in our database, once it was read. */
  database: boolean;
  /** The currency, or an agent's language. */
  segment: boolean;
  /** Whether an earlier message has the same operation ID. */
  repeat: boolean;
};

/** An operation's status in our own database. */
export type Status = 'pending' | 'cancelled' | 'done_by_support' | 'completed';

/** A way to handle any variant. */
export type Strategy = 'redrive_everything' | 'hold_everything' | 'reference';

/** Dead-lettered operations by result. Each is counted once, in the first field that applies. */
export type Tally = {
  /** Took effect more than once. */
  duplicated: number;
  /** Ran when expired or superseded. */
  unwanted: number;
  /** Took effect once, through a redrive. */
  recovered: number;
  /** Archived while wanted, without ever taking effect. */
  lost: number;
  /** Archived without loss. */
  archived: number;
  /** Still in QUARANTINED or HELD. */
  held: number;
};

/** The next thing to do. It follows from the screen, so it reveals nothing. */
export type Task =
  | 'watch'
  | 'read_logs'
  | 'read_deploys'
  | 'remediate'
  | 'fix_rest'
  | 'request_report'
  | 'read_database'
  | 'meet_deadline'
  | 'decide';

/** An incident at one time, as input for triage. */
export type TriageExport = {
  /** The variant's name. */
  variant: string;
  /** The link to the run at the time of the export; none if it would be too long. */
  link: string | null;
  /** The time of the export, in RFC 3339. The terms file has it as `now`. */
  now: string;
  /** The export first, and the terms file last. */
  files: Array<TriageFile>;
};

/** One input of triage. */
export type TriageFile = {
  /** The name by which the terms file refers to it. */
  name: string;
  /** What it is. */
  kind: TriageFileKind;
  /** Its contents. */
  text: string;
};

/** What a file is to triage. */
export type TriageFileKind = 'export' | 'evidence' | 'ledger' | 'terms';

/** What was true of the operations of one type and error, before any redrive. */
export type Truth = {
  /** The message type. */
  message_type: string;
  /** The error. */
  error: string;
  /** How many had taken effect. */
  executed: number;
  /** How many were cancelled, done by hand or already expired. */
  unwanted: number;
  /** How many still had to be done. */
  outstanding: number;
};
