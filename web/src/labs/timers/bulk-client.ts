// The page's client of the worker for millions of timers.
import workerUrl from 'core:timers/bulk-worker';
import type { Progress, Question, Ran } from './bulk-worker.ts';
import { Remote } from '../../engine/remote.ts';

export class BulkRuns extends Remote<Question, Progress> {
  /** `heard` is told how far a run is. */
  constructor(heard: (progress: Progress) => void) {
    super(workerUrl, heard);
  }

  /** Answered when the core is there. */
  async ready(): Promise<void> {
    await this.ask({ ask: 'ready' });
  }

  /** Runs a store, named by its place in the list of them, to its end; null when that was stopped. */
  run(store: number, timers: string): Promise<Ran | null> {
    return this.ask({ ask: 'run', store, timers }) as Promise<Ran | null>;
  }

  stop(): void {
    void this.ask({ ask: 'stop' });
  }
}
