// What the core sends of `cron`. `cargo xtask types` writes this file from the Rust types.

/** How one cron implementation treats the unmodified file. The `crontab` command installs it only if the extent is `all`. */
export type Acceptance = {
  /** The cron implementation. */
  cron: Cron;
  /** How much of the file it runs. */
  extent: Extent;
  /** The lines that this cron rejects. */
  refused: Array<number>;
  /** Invalid lines that this cron accepts anyway: their jobs start at unintended times, or never. */
  mistaken: Array<number>;
};

/** A change of a zone's UTC offset. */
export type ClockChange = {
  /** The time of the change, in Unix seconds. */
  second: number;
  /** The zone that changes. */
  zone: string;
  /** The Monday of the week of the change, as `YYYY-MM-DD`. */
  week: string;
};

/** What happens when a start is due while the previous run is still active. */
export type ConcurrencyPolicy = 'allow' | 'forbid' | 'replace';

/** The cron implementations on most Linux machines. */
export type Cron = 'debian' | 'cronie';

/** The jobs of all inputs, and their combined load in one week. */
export type CronAnalysis = {
  /** The machine's time zone, which the week uses. */
  zone: string;
  /** The week's first day, in days from 1970-01-01. */
  first_day: number;
  /** The selected day, from 0 (the week's first day, usually Monday) to 6. */
  day: number;
  /** The load limit in effect. */
  max_load: number | null;
  /** One entry per input. */
  files: Array<CronFile>;
  /** Every job, in input order. */
  jobs: Array<CronJob>;
  /** The load per minute, and its peaks. */
  week: WeekView;
  /** The chart rows: first the jobs at the selected day's peak, then other jobs up to the row limit. */
  lanes: Array<Lane>;
  /** The first clock change within 400 days after the week. */
  clock_change: ClockChange | null;
  /** Declared dependencies where `second` starts before `first` has finished. */
  unmet_dependencies: Array<Pair>;
  /** The result of spreading, or of manual moves. */
  proposal: Proposal | null;
  /** The options that a lenient analysis skipped. */
  option_errors: Array<CronError>;
};

/** A message about one location in a file. The `report` crate has a sentence for each code. */
export type CronDiagnostic = {
  /** A stable code, such as `out_of_range`. Later versions add codes. */
  code: string;
  /** The severity. */
  severity: CronSeverity;
  /** The line, from 1. */
  line: number;
  /** The column in bytes, from 1. */
  column: number;
  /** Values for the message's placeholders. `field` is a field's ID, and `fix` is a suggested replacement. */
  arguments: { [key in string]: string };
};

/** An unusable input or option. The `report` crate has a sentence for each code. */
export type CronError = {
  code: Refusal;
  file: string | null;
  line: number | null;
  /** The option value that was rejected. For an error in a job's settings, the value of their `job` field. */
  value: string | null;
};

/** One input. */
export type CronFile = {
  /** The input's name. */
  name: string;
  /** The scheduler that the file is for. */
  system: CronSystem;
  /** Errors, warnings and notes, in line order. */
  diagnostics: Array<CronDiagnostic>;
  /** For each cron implementation, how much of the crontab it runs. */
  crons: Array<Acceptance>;
  /** The changes that make cron accept the file. */
  fixes: Array<Fix>;
};

/** One schedule and what it starts. */
export type CronJob = {
  /** An ID that survives edits to other lines: `2 backup` is the second job with the command `backup`. */
  id: string;
  /**
   * A number that is unique in this analysis: the line number, counted across all files. Additional jobs on the same line
   * are numbered after their file's last line.
   */
  key: number;
  /** The index in [`Analysis::files`]. */
  file: number;
  /** The line, from 1. */
  line: number;
  /** The schedule as written. */
  schedule: string;
  /** The command, or the job's name. */
  command: string;
  /** The user that the job runs as. */
  user: string | null;
  /** The job's own time zone, if it has one. */
  zone: string | null;
  /** Whether the job is suspended or disabled. */
  suspended: boolean;
  /** Whether no date matches, as with 30 February. */
  impossible: boolean;
  /** What happens when the job's runs would overlap. */
  concurrency: ConcurrencyPolicy;
  /** Each start may be up to this many seconds later than shown. */
  max_delay_seconds: number;
  /** The duration of a run, in minutes. */
  minutes: number;
  /** The number of starts in the week; `None` for `@reboot` and for an unknown zone. */
  starts: number | null;
  /** Starts in the week that are skipped because the job is still running. */
  skipped: number;
  /** Runs in the week that the next start cancels. */
  replaced: number;
  /** Up to five scheduled starts, before the concurrency policy applies. */
  next_runs: Array<RunTime>;
};

/** Settings of one job. */
export type CronJobOptions = {
  /** The job's ID, `LINE`, `FILE:LINE`, or its exact name or command. */
  job: string;
  /** How long a run takes, from 1 to 1,440 minutes. Default: 1. */
  minutes: number | null;
  /** What a run adds to the load, from 1 to 1,000. Default: 1. */
  weight: number | null;
  /** Whether the job must not be moved. */
  pinned: boolean;
  /** Jobs that must finish before this one starts, named like `job`. */
  after: Array<string>;
  /** A manual move in minutes; negative is earlier. Spreading ignores it. */
  shift: number | null;
};

