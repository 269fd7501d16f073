// What the core sends of `config`. `cargo xtask types` writes this file from the Rust types.

/** A setting that an answer can override, to see the effect of another value. */
export type Adjustable = {
  /** The key in [`Options::answers`](crate::Options::answers). */
  id: string;
  /** The setting. */
  setting: SettingId;
  /** The current value: seconds, or a count. */
  value: number;
  /** The largest valid value. */
  max: number;
};

/** A class of answers. */
export type Answer = 'yes' | 'no' | 'more' | 'less';

/** The type of an answer. */
export type AnswerKind = 'truth' | 'seconds' | 'number';

/** Whether a fix may be applied without review, and why not. */
export type Applicability = 'safe' | 'needs_handler_change' | 'needs_permission' | 'needs_decision' | 'manual';

/** An operating condition that the config does not state. */
export type Assumption = {
  /** What is assumed, such as `outage`. The set is open. */
  id: string;
  /** The assumed duration, if it has one. */
  duration: number | null;
};

/** Something that a result assumed or did not check. It does not change the status. */
export type Caveat = {
  /** Its kind, such as `env_fallback`. The set is open. */
  id: string;
  /** The variable, profile or file that it is about; empty if its kind has none. */
  subject: string;
};

/** An input that could not be checked. */
export type ConfigError = {
  /** What is wrong. */
  code: string;
  /** The name of the input. */
  file: string;
  /** The line, from 1. */
  line: number;
  /** The column in characters, from 1. */
  column: number;
  /** The rule ID, answer ID or included path that the error is about. */
  subject: string | null;
};

/** The translated text of an analysis. `diagnostics` and `questions` have one list per queue. */
export type ConfigMessages = {
  rules: Array<ConfigRule>;
  diagnostics: Array<Array<DiagnosticText>>;
  questions: Array<Array<string>>;
  /** Assumptions and skipped checks that apply to the whole result. */
  caveats?: Array<string>;
};

/** Which findings to report, and answers and assumptions about what the config omits. */
export type ConfigOptions = {
  /**
   * Answers by question ID: seconds, a number in the setting's unit, or 1 and 0 for yes and no. With a queue's name in front,
   * as in [`OpenQuestion::answer_id`](crate::OpenQuestion::answer_id), an answer applies to that queue only.
   */
  answers: { [key in string]: number };
  /** The longest consumer outage to survive. The default is four days. */
  outage_seconds: number | null;
  /** The longest time until someone inspects the DLQ. The default is three days. */
  dlq_review_seconds: number | null;
  /** The longest time that a function is throttled. The default is one hour. */
  throttling_seconds: number | null;
  /** The IDs of the rules to report. If it is empty, all are reported. */
  select: Array<string>;
  /** The IDs of the rules not to report. It takes precedence over `select`. */
  ignore: Array<string>;
  /** The inputs that were found in a directory, rather than named by the user. Unrelated ones are skipped silently. */
  discovered: Array<string>;
  /**
   * The files and directories that the user named. Tests are recognized by their paths below these. The default is the
   * closest directory that contains all inputs.
   */
  roots?: Array<string>;
  /** Whether applying all fixes includes the unsafe ones. */
  unsafe_fixes: boolean;
};

/** The queues of all inputs. */
export type ConfigResult = {
  /** The names of the inputs, in the order given. */
  files: Array<string>;
  /** One report per queue and consumer, the most harmful first. Empty only if discovered source code could not be parsed. */
  queues: Array<QueueReport>;
  /** The inputs that were not checked. */
  errors: Array<ConfigError>;
  /** Problems that do not fail a run, such as a skipped binary file or a misspelt ignore comment. */
  warnings: Array<ConfigError>;
  /** How many findings were suppressed by ignore comments. */
  ignored: number;
  /** How many findings were suppressed by the baseline. */
  baselined: number;
  /** How many rules were selected. */
  rule_count: number;
  /** What the whole run left out, such as tests. Each queue has its own caveats too. */
  caveats?: Array<Caveat>;
};

/** A rule with its default severity. */
export type ConfigRule = { id: string; severity: Severity; title: string; explanation: string };

/** Everything that the page shows. */
export type ConfigScreen = {
  analysis: ConfigResult | null;
  totals: ConfigTotals | null;
  /** The error that prevented the analysis; null if it succeeded. */
  error: ConfigError | null;
  en: ConfigMessages;
  th: ConfigMessages;
};

