// The page's client of the code checker. It owns the sandbox frames, which the checker's worker talks to directly.
import workerUrl from 'core:labs/code/code-worker';
import runner from 'virtual:sandbox-runner';
import { Remote } from '../../core/remote.ts';
import type { CodeProgress } from '../../core/types/code.ts';
import type { HandlerProgress, HandlerReport } from '../../core/types/code-handler.ts';
import type { CheckRequest, CodeWorker, LifecycleReport, Outcome, ProgressMessage, Task } from './code-worker.ts';
import { openFrame } from './sandbox/frame.ts';
import type { CodeLanguage } from './sandbox/messages.ts';

export type { CodeLanguage, LifecycleReport, Outcome };

export interface CheckOptions {
  /** JavaScript by default. Python needs {@link CodeClient.loadPython} first. */
  language?: CodeLanguage | undefined;
  /** Gives Python a sandbox that no other check uses. JavaScript always gets one. */
  fresh?: boolean | undefined;
}

export interface Recognized {
  /** TypeScript counts as JavaScript. */
  language: CodeLanguage | undefined;
  task: string | undefined;
  /** All handler exercises share the function's name, so this does not identify the task. */
  definesHandler: boolean;
}

/** `unavailable`: there is no copy to load. `failed`: the download or its verification failed, and can be retried. */
export type PythonStatus = 'ready' | 'unavailable' | 'failed';

type DownloadListener = (loaded: number, total: number) => void;

export class CodeClient extends Remote<CodeWorker, ProgressMessage> {
  #run = 0;
  #running: { controller: AbortController; onProgress(progress: unknown): void } | undefined;
  #isClosed = false;
  #loading: Promise<PythonStatus> | undefined;
  readonly #downloadListeners = new Set<DownloadListener>();
  /** Set once the runtime is downloaded. */
  #pythonRunner: string | undefined;
  /** Python's frame, which is kept between checks because its start takes seconds. */
  #python: { controller: AbortController; started: Promise<unknown>; isUsed: boolean } | undefined;

  constructor() {
    super(workerUrl, (message) => this.#report(message));
  }

  /** Waits for the core. Rejects with `NotLoaded`. */
  async ready(): Promise<void> {
    await this.call.ping();
  }

  /** The language and the task of a file, or of pasted text. Runs none of it. */
  async recognize(fileName: string | undefined, source: string): Promise<Recognized> {
    const found = await this.call.recognize(fileName, source);
    const language = found.language === 'typescript' ? 'javascript' : found.language;
    return { language: language ?? undefined, task: found.task ?? undefined, definesHandler: found.defines_handler };
  }

  /**
   * Downloads the Python runtime, once, and starts it. `onProgress` gets uncompressed bytes; after the last one, Python is starting.
   * {@link cancel} does not interrupt this.
   */
  async loadPython(baseUrl: string | undefined, onProgress: DownloadListener): Promise<PythonStatus> {
    if (!baseUrl) return 'unavailable';
    this.#downloadListeners.add(onProgress);
    this.#loading ??= this.#load(baseUrl).catch(() => 'failed');
    const status = await this.#loading;
    this.#downloadListeners.delete(onProgress);
    if (status === 'failed') this.#loading = undefined;
    return status;
  }

  checkLifecycle(
    source: string,
    onProgress: (progress: CodeProgress) => void,
    options: CheckOptions = {},
  ): Promise<Outcome<LifecycleReport>> {
    return this.#check({ runtime: 'lifecycle' }, source, onProgress, options);
  }

  checkHandler(
    exercise: string,
    source: string,
    onProgress: (progress: HandlerProgress) => void,
    options: CheckOptions = {},
  ): Promise<Outcome<HandlerReport>> {
    return this.#check({ runtime: 'handler', exercise }, source, onProgress, options);
  }

  /** Ends the running check as `cancelled`. The worker is kept, so nothing is fetched again. */
  override cancel(): void {
    this.#running?.controller.abort();
    // This fails only if the core did not load, which `ready` reports.
    this.call.stop().catch(() => {});
  }

  override close(): void {
    this.#isClosed = true;
    this.#running?.controller.abort();
    this.#python?.controller.abort();
    super.close();
  }

  #report(message: ProgressMessage): void {
    if ('loaded' in message) for (const listener of this.#downloadListeners) listener(message.loaded, message.total);
    else if (message.run === this.#run && !this.#running?.controller.signal.aborted) this.#running?.onProgress(message.progress);
  }

  async #load(baseUrl: string): Promise<PythonStatus> {
    const { manifest, runner } = await import('virtual:sandbox-interpreter');
    if (!(await this.call.fetchPython(baseUrl, manifest)) || this.#isClosed) return 'failed';
    this.#pythonRunner = runner;
    await this.#startPython(runner).started;
    return 'ready';
  }

  #startPython(runner: string) {
    this.#python?.controller.abort();
    const controller = new AbortController();
    const frame = openFrame(controller.signal, 'python');
    this.#python = { controller, started: this.call.startPython(runner, frame), isUsed: false };
    return this.#python;
  }

  async #check<Progress, Report>(
    task: Task,
    source: string,
    onProgress: (progress: Progress) => void,
    { language, fresh = false }: CheckOptions,
  ): Promise<Outcome<Report>> {
    this.cancel();
    const controller = new AbortController();
    const { signal } = controller;
    this.#running = { controller, onProgress };
    const cancelled = new Promise((resolve) => signal.addEventListener('abort', () => resolve({ kind: 'cancelled' })));
    const request = { run: ++this.#run, task, source };
    try {
      const frame = language === 'python' ? undefined : openFrame(signal);
      const checked = frame ? this.call.checkJavaScript(request, runner, frame) : this.#checkPython(request, fresh, signal);
      return (await Promise.race([checked, cancelled])) as Outcome<Report>;
    } finally {
      controller.abort();
    }
  }

  async #checkPython(request: CheckRequest, fresh: boolean, signal: AbortSignal) {
    await this.#loading;
    if (signal.aborted) return undefined;
    if (!this.#pythonRunner) return { kind: 'failure', failure: { code: 'python_missing' } };
    const kept = this.#python;
    const python = !kept || kept.controller.signal.aborted || (fresh && kept.isUsed) ? this.#startPython(this.#pythonRunner) : kept;
    // Cancelling during the start leaves the sandbox for the next check.
    await python.started;
    if (signal.aborted) return undefined;
    python.isUsed = true;
    const discard = () => python.controller.abort();
    signal.addEventListener('abort', discard);
    const outcome = await this.call.checkPython(request);
    if (!fresh && (await this.call.isPythonReusable())) signal.removeEventListener('abort', discard);
    return outcome;
  }
}
