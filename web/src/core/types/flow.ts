// What the core sends of `flow`. `cargo xtask types` writes this file from the Rust types.
import type { HoldReason } from './lifecycle.ts';

/** What an alert is worth, told by a run in which it would have rung. */
export type Alarms = {
  /** From when until when it rang, in milliseconds of the run. */
  rang: Array<[number, number]>;
  /** From when until when the promise was broken. */
  broken: Array<[number, number]>;
  /** Alarms that nobody needed. */
  false_alarms: number;
  /** Broken promises that were told after they had begun. */
  late: number;
  /** Broken promises that were never told. */
  missed: number;
};

/** The DLQ's alert and its owner's response. */
export type AlertFrame = {
  /** How long the oldest unreviewed dead letter has been in the DLQ, in milliseconds. */
  oldest: number;
  /** The alert has fired, and the owner has not responded yet. */
  is_firing: boolean;
  /** Dead letters reviewed so far. */
  reviewed: number;
};

/** What there is: the names of all scenes, all settings, and all series in their order. */
export type Catalogue = [Array<Scene>, Array<ParameterView>, Array<Series>];

/** Why the last try of a message came to nothing. */
export type Cause = 'none' | 'poison' | 'outage' | 'overload' | 'failure' | 'unacknowledged';

/** How many messages are in each state; together they are those that were produced. */
export type Census = {
  /** Produced so far, with the dead letters of the start. */
  produced: number;
  /** Waiting to be received. */
  waiting: number;
  /** Waiting for their next try. */
  delayed: number;
  /** Being handled. */
  in_flight: number;
  /** Handled. */
  done: number;
  /** In the dead-letter queue. */
  dead: number;
  /** Acknowledged without being handled, since they were of no use any more. */
  expired: number;
  /** Gone without being handled. */
  lost: number;
};

/** Something that stays as it is for a while: the frames from which on it is otherwise. */
export type Changes<T> = Array<[number, T]>;

export type Choice =
  | 'queue'
  | 'log'
  | 'steady'
  | 'random'
  | 'even'
  | 'zipf'
  | 'hot'
  | 'fixed'
  | 'after'
  | 'before'
  | 'no'
  | 'yes'
  | 'doubling'
  | 'none'
  | 'equal'
  | 'full'
  | 'in_place'
  | 'delay_queue';

/** The letters of one redrive. */
export type CrossingView = {
  /** Letters that were to be sent. */
  letters: number;
  /** Those that a gate held. */
  held: Array<HeldView>;
  /** Those that were sent. */
  redriven: number;
  /** Those of them that died again. */
  failed: number;
  /** Those of them that were done. */
  done: number;
};

/** What a run shows, but for its series. */
export type FiguresView = {
  /** Microseconds from the start. */
  now: number;
  /** The length of the run, in microseconds. */
  length: number;
  /** Events that happened. */
  events: number;
  /** In all. */
  totals: Totals;
  /** Where the messages are. */
  census: Census;
  /** How long a column of a series is, in microseconds. */
  column: number;
  /** Waits until a message was first received. */
  waits: SpreadView;
  /** Ages of what was done. */
  ages: SpreadView;
  /** Ages of what was produced after dead letters began to be sent. */
  ages_beside_redrive: SpreadView;
  /** How long dead letters lay unseen. */
  unseen: SpreadView;
  /** Differs when any figure does. */
  digest: string;
};

/** The scene as it stands. */
export type FlowView = {
  /** Its name. */
  scene: Scene;
  /** Whether its settings are those with which it is shipped, so that its texts say what is seen. */
  is_shipped: boolean;
  /** The seed. */
  seed: number;
  /** Every setting. */
  settings: Array<SetView>;
  /** The same as a text that can be kept and read again. */
  scenario: string;
  /** The worlds. */
  worlds: Array<WorldView>;
  /** Those that are seen first, by their places: where something goes wrong, then where it does not, each with what tells them apart. */
  compared: Array<[number, Gauge]>;
  /** What mends it when it is done in the run, with its numbers; null where nothing does but another world. */
  mend: [InterventionName, Array<number>] | null;
  /** Which interventions start from here, as codes. */
  deeds: Array<InterventionName>;
  /** Whether there is a moment before this one, and one after it. */
  can_go: [boolean, boolean];
};

/** A number that can be read from a run at any moment. */
export type Gauge = 'waiting' | 'past_read' | 'doubled' | 'lost' | 'calls' | 'lag' | 'out_of_order' | 'unseen' | 'late' | 'caught_up';

/** Letters that a gate held. */
export type HeldView = {
  /** Why. */
  reason: HoldReason;
  /** How many. */
  count: number;
};