/** The numbers of queues and findings, as in the `summary` of a JSON report. */
export type ConfigTotals = {
  queues: number;
  /** How many of `queues` are functions that are invoked asynchronously, and have no queue of their own. */
  functions?: number;
  /** The queues with a finding above note level. */
  with_findings: number;
  clean: number;
  undecidable: number;
  errors: number;
  warnings: number;
  notes: number;
  ignored: number;
  baselined: number;
};

/** A setting as it was read. */
export type ConfigValue = {
  /** What it controls. */
  id: SettingId;
  /** A duration, a count, or 1 and 0 for true and false. */
  value: number | null;
  /** Where the value comes from. */
  origin: Origin;
};

/** The findings that an answer would add. */
export type Consequence = {
  /** The answer. */
  answer: Answer;
  /** The IDs of the rules. */
  rules: Array<string>;
  /** The duration that the answer is compared with. */
  threshold: number | null;
};

/** A violation of a rule. */
export type Diagnostic = {
  /** The rule. It serializes as its ID. */
  rule: string;
  /** The ID of the case, for a rule that has several. */
  reason: string | null;
  /** Identifies the finding within its file. It does not depend on line numbers, values or the file's name. */
  fingerprint: string;
  /** The severity, which may differ from the rule's default. */
  severity: Severity;
  /** The responsible setting, or the definition that lacks it. */
  location: Location;
  /** The system's documentation of this behavior. */
  documentation: string | null;
  /** The threshold. */
  measure: Measure;
  /** The assumptions that it depends on. */
  assumptions: Array<Assumption>;
  /** The shortest sequence of events that causes the harm. */
  trace: Array<Step>;
  /** A change that resolves it. */
  fix: Fix | null;
  /** The setting that causes the finding, if the user can override it to try other values. */
  adjustable: Adjustable | null;
};

/** A diagnostic in one language. It contains no text from the input. */
export type DiagnosticText = {
  /** What goes wrong, with its threshold. */
  message: string;
  /** What to do about it. */
  help: string;
  /** One sentence per assumption. */
  notes: Array<string>;
};

/** An event in the trace of one message. */
export type Event =
  | 'received'
  | 'turned_away'
  | 'started'
  | 'worked'
  | 'settled'
  | 'failed'
  | 'neighbour_failed'
  | 'killed'
  | 'lease_ended'
  | 'given_up'
  | 'age_ended'
  | 'letter_age_ended'
  | 'looked_at'
  | 'filtered_out'
  | 'overflowed';

/** The part of a fix that is in one file. Its texts use that file's line ends. */
export type FileChange = {
  /** The name of the input. */
  file: string;
  /** Sorted and disjoint. Positions refer to the unchanged file. */
  edits: Array<TextEdit>;
  /** The number of the first line of `before`. */
  line: number;
  /** The whole lines from the first edit to the last, for display. */
  before: string;
  /** The same lines with the edits applied. */
  after: string;
};

/** A change that resolves a diagnostic. Apply all of its edits or none. */
export type Fix = {
  /** The ID of the rule that it is for. */
  rule: string;
  /** Whether it may be applied without review. */
  applicability: Applicability;
  /** Why it needs review, such as `creates_dlq`. The set is open. */
  risk?: string;
  /** The edits, by file; empty for a command. */
  changes: Array<FileChange>;
  /** A shell command, if the input describes a live queue. */
  command: string | null;
  /** The new value in milliseconds, if it is a duration. */
  duration: number | null;
};

/** A range of text. Lines and columns count from 1, columns are in characters, and the end is exclusive. */
export type Location = {
  /** The name of the input. */
  file: string;
  /** The first line. */
  line: number;
  /** The first column. */
  column: number;
  /** The last line. */
  end_line: number;
  /** The column after the last character. */
  end_column: number;
};

/** The thresholds of harm, in milliseconds. Each is `None` if that harm cannot occur or a setting is unknown. */
export type Margins = {
  /** If the handler runs longer than this, the message is processed twice. */
  run_doubled_after: number | null;
  /**
   * If a batch waits longer than this and then runs for the full timeout, it is processed twice. Also `None` if the handler's
   * timeout alone exceeds the visibility timeout.
   */
  wait_doubled_after: number | null;
  /** If the consumer is down for longer than this, messages expire. */
  backlog_lost_after: number | null;
  /** If a dependency is down for longer than this, messages from the start of the outage move to the DLQ. */
  failing_dead_after: number | null;
  /** If the function is throttled for longer than this, messages move to the DLQ unprocessed. */
  busy_dead_after: number | null;
  /** How long the DLQ keeps a message in the worst case. */
  letter_kept: number | null;
};

