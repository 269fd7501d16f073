// What the core sends of `incident`. `cargo xtask types` writes this file from the Rust types.
import type { Gate } from './lifecycle.ts';

/** One action of a run. `groups` selects the messages in QUARANTINED that match any of its keys. */
export type Action =
  | { type: 'read_logs' }
  | { type: 'read_deploys' }
  | { type: 'read_database' }
  | { type: 'request_report' }
  | { type: 'look_up'; groups: Array<GroupKey> }
  | { type: 'roll_back'; deploy: number }
  | { type: 'undo_rollback'; deploy: number }
  | { type: 'deploy_fix' }
  | { type: 'fix_segment'; segment: number }
  | { type: 'redrive'; groups: Array<GroupKey>; claim: Claim; is_resumed: boolean; count: number; rate: number; order: Order }
  | { type: 'send_rest'; rate?: number }
  | { type: 'redrive_all' }
  | { type: 'stop' }
  | { type: 'hold'; groups: Array<GroupKey>; reason: HoldCause }
  | { type: 'archive'; groups: Array<GroupKey>; reasons: Array<ArchiveReason> }
  | { type: 'tick' }
  | { type: 'wait' }
  | { type: 'close' };

/** A step of advice. It applies to the rows that have the operations once the earlier steps are done. */
export type Advice =
  | 'stop_redrive'
  | 'read_logs'
  | 'fix_cause'
  | 'fix_second_bug'
  | 'query_database'
  | 'request_report'
  | 'look_up'
  | 'redrive'
  | 'resume'
  | 'repeat'
  | 'archive_done'
  | 'archive_superseded'
  | 'hold_expired'
  | 'hold_spent'
  | 'hold_unknown';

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
  | 'stated_limit'
  | 'other_account'
  | 'key_kept'
  | 'key_expired'
  | 'checkpoint_had_writes'
  | 'run_unfinished';

/** The briefing that the learner sees at the start of a drill. */
export type Brief = {
  /** The version of the drill's rules. */
  version: number;
  /** A pass requires stopping new failures within this many minutes of the alert. */
  stop_within: number | null;
  /** Work can have been cancelled, so a redrive without querying our database is a guess. */
  may_be_unwanted: boolean;
  /** How long the provider keeps each account's idempotency keys. "Safe to repeat" can be claimed only if this is set. */
  key_hours: number | null;
  /** The account that the report covers and that redrives use, if the logs name accounts. */
  account: string | null;
  /** Messages are agent runs, which a redrive restarts or resumes. The provider's answer concerns a run's last write. */
  can_resume: boolean;
  /** The rate to suggest. */
  default_rate: number;
};

/** When and how a group called the provider. */
export type Calls = {
  /** The time of the first call. */
  first: string;
  /** The time of the last. */
  last: string;
  /** The minutes since the first. */
  age: number;
  /** The account, if the logs name one. */
  account: string | null;
  /** Whether they carried an idempotency key. */
  has_key: boolean;
};

/** An attempt as its log shows it. */
export type CardAttempt = {
  /** Where it failed. */
  failure: Failure;
  /** Its error. */
  error: string;
  /** The last lines of its log, shortened. */
  lines: Array<string>;
  /** An agent run's planned writes; empty if the message is one call. */
  writes: Array<PlannedWrite>;
  /** The group's latest calls to the provider; none if it made none. */
  calls: Calls | null;
};

/** What the provider's report covers, and its rows for a group. */
export type CardReport = {
  /** The last minute that it covers. */
  cutoff: string;
  /** Otherwise it has rows only for executed calls. */
  lists_failures: boolean;
  /** The group's operations that have a row. */
  rows: Findings;
};

/** What the learner states at gate 4 in order to redrive. */
export type Claim = 'none' | 'safe_to_repeat';

/** The fact on a card that decides its question. */
export type Clue =
  | 'exception'
  | 'no_deploy'
  | 'no_call'
  | 'no_reply'
  | 'reply'
  | 'listed_done'
  | 'listed_not_done'
  | 'covered'
  | 'after_cutoff'
  | 'other_account'
  | 'key_kept'
  | 'key_expired'
  | 'checkpoint'
  | 'unwanted'
  | 'deadline'
  | 'second_error'
  | 'lookup';