/** Names what a person can do. */
export type InterventionName =
  | 'workers'
  | 'kill'
  | 'break'
  | 'heal'
  | 'partitions'
  | 'retention'
  | 'replay'
  | 'join'
  | 'aside'
  | 'approve'
  | 'redrive_all'
  | 'redrive_rate'
  | 'redrive_canary'
  | 'pause';

/** An intervention, as a screen shows it. */
export type InterventionView = {
  /** Milliseconds from the start. */
  at: number;
  /** What is done. */
  deed: InterventionName;
  /** Its numbers, in the order in which a link writes them. */
  numbers: Array<number>;
};

/** The followed key at one time. Its messages are numbered from 1, in the order in which they were produced. */
export type KeyFrame = {
  /** The original partitions, and the added one that the key maps to. */
  partitions: Array<KeyPartition>;
  /** The latest processed messages, in processing order: sequence number, whether it overtook, and partition. */
  processed: Array<[number, boolean, number]>;
  /** The latest message that overtook, and the oldest one that it passed. */
  overtaking: [number, number] | null;
};

/** One partition, with the followed key's messages in it. */
export type KeyPartition = {
  /** The partition's number. */
  number: number;
  /** It was added during the run. */
  is_new: boolean;
  /** Its consumer has nothing to process. */
  is_idle: boolean;
  /** The key's oldest unprocessed messages: the sequence number, and how many messages of any key are ahead. */
  pending: Array<[number, number]>;
};

/** Counts of messages by kind. */
export type KindCounts = {
  /** One-time codes. */
  code: number;
  /** Notifications. */
  notification: number;
  /** Ledger events. */
  ledger: number;
  /** Poison messages, whatever their kind. */
  poison: number;
};

/** A dead letter with what was written down about it. */
export type LetterView = {
  /** The message's number; of one that was dead at the start, its number among those. */
  number: number;
  /** Tries in its whole life. */
  attempts: number;
  /** Why the last one came to nothing. */
  cause: Cause;
  /** Its partition and offset; absent in a queue, and when the log has deleted it. */
  place: [number, number] | null;
  /** When it died, in microseconds from the start. */
  died: number;
};

/** A scenario's mechanism. One of the lists has an entry for each frame of the track; the others are empty. */
export type MechanismView = {
  /** For queue vs. log, and replay. */
  offsets: Array<OffsetFrame>;
  /** For the hot key, and repartitioning. */
  keys: Array<KeyFrame>;
  /** For DLQ monitoring. */
  alerts: Array<AlertFrame>;
  /** When the failure is best seen, in milliseconds, if that is before its count peaks. */
  failure_at: number | null;
};

/** What the broker retains and where its consumers are. A log's offsets are summed over its partitions. */
export type OffsetFrame = {
  /** Messages that the broker has deleted. */
  deleted: number;
  /** Messages produced so far. */
  end: number;
  /** The first consumer group's position. */
  offset: number;
  /** Once a second service has joined: how many messages preceded it, and its position. */
  joined: [number, number] | null;
  /** The offset that a replay went back to. */
  rewound: number | null;
  /** Redeliveries that an idempotent consumer skipped. */
  skipped: number;
};

export type Parameter =
  | 'broker'
  | 'length'
  | 'rate'
  | 'arrivals'
  | 'burst_from'
  | 'burst_until'
  | 'burst'
  | 'day'
  | 'keys'
  | 'spread'
  | 'hot_share'
  | 'code_share'
  | 'notice_share'
  | 'money_share'
  | 'code_age'
  | 'notice_age'
  | 'money_age'
  | 'workers'
  | 'service'
  | 'service_shape'
  | 'ack'
  | 'commit_every'
  | 'idempotent'
  | 'visibility'
  | 'budget'
  | 'wait'
  | 'growth'
  | 'cap'
  | 'jitter'
  | 'place'
  | 'fail'
  | 'poison'
  | 'late'
  | 'crash'
  | 'restart'
  | 'outage_from'
  | 'outage_until'
  | 'limit'
  | 'partitions'
  | 'retention'
  | 'retention_count'
  | 'rebalance'
  | 'letters'
  | 'mended'
  | 'doubtful'
  | 'gates'
  | 'letter_age'
  | 'promise'
  | 'alert'
  | 'response'
  | 'hours_from'
  | 'hours_until';

/** A parameter, as a screen shows it. */
export type ParameterView = {
  /** Its code. */
  code: Parameter;
  /** What its number means. */
  unit: Unit;
  /** The least. */
  min: number;
  /** The largest. */
  max: number;
  /** What it is unless it is set. */
  usual: number;
};

/** A partition's backlog. */
export type PartitionBacklog = {
  /** Messages appended so far. */
  produced: number;
  /** Messages that the group has not read. */
  waiting: number;
  /** Evenly spaced unread messages, beginning with the oldest. */
  sample: Array<SampledMessage>;
  /** The attempts of the poison message that its consumer retries without a limit. */
  blocked_attempts: number | null;
};

