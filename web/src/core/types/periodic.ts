// What the core sends of `periodic`. `cargo xtask types` writes this file from the Rust types.

/** The names of all scenes, and the definitions of all settings. */
export type Catalogue = [Array<Scene>, Array<ParameterView>];

export type Choice = 'none' | 'leader' | 'no' | 'yes' | 'fixed' | 'random' | 'skip' | 'queue' | 'overlap';

/** The totals of a day. Each slot is counted in exactly one of `once`, `doubled` and `missed`. */
export type Counts = {
  /** Slots that were started exactly once. */
  once: number;
  /** Slots that were started more than once. */
  doubled: number;
  /** Slots that were not run. */
  missed: number;
  /** The total number of slots across all jobs. */
  slots: number;
  /** Slots whose first run started while a run of another slot of the same job was still active. */
  overlapping: number;
  /** Duplicate side effects. */
  effects_again: number;
  /** Slots that were started, but whose side effect never happened. */
  without_effect: number;
  /** Seconds in which more than one replica believed it was the leader (split brain). */
  two_leaders: number;
  /** The peak number of concurrent runs, across all jobs and replicas. */
  most_at_once: number;
  /** The longest delay between a slot's due time and its first start, in seconds. */
  latest: number;
};

/** The result of a simulated day. */
export type Day = {
  /** Every run, in start order: at most 5 per slot (one per replica), plus retries. */
  runs: Array<Run>;
  /** Every slot that was not run. */
  missed: Array<Missed>;
  /** Every leadership term, in start order. */
  leads: Array<Lead>;
  /** The day's totals. */
  counts: Counts;
};

/** The outcome of a run's side effect. */
export type Effect = 'none' | 'first' | 'again' | 'known' | 'fenced';

export const faults = [
  'die',
  'return',
  'pause',
  'cut_off',
  'store_down',
] as const;

/** The kind of a fault, without its arguments. */
export type FaultName = (typeof faults)[number];

/** An injected fault, for display. */
export type InterventionView = {
  /** Seconds from midnight. */
  at: number;
  /** The kind of fault. */
  fault: FaultName;
  /** The affected replica; null for a lease store outage. */
  replica: number | null;
  /** The duration in seconds; null for a crash or a restart. */
  seconds: number | null;
  /** The intervention in link notation. */
  letters: string;
};

/** How a run relates to the other runs of its job. */
export type Kind = 'ran' | 'doubled' | 'overlapping';

/** A leadership term: a period in which a replica believed it was the leader. */
export type Lead = {
  /** The replica's index, from 0. */
  replica: number;
  /** The term number, from 1. Each new leader gets a higher one. */
  term: number;
  /** The start of the period, in seconds from midnight. */
  from: number;
  /** The end of the period, in seconds from midnight. */
  until: number;
};

/** A slot that was not run. */
export type Missed = {
  /** The job's index, from 0. */
  job: number;
  /** The slot's index within the job, from 0. */
  slot: number;
  /** When the slot was due, in seconds from midnight. */
  due: number;
  /** Why the slot was not run. */
  why: Why;
};

export type Parameter =
  | 'jobs'
  | 'replicas'
  | 'coordination'
  | 'lease'
  | 'renewal'
  | 'belief'
  | 'fenced'
  | 'period'
  | 'length'
  | 'length_shape'
  | 'jitter'
  | 'overrun'
  | 'idempotent'
  | 'retry';

/** A parameter's unit, bounds and default, for the UI. */
export type ParameterView = {
  /** The parameter's code. */
  code: Parameter;
  /** The unit of its value. */
  unit: Unit;
  /** The minimum value. */
  min: number;
  /** The maximum value. */
  max: number;
  /** The default value. */
  usual: number;
};

/** The current scene with its results. */
export type PeriodicView = {
  /** The scene's name. */
  scene: Scene;
  /** The seed. */
  seed: number;
  /** Every setting. */
  settings: Array<SetView>;
  /** The scene's main day, followed by the days to compare it with. */
  worlds: Array<WorldView>;
  /** The faults that can be injected next. */
  turns: Array<InterventionView>;
  /** Whether the session can step back, and whether it can step forward. */
  can_go: [boolean, boolean];
};

/** What can be wrong with a setting. */
export type Problem = 'too_small' | 'too_large' | 'renewed_too_late' | 'jitter_beyond_period';

/** Why an intervention was rejected. */
export type Refusal =
  | 'in_the_past'
  | 'after_the_end'
  | 'out_of_bounds'
  | 'no_such_replica'
  | 'dead'
  | 'alive'
  | 'paused'
  | 'no_lease_store'
  | 'too_many';

/** Renewals of the lease by one replica, none of them late. */
export type Renewals = {
  /** The replica's index, from 0. */
  replica: number;
  /** The first renewal. */
  first: number;
  /** The last renewal. */
  last: number;
  /** The seconds between two of them. */
  interval: number;
};

/** One execution of a job. Times are in seconds from midnight. */
export type Run = {
  /** The job's index, from 0. */
  job: number;
  /** The replica's index, from 0. */
  replica: number;
  /** The slot's index within the job, from 0. */
  slot: number;
  /** When the slot was due, including jitter. */
  due: number;
  /** When the run started. */
  from: number;
  /** When the run finished, its replica crashed, or the day ended. */
  until: number;
  /** How the run relates to the job's other runs. */
  kind: Kind;
  /** The outcome of the run's side effect. */
  effect: Effect;
};

export const scenes = [
  'every-replica',
  'lead-lost',
  'cut-off',
  'retried',
  'overrun',
  'on-the-hour',
] as const;

export type Scene = (typeof scenes)[number];

/** The current value of one setting. */
export type SetView = {
  /** The parameter's code. */
  code: Parameter;
  /** The parameter's value. */
  value: number;
};

/** Why the settings are invalid. */
export type SettingFault = {
  /** What is wrong. */
  what: Problem;
  /** The code of the invalid setting. */
  knob: Parameter;
};

/** The times of a [`Day`](super::Day) that its runs and terms do not give, in seconds from midnight. */
export type Timings = {
  /** For each run of the day, when it attempted its side effect; null if it never did. */
  effects: Array<number | null>;
  /** The successful renewals, in order. */
  renewals: Array<Renewals>;
};

export type TwinName =
  | 'leader'
  | 'idempotent'
  | 'fenced'
  | 'awake'
  | 'doubts-in-time'
  | 'died-sooner'
  | 'queue'
  | 'overlap'
  | 'jitter'
  | 'unfixed';

/** The unit of a setting's value. */
export type Unit = 'count' | 'seconds' | { choice: Array<Choice> };

/** Why a slot was not run. */
export type Why = 'nobody' | 'overrun' | 'waited';

/** One simulated day of a scene. */
export type WorldView = {
  /** The name of the comparison day (twin), used to look up display text; null for the scene's main day. */
  name: TwinName | null;
  /** The settings that differ from the main day's. */
  changed: Array<SetView>;
  /** The injected faults. */
  turns: Array<InterventionView>;
  /** The result of the simulation. */
  day: Day;
  /** A hash of `day`. */
  digest: string;
  /** The times of the day's side effects and lease renewals. */
  timings: Timings;
};