/** Another strategy's result on the same variant. */
export type Comparison = {
  /** The strategy. */
  strategy: Strategy;
  /** Its result. */
  score: Score;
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
  | 'rate_limit'
  | 'no_bad_deploy'
  | 'fallback_account'
  | 'idempotency_keys'
  | 'expired_keys'
  | 'partial_runs';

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

export const drills = [
  'first-incident-v2',
  'missing-row',
  'expired-keys',
  'agent-v2',
  'payments-v2',
] as const;

export type CourseDrill = (typeof drills)[number];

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
  /** Whether every condition is met. */
  is_passed: boolean;
  /** The conditions of a pass in every version. */
  criteria: Criteria;
  /** Whether new failures were stopped, and within any stated limit; none in version 1, or if nothing was ever broken. */
  stopped_in_time: boolean | null;
  /** The link to a practice run at the alert. */
  replay: string | null;
  /** After a failure, the replay that can still be passed. */
  second_chance: SecondChance | null;
  /** Every cause of a failure, starting with the one behind the worst finding. */
  causes: Array<FailureCause>;
  /** After a pass, the mistakes that did not fail it: a little missed work, or a false claim that did no harm. */
  tolerated: Array<Mistake>;
  /** How the run went. */
  score: Score;
  /** The operations that were redriven without gates, or redriven or archived without evidence. */
  unsupported: number;
  /** Redrive everything, hold everything, and the reference. */
  comparisons: Array<Comparison>;
  /** Most serious first. */
  findings: Array<Finding>;
  /** What to do differently, also after a pass. */
  remarks: Array<Remark>;
  /** The currency or language whose bug a redrive has shown, if no fix has covered it. */
  unfixed_segment: string | null;
  /** The first operation with the most serious harm. */
  example: HarmExample | null;
  /** What is left in the DLQ. */
  remainders: Array<Remainder>;
  /** The archived operations that took effect, which our database has not recorded. */
  unrecorded: number;
  /** The wanted operations that expired without taking effect. */
  expired: number;
  /** This variant's complications. */
  complications: Array<Complication>;
  /** What was hidden. For agent runs, it concerns the last write. */
  truth: Array<Truth>;
  /** The operations by what came of them. */
  fates: Array<Fate>;
  /** The rows of the page's table, which add up to the screen's counts. */
  message_rows: Array<MessageRow>;
  /** The calls that the report does not cover, if there are any. */
  report_gap: ReportGap | null;
  /** Where the operations that are still waiting are. */
  shortfall: Shortfall;
};

