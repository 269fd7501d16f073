// The page's client of the code checker. Each check gets a new sandbox, which the checker's worker talks to directly.
import workerUrl from 'core:code/code-worker';
import runner from 'virtual:sandbox-runner';
import { Remote } from '../../engine/remote.ts';
import type { CodeProgress, CodeReport } from '../../engine/types/code.ts';
import type { HandlerProgress, HandlerReport } from '../../engine/types/code-handler.ts';
import type { Outcome, ProgressMessage, Request, Task } from './code-worker.ts';
import { openFrame } from './sandbox/frame.ts';

export type { Outcome };

export class CodeClient extends Remote<Request & { id: number }, ProgressMessage> {
  #run = 0;
  #running: { controller: AbortController; onProgress(progress: unknown): void } | undefined;

  constructor() {
    super(workerUrl, (message) => this.#report(message));
  }

  /** Waits for the core. Rejects with `NotLoaded`. */
  async ready(): Promise<void> {
    await this.ask({ kind: 'ping' });
  }

  checkLifecycle(source: string, onProgress: (progress: CodeProgress) => void): Promise<Outcome<CodeReport>> {
    return this.#check({ runtime: 'lifecycle' }, source, onProgress);
  }

  checkHandler(exercise: string, source: string, onProgress: (progress: HandlerProgress) => void): Promise<Outcome<HandlerReport>> {
    return this.#check({ runtime: 'handler', exercise }, source, onProgress);
  }

  /** Ends the running check as `cancelled`. The worker is kept, so nothing is fetched again. */
  override cancel(): void {
    this.#running?.controller.abort();
    // This fails only if the core did not load, which `ready` reports.
    this.ask({ kind: 'stop' }).catch(() => {});
  }

  override close(): void {
    this.#running?.controller.abort();
    super.close();
  }

  #report({ run, progress }: ProgressMessage): void {
    if (run === this.#run && !this.#running?.controller.signal.aborted) this.#running?.onProgress(progress);
  }

  async #check<Progress, Report>(task: Task, source: string, onProgress: (progress: Progress) => void): Promise<Outcome<Report>> {
    this.#running?.controller.abort();
    const controller = new AbortController();
    this.#running = { controller, onProgress };
    const cancelled = new Promise((resolve) => controller.signal.addEventListener('abort', () => resolve({ kind: 'cancelled' })));
    try {
      const frame = openFrame(controller.signal);
      const checked = this.ask({ kind: 'check', run: ++this.#run, task, source, runner, frame }, [frame]);
      return (await Promise.race([checked, cancelled])) as Outcome<Report>;
    } finally {
      controller.abort();
    }
  }
}
