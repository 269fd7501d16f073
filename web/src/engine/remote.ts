// The base of clients that ask a worker and wait for its answer. A question can be cancelled.
import { startWorker } from './start-worker.ts';

/** The core did not load. */
export class NotLoaded extends Error {}

/** The answer to the question with this id, or the core's fault. */
export type Reply = { id: number } & ({ value: unknown } | { failed: string } | { crashed: string });

type Waiting = { done(value: unknown): void; failed(error: unknown): void };

/** A question without its id. */
export type Asked<Question> = Question extends infer One ? (One extends Question ? Omit<One, 'id'> : never) : never;

export class Remote<Question, Other = never> {
  readonly #url: () => string;
  readonly #heard: (told: Other) => void;
  #worker: Worker;
  #id = 0;
  readonly #waiting = new Map<number, Waiting>();

  /** `heard` is given what the worker tells without being asked. */
  constructor(url: () => string, heard: (told: Other) => void = () => undefined) {
    this.#url = url;
    this.#heard = heard;
    this.#worker = this.#start();
  }

  #start(): Worker {
    const worker = startWorker(this.#url());
    worker.addEventListener('message', ({ data }: MessageEvent<Reply | Other>) => this.#hear(data));
    // A worker whose script does not load has no other voice.
    worker.addEventListener('error', ({ message }) => this.#giveUp(new NotLoaded(message)));
    return worker;
  }

  #hear(told: Reply | Other): void {
    if (!(told instanceof Object && 'id' in told)) return this.#heard(told as Other);
    const { id } = told as Reply;
    const waiting = this.#waiting.get(id);
    this.#waiting.delete(id);
    if ('value' in told) waiting?.done(told.value);
    else waiting?.failed('failed' in told ? new NotLoaded(told.failed as string) : new Error((told as { crashed: string }).crashed));
  }

  #giveUp(error: unknown): void {
    for (const { failed } of this.#waiting.values()) failed(error);
    this.#waiting.clear();
  }

  protected ask(asked: Asked<Question>, transfer: Transferable[] = []): Promise<unknown> {
    this.#id += 1;
    const id = this.#id;
    return new Promise((done, failed) => {
      this.#waiting.set(id, { done, failed });
      this.#worker.postMessage({ id, ...asked }, transfer);
    });
  }

  /** Gives up what is asked; the next question goes to a fresh worker, which knows nothing. */
  cancel(): void {
    this.close();
    this.#giveUp(new DOMException('', 'AbortError'));
    this.#worker = this.#start();
  }

  close(): void {
    this.#worker.terminate();
  }
}