/** A partition at a moment: offsets from its first message on. */
export type PartitionView = {
  /** The oldest that is kept. */
  base: number;
  /** The group commits up to here. */
  committed: number;
  /** The group reads next. */
  position: number;
  /** The next message to come. */
  end: number;
  /** The second reader reads next. */
  second: number;
  /** Its consumer. */
  owner: number | null;
};

/** Where everything is at a moment. */
export type PictureView = {
  /** Microseconds from the start. */
  now: number;
  /** Messages that can be received beside those of the partitions. */
  ready: number;
  /** Messages that wait for their next try. */
  delayed: number;
  /** Dead letters. */
  dead: number;
  /** The partitions of a log. */
  partitions: Array<PartitionView>;
  /** The workers that are there. */
  workers: Array<WorkerView>;
  /** Whether what the consumer calls is broken. */
  is_broken: boolean;
  /** Whether nobody reads since a consumer came or went. */
  is_rebalancing: boolean;
  /** Whether a message that always fails is tried without end, and holds up what is behind it. */
  is_blocked: boolean;
  /** When nothing will be unread any more, by calculation, in microseconds from the start; absent when it never will. */
  drains: number | null;
  /** The last dead letters, the newest first. */
  letters: Array<LetterView>;
  /** The first keys that another number of partitions has moved: key, from, to. */
  moved: Array<[number, number, number]>;
};

/** Why an intervention is refused. */
export type Refusal =
  | 'in_the_past'
  | 'after_the_end'
  | 'out_of_bounds'
  | 'queue_has_no_past'
  | 'queue_has_no_partitions'
  | 'partitions_only_grow'
  | 'already_joined'
  | 'too_many';

/** A message that waits in a partition. */
export type SampledMessage = {
  /** A field name of [`KindCounts`], or `other`. */
  kind: 'code' | 'notification' | 'ledger' | 'other';
  /** In milliseconds. */
  age: number;
  /** Whether it is too old to use, by the TTLs of the scene `useful-age`, even if this run applies none. */
  is_stale: boolean;
};

export const scenes = [
  'second-reader',
  'replay',
  'idle-consumers',
  'guarantees',
  'poison',
  'retry-storm',
  'lag-in-time',
  'lag-alert',
  'hot-key',
  'more-partitions',
  'retention',
  'useful-age',
  'drain',
  'run-book',
  'redrive',
] as const;

export type Scene = (typeof scenes)[number];

export const series = [
  'produced',
  'done',
  'tries',
  'failures',
  'depth',
  'delayed',
  'lag',
  'dead',
  'lost',
  'expired',
  'busy',
  'age50',
  'age95',
  'age99',
  'age_max',
  'late',
] as const;

/** What is told of each column of time. */
export type Series = (typeof series)[number];

/** What a setting is. */
export type SetView = {
  /** Which. */
  code: Parameter;
  /** The number. */
  value: number;
};

/** Why a setting cannot be. */
export type SettingFaultView = {
  /** What is wrong. */
  code: SettingProblem;
  /** Of which setting. */
  knob: Parameter | null;
  /** The line of a scenario's text. */
  line: number | null;
};

/** What can be wrong. */
export type SettingProblem =
  | 'scenario_too_long'
  | 'scenario_not_a_setting'
  | 'setting_unknown'
  | 'setting_twice'
  | 'setting_not_a_value'
  | 'setting_too_small'
  | 'setting_too_large'
  | 'money_never_expires'
  | 'too_many_kinds'
  | 'too_many_messages';

/** A run at one time. Times are in milliseconds, and counts are totals since the start. */
export type Snapshot = {
  /** From the start of the run. */
  at: number;
  /** Where the messages are. */
  census: Census;
  /** Attempts that the API's rate limit refused. */
  throttled: number;
  /** The age of the oldest unread message. */
  lag: number;
  /** How long the oldest unreviewed dead letter has been in the DLQ. */
  oldest_unseen: number;
  /** The longest that any dead letter has gone unreviewed, including those that still are. */
  longest_unseen: number;
  /** Dead letters that somebody has reviewed. */
  reviewed: number;
  /** Consumers in the group. */
  consumers: number;
  /** Empty for a queue. */
  partitions: Array<PartitionBacklog>;
  /** Messages that were deleted or acknowledged before they were processed. */
  lost: KindCounts;
  /** Messages that were skipped because they had outlived their TTL. */
  expired: KindCounts;
  /** The first pair processed out of order: the key, then the earlier and the later message's position in it, from 0. */
  first_reordering: [number, number, number] | null;
};

