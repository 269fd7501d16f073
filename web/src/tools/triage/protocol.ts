// The messages between the triage page and its worker. Each request has all inputs, so a restarted worker can answer it.

import type { ReportOptions } from '../../core/types/report.ts';
import type { GroupFilter, TermEdit, TriageScreen } from '../../core/types/triage.ts';

/** The size limit for all files together. */
export const MAX_MEGABYTES = 256;

export type Bytes = Uint8Array<ArrayBuffer>;
export type FileKind = 'export' | 'evidence' | 'ledger' | 'terms';
export type Display = Pick<ReportOptions, 'language' | 'redact'>;
export type Systems = [id: string, name: string][];

export interface InputFile {
  /** Identifies the content between requests. */
  id: string;
  name: string;
  content: Blob | Bytes;
  /** Detected when undefined. */
  kind: FileKind | undefined;
}

export interface Inputs {
  files: InputFile[];
  /** The text of the terms file. */
  terms: string;
  /** The time of the last change, in seconds since the Unix epoch. */
  now: number;
  isSample: boolean;
}

export interface Change {
  /** Replaces all inputs. */
  start?: 'empty' | 'sample';
  add?: InputFile[];
  /** The ID of a file. */
  remove?: string;
  edits?: TermEdit[];
}

export interface State {
  inputs: Inputs;
  /** Null until there is an export. */
  screen: TriageScreen | null;
  expanded: GroupFilter | null;
}

export type Output =
  { kind: 'plan' | 'script' | 'markdown' | 'csv' | 'json' } | { kind: 'body'; number: number } | { kind: 'ids'; filter: GroupFilter };

/** Input that was rejected. The core's errors come with a translated message. */
export type Problem = { file?: string; line?: number } & (
  | { message: string }
  | { code: 'tooLarge' | 'unreadable' | 'twoFiles' | 'planTooLarge' }
);

export type Result<Value> = { ok: Value } | { problem: Problem };

export interface Progress {
  messages: number;
}

export const noInputs: Inputs = { files: [], terms: '{}', now: 0, isSample: false };

export const ofKind = (files: InputFile[], kind: FileKind): InputFile[] => files.filter((file) => file.kind === kind);

export const encode = (text: string): Bytes => new TextEncoder().encode(text);
