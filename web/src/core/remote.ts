// Calls the methods of a worker, with the types of the object that it exposes. Calls can be cancelled.
import { pendingWork } from './pending-work.ts';
import { startWorker } from './start-worker.ts';

/** The core did not load. */
export class NotLoaded extends Error {}

export type Call = { id: number; method: string; args: unknown[] };

/** The result of the call with this id, or the core's fault. */
export type Reply = { id: number } & ({ value: unknown } | { failed: string } | { crashed: string });

type Waiting = { done(value: unknown): void; failed(error: unknown): void };

/** A worker's methods as the page sees them. */
export type Calls<Methods> = {
  readonly [Name in keyof Methods]: Methods[Name] extends (...args: infer Args) => infer Value ? (...args: Args) => Promise<Awaited<Value>> : never;
};

export class Remote<Methods, Progress = never> {
  /** Arguments are cloned, except that one which is a `MessagePort` is transferred. It has no `then`, so it is no promise. */
  readonly call = new Proxy({} as Calls<Methods>, {
    get: (_, method: string) => (method === 'then' ? undefined : (...args: unknown[]) => this.#send(method, args)),
  });
  /** Receives the messages that are not replies. They must have no `id`. */
  onProgress: (progress: Progress) => void;
  readonly #url: () => string;
  #worker: Worker;
  /** Set if the worker's script did not load, so that it would never answer. */
  #notLoaded: NotLoaded | undefined;
  #id = 0;
  readonly #waiting = new Map<number, Waiting>();

  constructor(url: () => string, onProgress: (progress: Progress) => void = () => undefined) {
    this.#url = url;
    this.onProgress = onProgress;
    this.#worker = this.#start();
  }

  #start(): Worker {
    const worker = startWorker(this.#url());
    this.#notLoaded = undefined;
    worker.addEventListener('message', ({ data }: MessageEvent<Reply | Progress>) => this.#hear(data));
    // A worker whose script does not load has no other voice.
    worker.addEventListener('error', (event) => {
      const error = new NotLoaded(event.message);
      if (!(event instanceof ErrorEvent)) this.#notLoaded = error;
      this.#giveUp(error);
    });
    pendingWork.add(this.#waiting);
    return worker;
  }

  #hear(told: Reply | Progress): void {
    if (!(told instanceof Object && 'id' in told)) return this.onProgress(told as Progress);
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

  #send(method: string, args: unknown[]): Promise<unknown> {
    if (this.#notLoaded) return Promise.reject(this.#notLoaded);
    this.#id += 1;
    const id = this.#id;
    return new Promise((done, failed) => {
      this.#waiting.set(id, { done, failed });
      this.#worker.postMessage({ id, method, args } satisfies Call, args.filter((arg) => arg instanceof MessagePort));
    });
  }

  /** Gives up what is asked; the next question goes to a fresh worker, which knows nothing. */
  cancel(): void {
    this.close();
    this.#giveUp(new DOMException('', 'AbortError'));
    this.#worker = this.#start();
  }

  /** Stops counting this worker's calls as pending work. */
  protected untrack(): void {
    pendingWork.delete(this.#waiting);
  }

  close(): void {
    this.#worker.terminate();
    this.untrack();
  }
}
