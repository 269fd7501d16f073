// The checker's state: the project, its undo history, the latest result and what is selected in it.
import type { ReactiveControllerHost } from 'lit';
import type { Remote } from '../../core/remote.ts';
import type { ConfigScreen, Diagnostic, Fix, Location, QueueReport } from '../../core/types/config.ts';
import { LatestAnswer } from '../../ui/latest-answer.ts';
import { changedLines, exampleProject, isReplacement, newProject, type Project, type SourceFile } from './project.ts';
import type { Change, Checked, ConfigWorker } from './settings-worker.ts';

interface Listener {
  checked(result: Checked, change: Change | undefined): void;
  fail(error: unknown): void;
  crash(error: unknown): void;
}

/** Another value for the selected finding's setting. It is evaluated without changing the project. */
interface Trial {
  value: number;
  overrides: Record<string, number>;
}

export interface Highlight {
  kind: 'finding' | 'changed';
  lines: number[];
}

const isSameQueue = (a: QueueReport, b: QueueReport | undefined) =>
  a.name === b?.name && a.consumer === b.consumer && a.location.file === b.location.file;

export class Session {
  client: Remote<ConfigWorker> | undefined;
  project = exampleProject;
  screen: ConfigScreen | undefined;
  queueIndex = 0;
  diagnosticIndex = 0;
  trial: Trial | undefined;
  preview: (Trial & { queue: number; fix: Fix | undefined; isResolved: boolean }) | undefined;
  /** The outcome of the last action, if the result does not show it. */
  notice: 'applied' | 'notApplied' | 'nothingToOpen' | undefined;
  /** Increases whenever the editor should scroll to the highlight. */
  reveals = 0;

  readonly #host: ReactiveControllerHost;
  readonly #listener: Listener;
  readonly #latest: LatestAnswer;
  #history: Project[] = [];
  #pending: Change | undefined;
  #fileName = '';
  #location: Pick<Location, 'file' | 'line'> | undefined;
  #applied: Fix | undefined;
  #isTyping = false;

  constructor(host: ReactiveControllerHost, listener: Listener) {
    this.#host = host;
    this.#listener = listener;
    this.#latest = new LatestAnswer(host, { ...listener, ask: () => this.#check() });
  }

  get isBusy(): boolean {
    return this.#latest.isAsking;
  }

  get isOpening(): boolean {
    return this.isBusy && this.#pending?.kind === 'open';
  }

  get canUndo(): boolean {
    return this.#history.length > 0;
  }