/** How long something took, in microseconds. */
export type SpreadView = {
  /** How many were counted. */
  count: number;
  /** The mean. */
  mean: number;
  /** Half took at most this. */
  p50: number;
  /** Nineteen of twenty. */
  p95: number;
  /** Ninety-nine of a hundred. */
  p99: number;
  /** The longest. */
  max: number;
};

/** What a worker is at, as it is seen from afar. */
export type Stand = 'up' | 'stuck' | 'down' | 'gone';

/** What happened in all. */
export type Totals = {
  /** Tries of the handler. */
  tries: number;
  /** Tries that failed. */
  failures: number;
  /** Tries that failed because more was called than can be. */
  overloaded: number;
  /** The most tries that began in one second. */
  busiest_second: number;
  /** Effects that were there already and came a second time. */
  doubled: number;
  /** Deliveries of a message that was handled already, which changed nothing since the consumer is idempotent. */
  absorbed: number;
  /** Messages that were read again from a log. */
  read_again: number;
  /** Workers that died. */
  crashes: number;
  /** Messages that were put aside, each time they were. */
  died: number;
  /** Letters that were sent again. */
  redriven: number;
  /** Letters that a gate held. */
  held: number;
  /** Letters that died again. */
  died_again: number;
  /** Messages, letters apart, that were done later than promised, or are still not done and older than that. */
  late: number;
  /** Messages that were handled after a later one of their key. */
  overtaken: number;
  /** Pairs of messages of one key that were handled the wrong way round. */
  pairs: number;
  /** Keys that changed their partition. */
  keys_moved: number;
  /** The time that workers had something in hand, in milliseconds. */
  busy: number;
  /** Workers that never had anything in hand, of those there at the end. */
  idle_workers: number;
  /** Messages that a second reader, who came later, could still read of those before it. */
  past_read: number;
  /** Messages that were produced before it came. */
  past: number;
  /** Messages that it read of those after it came. */
  second_read: number;
  /** The most that waited. */
  deepest: number;
  /** The greatest age of an unread message, in milliseconds. */
  greatest_lag: number;
  /** Dead letters that nobody has looked at. */
  unseen: number;
  /** How long the first redrive took until its last letter was done or dead, in milliseconds; absent while it is not over. */
  redrive_took: number | null;
  /** When it stopped by itself, in milliseconds. */
  redrive_paused: number | null;
  /** When nothing was unread for the first time after something was, at the end of a column, in milliseconds. */
  drained: number | null;
};

/** What stands in a track beside its columns. */
export type TrackView = {
  /** The first frame, in microseconds from the start of the run. */
  from: number;
  /** From frame to frame, in microseconds. */
  step: number;
  /** Frames, the first and the last with them. */
  frames: number;
  /** What the first column counts. */
  gauge: Gauge;
  /** Up to which reading of it nothing is wrong; none: it does not say so. */
  calm: number | null;
  /** Of each worker what it is at. */
  workers: Array<Changes<Stand>>;
  /** Of each lane its worker; none where several take from it, or nobody. */
  owners: Array<Changes<number | null>>;
  /** Partitions that are one lane together; 0: each has its own, or there are none. */
  merged: number;
  /** Messages that fail in every try: lane, place in it, and when they came, in microseconds. */
  poison: Array<[number, number, number]>;
  /** Whether what the workers call is broken. */
  broken: Changes<boolean>;
};

export type TwinName =
  | 'queue'
  | 'idempotent'
  | 'eight-partitions'
  | 'at-most-once'
  | 'effectively-once'
  | 'in-place'
  | 'full-jitter'
  | 'two-workers'
  | 'rush-alone'
  | 'even'
  | 'n-stays'
  | 'three-hours'
  | 'without-ages'
  | 'sixteen-partitions'
  | 'above-hundred'
  | 'without-gates'
  | 'at-a-rate'
  | 'canary';

/** What a setting's number means. */
export type Unit = 'count' | 'micros' | 'millis' | 'per_minute' | 'per_second' | 'share' | 'percent' | 'hour' | { choice: Array<Choice> };

/** What a worker does at a moment. */
export type WorkerView = 'idle' | { busy: number } | 'down';

/** A world of a scene. */
export type WorldView = {
  /** Its name in texts; absent of the scene's own. */
  name: TwinName | null;
  /** What is set otherwise than in the scene's own world. */
  changed: Array<SetView>;
  /** What is done. */
  turns: Array<InterventionView>;
  /** Messages that may be produced: what a run's length is estimated by. */
  messages: number;
};

/** A year of a plan; the first is today. */
export type Year = {
  /** Messages a minute at its highest hour. */
  rate: number;
  /** The partitions, each with a consumer of its own, that it needs. */
  partitions: number;
  /** Whether the most frequent key alone is more than one consumer should carry: no number of partitions helps then. */
  is_too_hot: boolean;
};
