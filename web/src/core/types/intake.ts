// What the core sends of `intake`. `cargo xtask types` writes this file from the Rust types.
import type { Gate, HoldReason, Verdict } from './lifecycle.ts';

export const systems: { [name in Format]: string } = {
  eventbridge: 'Amazon EventBridge',
  sns: 'Amazon SNS',
  sqs: 'Amazon SQS',
  anthropic: 'Anthropic',
  activemq: 'Apache ActiveMQ',
  kafka: 'Apache Kafka',
  pulsar: 'Apache Pulsar',
  asynq: 'Asynq',
  lambda: 'AWS Lambda',
  event_grid: 'Azure Event Grid',
  azure_service_bus: 'Azure Service Bus',
  azure_storage_queue: 'Azure Storage queue',
  bullmq: 'BullMQ',
  celery: 'Celery',
  cloudevents: 'CloudEvents',
  delayed_job: 'delayed_job',
  dramatiq: 'Dramatiq',
  good_job: 'GoodJob',
  pubsub: 'Google Cloud Pub/Sub',
  hangfire: 'Hangfire',
  ibm_mq: 'IBM MQ',
  langgraph: 'LangGraph',
  laravel: 'Laravel',
  masstransit: 'MassTransit',
  mcp: 'MCP',
  nats: 'NATS JetStream',
  nservicebus: 'NServiceBus',
  oban: 'Oban',
  openai: 'OpenAI',
  openai_agents: 'OpenAI Agents',
  rabbitmq: 'RabbitMQ',
  redis_stream: 'Redis stream',
  resque: 'Resque',
  river: 'River',
  rq: 'RQ',
  sidekiq: 'Sidekiq',
  solid_queue: 'Solid Queue',
  symfony: 'Symfony Messenger',
  temporal: 'Temporal',
};

/** Why a record has no body. */
export type Absence = 'tombstone' | 'pointer_only' | 'not_in_the_export' | 'not_base64';

/** Which digest an export declares. */
export type Algorithm = 'md5';

/** A line that says nothing. */
export type BadLine = {
  /** Its number, from 1. */
  line: number;
};

/** What a fact stands on. */
export type Basis = 'shown' | 'given' | 'unknown';

/** All records of a paste by what stops them. */
export type Batch = {
  /** Those that may go first, then those that wait for an answer, then those that stay; the largest of each first. */
  groups: Array<Group>;
  /** By record: the place of its group. */
  group_of: Array<number>;
  /** The question that the most records wait for, of those that one answer can settle for many. */
  next: Question | null;
  /** The gate that it is about. */
  gate: Gate | null;
  /** How many records wait for it. */
  waiting: number;
  /** How many different questions can still change a decision. */
  left: number;
  /** Redrive when a record may go and no answer frees another one. */
  standing: Standing;
  /** How many records may go. */
  may_go: number;
  /** The eight gates, in order. */
  lights: Array<Light>;
  /** The schemas of the records, with how many have each; the commonest first. */
  schemas: Array<[string, number]>;
};

/** By what a system was told. */
export type Because = {
  /** Which kind of mark. */
  mark: Mark;
  /** The path of the field, or the name or the start of a line. */
  path: string;
};

/** An SQS FIFO message group in which held messages precede messages to redrive. */
export type BlockedGroup = {
  /** The message group ID. */
  group: string;
  /** The numbers of the held messages that must leave the DLQ first. */
  held: Array<number>;
  /** The numbers of the messages behind them that can be redriven or await approval. */
  blocked: Array<number>;
};

/** A body's bytes, and how far they are those that were sent. */
export type Body = {
  /** The path of the field that holds them. */
  path: string;
  /** How many bytes there are. */
  length: number;
  /** What was taken off, outermost first. */
  layers: Array<Layer>;
  /** The media type that the record declares. */
  content_type: string | null;
  /** Whether they are the bytes that were sent, byte for byte. */
  is_exact: boolean;
  /** Whether none are missing. */
  is_complete: boolean;
  /** Why they are not exact or not complete. */
  loss: Loss | null;
  /** How the tool printed it, as a person says; absent where nobody was asked, or has answered. */
  encoding: BodyEncoding | null;
  /** SHA-256 of the bytes in 64 hexadecimal digits; only when they are exact and complete. */
  sha256: string | null;
  /** SHA-256 of the characters in the paste, where those are all there is; it is *not* the hash of what was sent. */
  span_sha256: string | null;
};

/** How a tool printed a body that it prints as text or as base64, without a word about which. */
export type BodyEncoding = 'text' | 'base64';

/** Something in a paste that is no readable record. */
export type Broken = {
  /** Where it stands. */
  place: Place;
  /** What is wrong. */
  flaw: Flaw;
};

