// The gradebook's worker: it reads the input, keeps the submissions, and builds the table and the CSV of codes.
import source from 'core:gradebook';
import initGradebook, { ClassGradebook } from 'bindings/gradebook.js';
import type { Row } from '../../core/types/exercises.ts';
import type { Catalog, Options, Reading, Refusal, Table } from '../../core/types/gradebook.ts';
import { expose } from '../../core/worker-replies.ts';
import { type CodeWords, codesCsv } from '../../ui/shell/csv.ts';

export type Limits = [bytes: number, lines: number, students: number];

let instance: ClassGradebook | undefined;
const book = () => (instance ??= new ClassGradebook());

/** One byte beyond the limit is enough for the core to refuse a file. */
async function bytesOf(input: Blob | string): Promise<Uint8Array> {
  const [maxBytes] = ClassGradebook.limits() as [number];
  if (typeof input === 'string') return new TextEncoder().encode(input.slice(0, maxBytes + 1));
  return new Uint8Array(await input.slice(0, maxBytes + 1).arrayBuffer());
}

const methods = {
  limits: (): Limits => ClassGradebook.limits(),
  /** Replaces the submissions, and returns their distinct codes. */
  async read(input: Blob | string, options: Options): Promise<{ Ok: [Reading, codes: string[]] } | { Err: Refusal }> {
    return book().read(await bytesOf(input), options);
  },
  grade(verdicts: Row[], catalog: Catalog): Table {
    for (const { code, verdict, used } of verdicts) book().record(code, verdict, used);
    return book().grade(catalog);
  },
  /** The CSV with one row per code. `titles` are by code, or else by exercise. */
  details: (titles: Map<string, string>, words: CodeWords): string =>
    codesCsv(book().details() as Row[], (name, code) => titles.get(code) ?? titles.get(name) ?? name, words),
};

export type GradebookWorker = typeof methods;

expose(initGradebook({ module_or_path: source() }), methods);
