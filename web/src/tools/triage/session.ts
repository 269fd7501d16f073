// The triage page's state and undo history. Actions run in order; one that fails or is cancelled changes nothing.
import workerUrl from 'core:tools/triage/bench-worker';
import { type Calls, NotLoaded, Remote } from '../../core/remote.ts';
import type { GroupFilter, TermEdit, TriageScreen } from '../../core/types/triage.ts';
import type { TriageWorker } from './bench-worker.ts';
import { outdatedAnswers } from './outdated-answers.ts';
import {
  type Bytes,
  type Change,
  type Display,
  type Inputs,
  noInputs,
  type Output,
  ofKind,
  type Problem,
  type Progress,
  type State,
  type Systems,
} from './protocol.ts';
import { type RefusedFile, RefusedFiles } from './refused-files.ts';

export type Selector = TermEdit['selector'];

interface Host {
  display(): Display;
  changed(): void;
  decided(screen: TriageScreen, change: Change | null): void;
  failed(error: unknown): void;
  crashed(error: unknown): void;
}

/** An edit that the core has not accepted: it is in progress, or has an error. */
interface Draft {
  edit: TermEdit;
  error?: string;
}

const draftKey = (term: string, selector: Selector) => JSON.stringify([term, selector]);

const contentKey = ({ files, terms }: Inputs) => JSON.stringify([files.map(({ id }) => id), terms]);

const exportsKey = ({ inputs }: State) => JSON.stringify(ofKind(inputs.files, 'export').map(({ id }) => id));

export class Session {
  state: State = { inputs: noInputs, screen: null, expanded: null };
  systems: Systems = [];
  problem: Problem | undefined;
  /** How many messages the running action has read. */
  progress = 0;
  /** Whether the last change cleared answers about the side effect, because their outcome column is no longer in use. */
  hasClearedAnswers = false;

  readonly #host: Host;
  readonly #history: Inputs[] = [];
  readonly #drafts = new Map<string, Draft>();
  readonly #refused = new RefusedFiles();
  readonly #tasks = new Set<unknown>();
  #queue: Promise<unknown> = Promise.resolve();
  #client: Remote<TriageWorker, Progress> | undefined;
  /** The inputs that the user can get back: those of the sample, or of the last download. */
  #saved = contentKey(noInputs);

  constructor(host: Host) {
    this.#host = host;
  }

  get isBusy(): boolean {
    return this.#tasks.size > 0;
  }

  get canUndo(): boolean {
    return this.#history.length > 0;
  }

  /** Nothing is stored in the browser, because an export can contain personal data. */
  get hasUnsavedWork(): boolean {
    return this.state.screen !== null && contentKey(this.state.inputs) !== this.#saved;
  }

  markSaved(): void {
    this.#saved = contentKey(this.state.inputs);
  }

  /** The error of a field whose value was rejected, so that the result does not reflect it. */
  get fieldError(): string | undefined {
    return [...this.#drafts.values()].find(({ error }) => error)?.error;
  }

  /** The files that could not be added to the open export, and that the user has neither added since nor removed. */
  get refusedFiles(): RefusedFile[] {
    return this.#refused.of(exportsKey(this.state));
  }

  removeRefusedFile(name: string): void {
    this.#refused.remove(exportsKey(this.state), name);
    this.#host.changed();
  }

  draft(term: string, selector: Selector = null): Draft | undefined {
    return this.#drafts.get(draftKey(term, selector));
  }

  /** A term as the user last entered it; empty if it is not set. */
  value(term: string, selector: Selector = null): string {
    const { screen } = this.state;
    const rule = screen?.rules.find((rule) => draftKey(term, rule.selector) === draftKey(term, selector));
    const accepted = selector ? rule?.statements.find(([name]) => name === term)?.[1] : screen?.terms[term];
    return this.draft(term, selector)?.edit.value ?? accepted ?? '';
  }

  async connect(): Promise<void> {
    this.#client = new Remote(workerUrl, ({ messages }: Progress) => {
      this.progress = messages;
      this.#host.changed();
    });
    this.systems = (await this.#client.call.systems()).sort(([, a], [, b]) => a.localeCompare(b, 'en'));
    this.#host.changed();
  }

  disconnect(): void {
    this.#client?.close();
    this.#client = undefined;
    this.#dropTasks();
  }

  cancel(): void {
    this.#dropTasks();
    this.#client?.cancel();
  }