/** The quantities that a diagnostic's message reports, such as the time until the harm occurs. */
export type Measure = {
  /** The harm occurs after this duration. */
  after: number | null;
  /** The harm occurs after this many attempts. */
  attempts: number | null;
  /** How long the DLQ keeps a message in the worst case. */
  kept: number | null;
};

/** Something that the inputs do not say and that could change the result. */
export type OpenQuestion = {
  /** The key in [`Options::answers`](crate::Options::answers); `value:NAME` for an unresolved value. */
  id: string;
  /**
   * The key that answers it, such as `orders/longest_run` for one queue; `id` answers it for every queue. `None` if no
   * answer would help, because the missing value is neither a number nor yes or no.
   */
  answer_id?: string;
  /** The type of the answer. */
  kind: AnswerKind;
  /** The name of the missing config value; `None` for a question about run-time behavior. */
  missing: string | null;
  /** The source code that makes the value unknown, or that gives it another one. */
  location?: Location;
  /** The answers that would add findings. */
  consequences: Array<Consequence>;
};

/** Where a value comes from. */
export type Origin = { file: Location } | 'default' | { unknown: string } | 'unset';

/** One queue with one of its consumers. */
export type QueueReport = {
  /** The queue, policy, task or connector, as the config names it. */
  name: string;
  /** Whether it is a function that is invoked asynchronously, and has no queue of its own. */
  is_function?: boolean;
  /** The ID of the config format, such as `terraform`. The set is open. */
  system: string;
  /** Where it is defined. */
  location: Location;
  /** Its dead-letter queue. */
  dlq: string | null;
  /** The resource that connects it to its consumer. */
  consumer: string | null;
  /** The overall result. */
  status: QueueStatus;
  /** The settings that were read. */
  settings: Array<ConfigValue>;
  /** The findings, in the order of [`Rule::all`]. */
  diagnostics: Array<Diagnostic>;
  /** Questions about facts that the inputs omit and that could change the result. */
  questions: Array<OpenQuestion>;
  /** The durations at which messages are lost, duplicated or dead-lettered, even if longer than the assumed worst case. */
  margins: Margins;
  /** The edits that would save the user's overrides of [`Adjustable`] settings. */
  adjustments: Array<Fix>;
  /**
   * A share link with only numeric settings, answers and assumed times. `None` if the queue is not on AWS, or if the link
   * would not open with the same findings.
   */
  link: string | null;
  /** What its result assumed or did not check. */
  caveats?: Array<Caveat>;
};

/** The overall result for a queue. */
export type QueueStatus =
  | { kind: 'findings' }
  | { kind: 'clean' }
  | {
    kind: 'undecidable';
    /** The names of the missing values. */
    missing: Array<string>;
  };

/** What a setting controls. Its serialized name is the setting's `id` in JSON reports. */
export type SettingId =
  | 'lease'
  | 'timeout'
  | 'batch'
  | 'window'
  | 'partial'
  | 'tries'
  | 'retention'
  | 'dlq_retention'
  | 'delay'
  | 'fifo'
  | 'reserved'
  | 'max_concurrency'
  | 'readers'
  | 'acks_late'
  | 'rejects_lost'
  | 'tolerance'
  | 'poll_records'
  | 'removes_failed'
  | 'durable'
  | 'auto_delete'
  | 'expires';

/** How serious a diagnostic is, in ascending order. */
export type Severity = 'note' | 'warning' | 'error';

/** What a share link opens. */
export type SharedConfig = {
  /** Terraform with generic resource names. */
  text: string;
  /** The sender's answers, by question ID. */
  answers: Array<[string, number]>;
  /** As in [`Options`]. */
  outage_seconds: number;
  /** As in [`Options`]. */
  dlq_review_seconds: number;
  /** As in [`Options`]. */
  throttling_seconds: number;
};

/** One step of a trace. */
export type Step = {
  /** The event. */
  event: Event;
  /** The delivery that the event belongs to, counted from 1; 0 if it concerns the message as a whole. */
  delivery: number;
};

/** Replaces a range of text, which is empty for an insertion. */
export type TextEdit = {
  /** The range. */
  location: Location;
  /** The new text. */
  replacement: string;
};
