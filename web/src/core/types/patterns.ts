// What the core sends of `patterns`. `cargo xtask types` writes this file from the Rust types.

export type Choice =
  | 'commit-then-publish'
  | 'new-id'
  | 'no-dedup'
  | 'dedup'
  | 'stable-id'
  | 'publish-then-commit'
  | 'relay-publishes-first'
  | 'relay-marks-first'
  | 'plain-upsert'
  | 'no-table'
  | 'no-key'
  | 'stable-key'
  | 'attempt-key'
  | 'pruned'
  | 'kept-forever'
  | 'version-guard'
  | 'no-transaction'
  | 'read-uncommitted'
  | 'read-committed'
  | 'transaction'
  | 'after-batch'
  | 'plain-handler'
  | 'idempotent-handler'
  | 'before-batch'
  | 'each-record';

/** One choice of a setting. */
export type ChoiceView = {
  /** The choice. */
  name: Choice;
  /** Whether the design makes it. */
  is_selected: boolean;
  /** The link to the design that does. */
  link: string;
};

/** The cost that a pattern trades against safety. */
export type Cost =
  | {
    kind: 'offset_commits';
    /** Commits in a run without faults. */
    commits: number;
    /** Records in that run. */
    records: number;
  }
  | { kind: 'growth' } & Growth;

/** An entry of a run's log. */
export type Event = {
  /** What happened. */
  kind: EventKind;
  /** The ID, version, offset or count that its kind names; otherwise 0. */
  number: number;
};

/** What an operation or a fault did. A variant that uses [`Event::number`] documents its meaning. */
export type EventKind =
  | 'order_committed'
  | 'order_and_event_committed'
  | 'outbox_read'
  | 'published'
  | 'marked_sent'
  | 'shipped'
  | 'duplicate_skipped'
  | 'service_crashed'
  | 'relay_crashed'
  | 'received'
  | 'id_saved'
  | 'address_written'
  | 'write_rejected'
  | 'sms_sent'
  | 'key_recognized'
  | 'committed'
  | 'acknowledged'
  | 'consumer_crashed'
  | 'transaction_aborted'
  | 'redriven'
  | 'polled'
  | 'bank_paid'
  | 'receipt_produced'
  | 'offset_added'
  | 'offset_committed'
  | 'receipts_read'
  | 'applied'
  | 'record_skipped'
  | 'rebalanced'
  | 'delayed';

/** Something that goes wrong between two operations. */
export type Fault = 'crash' | 'rebalance' | 'late_duplicate' | 'late_delivery';

/** A fault that the learner can inject. */
export type FaultView = {
  /** The fault. */
  fault: Fault;
  /** The action, as a link writes it. */
  action: string;
  /** Whether it can happen now. */
  is_enabled: boolean;
};

/** The size of the deduplication table over time, for each way of keeping it. */
export type Growth = {
  /** The assumed traffic. */
  messages_per_second: number;
  /** The assumed size of a row with its index entry. */
  bytes_per_row: number;
  /** The age of the table in each column. */
  days: Array<number>;
  /** One for each choice. */
  rows: Array<GrowthRow>;
};

/** One way of keeping the table. */
export type GrowthRow = {
  /** The choice. */
  choice: Choice;
  /** Whether the design makes it. */
  is_selected: boolean;
  /** For each column, the stored IDs and their size in megabytes. */
  sizes: Array<[number, number]>;
};

/** A promise about every run. */
export type Guarantee =
  | 'every_order_ships'
  | 'only_orders_ship'
  | 'shipped_once'
  | 'newest_address'
  | 'notified_once'
  | 'one_receipt'
  | 'paid_once'
  | 'none_skipped'
  | 'applied_once';

/** A guarantee, in this run and in all. */
export type GuaranteeView = {
  /** The guarantee. */
  guarantee: Guarantee;
  /** Whether this run has broken it. */
  is_broken: boolean;
  /** The link to a run of this design that breaks it; none if every run keeps it. */
  counterexample: string | null;
};

/** A stage of a pattern's guided path. */
export type Guide = {
  /** Its index. */
  stage: number;
  /** The link to its run. */
  run: string;
  /** Whether the screen shows the end of that run. */
  is_shown: boolean;
  /** The link to the next stage's run; none at the last. */
  next: string | null;
};

/** A row, a message or a side effect. */
export type Item = {
  /** Its ID, version or offset. */
  number: number;
  /** Its condition. */
  mark: Mark;
};

/** A line of the program. */
export type LineView = {
  /** What it does. */
  operation: Operation;
  /** Its SQL, or pseudocode. */
  code: string;
  /** Whether it runs next. */
  is_next: boolean;
  /** How often it has run. */
  executions: number;
  /** The faults that came just before it. */
  faults_before: Array<Fault>;
};

/** The condition of an item. */
export type Mark = 'plain' | 'uncommitted' | 'done' | 'aborted' | 'skipped' | 'duplicate' | 'lost' | 'stale' | 'orphan';

/** A line of a program. */
export type Operation =
  | 'commit_order'
  | 'commit_order_and_event'
  | 'read_outbox'
  | 'publish'
  | 'mark_sent'
  | 'ship'
  | 'receive'
  | 'save_id'
  | 'upsert'
  | 'send_sms'
  | 'commit'
  | 'acknowledge'
  | 'poll'
  | 'call_bank'
  | 'produce_receipt'
  | 'commit_offset'
  | 'read_receipts'
  | 'process';

export const patternNames = [
  'outbox',
  'upsert',
  'exactly-once',
  'rebalance',
] as const;

export type PatternName = (typeof patternNames)[number];

/** A run at one step. */
export type Screen = {
  /** The pattern. */
  pattern: PatternName;
  /** The design's settings. */
  settings: Array<SettingView>;
  /** The program. */
  lines: Array<LineView>;
  /** What each part of the system holds. */
  stores: Array<Store>;
  /** What has happened. */
  log: Array<Event>;
  /** The pattern's guarantees. */
  guarantees: Array<GuaranteeView>;
  /** The pattern's faults. */
  faults: Array<FaultView>;
  /** How many more this run may have. */
  faults_left: number;
  /** Whether no operation is left. */
  is_finished: boolean;
  /** The guided stage, if the design is that of one. */
  guide: Guide | null;
  /** What the design costs, if its pattern has a cost. */
  cost: Cost | null;
  /** The link to this step. */
  link: string;
  /** The link to this design before any step. */
  start: string;
};

export type Setting =
  | 'publishing'
  | 'message-id'
  | 'consumer'
  | 'write'
  | 'dedup-table'
  | 'sms-key'
  | 'kafka-transaction'
  | 'isolation-level'
  | 'bank-key'
  | 'offset-commit'
  | 'handler';

/** A setting with its choices. */
export type SettingView = {
  /** The setting. */
  name: Setting;
  /** Its choices. */
  choices: Array<ChoiceView>;
};

/** A part of the system with its contents. */
export type Store = {
  /** The part of the system that this store represents. */
  kind: StoreKind;
  /** Its contents, oldest first. */
  items: Array<Item>;
};

/** A part of the system that holds data or side effects. */
export type StoreKind =
  | 'orders'
  | 'outbox'
  | 'broker'
  | 'shipments'
  | 'queue'
  | 'processed_ids'
  | 'customers'
  | 'sms'
  | 'input_topic'
  | 'bank'
  | 'output_topic'
  | 'downstream'
  | 'partition'
  | 'consumer_a'
  | 'consumer_b';
