// What crosses between a page and the core of the lifecycle: its values, and what a page may ask.
import type { ActionName, GateInputs } from './lifecycle-inputs.ts';

export type * from './types/lifecycle.ts';
export type { MomentPlace } from './types/machine.ts';

/** One step of the lab: an action's name, or one input with its value. */
export type Action = ActionName | { [Key in keyof GateInputs]: Pick<GateInputs, Key> }[keyof GateInputs];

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
  /** The limits on a list of completion codes, with the reason `list_too_large`. */
  max_bytes?: number;
  max_lines?: number;
}
