// What crosses between a page and the core of the lifecycle: its values, and what a page may ask.
import type { Move, PolicyView, StateName } from './types/lifecycle.ts';

export type * from './types/lifecycle.ts';
export type { MomentPlace } from './types/machine.ts';

/** What a page can ask of the core; texts that a person typed cross as UTF-8 bytes. */
export type Action =
  | Move
  | 'tick'
  | 'change_one_byte'
  | 'restore_body'
  | 'restore_operation_id'
  | 'no_candidate'
  | { clock: number }
  | { supported: number[] }
  | { effect_unknown: boolean }
  | { body: Uint8Array }
  | { operation_id: string }
  | { approved: boolean }
  | { remediation_fixed: boolean }
  | { candidate: Uint8Array }
  | { state: StateName };

/** A start; what is left out is the course's. */
export interface Start {
  policy?: PolicyView;
  operation_id?: string;
  body?: Uint8Array;
  trace_id?: string;
  created_at?: number;
  supported?: number[];
  /** The name of the side effect, such as "Email sent": one line of up to 60 characters. */
  side_effect?: string;
}

export type ErrorCode =
  | 'bad_argument'
  | 'too_many_schemas'
  | 'trace_id_too_long'
  | 'operation_id_too_long'
  | 'history_full'
  | 'link_too_long'
  | 'link_newer'
  | 'link_other_lab'
  | 'link_broken'
  | 'body_too_large'
  | 'body_not_utf8'
  | 'body_not_json'
  | 'body_not_object'
  | 'body_too_deep'
  | 'body_lone_surrogate'
  | 'body_not_finite';

export interface ErrorDetail {
  /** From 1; 0 when the fault has no place. */
  line?: number;
  column?: number;
  limit?: number;
  reason?: string;
}
