// The page's client of the check worker: it ignores answers to older questions.
import workerUrl from 'core:check/check-worker';
import type { CheckReply } from './check-worker.ts';
import { startWorker } from '../../engine/start-worker.ts';

export class Checker {
  readonly #worker: Worker;
  #id = 0;

  constructor(heard: (told: CheckReply) => void) {
    const url = workerUrl();
    this.#worker = startWorker(url);
    this.#worker.addEventListener('message', ({ data }: MessageEvent<CheckReply>) => {
      if (data.id === this.#id) heard(data);
    });
    // A worker whose script does not load has no other voice.
    this.#worker.addEventListener('error', ({ message }) => heard({ id: this.#id, rules: '', failed: message || url }));
  }

  /** Checks these rules one after the other; what was asked before is given up. */
  ask(rules: string[]): void {
    this.#id += 1;
    this.#worker.postMessage({ id: this.#id, rules });
  }

  stop(): void {
    this.ask([]);
  }

  close(): void {
    this.#worker.terminate();
  }
}