  /** Changes the files or several terms. Resolves to true if the core accepted the change. */
  change(change: Change): Promise<boolean | undefined> {
    return this.#enqueue(async (client) => {
      const changesFiles = Boolean(change.start ?? change.add ?? change.remove);
      const problem = await this.#show(client, changesFiles ? { expanded: null } : {}, change);
      if (change.add && this.state.screen) {
        this.#refused.record(exportsKey(this.state), change.add, problem);
        this.problem = undefined;
      } else this.problem = problem;
      if (!problem && changesFiles) this.#drafts.clear();
      if (!problem && change.start) this.markSaved();
      return !problem;
    });
  }

  /** Sets a term for all messages, or in the rule with this selector. An empty value removes it. */
  set(term: string, value: string, selector: Selector = null): void {
    const key = draftKey(term, selector);
    const draft: Draft = { edit: { term, value, selector } };
    this.#drafts.set(key, draft);
    void this.#enqueue(async (client) => {
      const problem = await this.#show(client, term === 'by' || term === 'outcome-column' ? { expanded: null } : {}, {
        edits: [draft.edit],
      });
      // A rule's field can be out of view, so its error is shown with the result.
      const isFieldError = problem && 'message' in problem && !selector;
      this.problem = isFieldError ? undefined : problem;
      if (isFieldError) draft.error = problem.message;
      else if (this.#drafts.get(key) === draft) this.#drafts.delete(key);
    });
  }

  /** Expands a group, or collapses it with null. Without an argument, renders again with the current display options. */
  async view(expanded?: GroupFilter | null): Promise<void> {
    await this.#enqueue(async (client) => {
      this.problem = await this.#show(client, expanded === undefined ? {} : { expanded }, null);
    });
  }

  async undo(): Promise<void> {
    await this.#enqueue(async (client) => {
      const inputs = this.#history.at(-1);
      if (!inputs) return;
      this.problem = await this.#show(client, { inputs, expanded: null }, null);
      this.hasClearedAnswers = false;
      this.#history.pop();
      this.#drafts.clear();
    });
  }

  /** Resolves when the actions so far have finished. */
  async settled(): Promise<void> {
    await this.#queue;
  }

  output(output: Output): Promise<string | Bytes | undefined> {
    return this.#enqueue(async (client) => {
      const result = await client.output(this.state.inputs, output, this.#host.display());
      if ('ok' in result) return result.ok;
      this.problem = result.problem;
      return undefined;
    });
  }

  async #show(client: Calls<TriageWorker>, from: Partial<State>, change: Change | null): Promise<Problem | undefined> {
    const { inputs, expanded } = { ...this.state, ...from };
    let result = await client.screen(inputs, expanded, change, this.#host.display());
    if ('problem' in result) return result.problem;
    const edits = change && !change.start ? this.#outdatedIn(result.ok) : [];
    if (edits.length > 0) result = await client.screen(result.ok.inputs, null, { edits }, this.#host.display());
    if ('problem' in result) return result.problem;
    if (change) {
      this.#history.push(this.state.inputs);
      this.hasClearedAnswers = edits.some(({ term }) => term === 'effect');
    }
    this.state = result.ok;
    if (this.state.screen) this.#host.decided(this.state.screen, change);
    return undefined;
  }

  #outdatedIn(next: State): TermEdit[] {
    const { screen } = this.state;
    return screen && next.screen && exportsKey(next) === exportsKey(this.state) ? outdatedAnswers(screen, next.screen) : [];
  }

  #enqueue<Value>(task: (client: Calls<TriageWorker>) => Promise<Value>): Promise<Value | undefined> {
    this.#tasks.add(task);
    this.#host.changed();
    const result = this.#queue
      .then(() => (this.#client && this.#tasks.has(task) ? task(this.#client.call) : undefined))
      .catch((error: unknown) => {
        if (error instanceof NotLoaded) this.#host.failed(error);
        else if (this.#tasks.has(task)) {
          this.cancel();
          this.#host.crashed(error);
        }
        return undefined;
      })
      .finally(() => {
        this.#tasks.delete(task);
        this.progress = 0;
        this.#host.changed();
      });
    this.#queue = result;
    return result;
  }

  #dropTasks(): void {
    this.#tasks.clear();
    this.#drafts.clear();
    this.#queue = Promise.resolve();
  }
}