/** An agent's tool call. */
export type CallView = { number: number; tool: string; arguments: string; outcome: string; error: string; flags: Array<string> };

/** A name that the business operation may have. */
export type Candidate = {
  /** The name. */
  value: string;
  /** The path of the field. */
  path: string;
  /** Where the field stands. */
  found_in: FoundIn;
  /** Why it may be the wrong one. */
  warning: Doubt | null;
};

/** What a person must know. */
export type Caution =
  | 'duplicate_member'
  | 'not_a_time'
  | 'not_a_count'
  | 'unit_is_not_the_declared_one'
  | 'attributes_missing'
  | 'sent_after_a_time_in_the_body'
  | 'replacement_characters'
  | 'lone_surrogate'
  | 'body_is_not_utf8'
  | 'length_is_not_the_declared_one'
  | 'source_missing'
  | 'count_restarts_on_republish'
  | 'reason_missing'
  | 'headers_were_merged'
  | 'binary_header_is_a_guess'
  | 'header_not_readable'
  | 'consumer_not_reached'
  | 'consumer_may_have_run'
  | 'pointer_only'
  | 'acts_on_a_range'
  | 'not_retryable'
  | 'manual_retries_are_invisible'
  | 'stack_is_compressed'
  | 'join_by_stream_and_sequence'
  | 'no_consumer_for_the_kind'
  | 'unexpected_shape'
  | 'dead_letter_properties_travel'
  | 'compare_the_limit'
  | 'fields_not_apart'
  | 'one_row_for_each'
  | 'count_travels_with_the_message'
  | 'next_look_may_delete'
  | 'line_of_a_log'
  | 'no_result'
  | 'has_result'
  | 'approved_by_name';

/** What a command does not do, or does besides. */
export type Caveat =
  | 'new_broker_id'
  | 'headers_not_kept'
  | 'headers_as_shown'
  | 'copy_not_move'
  | 'next_look_may_delete'
  | 'move_task_moves_all'
  | 'offset_stays'
  | 'every_consumer_receives'
  | 'consumer_can_go_back'
  | 'fifo_window'
  | 'order_is_lost'
  | 'count_of_tries'
  | 'arguments_from_the_store';

/** Four different times. */
export type Clocks = {
  /** When the message was first created or enqueued; the age counts from here. */
  created: Time | null;
  /** When it entered the dead-letter queue. */
  dead_lettered: Time | null;
  /** When it was last tried. */
  last_attempt: Time | null;
  /** When the broker will delete it. */
  broker_deletes: Time | null;
};

/** Where a command is run. */
export type Console = 'shell' | 'ruby' | 'elixir' | 'javascript';

/** The body, or why there is none. */
export type Content = { body: Body } | { absent: Absence };

/** Something the export counts. */
export type Count = {
  /** The path of the field. */
  path: string;
  /** The number; below 2^53. */
  value: number;
  /** What is counted. */
  meaning: Meaning;
  /** Of what, where the record counts several: a queue and a reason. */
  of: string | null;
};

/** The decision on a record. */
export type Decision = {
  /** The eight gates, in order. */
  gates: Array<Judged>;
  /** The first that does not pass; absent when all do. */
  stopped: Gate | null;
  /** The code that the record is held with. */
  reason: HoldReason | null;
  /** The operation, where its path is chosen. */
  operation: string | null;
  /** Age in seconds, where the creation is known; negative when it lies ahead. */
  age_seconds: number | null;
  /** Redrives so far, where they are known. */
  redrives: number | null;
  /** Redrives after this one; only when every gate passes. */
  redrives_after: number | null;
  /** Redrives allowed, where that is said. */
  redrive_budget: number | null;
  /** When the broker deletes it, where that is known. */
  deletion: Deletion | null;
  /** How many records of the paste have its ordering key and come after it: they wait while it is held. */
  waiting: number;
};

/** When the broker deletes a dead letter. */
export type Deletion = {
  /** Microseconds since 1970-01-01T00:00:00Z. */
  at: number;
  /** Whether that moment has come. */
  is_past: boolean;
  /** The field that it is counted from. */
  path: string;
};

/** A digest that the export declares. */
export type Digest = {
  /** Which digest. */
  algorithm: Algorithm;
  /** Its text. */
  value: string;
  /** The path of the field. */
  path: string;
  /** Whether the bytes have it. */
  verdict: DigestVerdict;
};

/** Whether bytes have a declared digest. */
export type DigestVerdict = 'matches' | 'does_not_match' | 'not_computed';