  get file(): SourceFile {
    const { files } = this.project;
    return files.find(({ name }) => name === this.#fileName) ?? files[0] ?? { name: '', text: '' };
  }

  get queue(): QueueReport | undefined {
    return this.screen?.analysis?.queues[this.queueIndex];
  }

  get diagnostic(): Diagnostic | undefined {
    return this.queue?.diagnostics[this.diagnosticIndex];
  }

  get fix(): Fix | undefined {
    return this.preview ? this.preview.fix : (this.diagnostic?.fix ?? undefined);
  }

  get highlight(): Highlight {
    const { name } = this.file;
    const change = this.notice === 'applied' && this.#applied?.changes.find(({ file }) => file === name);
    if (change) return { kind: 'changed', lines: changedLines(change) };
    return { kind: 'finding', lines: this.#location?.file === name ? [this.#location.line] : [] };
  }

  refresh(): Promise<void> {
    return this.#latest.renew();
  }

  /** Makes a change that Undo reverts. */
  update(change: Partial<Project>): void {
    this.#history.push(this.project);
    this.#load({ ...this.project, ...change });
  }

  /** Makes a change that needs the core. */
  request(change: Change): void {
    this.#pending = change;
    this.#isTyping = false;
    void this.refresh();
  }

  type(text: string): void {
    const { project, file } = this;
    if (project.files.length === 1 && isReplacement(file.text, text)) {
      // The name and the answers belong to the old config.
      this.update(newProject([{ name: '', text }], project.hours));
    } else {
      // The text area has its own undo, and ours would discard what was typed.
      this.#history = [];
      this.#load({ ...project, files: project.files.map((it) => (it === file ? { ...it, text, isModified: true } : it)) });
      this.#isTyping = true;
    }
  }

  undo(): void {
    this.#load(this.#history.pop() ?? this.project);
  }

  applyFix(): void {
    // The indexes are only valid for the project that was checked.
    if (this.isBusy) return;
    const { preview } = this;
    this.#applied = this.fix;
    if (preview) this.request({ kind: 'fix', queue: preview.queue, overrides: preview.overrides });
    else this.request({ kind: 'fix', queue: this.queueIndex, diagnostic: this.diagnosticIndex });
  }

  tryValue(value: number): void {
    const adjustable = this.diagnostic?.adjustable;
    if (!adjustable || (this.isBusy && !this.trial)) return;
    this.notice = undefined;
    this.trial = { value, overrides: { [adjustable.id]: value } };
    void this.refresh();
  }

  /** By default, selects the first finding above note level that has a trace to show. */
  select(queue: number, diagnostic?: number): void {
    this.#select(queue, diagnostic);
    this.reveal(this.#location ?? this.queue?.location);
  }

  reveal(location: Pick<Location, 'file' | 'line'> | undefined): void {
    this.#location = location;
    this.notice = undefined;
    this.showFile(location?.file ?? this.#fileName);
  }

  showFile(name: string): void {
    this.#fileName = name;
    this.reveals++;
    this.#host.requestUpdate();
  }

  #select(queue: number, diagnostic?: number): void {
    this.queueIndex = queue;
    const ranks = this.queue?.diagnostics.map((it) => (it.severity === 'note' ? 2 : 0) + (it.trace.length > 0 ? 0 : 1)) ?? [];
    this.diagnosticIndex = diagnostic ?? ranks.indexOf(Math.min(...ranks));
    this.trial = this.preview = undefined;
    this.#location = this.diagnostic?.location ?? this.screen?.error ?? undefined;
  }

  #load(project: Project): void {
    this.project = project;
    this.#pending = this.trial = this.preview = this.notice = undefined;
    this.#isTyping = false;
    this.#host.requestUpdate();
    void this.refresh();
  }

  async #check(): Promise<void> {
    const { project } = this;
    const change = this.#pending;
    const trial = change ? undefined : this.trial;
    const result = await this.client?.call.check({ ...project, answers: { ...project.answers, ...trial?.overrides } }, change);
    // A newer input is checked next.
    if (!result || project !== this.project || change !== this.#pending) return;
    this.#pending = undefined;
    if (!trial) this.#show(result, change);
    else if (trial === this.trial) this.#showTrial(trial, result.screen.analysis?.queues ?? []);
    this.#listener.checked(result, change);
  }

  #showTrial(trial: Trial, queues: QueueReport[]): void {
    const queue = queues.findIndex((it) => isSameQueue(it, this.queue));
    const isResolved = !!queues[queue]?.diagnostics.every((it) => it.fingerprint !== this.diagnostic?.fingerprint);
    const isOriginal = trial.value === this.diagnostic?.adjustable?.value;
    this.preview = isOriginal ? undefined : { ...trial, queue, isResolved, fix: queues[queue]?.adjustments[0] };
  }

  #show({ screen, changed }: Checked, change: Change | undefined): void {
    if (changed) {
      this.#history.push(this.project);
      this.project = changed;
    }
    const previous = change?.kind === 'open' ? undefined : this.queue;
    this.screen = screen;
    this.#select(Math.max(0, screen.analysis?.queues.findIndex((it) => isSameQueue(it, previous)) ?? 0));
    if (this.#isTyping) return;
    this.notice = change?.kind === 'open' && !changed ? 'nothingToOpen' : undefined;
    if (change?.kind === 'fix') this.notice = changed ? 'applied' : 'notApplied';
    const target = this.notice === 'applied' ? this.#applied?.changes[0] : (this.#location ?? this.queue?.location);
    this.showFile(target?.file ?? '');
  }
}