/** The translated text of an analysis. Each list is parallel to the list of the same name in the analysis. */
export type CronMessages = { files: Array<FileMessages>; jobs: Array<JobMessages>; option_errors: Array<string> };

/** The analysis settings, including facts that the files do not contain. */
export type CronOptions = {
  /** The current time in Unix seconds. Next runs are listed from this time, or from the start of the week if one is set. */
  now: number;
  /** The IANA time zone of the machine that runs the jobs. Default: UTC. A zone lookup may treat "" as its local zone. */
  zone: string | null;
  /** Any date of the week to analyze, as `YYYY-MM-DD`. Default: the week of `now`. */
  week: string | null;
  /** The first day of a week that may begin on any weekday, in days from 1970-01-01. It overrides `week`. */
  first_day: number | null;
  /** The day whose jobs are drawn, from 0 (the week's first day, usually Monday) to 6. Default: the day of the peak. */
  day: number | null;
  /** The ID of a supported scheduler, such as `cron`, to override detection. */
  system: string | null;
  /**
   * Whether a user column precedes each command, as in `/etc/crontab`. An input named `etc/crontab` or `cron.d/NAME`
   * always has one.
   */
  has_user: boolean;
  /** Whether Debian's cron runs the file. Unlike cronie, it ignores `CRON_TZ`. */
  debian: boolean;
  /** Whether cronie runs the file. With neither this nor `debian`, `CRON_TZ` is applied but leaves the check incomplete. */
  cronie: boolean;
  /** Whether the text was typed rather than saved, so that it needs no final newline. */
  typed: boolean;
  /** The highest acceptable load, from 1. Default: no limit, or 1 when jobs are moved. */
  max_load: number | null;
  /** How many minutes spreading may move a job, up to 720. Default: 59. */
  max_shift: number | null;
  /** Whether to propose start times that keep the load within `max_load`. */
  spread: boolean;
  /** Whether jobs without a declared dependency may change order. */
  reorder: boolean;
  /** Settings of individual jobs. Several entries for one job are merged, and later values win. */
  jobs: Array<CronJobOptions>;
  /** For editors: skip invalid limits, job settings and dependencies, and list them in `Analysis::option_errors`. */
  lenient: boolean;
};

/** How much a diagnostic matters, from least to most. */
export type CronSeverity = 'note' | 'warning' | 'error';

/** The scheduler that a file is for. */
export type CronSystem = 'cron' | 'kubernetes' | 'github' | 'systemd' | 'eventbridge' | 'quartz' | 'spring' | 'jenkins' | 'unknown';

/** A day of the Gregorian calendar. */
export type Date = {
  /** The year. */
  year: number;
  /** 1 to 12. */
  month: number;
  /** 1 to 31. */
  day: number;
  /** 0 (Sunday) to 6. */
  weekday: number;
};

/** One day of the analyzed week. */
export type DayView = {
  /** The date. */
  date: Date;
  /** The day's peak minute. */
  peak: Peak;
};

/** How much of a crontab a cron implementation runs. */
export type Extent = 'all' | 'rest' | 'nothing';

/** The `detail` of the error that a failed analysis throws. */
export type Failure = { code: string; file: string | null; line: number | null; messages: Translations };

/** The translated text for one input file. */
export type FileMessages = { system: string; diagnostics: Array<string>; fixes: Array<string> };

/** An automatic fix, and the lines that it changed. */
export type Fix = {
  /** The kind of fix. */
  code: FixCode;
  /** The line numbers, from 1, in ascending order. */
  lines: Array<number>;
};

/** A kind of automatic fix that makes cron accept the file. */
export type FixCode = 'encoding' | 'line_ends' | 'newline' | 'empty_value' | 'look_alike' | 'dash' | 'remark';

/** A drag preview: the job at its new time, and the resulting load. */
export type Held = {
  /** The actual shift in minutes: the closest possible to the requested one. */
  by: number;
  /** The job's schedule after the move. */
  schedule: string;
  /** Why the actual shift differs from the requested one. */
  obstacle: Obstacle | null;
  /** When the job runs after the move. */
  runs: Array<Run>;
  /** The pairs that include this job and whose order the move breaks. */
  parted: Array<Pair>;
  /** The peak minute of the selected day, as a wall-clock minute of the week. */
  minute: number;
  /** The load in that minute. */
  load: number;
  /** The number of minutes in the week whose load exceeds the limit. */
  above: number;
};

/** A job's schedule in plain language, and notes on skipped or replaced runs. */
export type JobMessages = { description: string; notes: Array<string> };

/** A chart row for one line of the crontab. */
export type Lane = {
  /** The line, from 1. */
  line: number;
  /** The full text of the line. */
  text: string;
  /** When the line's job runs; empty if it does not run. */
  bars: Array<Run>;
  /** Why the job cannot be moved, if it cannot. */
  obstacle: Obstacle | null;
};

/** A job that is running in a peak minute. */
export type Meeting = {
  /** The job's line. */
  line: number;
  /** The number of concurrent runs of the job. */
  runs: number;
};