/** Why a candidate may be the wrong name of an operation. */
export type Doubt =
  | 'changes_on_redrive'
  | 'changes_on_edit'
  | 'replaced_on_the_move'
  | 'unique_within_the_source'
  | 'names_one_job'
  | 'may_be_shared'
  | 'stands_twice';

/** What the evidence says, the strongest objection first. */
export type DoubtKind = 'completed' | 'unresolved' | 'missing_row';

/** How a text is encoded. */
export type Encoding = 'utf8' | 'utf8_with_mark' | 'utf16_little_endian' | 'utf16_big_endian';

/** A reason to check a group's answer again. */
export type EvidenceDoubt = {
  /** The group's index. */
  group: number;
  kind: DoubtKind;
  /** The evidence file. */
  file: string;
  /** The column and its value; empty for a missing row. */
  evidence: string;
};

/** Why the message failed, as the export says. */
export type Failure = {
  /** A class, a code or a reason. */
  class: Found | null;
  /** Why no further try was made, or why the broker put it aside. */
  condition: Found | null;
  /** Words of the failing program. */
  message: Found | null;
  /** Its stack. */
  stack: Found | null;
  /** Who says it. */
  told_by: Teller | null;
};

/** The first deletion of a held message by the broker. */
export type FirstDeletion = {
  /** The message's number. */
  number: number;
  /** The time, in microseconds since the Unix epoch. */
  at: number;
  /** The seconds from the decision until then; negative if that time has passed. */
  seconds_left: number;
};

/** What is wrong with a piece of a paste. */
export type Flaw = 'not_json' | 'ends_too_early' | 'not_an_object' | 'not_recognized' | 'not_of_the_wanted_format';

/** How records stand in a paste. */
export type Form = 'json_object' | 'json_array' | 'json_wrapped' | 'json_lines' | 'json_concatenated' | 'text_lines' | 'text_headers';

/** A system that wrote the record; where one lies inside another, the inner one. */
export type Format =
  | 'event_grid'
  | 'nservicebus'
  | 'eventbridge'
  | 'sns'
  | 'lambda'
  | 'masstransit'
  | 'celery'
  | 'sqs'
  | 'rabbitmq'
  | 'kafka'
  | 'pubsub'
  | 'sidekiq'
  | 'bullmq'
  | 'oban'
  | 'cloudevents'
  | 'nats'
  | 'temporal'
  | 'azure_service_bus'
  | 'asynq'
  | 'laravel'
  | 'activemq'
  | 'hangfire'
  | 'rq'
  | 'dramatiq'
  | 'openai_agents'
  | 'anthropic'
  | 'openai'
  | 'mcp'
  | 'langgraph'
  | 'resque'
  | 'delayed_job'
  | 'good_job'
  | 'solid_queue'
  | 'azure_storage_queue'
  | 'symfony'
  | 'pulsar'
  | 'redis_stream'
  | 'ibm_mq'
  | 'river';

/** A text and the path of the field that holds it. */
export type Found = {
  /** The field's text. */
  value: string;
  /** The path of the field in the record; `body` begins a path inside the body. */
  path: string;
};

/** Where a field stands. */
export type FoundIn = 'body' | 'header' | 'broker';

/** One gate's result for a message. */
export type GateView = {
  gate: Gate;
  /** Null if unknown. */
  passes: boolean | null;
  reason: string;
  /** The field or the author that the result is based on. */
  source: string | null;
};

/** Records that the same thing stops. */
export type Group = {
  /** How their decisions stand. */
  standing: Standing;
  /** The gate that stops them; absent where all pass. */
  gate: Gate | null;
  /** Why it does. */
  why: Why | null;
  /** How many they are. */
  count: number;
};

