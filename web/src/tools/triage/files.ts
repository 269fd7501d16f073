// Reads the user's files in the worker, detects what each one is, and merges them into the inputs.
import { TriageSetup } from 'bindings/triage.js';
import {
  type Bytes,
  type Change,
  type FileKind,
  type InputFile,
  type Inputs,
  MAX_MEGABYTES,
  noInputs,
  ofKind,
  type Problem,
} from './protocol.ts';
import { sample } from './sample.ts';

/** How much of a file is read to detect its kind. */
const DETECTION_BYTES = 1_000_000;

export class Rejection extends Error {
  readonly problem: Problem;

  constructor(problem: Problem) {
    super();
    this.problem = problem;
  }
}

export async function bytesOf({ name, content }: InputFile, limit?: number): Promise<Bytes> {
  if (!(content instanceof Blob)) return content.subarray(0, limit);
  try {
    return new Uint8Array(await content.slice(0, limit).arrayBuffer());
  } catch {
    throw new Rejection({ code: 'unreadable', file: name });
  }
}

async function detect(file: InputFile): Promise<FileKind> {
  const start = await bytesOf(file, DETECTION_BYTES);
  if (/\.ledger$/i.test(file.name) || TriageSetup.isLedger(start)) return 'ledger';
  if (/\.[ct]sv$/i.test(file.name)) return 'evidence';
  return TriageSetup.isTerms(start) ? 'terms' : 'export';
}

const replaces = (added: InputFile, old: InputFile) => added.kind === old.kind && (added.kind === 'ledger' || added.name === old.name);

export async function changeFiles(inputs: Inputs, { start, add = [], remove }: Change): Promise<Inputs> {
  if (start) return start === 'sample' ? sample() : noInputs;
  const added = await Promise.all(add.map(async (file) => ({ ...file, kind: file.kind ?? (await detect(file)) })));
  const extra = ofKind(added, 'ledger')[1] ?? ofKind(added, 'terms')[1];
  if (extra) throw new Rejection({ code: 'twoFiles', file: extra.name });
  // Answers and evidence about one export never carry over to another.
  const base = [added, inputs.files].every((files) => ofKind(files, 'export').length > 0) ? noInputs : inputs;
  const files = [...base.files.filter((old) => old.id !== remove && !added.some((file) => replaces(file, old))), ...added];
  const size = files.reduce((sum, { content }) => sum + (content instanceof Blob ? content.size : content.length), 0);
  if (size > MAX_MEGABYTES * 1e6) throw new Rejection({ code: 'tooLarge' });
  return { ...base, files };
}