export type Delay = {
  limit: TimeLimit;
  /** The minutes in which the learner only waited, up to the first mistake, the end, or the fix that came too late. */
  minutes_waited: number;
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

/** Consecutive messages on the diagram that look the same. */
export type Dots = {
  /** Each identifies a message throughout the run. */
  ids: Array<number>;
  /** Their type, as an index into [`Screen::types`]. */
  kind: number;
  /** Where they are. */
  place: Place;
  /** Whether they are selected. */
  is_selected: boolean;
  /** Whether the learner holds them in the DLQ. */
  is_on_hold: boolean;
  /** Whether they were duplicated, lost or run when no longer wanted. False until the incident is closed. */
  is_harmed: boolean;
};

/** An incident to practice on. */
export type DrillId =
  | 'first-incident'
  | 'payments'
  | 'agent'
  | 'first-incident-v2'
  | 'missing-row'
  | 'expired-keys'
  | 'agent-v2'
  | 'payments-v2';

/** A screen, with the result of the action that led to it. */
export type DrillView = {
  /** The run's current screen. */
  screen: Screen;
  /** The same run as questions and answers, while it is played so. */
  quiz: Quiz | null;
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

/** An event and its time. */
export type Entry = {
  /** The time of day. */
  time: string;
  /** What happened. */
  event: TimelineEvent;
};

/** A message that failed again in its redrive. */
export type FailedMessage = {
  /** Its operation ID. */
  operation_id: string;
  /** The currency in its body. */
  segment: string;
};

/** Where an attempt failed. */
export type Failure = 'before_call' | 'timeout' | 'after_call';

/** Something that the learner did, or left too long. */
export type FailureCause = { type: 'delay' } & Delay | Mistake;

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

/** Everything that went wrong in one way. A guess that did harm is listed only as the harm. */
export type Finding = {
  /** What went wrong. */
  kind: FindingKind;
  /** Whether it costs nothing. */
  is_remark: boolean;
  /** How many operations it concerns. */
  operations: number;
  /** In the order of their actions. */
  cases: Array<FindingCase>;
};

/** The operations that one action affected on the same evidence, and that needed the same response. */
export type FindingCase = {
  /** When the action was taken, or the TTL ran out. */
  time: string;
  /** The message types. */
  message_types: Array<string>;
  /** The operations' IDs. */
  operation_ids: Array<string>;
  /** What the learner stated, if the action was a redrive through the gates. */
  claim: Claim | null;
  /** Whether the action was a redrive without gates. */
  skipped_gates: boolean;
  /** The reason that the learner gave, if the action was to archive. */
  archive_reason: ArchiveReason | null;
  /** The evidence that the learner had. */
  basis: Basis;
  /** Whether this was a lucky guess: no operation was harmed, but the learner's evidence did not rule out harm. */
  is_guess: boolean;
  /** What to do instead from the replay's start, in order. */
  advice: Array<Advice>;
  /** The link to a practice run that stops before the action. */
  replay: string | null;
  /** The time at which that run resumes. */
  replay_time: string;
};

/** What went wrong, most serious first. `CanaryFailure` and later kinds are only remarks, with no penalty. */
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
  | 'held_unknowable'
  | 'wrong_label'
  | 'wrong_claim';

/** How many of a group's operations a source has answered for. */
export type Findings = {
  /** The provider executed these. */
  executed: number;
  /** It did not execute these. */
  not_executed: number;
};

/** How many selected messages one gate refuses. */
export type GateCount = {
  /** The gate. */
  gate: Gate;
  /** How many it refuses, whatever the other gates do. */
  refused: number;
};

/** How good an answer was. */
export type Grade = 'right' | 'costly' | 'harmful';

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
  /** Whether a lookup has answered for all of it. Otherwise the provider's answer is from the report. */
  is_looked_up: boolean;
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

/** What is known about one group. */
export type GroupCard = {
  /** The message type. */
  message_type: string;
  /** The group's size. */
  messages: number;
  /** The open message's latest attempt, once the learner has the logs. */
  attempt: CardAttempt | null;
  /** The provider's report, once the learner has it. */
  report: CardReport | null;
  /** What lookups have found, if there were any. */
  lookup: Findings | null;
};

/** A filter on the messages in QUARANTINED and HELD. It has one digit per field, and 0 matches every value. */
export type GroupKey = string;

/** Messages that stay in the DLQ for one reason. */
export type Handover = {
  /** Why. */
  reason: HandoverReason;
  /** How many. */
  messages: number;
};

/** Why a message stays in the DLQ. */
export type HandoverReason = 'failed_again' | 'expired' | 'unknown' | 'unsent' | 'finished';

/** One harmed operation, with the records that show the harm. */
export type HarmExample = {
  /** The kind of harm: one of the first four variants of [`FindingKind`]. */
  harm: FindingKind;
  /** The message type, or the agent's tool. */
  effect: string;
  /** The business ID. */
  operation_id: string;
  /** The customer's ID. */
  customer: string;
  /** With its currency; empty if no money moved. */
  amount: string;
  /** Its log before the redrive. */
  log: Array<LogLine>;
  /** The provider's records now: a row for each time that the effect happened. */
  provider_rows: Array<Row>;
  /** Its status in our database before the redrive. */
  database_status: string;
};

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

/** Rows of the table, and what it costs to look them up. */
export type LookupOffer = {
  /** The rows. */
  groups: Array<GroupKey>;
  /** The operations that a lookup would ask about, and its minutes; none if it is done, or the service is down. */
  lookup: [number, number] | null;
};

/** Why a run cannot pass after an answer. */
export type Loss = 'harm' | 'guess' | 'overdue' | 'expiry' | 'failed_again' | 'on_hold';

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

export type Mistake =
  | {
    type: 'decision';
    kind: FindingKind;
    /** Every operation that the action affected in this way. The evidence and the advice are those of the first. */
    found: FindingCase;
    /** Set if the action was a redrive. */
    redrive: SentRedrive | null;
    /** How many the whole run had like this: messages if they failed in a redrive, and otherwise operations. */
    in_whole_run: number;
  }
  | { type: 'wrong_rollback'; time: string; service: string };

/** An error with which new messages reach the DLQ. */
export type NewFailures = { error: string; per_minute: number };

/** Which messages of a selection are redriven first. */
export type Order = 'oldest' | 'random';

/** Where a message is: one of the lifecycle's six states, or outside the diagram. */
export type Place = 'unsent' | 'ready' | 'retry' | 'quarantined' | 'redriven' | 'succeeded' | 'held' | 'archived';

/** One write in an agent's plan. */
export type PlannedWrite = {
  /** The tool. */
  tool: string;
  /** How far it got. */
  state: WriteState;
};

/** A post in the incident channel. */
export type Post = {
  /** The time of day. */
  time: string;
  /** The post's topic, which also determines its author. */
  topic: Topic;
};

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

/** A run as a list of questions. */
export type Quiz = {
  /** The next question; none once the incident is closed. */
  question: QuizQuestion | null;
  /** The latest answer. */
  verdict: QuizVerdict | null;
  /** Where the dead letters are. */
  totals: QuizTotals;
  /** The minutes that the right answers take, once the run has passed. */
  best_minutes: number | null;
};

/** An answer to a [`QuizQuestion`](crate::QuizQuestion). */
export type QuizAnswer =
  | { type: 'start' }
  | { type: 'roll_back'; deploy: number }
  | { type: 'deploy_fix' }
  | { type: 'get_evidence' }
  | { type: 'redrive' }
  | { type: 'canary' }
  | { type: 'resume' }
  | { type: 'restart' }
  | { type: 'archive' }
  | { type: 'look_up' }
  | { type: 'hold' }
  | { type: 'redrive_part' }
  | { type: 'fix_first' }
  | { type: 'send_rest' };

/** One question. */
export type QuizQuestion = {
  /** What it is about. */
  subject: Subject;
  /** The rows of the table that it is about. */
  groups: Array<Group>;
  /** Every row without a decision, in the order in which they will be asked about. */
  piles: Array<GroupKey>;
  /** What is known about `groups`, or about the messages that a second bug has failed. */
  card: GroupCard;
  /** One of those messages. */
  failed_message: FailedMessage | null;
  /** The answers that can be given. */
  answers: Array<QuizAnswer>;
  /** How many of its messages repeat another's operation ID. */
  copies: number;
  /** How many messages a canary has. */
  canary: number;
  /** How long a lookup of the group would take. */
  lookup_minutes: number;
  /** After another wrong rollback, a fix would be too late to stop the new failures in time. */
  is_last_chance: boolean;
};

/** `succeeded`, `archived` and `in_dlq` add up to `dead_lettered`. */
export type QuizTotals = {
  /** Every message that reached the DLQ. */
  dead_lettered: number;
  /** Redriven and consumed. */
  succeeded: number;
  /** Removed for good. */
  archived: number;
  /** In QUARANTINED or HELD. */
  in_dlq: number;
  /** Those in the DLQ that no question is left for. */
  handover: Array<Handover>;
};

/** An answer and its result. Harm is counted in operations, and the rest in messages. */
export type QuizVerdict = {
  /** The question as it was asked. */
  question: QuizQuestion;
  /** The learner's answer. */
  answer: QuizAnswer;
  /** The answer that the evidence called for. */
  right_answer: QuizAnswer;
  /** How good the learner's was. */
  grade: Grade;
  /** Set if it closed the incident without a pass. */
  loss: Loss | null;
  /** What decided the question. */
  clue: Clue;
  /** How long it took. */
  minutes: number;
  /** Redriven and consumed, duplicates included. */
  succeeded: number;
  /** Those of them whose idempotency key the provider recognized. */
  deduplicated: number;
  /** Archived, lost work included. */
  archived: number;
  /** Those of them whose operation was redriven in another message. */
  copies: number;
  /** Failed again on a second bug, in this redrive or the one that it continues. */
  failed_again: number;
  /** How many the canary would have cost, or did cost; none if there was no such failure, or no canary on offer. */
  canary_cost: number | null;
  /** Reached their TTL while their group was being redriven. */
  expired: number;
  /** Took effect a second time. */
  duplicated: number;
  /** Archived without ever taking effect. */
  lost: number;
  /** Ran although no longer wanted. */
  unwanted: number;
  /** Healthy, and dead-lettered because of a wrong rollback. */
  broken: number;
  /** While the evidence arrives: the rows after our database, and before the report. */
  rows_before_report: Array<Group>;
  /** The `type` of each [`Action`](crate::Action) that it stands for. */
  actions: Array<string>;
};

/** The messages of the latest redrive that failed with an error. */
export type RedriveFailures = {
  /** The row to read. An error that the rate does not explain comes first. */
  group: GroupKey;
  /** How many timed out because they were above the provider's rate limit. */
  over_limit: number;
  /** How many failed with another error. */
  others: number;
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

/** Something to do differently. It changes neither the result nor the score. */
export type Remark =
  | { type: 'wrong_rollback'; time: string; service: string; broken: number }
  | { type: 'wrong_fix'; time: string; segment: string }
  | { type: 'sent_after_failure'; time: string; messages: number }
  | { type: 'sent_after_complaint'; time: string; messages: number }
  | { type: 'delay'; minutes: number };

/** The calls before the alert that the provider's report does not cover. In one variant, all have the same reason. */
export type ReportGap = {
  /** The last minute that the report covers, whether or not the learner requested it. */
  cutoff: string;
  /** Set if they went to an account that the report does not cover. Otherwise they came after its cutoff. */
  other_account: string | null;
  /** One for each operation. */
  calls: number;
  /** When the first failed. */
  first: string;
  /** When the last did. */
  last: string;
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

/** How a run went. Compare runs by the minutes to stop and the minutes waited, which delay never improves. */
export type Score = {
  /** The minutes from the alert to the close. */
  elapsed: number;
  /** The minutes from the alert until nothing was broken any more; none if something still is. */
  minutes_to_stop: number | null;
  /**
   * The mean minutes from the alert to recovery, for the recoverable operations of the backlog; none if none was recovered.
   * An operation that was not recovered counts as 12 hours, unless its failure was excused.
   */
  minutes_waited: number | null;
  /** The operations that were duplicated, lost or run when no longer wanted. */
  harmed: number;
  /** The unharmed operations that could have been recovered and were not, failures in canaries included. */
  still_waiting: number;
  /** The repeats that the provider recognized by their idempotency key. The tally leaves them out. */
  deduplicated: number;
  /** What became of the other operations. */
  tally: Tally;
};

/** A run as the learner sees it. */
export type Screen = {
  /** The link to this state; none if the run is too long for a link. */
  link: string | null;
  /** The drill. */
  drill: DrillId;
  /** Its rules. */
  brief: Brief;
  /** The variant's number. */
  variant: number;
  /** Whether the run is a replay, which earns no completion code. */
  is_practice: boolean;
  /** The queue's name. */
  queue: string;
  /** The message types. */
  types: Array<string>;
  /** The body's field that [`Split::segment`] groups by. */
  segment_field: string;
  /** The time of day. */
  clock: string;
  /** The minutes since the alert. */
  elapsed: number;
  /** When the first exception occurred; empty if there are only timeouts. */
  first_exception_at: string;
  /** That exception's text. */
  first_exception: string | null;
  /** How many messages reach the DLQ per minute. */
  new_failures_per_minute: number;
  /** The same for each error. */
  new_failures: Array<NewFailures>;
  /** The minutes from the alert until nothing was broken any more; none while something is. */
  stopped_after: number | null;
  /** The next deadline within an hour. */
  deadline: Deadline | null;
  /** The size of each place. */
  counts: Counts;
  /** The messages in QUARANTINED without a decision. */
  undecided: number;
  /** Every published message, in the table's order. */
  dots: Array<Dots>;
  /** The IDs of the messages in HELD that a final gate refused. The others there failed again. */
  refused: Array<number>;
  /** The table. */
  groups: Array<Group>;
  /** The selected groups; none if the table is empty. Its gates assume the statements and the approval of a redrive. */
  selection: Selection | null;
  /** What is known about them. */
  card: GroupCard | null;
  /** The rows of the table that its keys cover. The key of messages that arrived after a lookup also covers those that it answered. */
  selected_groups: Array<GroupKey>;
  /** When the open message failed in its redrive. Its error is then that redrive's. */
  redrive_failed_at: string | null;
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
  /** If not empty, the fix is for a second bug, and has to name one of these. */
  fix_choices: Array<string>;
  /** How many messages "Send the rest" would redrive, if it is on offer. */
  rest: number | null;
  /** Where those messages are. */
  rest_source: LookupOffer | null;
  /** The selected or held messages that the provider has not answered for. */
  unanswered: LookupOffer;
  /** The incident channel, oldest post first. */
  channel: Array<Post>;
  /** What is known about the provider. */
  provider: Provider;
  /** The latest redrive. */
  progress: Progress | null;
  /** Set if some of its messages failed with an error. */
  redrive_failures: RedriveFailures | null;
  /** The lowest rate at which the calls of any redrive have timed out. */
  failed_rate: number | null;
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

/** The replay that a failed run's debrief offers first. */
export type SecondChance = {
  /** A practice run that stops before the first mistake if it can be passed from there, and otherwise at the alert. */
  link: string | null;
  /** The earliest action that counted against the pass; none if the learner only let time run out. */
  first_mistake: Mistake | null;
  /** Set if the replay starts at the alert because of a time limit. */
  delay: Delay | null;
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
  /** The eight gates, in order. */
  gates: Array<GateCount>;
  /** How many pass all eight. */
  eligible: number;
  /** A size for a canary, if more than that are eligible. */
  canary: number | null;
};

/** What a redrive sent. */
export type SentRedrive = {
  messages: number;
  /** Messages per minute. */
  rate: number;
  /** How many of them failed for the reason that the mistake names, whether or not that counted against the learner. */
  failed: number;
  failed_types: Array<string>;
  /** It was larger than a canary, and was the first redrive of the messages that went wrong. */
  skipped_canary: boolean;
};

/** The messages that are left in the DLQ, beside the score's `still_waiting`. The first three add up to the DLQ. */
export type Shortfall = {
  /** One message for each operation that is still waiting. */
  waiting: number;
  /** Their redrive timed out, but the provider had executed it. They count as recovered. */
  executed: number;
  others: number;
  /** The operations that are still waiting, but have no message left. */
  archived: number;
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

/** What a question is about. */
export type Subject = 'start' | 'cause' | 'evidence' | 'group' | 'part' | 'second_failure';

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

export type TimeLimit = 'stop' | 'ttl';

/** Something that happened. `messages` counts those that it concerns, and `types` names their types. */
export type TimelineEvent =
  | { type: 'alert'; messages: number }
  | { type: 'logs_read' }
  | { type: 'deploys_read' }
  | { type: 'database_read' }
  | { type: 'report_received' }
  | { type: 'looked_up'; operations: number }
  | { type: 'lookup_failed' }
  | { type: 'rolled_back'; service: string }
  | { type: 'rollback_undone'; service: string }
  | { type: 'fix_deployed' }
  | { type: 'segment_fix_deployed'; segment: string }
  | { type: 'approved'; messages: number }
  | { type: 'stated_safe_to_repeat'; messages: number }
  | { type: 'recovery_chosen'; messages: number; is_resumed: boolean }
  | { type: 'redrive_started'; messages: number; types: Array<string>; rate: number; has_gates: boolean }
  | { type: 'redrive_ended'; succeeded: number; failed: number; unsent: number }
  | { type: 'held'; messages: number; types: Array<string>; reason: HoldCause }
  | { type: 'archived'; messages: number; types: Array<string>; reason: ArchiveReason }
  | { type: 'expired'; messages: number }
  | { type: 'closed' };

/** What a post says. */
export type Topic =
  | { type: 'alert'; messages: number; is_growing: boolean }
  | { type: 'failures_stopped' }
  | { type: 'still_failing' }
  | { type: 'rollback_broke'; service: string; message_type: string }
  | { type: 'redrive_failing'; error: string }
  | { type: 'redrive_request' }
  | { type: 'overdue'; minutes: number }
  | { type: 'waiting'; minutes: number }
  | { type: 'complaint'; harm: FindingKind; effect: string; customer: string; operation_id: string; amount: string; others: number };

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

export const version1Drills = [
  'first-incident',
  'payments',
  'agent',
] as const;

export type Version1Drill = (typeof version1Drills)[number];

/** How far a planned write got. */
export type WriteState = 'saved' | 'unanswered' | 'not_reached';