/** The expanded group, and which of its messages are shown. */
export type GroupFilter = {
  group: number;
  /** The ID of a cause; null for all. */
  cause: string | null;
  /** From 0. */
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

/** What a group's messages have at one path. */
export type GroupValue = {
  /** The path. */
  path: string;
  /** The value, if there is exactly one. */
  value: string | null;
  /** The evidence file that has no row for these messages. */
  no_row_in: string | null;
  /** Whether each message has rows that disagree. */
  is_conflict: boolean;
};

/** What an earlier try may have done outside, so that a redrive would do harm. */
export type Hazard = 'partly_done' | 'later_one_done' | 'may_have_run';

/** What is still asked about a record. */
export type Inquiry = {
  /** How the decision stands. */
  standing: Standing;
  /** The next question; absent when no answer changes the decision. */
  next: Question | null;
  /** How many questions can still change the decision, the next one included. An answer can open another one. */
  left: number;
  /** How many are unanswered and no longer matter. */
  moot: number;
  /** The gate that the next question is about, or that decides the hold. */
  gate: Gate | null;
  /** Why that gate stands as it does. */
  why: Why | null;
  /** The eight gates, in order. */
  lights: Array<Light>;
};

/** How well an evidence file matches the export. */
export type JoinSummary = {
  /** The first segment of its paths. */
  name: string;
  /** The file name. */
  file: string;
  /** The path of each column other than the ID column. */
  paths: Array<string>;
  /** The rows below the header. */
  rows: number;
  /** The rows that name an exported message. */
  matched_rows: number;
  /** The messages that have a row. */
  matched_messages: number;
  /** The messages that have none. */
  unmatched_messages: number;
  /** The messages that are held because their rows disagree. */
  conflicts: number;
};

/** A gate, what became of it, and what it stands on. */
export type Judged = {
  /** Which. */
  gate: Gate;
  /** What became of it. */
  verdict: Verdict;
  /** Whether its condition is known to hold, or not to; absent when unknown. */
  holds: boolean | null;
  /** What its fact stands on. */
  basis: Basis;
  /** Why. */
  why: Why;
  /** The field that shows it, where one does. */
  path: string | null;
  /** Who states it and from what, where a person does. */
  said: Word | null;
};

/** Which text of Kafka's tools a paste is. */
export type KafkaText = 'kafka_fields_not_apart' | 'kafka_fields_labelled' | 'kafka_record_in_a_log' | 'kafka_values_only';

/** One layer of transport. */
export type Layer =
  | 'json_string'
  | 'base64'
  | 'sns_envelope'
  | 'headers_envelope'
  | 'byte_list'
  | 'json_span'
  | 'text_line'
  | 'text_after_headers';

/** How many entries of a ledger name an operation in an export. */
export type LedgerMatches = {
  /** The entries that were read, one per CSV line or per operation in the script's ledger. */
  entries: number;
  /** Those whose operation ID is in the export. */
  matched: number;
};

/** How a gate stands among the questions. */
export type Light = 'passed' | 'stopped' | 'asked' | 'open' | 'moot';

/** Which tool or language printed a text; each has its own way to print JSON. */
export type Look =
  | 'sqs_text'
  | 'gcloud_text'
  | 'rabbitmqadmin_text'
  | 'laravel_table'
  | 'symfony_table'
  | 'database_table'
  | 'python_value'
  | 'sidekiq_entry'
  | 'ruby_value'
  | 'javascript_value'
  | 'elixir_value'
  | 'nats_text'
  | 'php_value'
  | 'log_line'
  | 'starts_too_late'
  | 'table'
  | 'yaml'
  | 'csv';

/** Why a body is not what was sent. */
export type Loss =
  | 'parsed_by_the_tool'
  | 'kept_as_data'
  | 'pasted_span'
  | 'truncated'
  | 'length_differs'
  | 'lone_surrogate'
  | 'duplicate_member'
  | 'text_or_base64'
  | 'shown_as_text';

/** Which kind of mark told a system. */
export type Mark = 'fields' | 'header' | 'value' | 'line_start' | 'wanted';

/** What a count counts. */
export type Meaning =
  | 'receives_across_queues'
  | 'views_of_the_dead_letter_queue'
  | 'retries'
  | 'runs_at_least'
  | 'runs'
  | 'deaths_at_least'
  | 'deliveries'
  | 'deliveries_with_looks'
  | 'deliveries_by_the_dead_letter_queue'
  | 'attempts_made'
  | 'attempts_started'
  | 'stalls'
  | 'delayed_retries'
  | 'errors_listed'
  | 'limit'
  | 'batch_size';

/** Messages with the same values at the grouping paths. */
export type MessageGroup = {
  /** One value per path; empty for the group of all remaining messages. */
  values: Array<GroupValue>;
  /** The `where` that selects exactly these messages, if there is one. */
  selector: Selector | null;
  /** The messages in the group. */
  count: number;
  /** Those that can be redriven. */
  redrive: number;
  /** Those that lack only the approval. */
  ready: number;
  /** The lowest known age. */
  min_age_seconds: number | null;
  /** The highest known age. */
  max_age_seconds: number | null;
  /** The index of its first row. */
  sample: number;
  /** The results: redrives first, and then the most common holds. */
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
  /** Selects it in a rule; null if it has no ID. */
  selector: { [key in string]: string } | null;
  gates: Array<GateView>;
  operation_id: string | null;
  sha256: string | null;
  age_seconds: number | null;
  error: string;
  /** Its origin and attempt counts, each with a label. */
  facts: Array<[string, string]>;
  warnings: Array<string>;
  body: string | null;
  /** The body decoded from base64, if that gives text. */
  decoded: string | null;
  /** Why the exact body cannot be downloaded. */
  no_body: string | null;
  command: string | null;
  /** Why there is no command. */
  no_command: string | null;
};

/** What kind of thing a record is. */
export type Nature = 'message' | 'pointer' | 'related';

/** Why there is no command. */
export type NoCommand =
  | 'held'
  | 'no_tool'
  | 'bytes_lost'
  | 'name_missing'
  | 'key_lost'
  | 'key_is_no_text'
  | 'header_lost'
  | 'empty_body'
  | 'consumer_unknown'
  | 'id_not_carried'
  | 'headers_not_carried'
  | 'unsafe_name';

/** Why a redrive would be dropped, refused or lost by the destination. */
export type Obstacle = 'lock_held' | 'cycle_dropped' | 'count_not_reset' | 'route_not_proven' | 'moves_others_too';

/** A question whose answer can change a result. */
export type OpenQuestion = {
  /** What is asked. */
  question: Question;
  /** The term that answers it. */
  term: string;
  /** How many messages wait for the answer. */
  count: number;
};

/** One part of where a record came from. */
export type Origin = {
  /** Which part. */
  part: Part;
  /** Its text. */
  value: string;
  /** The path of the field. */
  path: string;
};

/** Which part of a record's origin it is. */
export type Part =
  | 'queue'
  | 'topic'
  | 'partition'
  | 'offset'
  | 'exchange'
  | 'routing_key'
  | 'group'
  | 'subscription'
  | 'project'
  | 'rule'
  | 'target'
  | 'function'
  | 'stream'
  | 'shard'
  | 'range_start'
  | 'range_end'
  | 'connector'
  | 'stage'
  | 'endpoint'
  | 'worker'
  | 'workflow'
  | 'run'
  | 'event'
  | 'dead_letter_place'
  | 'dead_letter_partition'
  | 'dead_letter_offset';

/** Where a record stands in the paste. */
export type Place = {
  /** Its number in the paste, from 1, broken ones counted. */
  number: number;
  /** Where it begins: UTF-8 bytes from the start of the paste, after a byte order mark. */
  offset: number;
  /** Its length in UTF-8 bytes. */
  length: number;
  /** The line on which it begins, from 1. */
  line: number;
};

/** The bounds of a decision, the same for every record of a source. What nobody has set is unknown, and unknown holds. */
export type Policy = {
  /** The moment of the decision: microseconds since 1970-01-01T00:00:00Z. */
  now: number;
  /** How long a message lives from its creation, in seconds. */
  ttl_seconds?: number;
  /** Redrives allowed in a record's whole life. */
  redrive_budget?: number;
  /** The schemas that the consumer supports: `payment.v2`, or a version alone. */
  supported: Array<string>;
  /** How long the destination drops a message with an id that it has seen, in seconds. */
  dedupe_seconds?: number;
  /** How long the dead-letter queue keeps a message, in seconds. */
  retention_seconds?: number;
  /** The path of the operation id: one of the candidates', or a path inside the body. */
  operation?: string;
};

/** A fact that only a person can state. */
export type Question =
  | 'dead'
  | 'approval'
  | 'fix'
  | 'schema'
  | 'effect'
  | 'creation'
  | 'time_to_live'
  | 'operation'
  | 'encoding'
  | 'original'
  | 'redrives'
  | 'redrive_budget';

/** Which system a record is of, and by what it was told. */
export type Recognition = {
  /** The system. */
  format: Format;
  /** By what it was told. */
  because: Because;
};

/** One dead letter as evidence. */
export type Record = {
  /** Where it stands in the paste. */
  place: Place;
  /** The system that wrote it. */
  format: Format;
  /** Which of the system's forms it has. */
  variant: Variant;
  /** What kind of thing it is. */
  nature: Nature;
  /** What the business operation may be called; the person chooses a path once for each source. */
  operations: Array<Candidate>;
  /** The broker's own id of the message. */
  broker_id: Found | null;
  /** The kind of message, with its version where one is told. */
  schemas: Array<Schema>;
  /** The body, or why there is none. */
  body: Content;
  /** What a redrive must send, where that is more than the body. */
  envelope: Body | null;
  /** A digest of the envelope's or else the body's bytes that the export declares. */
  declared_digest: Digest | null;
  /** The path of the field that shows that it was put aside; absent where a message that is still live looks the same. */
  put_aside: string | null;
  /** Four different times, never one. */
  clocks: Clocks;
  /** What the export counts, each with its meaning; none of it is a number of redrives. */
  attempts: Array<Count>;
  /** What is known of earlier redrives. */
  redrives: Redrives;
  /** Why it failed, as the export says. */
  failure: Failure;
  /** Where it came from. */
  source: Array<Origin>;
  /** What keeps it in order with others: a group, a session, a key. */
  ordering_key: Found | null;
  /** A trace that it belongs to. */
  trace_id: Found | null;
  /** When its producer said that it would be of no more use. */
  expires_at: Time | null;
  /** What a person must know before trusting a field. */
  warnings: Array<Warning>;
};

/** A sign of an earlier redrive. */
export type RedriveSign = {
  /** Which sign. */
  sign: Sign;
  /** The path of the field. */
  path: string;
  /** The field's text. */
  value: string;
};

/** What is known of earlier redrives; an attempt is none. */
export type Redrives = {
  /** How many there were; absent when unknown, and unknown is not zero. */
  known: number | null;
  /** What speaks for one. */
  evidence: Array<RedriveSign>;
};

/** Why a paste is not read. */
export type Refusal = {
  /** Why. */
  code: RefusalCode;
  /** Where, in bytes from the start of the paste as it was given. */
  offset: number;
};

/** Why a paste is not read. */
export type RefusalCode =
  | 'empty'
  | 'blank'
  | 'not_utf8'
  | 'not_utf16'
  | 'picture'
  | 'archive'
  | 'no_records'
  | 'not_json'
  | 'broken_json'
  | 'not_recognized'
  | 'ends_too_early'
  | 'body_alone'
  | Look
  | KafkaText;

/** A command for a shell or a console, and what it does not do. */
export type Resend = {
  /** Where it is run. */
  console: Console;
  /** The text. What is written in capitals behind `$` is for the person to fill in; every value of the paste is quoted. */
  command: string;
  /** What deletes the dead letter, once somebody saw that the copy has arrived; absent where the command moves it, or nothing can. */
  deletion: string | null;
  /** What a person must know of it. */
  caveats: Array<Caveat>;
};

/** A rule of the terms file. */
export type RuleView = { selector: Selector; label: string; statements: Array<[string, string]> };

/** A fact that a person states: a yes or no, a whole number, a text or a code. */
export type Said<T> = {
  /** What is stated. */
  value: T;
  /** Who states it. */
  who: string;
  /** From what: a ticket, a deploy id, a query. */
  source: string;
  /** When: microseconds since 1970-01-01T00:00:00Z. */
  when: number;
};

/** The kind of a message. */
export type Schema = {
  /** The field's text. */
  value: string;
  /** The name without the version. */
  name: string;
  /** The version, where the text tells one. */
  version: string | null;
  /** The path of the field. */
  path: string;
  /** Where the field stands. */
  found_in: FoundIn;
};

/** A rule's `where`. Every path must match: a list matches any of its values, and `null` a missing or empty field. */
export type Selector = { [path: string]: string | null | (string | null)[] };

/** The command that sends a record again, or why there is none. */
export type Sending = { command: Resend } | { no_command: NoCommand };

/** Which sign of an earlier redrive it is. */
export type Sign =
  | 'retried_from_service_control'
  | 'edited_copy'
  | 'redelivery_counted'
  | 'original_headers_repeated'
  | 'more_starts_than_ends'
  | 'rejected_more_than_once'
  | 'more_tries_than_allowed'
  | 'moved_by_a_shovel'
  | 'replay';

/** What was decided on all records. */
export type Sorted = {
  bad_lines: Array<BadLine>;
  /** By record: the place of the gate that stops it, from 0; 8 where none does. */
  stops: Array<number>;
  /** The paths of the summary anew, where a person's answer gave a record another body. */
  operations: Array<[string, number]> | null;
  /** The records by what stops each. */
  batch: Batch;
  /** How many ledger entries matched; absent without a ledger. */
  ledger?: LedgerMatches;
};

/** How a decision stands. */
export type Standing = 'redrive' | 'open' | 'hold';

/** Whether an earlier attempt had its side effect. */
export type StatedEffect = 'none' | 'happened' | 'unknown';

/** What a person states of a record. */
export type Statement = {
  /** It lies in a dead-letter queue and nowhere else. */
  dead?: Said<boolean>;
  /** Its redrive is approved. */
  approved?: Said<boolean>;
  /** The cause is fixed. */
  fixed?: Said<boolean>;
  /** The consumer supports its schema; asked only where the record names none, or no list of schemas is given. */
  schema_supported?: Said<boolean>;
  /** When it was created: microseconds since 1970-01-01T00:00:00Z. Of this and what the export shows the earlier holds. */
  created?: Said<number>;
  /** What the earlier tries did outside is known, and a redrive does not do it again. */
  effect_known?: Said<boolean>;
  /** What is known of the effect that speaks against a redrive, whatever else is said of it. */
  hazard?: Said<Hazard>;
  /** What the destination would do with a redrive that would then not be one. */
  obstacle?: Said<Obstacle>;
  /** The operation id at creation. */
  original_id?: Said<string>;
  /** SHA-256 of the original body's bytes. */
  original_sha256?: Said<string>;
  /** SHA-256 of a JSON body's canonical text, where that is what was agreed on: weaker, for other bytes may have it too. */
  original_canonical?: Said<string>;
  /** How body and key were printed; asked only where the tool prints text and base64 alike. */
  body_encoding?: Said<BodyEncoding>;
  /** Redrives so far. */
  redrives?: Said<number>;
  /** When it was last sent with its present id: microseconds since 1970-01-01T00:00:00Z. */
  last_sent?: Said<number>;
};

/** A paste without its records. */
export type Summary = {
  encoding: Encoding | null;
  form: Form | null;
  recognition: Recognition | null;
  records: number;
  broken: Array<Broken>;
  refusal: Refusal | null;
  /** Paths of which each record may have its operation id, with how many have one there. */
  operations: Array<[string, number]>;
};

/** Who says why a message failed. */
export type Teller = 'consumer' | 'broker' | 'transport';

/** A change to one term. */
export type TermEdit = {
  term: string;
  /** An empty value removes the term. */
  value: string;
  /** The rule to change; null for all messages. */
  selector: Selector | null;
};

/** What a decision rests on beside the export. */
export type Terms = {
  policy: Policy;
  /** Of every record. */
  common: Statement;
  /** Of one record, by its number in the list, from 0. */
  own: Array<[number, Statement]>;
  ledger: string;
};

/** A point in time that an export states. */
export type Time = {
  /** Microseconds since 1970-01-01T00:00:00Z, rounded down; at least 0 and below 2^53. */
  micros_since_epoch: number;
  /** The path of the field in the record. */
  source: string;
  /** How the field was read. */
  unit: Unit;
  /** Why the field may not mean what its name says. */
  trap: Trap | null;
};

/** Why a time may not mean what the field's name says. */
export type Trap =
  | 'unit_is_not_the_declared_one'
  | 'no_zone'
  | 'reset_on_the_move'
  | 'published_again'
  | 'first_of_its_kind'
  | 'set_by_the_producer'
  | 'written_to_the_dead_letter_topic'
  | 'failure_time'
  | 'accepted_by_the_broker'
  | 'not_observed_in_the_dead_letter_queue';

/** A message's result in a few words. Of several holds that no answer can lift, the first in this order is reported. */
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
  /** Whether its condition is met, even if an earlier gate holds the message; null if unknown. */
  passes: boolean | null;
  /** Why, as a code. Later versions add reasons. */
  reason: string;
  /** Why, as a sentence. */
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
  /** The specific reason for the hold. Later versions add reasons. */
  reason: string | null;
  /** Its outcome in the overview, such as `duplicate`. Later versions add causes. */
  cause: string;
  /** The index of its group in the overview. */
  group: number;
  warnings: Array<string>;
};

