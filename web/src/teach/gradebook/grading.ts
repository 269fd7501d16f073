// One class's grading: reads the input, replays its codes and keeps the result. A run can be cancelled.

import workerUrl from 'core:teach/gradebook/gradebook-worker';
import { exerciseOf } from '../../core/links.ts';
import { Remote } from '../../core/remote.ts';
import type { Options, Reading, Refusal, Table } from '../../core/types/gradebook.ts';
import type { CodeWords, Titled } from '../../ui/shell/csv.ts';
import type { GradebookWorker, Limits } from './gradebook-worker.ts';
import { Replayer } from './replay.ts';
import { catalogOf, type GradedSet, type OwnExercise } from './sets.ts';

export interface Request {
  input: Blob | string;
  options: Options;
  sets: GradedSet[];
  own: OwnExercise[];
  assigned: ReadonlySet<string>;
}

export interface Grades {
  reading: Reading;
  table: Table;
  codes: string[];
}

export class Grading {
  /** The previous grades stay while the same input is graded again, so that its controls keep the focus. */
  outcome: { grades: Grades } | { refusal: Refusal; limits: Limits } | { error: string } | undefined;
  /** Set during a run. Its total is 0 until the input is read. */
  progress: { done: number; total: number } | undefined;
  readonly #redraw: () => void;
  readonly #replayer = new Replayer();
  #client: Remote<GradebookWorker> | undefined;
  #running: AbortController | undefined;

  constructor(redraw: () => void) {
    this.#redraw = redraw;
  }

  async run(request: Request): Promise<void> {
    this.#abort();
    const running = new AbortController();
    this.#running = running;
    this.#report(0, 0);
    const outcome = await this.#grade(request, running.signal).catch((error) => ({ error: String(error) }));
    if (running.signal.aborted) return;
    if ('error' in outcome) this.#abort();
    this.outcome = outcome;
    this.#running = undefined;
    this.progress = undefined;
    this.#redraw();
  }

  async #grade({ input, options, sets, own, assigned }: Request, signal: AbortSignal): Promise<NonNullable<Grading['outcome']>> {
    this.#client ??= new Remote(workerUrl);
    const client = this.#client.call;
    const read = await client.read(input, options);
    if ('Err' in read) return { refusal: read.Err, limits: await client.limits() };
    const [reading, codes] = read.Ok;
    const verdicts = await this.#replayer.run(codes, sets, own, signal, (done) => signal.aborted || this.#report(done, codes.length));
    return { grades: { reading, codes, table: await client.grade(verdicts, catalogOf(sets, assigned)) } };
  }

  #report(done: number, total: number): void {
    this.progress = { done, total };
    this.#redraw();
  }

  #abort(): void {
    if (!this.#running) return;
    this.#running.abort();
    this.#running = undefined;
    this.#client?.close();
    this.#client = undefined;
  }

  /** Cancels a run, and discards the grades. */
  clear(): void {
    this.#abort();
    this.outcome = undefined;
    this.progress = undefined;
    this.#redraw();
  }

  /** The CSV with one row per code. */
  async details({ codes }: Grades, sets: GradedSet[], titled: Titled, { table, verdict }: CodeWords): Promise<string | undefined> {
    const names = sets.flatMap(({ exercises }) => exercises.map(({ name }) => [name, titled(name, '')] as const));
    const titles = new Map([...names, ...codes.map((code) => [code, titled(exerciseOf(code), code)] as const)]);
    return this.#client?.call.details(titles, { table, verdict });
  }
}
