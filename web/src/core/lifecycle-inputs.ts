// The inputs of the lifecycle, which the page and the npm package pass to the core.
import type { Move, PolicyView, StateName } from './types/lifecycle.ts';

/** A JSON object, as text or as UTF-8 bytes. It is never a JavaScript object, which would round large integers. */
export type JsonBody = string | Uint8Array;

/** The message, its consumer and its policy. Each key defaults to the DLQ chapter's example. */
export interface Scenario {
  /** The ID of the business operation, of at most 256 bytes. The default is `video-review-17`. */
  operation_id?: string;
  /** The message's body. Only its `schema_version` affects an outcome. The default has schema 2. */
  body?: JsonBody;
  /** The defaults are 3 receives, 1 redrive and a time to live of 12 ticks. */
  policy?: Partial<PolicyView>;
  /** The schema versions that the consumer supports. The default is `[1]`. */
  supported?: number[];
  /** The tick at which the message is created, and at which the clock starts. The default is 0. */
  created_at?: number;
  /** The ID that correlates log lines. A link does not store it. */
  trace_id?: string;
  /** The name of the side effect, such as "Email sent": one line of up to 60 characters. */
  side_effect?: string;
}

/** What the gates read. */
export interface GateInputs {
  /** Gate 1, Quarantined: forces the message into a state, and keeps its counters. */
  state: StateName;
  /** Gate 2, Approval: whether the redrive is approved. */
  approved: boolean;
  /** Gate 3, Remediation: whether the cause of the failure is marked as fixed. */
  remediation_fixed: boolean;
  /** Gate 3, Remediation: the schema versions that the consumer supports. */
  supported: number[];
  /** Gate 4, Known effect: true if an earlier attempt may have had its side effect, and false if that is ruled out. */
  effect_unknown: boolean;
  /** Gate 5, Age: the time, in ticks. */
  clock: number;
  /** Gate 6, Identity: replaces the message's operation ID. */
  operation_id: string;
  /** Gate 7, Body: replaces the message's body. */
  body: JsonBody;
  /** Gate 7, Body: a body to redrive, which must have the original's hash. */
  candidate: JsonBody;
}

/**
 * An action without an argument:
 *
 * - `receive_once` makes one attempt, and `receive_cycle` repeats that until the message succeeds or is in the DLQ.
 * - `redrive` sends the message back through the eight gates, and `consume` processes it after the final gates.
 * - `hold` decides to leave the message in the DLQ. It stays QUARANTINED.
 * - `effect_happened` records that an earlier attempt had its side effect, so gate 4 refuses with `unknown_effect`.
 * - `tick` advances the clock by one tick.
 * - `change_one_byte` corrupts the body. `restore_body` and `restore_operation_id` restore the originals.
 * - `no_candidate` withdraws the candidate body.
 */
export type ActionName =
  Move | 'hold' | 'effect_happened' | 'tick' | 'change_one_byte' | 'restore_body' | 'restore_operation_id' | 'no_candidate';