/** A likely mistake in the options that does not stop the analysis. */
export type TriageNotice = {
  /** The kind of notice, such as `unknown_path`, `unmatched_rule` or `unconfirmed_file`. */
  code: string;
  /** The path, the rule's `where` or the file name. */
  subject: string;
};

/** How many messages have one result. */
export type TriageOutcome = {
  /** The category. */
  cause: TriageCause;
  /** The gate that holds them. */
  gate: Gate | null;
  /** Why it does. */
  reason: string | null;
  /** The number of messages. */
  count: number;
};

/** The summary of all messages, whatever is selected. */
export type TriageOverview = {
  /** The readable messages. */
  total: number;
  /** Those that can be redriven. */
  redrive: number;
  /** Those that lack only the approval. */
  ready: number;
  /** The paths that define the groups. */
  by: Array<string>;
  /** The largest first. If there are too many, the last has all remaining messages. */
  groups: Array<MessageGroup>;
  /** The results: redrives first, and then the most common holds. */
  outcomes: Array<TriageOutcome>;
  /** Every question that can still change a result, in gate order with approval last. */
  questions: Array<OpenQuestion>;
  /** The chosen path of the operation ID. */
  operation_path: string | null;
  /** The likeliest path among those that survive a redrive. */
  likely_operation_path: string | null;
  /** The candidate paths with their message counts, the most common first. */
  operation_paths: Array<[string, number]>;
  /** The declared schemas with their message counts, the most common first. */
  schemas: Array<[string, number]>;
  /** The source queues with their message counts, the most common first. */
  queues: Array<[string, number]>;
  /** Suggestions for `by`. */
  paths: Array<string>;
  /** How each evidence file matches. */
  joins: Array<JoinSummary>;
  /** How many messages each rule selects. */
  rule_matches: Array<number>;
  /** Likely mistakes in the options. */
  notices: Array<TriageNotice>;
  /** Why the Body gate passed for the messages that can be redriven or await approval. */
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
  /** The sentence for each notice of the overview, then those on held messages. */
  notices: Array<string>;
  /** What differs within each group; null until it is expanded, if the export is large. */
  differences: Array<Array<string> | null>;
  /** The groups whose answer about the side effect is at odds with the evidence. */
  doubts: Array<EvidenceDoubt>;
  /** Each warning's sentence, field and number of messages. */
  warnings: Array<[string, string, number]>;
  /** The file, line and problem of the first unreadable records. */
  unreadable: Array<[string, number, string]>;
  unreadable_count: number;
  calls: Array<CallView>;
  call_count: number;
  expanded: GroupPage | null;
};

