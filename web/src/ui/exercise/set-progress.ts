// An exercise set's progress as its host page sees it: stores the codes, and emits the `level-passed` and `progress` events.
import type { ReactiveController, ReactiveElement } from 'lit';
import type { Verifier } from '../../core/verifier.ts';
import { restartForNextStudent } from '../next-student.ts';
import { Progress } from '../progress.ts';
import { saveWork } from '../saving/save-work.ts';

interface SetElement extends ReactiveElement {
  /** Completion codes that the host page has stored, one per line. */
  solved: string;
  /** The learner's ID under a course platform. Only the platform's codes count then, since learners can share a browser. */
  learner: string | undefined;
}

export class SetProgress implements ReactiveController {
  readonly #host: SetElement;
  #progress: Progress | undefined;
  #total = 0;

  constructor(host: SetElement) {
    this.#host = host;
    host.addController(this);
  }

  /** Undefined until `load` has finished. */
  get progress(): Progress | undefined {
    return this.#progress;
  }

  get codes(): string[] {
    return [...(this.#progress?.solved.values() ?? [])];
  }

  hostConnected(): void {
    if (this.#host.learner === undefined) restartForNextStudent();
    addEventListener('storage', this.#sync);
  }

  hostDisconnected(): void {
    removeEventListener('storage', this.#sync);
  }

  async load(storageKey: string, total: number, verifier: Verifier): Promise<void> {
    const host = this.#host;
    this.#total = total;
    this.#progress = await Progress.read(host.learner === undefined ? storageKey : undefined, (list) => verifier.roster(list));
    await this.#progress.take(host.solved);
    // The host page gets the first progress event after the ready event has reached it.
    host.addEventListener('dlq-lab-ready', () => queueMicrotask(() => this.#report()), { once: true });
  }

  /** Call it when the element's `solved` has changed. */
  async takeHostCodes(): Promise<void> {
    if (!this.#progress) return;
    await this.#progress.take(this.#host.solved);
    this.#report();
  }

  pass(level: string, code: string): void {
    this.#progress?.add(level, code);
    this.#save();
    this.#emit('dlq-lab-level-passed', { level, code });
    this.#report();
  }

  forget(): void {
    this.#progress?.forget();
    this.#save();
    this.#report();
  }

  #save(): void {
    const progress = this.#progress;
    if (progress) saveWork(this.#host, progress, () => progress.save(), { codes: progress.unsavedCodes });
  }

  readonly #sync = async (event: StorageEvent): Promise<void> => {
    if (await this.#progress?.sync(event)) this.#report();
  };

  #report(): void {
    const { codes } = this;
    this.#host.requestUpdate();
    this.#emit('dlq-lab-progress', { solved: codes.length, total: this.#total, codes });
  }

  #emit(type: string, detail: object): void {
    this.#host.dispatchEvent(new CustomEvent(type, { detail, bubbles: true, composed: true }));
  }
}
