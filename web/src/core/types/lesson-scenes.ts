// What the core sends of `lesson-scenes`. `cargo xtask types` writes this file from the Rust types.
import type { HoldReason } from './lifecycle.ts';

/** How the consumer checks the age again. Gate 5 of the redrive always has the real age and the course's time to live. */
export type ExpiryCheck = 'queue_timestamp' | 'lower_limit' | 'creation_time';

/** How a late redrive ends. */
export type LateOutcome = 'in_time' | 'refused' | 'too_late' | 'held';

/** One run. Times, ages and limits are in ticks. */
export type LateRedrive = {
  /** When the message was created, which is also its first timestamp in the queue. */
  created_at: number;
  /** The age at which it expires. */
  ttl: number;
  /** When it was redriven. If the redrive passes, this is its new timestamp in the queue. */
  redriven_at: number;
  /** The age that gate 5 of the redrive read. */
  age_at_redrive: number;
  /** When the consumer gets to it. */
  consumed_at: number;
  /** The age from which the consumer refuses. */
  consumer_limit: number;
  /** The age that the consumer computes at `consumed_at`. */
  age_read: number;
  /** The time since its creation, at `consumed_at`. */
  real_age: number;
  /** How the run ends. */
  outcome: LateOutcome;
  /** The steps to submit for the exercise. Grading replays them by the exercise's rules, so a run by other rules has none. */
  steps: string | null;
};

/** How a note differs from the right one. Both lists are in the gates' order, and both are empty for the right note. */
export type NoteReview = {
  /** The gates that fail, and that the note does not ask about. */
  lacking: Array<HoldReason>;
  /** The gates that the note asks about, although they pass. */
  needless: Array<HoldReason>;
};