/** How a field's text was read as a time. */
export type Unit =
  | 'epoch_seconds'
  | 'epoch_milliseconds'
  | 'epoch_microseconds'
  | 'epoch_nanoseconds'
  | 'rfc3339'
  | 'date_without_zone'
  | 'nservicebus';

/** A record that is not a readable message. */
export type UnreadableRecord = { file: string; place: Place; flaw: Flaw };

/** Which of a system's forms a record has. */
export type Variant =
  | 'plain'
  | 'standard'
  | 'fifo'
  | 'in_sqs'
  | 'in_rabbitmq'
  | 'in_redis'
  | 'rebus'
  | 'easynetq'
  | 'connect'
  | 'spring_kafka'
  | 'spring_cloud_stream'
  | 'quarkus'
  | 'streams'
  | 'share_group'
  | 'sdk_peek'
  | 'service_bus_explorer'
  | 'pull'
  | 'push'
  | 'monitor'
  | 'task_info'
  | 'redis_hash'
  | 'board_api'
  | 'active_job'
  | 'invocation'
  | 'stream_batch'
  | 'header_text'
  | 'advisory'
  | 'stored_message'
  | 'history_event'
  | 'server_task'
  | 'artemis';

/** What a person must know before trusting a field. */
export type Warning = {
  /** What. */
  code: Caution;
  /** The path of the field it is about. */
  path: string;
};

