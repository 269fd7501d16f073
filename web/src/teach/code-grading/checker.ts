// Checks one file after another, each in a fresh sandbox, so that no file can affect the next.

import type { CodeLanguage } from '../../core/code-language.ts';
import { CodeClient } from '../../labs/code/code-client.ts';
import { pythonBaseUrl } from '../../labs/code/sandbox/python-location.ts';
import type { TaskName } from '../../labs/code/tasks.ts';
import type { CheckOutcome } from '../../labs/code/verdict.ts';

export interface Job {
  task: TaskName;
  language: CodeLanguage;
  source: string;
}

export type CheckProblem = 'python_unavailable' | 'python_failed' | 'too_slow' | 'crashed';

export type JobResult = CheckOutcome | { kind: 'problem'; problem: CheckProblem };

/** The sandbox limits each batch of calls. This stops code that stays just below that limit in every batch. */
const FILE_TIMEOUT_MS = 120_000;

/** Every method rejects with the signal's reason once it aborts. */
export class Checker {
  readonly #signal: AbortSignal;
  readonly #aborted: Promise<never>;
  #client = new CodeClient();
  #python: ReturnType<CodeClient['loadPython']> | undefined;

  /** `signal` ends the worker and the sandbox. */
  constructor(signal: AbortSignal) {
    this.#signal = signal;
    this.#aborted = new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason)));
    this.#aborted.catch(() => this.#client.close());
  }

  /** Rejects with `NotLoaded`. */
  ready(): Promise<void> {
    return this.#unlessAborted(this.#client.ready());
  }

  recognize(fileName: string, source: string): ReturnType<CodeClient['recognize']> {
    return this.#unlessAborted(this.#client.recognize(fileName, source));
  }

  /** `onDownload` gets the percentage of Python that has loaded, and undefined when it is done. */
  async check(job: Job, onDownload: (percent: number | undefined) => void): Promise<JobResult> {
    try {
      if (job.language === 'python') {
        this.#python ??= this.#client.loadPython(pythonBaseUrl(), (loaded, total) => onDownload(Math.floor((100 * loaded) / (total || 1))));
        const status = await this.#unlessAborted(this.#python).finally(() => onDownload(undefined));
        if (status !== 'ready') return { kind: 'problem', problem: `python_${status}` };
      }
      return (await this.#run(job)) ?? this.#restart('too_slow');
    } catch {
      this.#signal.throwIfAborted();
      return this.#restart('crashed');
    }
  }

  /** Undefined after the time limit. */
  #run({ task, language, source }: Job): Promise<CheckOutcome | undefined> {
    const options = { language, fresh: true };
    const outcome: Promise<CheckOutcome> =
      task === 'state-machine'
        ? this.#client.checkLifecycle(source, () => {}, options)
        : this.#client.checkHandler(task, source, () => {}, options);
    let timer: ReturnType<typeof setTimeout>;
    const timeout = new Promise<undefined>((resolve) => {
      timer = setTimeout(() => resolve(undefined), FILE_TIMEOUT_MS);
    });
    return this.#unlessAborted(Promise.race([outcome, timeout])).finally(() => clearTimeout(timer));
  }

  /** The worker may be stuck, or its core may have panicked. */
  #restart(problem: CheckProblem): JobResult {
    this.#client.close();
    this.#client = new CodeClient();
    this.#python = undefined;
    return { kind: 'problem', problem };
  }

  /** A closed client never answers. */
  #unlessAborted<Value>(promise: Promise<Value>): Promise<Value> {
    return Promise.race([this.#aborted, promise]);
  }
}
