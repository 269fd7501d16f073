// What the core sends of `bulk`. `cargo xtask types` writes this file from the Rust types.

/** The data structure that stores the timers. */
export type Kind = 'bucket_calendar' | 'binary_heap' | 'timing_wheel';

/** The workload's progress so far. */
export type Tally = {
  /** The number of timers inserted. */
  inserted: number;
  /** The number of timers that have fired. Each fires once, so this ends equal to `inserted`. */
  rung: number;
  /** The number of duplicates suppressed: timers that were processed again after they had fired. */
  repeated: number;
  /** The total number of timers claimed, including retries. */
  claimed: number;
  /** How many batches were claimed. */
  batches: number;
  /** The number of batches that were retried because their worker crashed halfway. */
  deaths: number;
  /** Simulated seconds since the start. */
  now: number;
  /** A hash of every claim's timer, time and order. All stores produce the same hash. */
  digest: string;
};