/** A change to one job's schedule. */
export type Move = {
  /** The job's line. */
  line: number;
  /** The original schedule. */
  from: string;
  /** The new schedule. */
  to: string;
  /** The shift in minutes; negative is earlier. */
  by: number;
};

/** Why a job cannot be moved to the requested time. */
export type Obstacle = 'pinned' | 'minute' | 'reboot' | 'never' | 'unplaced' | 'ignored' | 'rhythm' | 'hour' | 'day';

/** Two jobs whose original or declared order is broken. */
export type Pair = {
  /** The line of the job that should come first. */
  first: number;
  /** The line of the job that should follow it. */
  second: number;
};

/** The minute with the highest load; the earliest one if several are equal. */
export type Peak = {
  /** The wall-clock minute of the week: 0 to 10,079. */
  minute: number;
  /** The total weight of all runs in that minute. */
  load: number;
  /** The jobs that are running in that minute. */
  jobs: Array<Meeting>;
};

/** A preview of the week's load while a job is being dragged. */
export type Preview = {
  key: number;
  held: Held;
  /** The load in each minute. */
  minutes: Array<number>;
};

/** New start times, and their effect. */
export type Proposal = {
  /** The moves. [`Spread::bytes`] is empty here: use `files`. */
  spread: Spread;
  /** The load of the rewritten files. */
  week: WeekView;
  /** The chart rows after the moves. */
  lanes: Array<Lane>;
};

/** Why spreading cannot move a job. */
export type Reason = 'pinned' | 'minute';

/** Why a whole input or request is rejected. An [`Error`](crate::Error) adds the location. */
export type Refusal =
  | 'too_long'
  | 'too_many_lines'
  | 'utf16_without_bom'
  | 'empty'
  | 'unknown_system'
  | 'two_crons'
  | 'unknown_zone'
  | 'bad_zone'
  | 'invalid_date'
  | 'invalid_day'
  | 'day_out_of_range'
  | 'demand_out_of_range'
  | 'no_such_entry'
  | 'ambiguous_job'
  | 'terms_out_of_range'
  | 'no_order'
  | 'order_out_of_reach';

/** A span of wall-clock minutes in which a job is running. */
export type Run = {
  /** The first minute, counted from the start of the week. */
  from: number;
  /** The end minute, exclusive. */
  to: number;
  /** The number of concurrent runs of the job. */
  runs: number;
};

/** A scheduled start. */
export type RunTime = {
  /** The start time, in Unix seconds. */
  second: number;
  /** The machine's offset from UTC at that time, in seconds. */
  offset: number;
};

/** The result of moving jobs to reduce their overlap. The loads apply only to the analyzed week. */
export type Spread = {
  /** The peak load before the moves. */
  before: number;
  /** The peak load after the moves. If spreading cannot meet the limit, this is the lowest peak that it found. */
  after: number;
  /** Whether every minute is within the load limit. */
  is_reached: boolean;
  /** Whether the result is proven optimal: no smaller total shift is as good and, if the limit is missed, no peak is lower. */
  is_proven: boolean;
  /** The total shift of all jobs, in minutes. */
  minutes: number;
  /** The moves, in line order. */
  moves: Array<Move>;
  /** The jobs that spreading could not move. */
  stays: Array<Stay>;
  /** The pairs of jobs whose order changed, at most 500. By default, spreading changes none. */
  swapped: Array<Pair>;
  /** The total number of pairs whose order changed. */
  swaps: number;
  /** The automatic fixes that were also applied, so that cron accepts the file. */
  mends: Array<Fix>;
};

/** How often a job starts in a week. */
export type Starts = {
  /** The job's line. */
  line: number;
  /** The number of starts in the week. */
  count: number;
  /** The first start, as a wall-clock minute of the week; null if there is none. */
  first: number | null;
};

/** A job that spreading cannot move. */
export type Stay = {
  /** The job's line. */
  line: number;
  /** Why the job cannot be moved. */
  reason: Reason;
};

/**
 * A job whose starts are affected by a clock change (DST) in this week. An hourly job is not reported if its real interval
 * stays the same.
 */
export type Touched = {
  /** The job's line. */
  line: number;
  /** The number of starts that are lost because the clock skips their time. */
  skipped: number;
  /** The number of starts whose time is skipped and that run right after the change instead. */
  moved: number;
  /** The number of starts that run twice because their time repeats. */
  twice: number;
};

/** One sentence in each language. */
export type Translations = { en: string; th: string };

/** A week's load. */
export type WeekView = {
  /** The load of each wall-clock minute: seven days of 1,440 minutes, from midnight of the first day. */
  minutes: Array<number>;
  /** The week's peak minute. */
  peak: Peak;
  /** The seven days, in order. */
  days: Array<DayView>;
  /** How often each job starts. */
  starts: Array<Starts>;
  /** The number of minutes whose load exceeds the limit. */
  above: number;
  /** The jobs that a clock change affects. */
  touched: Array<Touched>;
  /** The lines of jobs that are not counted because their time zone is unknown. */
  unplaced: Array<number>;
};
