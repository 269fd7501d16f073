// The worker for real dead letters: it reads a large paste while the page stays responsive.
import source from 'core:dead_letter';
import initBench, { BenchLab } from 'bindings/dead_letter.js';
import { answering } from '../../engine/worker-replies.ts';
import type { Record } from '../../engine/types/intake.ts';
import type { ReportFormat, ReportOptions } from '../../engine/types/report.ts';
import { isConversation } from './systems.ts';

export type NoteOptions = Pick<ReportOptions, 'language' | 'redact'>;

/** What a page asks, one after the other; the answer has the same id. */
export type Question = { id: number } & (
  | { ask: 'read'; from: Blob | Uint8Array; wanted: string | null }
  | { ask: 'decide'; terms: unknown }
  | { ask: 'record' | 'decision'; at: number }
  | { ask: 'letter'; at: number; options: NoteOptions }
  | { ask: 'resend'; at: number; file: string }
  | { ask: 'body'; at: number; envelope: boolean }
  | { ask: 'decoded'; at: number }
  | { ask: 'report'; format: ReportFormat; options: NoteOptions; at: number | undefined }
  | { ask: 'crowd'; now: number }
);

let lab: BenchLab | undefined;

/** A file is read here, so that the page's thread has nothing to do with its bytes. */
async function read(from: Blob | Uint8Array, wanted: string | null): Promise<unknown> {
  const bytes = from instanceof Blob ? new Uint8Array(await from.arrayBuffer()) : from;
  lab?.free();
  lab = undefined;
  lab = new BenchLab(bytes, wanted, from instanceof File ? from.name : undefined);
  return lab.summary();
}

/** An agent's conversation can contain secrets, so its text is redacted like the note. */
function letter(lab: BenchLab, at: number, { redact, language }: NoteOptions): unknown {
  const record = lab.record(at) as Record | null;
  return lab.letter(at, redact && record && isConversation(record.format) ? language : null);
}

function answer(question: Question): unknown {
  if (question.ask === 'crowd') return BenchLab.crowd(question.now);
  if (question.ask === 'read') return read(question.from, question.wanted);
  if (!lab) return null;
  if (question.ask === 'decide') return lab.decide(question.terms);
  if (question.ask === 'body') return lab.body(question.at, question.envelope);
  if (question.ask === 'decoded') return lab.decoded(question.at);
  if (question.ask === 'report') return lab.report(question.format, question.options, question.at);
  if (question.ask === 'resend') return lab.resend(question.at, question.file);
  if (question.ask === 'letter') return letter(lab, question.at, question.options);
  return question.ask === 'record' ? lab.record(question.at) : lab.decision(question.at);
}

/** One after the other: reading a file takes a while, and what is asked behind it is asked of what was read. */
let turn: Promise<unknown> = Promise.resolve();

answering<Question>(initBench({ module_or_path: source() }), (question) => (turn = turn.catch(() => undefined).then(() => answer(question))));