/** Why a gate's fact is what it is. */
export type Why =
  | 'dead_lettered'
  | 'not_said_to_be_dead'
  | 'not_dead'
  | 'only_a_pointer'
  | 'no_message'
  | 'approved'
  | 'not_approved'
  | 'approval_unknown'
  | 'fixed_and_supported'
  | 'not_fixed'
  | 'fix_unknown'
  | 'schema_unknown'
  | 'support_unknown'
  | 'schema_not_supported'
  | 'lock_held'
  | 'cycle_dropped'
  | 'count_not_reset'
  | 'route_not_proven'
  | 'moves_others_too'
  | 'within_dedupe_window'
  | 'effect_known'
  | 'effect_not_known'
  | 'effect_unknown'
  | 'second_copy'
  | 'partly_done'
  | 'later_one_done'
  | 'may_have_run'
  | 'no_result'
  | 'has_result'
  | 'young'
  | 'young_but_lapsed'
  | 'young_since_sent_again'
  | 'older_by_its_body'
  | 'too_old'
  | 'producer_expired'
  | 'creation_unknown'
  | 'creation_ahead'
  | 'ttl_unknown'
  | 'id_stays'
  | 'id_is_the_original'
  | 'id_is_another'
  | 'id_changes_on_redrive'
  | 'id_not_there'
  | 'id_not_chosen'
  | 'id_stands_twice'
  | 'body_has_the_digest'
  | 'body_is_the_original'
  | 'canonical_is_the_original'
  | 'body_is_another'
  | 'only_line_ends_differ'
  | 'same_json_other_bytes'
  | 'canonical_is_another'
  | 'no_canonical_text'
  | 'digest_differs'
  | 'body_cut'
  | 'bytes_lost'
  | 'kept_as_data'
  | 'text_or_base64'
  | 'not_base64'
  | 'tombstone'
  | 'no_body'
  | 'two_bodies'
  | 'original_unknown'
  | 'budget_left'
  | 'budget_used_up'
  | 'redrives_unknown'
  | 'ledger_below_the_evidence'
  | 'budget_unknown';

/** Who states a fact, and from what. */
export type Word = {
  /** Who. */
  who: string;
  /** From what. */
  source: string;
  /** When: microseconds since 1970-01-01T00:00:00Z. */
  when: number;
};
