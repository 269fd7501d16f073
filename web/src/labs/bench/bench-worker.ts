// The worker for real dead letters: it reads a large paste while the page stays responsive.
import source from 'core:dead_letter';
import initBench, { BenchLab } from 'bindings/dead_letter.js';
import { answering } from '../../engine/worker-replies.ts';
import type { Decision, Format, Place, Record } from '../../engine/types/intake.ts';

/** What a page asks, one after the other; the answer has the same id. */
export type Question = { id: number } & (
  | { ask: 'read'; from: Blob | Uint8Array; wanted: string | null }
  | { ask: 'decide'; terms: unknown }
  | { ask: 'record' | 'decision' | 'letter'; at: number }
  | { ask: 'resend'; at: number; file: string }
  | { ask: 'body'; at: number; envelope: boolean }
  | { ask: 'decoded'; at: number }
  | { ask: 'rows' }
  | { ask: 'crowd'; now: number }
);

/** What a table has of a record. */
export interface Row {
  place: Place;
  format: Format;
  sha256: string | null;
  decision: Decision;
}

let lab: BenchLab | undefined;

/** A file is read here, so that the page's thread has nothing to do with its bytes. */
async function read(from: Blob | Uint8Array, wanted: string | null): Promise<unknown> {
  const bytes = from instanceof Blob ? new Uint8Array(await from.arrayBuffer()) : from;
  lab?.free();
  lab = undefined;
  lab = new BenchLab(bytes, wanted);
  return lab.summary();
}

/** Of every record what a table has of it. */
function rows(lab: BenchLab): Row[] {
  const rows: Row[] = [];
  for (let at = 0; ; at++) {
    const record = lab.record(at) as Record | null | undefined;
    const decision = lab.decision(at) as Decision | null;
    if (!record || !decision) return rows;
    const { place, format, body } = record;
    rows.push({ place, format, sha256: 'body' in body ? body.body.sha256 : null, decision });
  }
}

function answer(question: Question): unknown {
  if (question.ask === 'crowd') return BenchLab.crowd(question.now);
  if (question.ask === 'read') return read(question.from, question.wanted);
  if (!lab) return null;
  if (question.ask === 'decide') return lab.decide(question.terms);
  if (question.ask === 'body') return lab.body(question.at, question.envelope);
  if (question.ask === 'decoded') return lab.decoded(question.at);
  if (question.ask === 'rows') return rows(lab);
  if (question.ask === 'resend') return lab.resend(question.at, question.file);
  if (question.ask === 'letter') return lab.letter(question.at);
  return question.ask === 'record' ? lab.record(question.at) : lab.decision(question.at);
}

/** One after the other: reading a file takes a while, and what is asked behind it is asked of what was read. */
let turn: Promise<unknown> = Promise.resolve();

answering<Question>(initBench({ module_or_path: source() }), (question) => (turn = turn.catch(() => undefined).then(() => answer(question))));
