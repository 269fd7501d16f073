// The cron analyzer's element. Each change to the form is one analysis in the worker.

import workerUrl from 'core:tools/cron/crontab-worker';
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { Remote } from '../../core/remote.ts';
import type { Failure, Obstacle, Preview } from '../../core/types/cron.ts';
import type { Announcement } from '../../ui/answer.ts';
import { copy } from '../../ui/clipboard.ts';
import { tell } from '../../ui/lab.ts';
import { LatestAnswer } from '../../ui/latest-answer.ts';
import type { LabAction } from '../../ui/shell/control-bar.ts';
import { dock } from '../../ui/shell/dock.ts';
import { labHeading } from '../../ui/shell/heading.ts';
import { ToolShell } from '../../ui/shell/tool-shell.ts';
import { chart } from './chart.ts';
import { localZone } from './cron-options.ts';
import type { CronWorker, Snapshot } from './crontab-worker.ts';
import { diagnostics } from './diagnostics.ts';
import { Drag } from './drag.ts';
import { isEditedSample, sample } from './examples.ts';
import { asWritten, type Form, fileSource, initialForm, type Source, textSource, toOptions } from './form.ts';
import { exactText, type Formatter, formatter } from './format.ts';
import { inputPanel, selectLine } from './input-panel.ts';
import { jobsPanel } from './jobs-panel.ts';
import { optionsPanel } from './options-panel.ts';
import { type CopyButton, proposalPanel } from './proposal-panel.ts';
import { type ReportSettings, reportPanel } from './report-panel.ts';
import { spreadOptions } from './spread-options.ts';
import { status } from './status.ts';
import { styles } from './styles.ts';
import { summaries } from './summary.ts';
import { type Editor, hasChart, jobByKey, type Location, type Paging, type View } from './view.ts';
import { weekPanel } from './week-panel.ts';
import { type CrontabText, crontabTexts } from './words.en.ts';

const FIRST_PAGE = { diagnostics: 5, jobs: 20 };
const PAGE_SIZE = 40;

@customElement('dlq-lab-crontab')
export class CrontabLabElement extends ToolShell {
  static override styles = styles;

  @state() private form = initialForm(localZone());
  /** For each action that can be undone, the values that it replaced. */
  @state() private history: Partial<Form>[] = [];
  /** The latest result, with the sources that it was computed from. */
  @state() private snapshot: (Snapshot & { sources: Source[] }) | undefined;
  @state() private failure: Failure | undefined;
  @state() private unreadableFile: string | undefined;
  @state() private selectedFile = 0;
  @state() private preview: Preview | undefined;
  @state() private obstacle: Obstacle | null = null;
  @state() private limits = FIRST_PAGE;
  @state() private report: ReportSettings = { format: 'markdown', redact: true };
  @state() private copied: { id: string; outcome: 'copied' | 'notCopied' } | undefined;

  #client: Remote<CronWorker> | undefined;
  #format!: Formatter;

  readonly #latest = new LatestAnswer(this, {
    ask: () => this.#analyze(),
    fail: (error) => this.fail(error),
    crash: (error) => this.#crash(error),
  });

  readonly #drag: Drag = new Drag({
    preview: async (key, by) => {
      const preview = await this.#client?.call.preview(key, by).catch(this.#crash);
      if (this.#drag.isActive) [this.preview, this.obstacle] = [preview, preview?.held.obstacle ?? null];
      return preview;
    },
    drop: (preview, hasMoved) => {
      if (hasMoved) this.#shift(preview);
      else this.preview = undefined;
    },
  });

  get #words(): CrontabText {
    return crontabTexts[this.language];
  }

  protected async connect(): Promise<void> {
    this.#client = new Remote(workerUrl);
    await this.#latest.renew();
  }

  protected disconnect(): void {
    this.#drag.cancel();
    this.#client?.close();
    this.#client = undefined;
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    super.willUpdate(changed);
    if (changed.has('language')) this.#format = formatter(this.#words.locale);
  }

  async #analyze(): Promise<void> {
    const { form } = this;
    const result = await this.#client?.call.analyze(form.sources, { ...toOptions(form), now: Math.floor(Date.now() / 1000) });
    if (!result) return;
    this.snapshot = 'analysis' in result ? { ...result, sources: form.sources } : undefined;
    this.failure = 'analysis' in result ? undefined : result;
    this.copied = undefined;
    if (!this.#drag.isActive && form === this.form) this.preview = undefined;
    const proposal = this.snapshot?.analysis.proposal;
    if (proposal) tell.step(this, { answer: proposal.spread, link: '' });
  }

  /** Replaces the worker after a panic. The input is kept. */
  readonly #crash = (error: unknown): undefined => {
    if (error instanceof DOMException && error.name === 'AbortError') return;
    this.#client?.cancel();
    this.#drag.cancel();
    this.form = { ...this.form, ...asWritten };
    this.snapshot = undefined;
    this.preview = undefined;
    tell.crashed(this, { error, link: '' });
  };

  readonly #change = (change: Partial<Form>): void => {
    this.form = { ...this.form, ...change };
    this.obstacle = null;
    if (change.sources) {
      this.#drag.cancel();
      this.unreadableFile = undefined;
      this.selectedFile = Math.min(this.selectedFile, change.sources.length - 1);
    }
    void this.#latest.renew();
  };

  #changeWithUndo(change: Partial<Form>): void {
    this.history = [...this.history, Object.fromEntries(Object.entries(this.form).filter(([field]) => field in change))];
    this.#change(change);
  }

  #undo(): void {
    this.#change(this.history.at(-1) ?? {});
    this.history = this.history.slice(0, -1);
  }

  /** Keeps a manual move, on top of the moves that are shown. */
  #shift({ key, held }: Preview): void {
    if (!this.snapshot) return;
    const { analysis } = this.snapshot;
    const shifts = new Map(this.form.spread ? [] : this.form.shifts);
    const spread = this.form.spread ? (analysis.proposal?.spread.moves ?? []) : [];
    for (const { line, by } of [...spread, { line: key, by: held.by }]) {
      const job = jobByKey(analysis, line);
      if (job) shifts.set(job.id, by);
    }
    this.#changeWithUndo({ spread: false, shifts: new Map([...shifts].filter(([, by]) => by !== 0)) });
    this.obstacle = held.obstacle;
  }

  /** A single file becomes typed text when it is edited; one of several keeps its name. */
  #type(text: string): void {
    const { sources } = this.form;
    const edited = textSource(text, sources.length > 1 ? sources[this.selectedFile]?.name : '');
    const isSample = text === sample || (this.form.isSample && isEditedSample(sources[0]?.text ?? '', text));
    this.history = [];
    this.#change({ ...asWritten, isSample, sources: sources.map((source, index) => (index === this.selectedFile ? edited : source)) });
  }

  #load(sources: Source[]): void {
    this.selectedFile = 0;
    this.limits = FIRST_PAGE;
    const isSample = sources.every(({ name, text }) => name === '' && text === sample);
    this.#changeWithUndo({ ...asWritten, sources, isSample, system: null, hasUser: false });
  }

  async #open(files: File[]): Promise<void> {
    const sources = await Promise.all(files.map((file) => fileSource(file).catch(() => undefined)));
    this.unreadableFile = files[sources.indexOf(undefined)]?.name;
    if (sources.length > 0 && sources.every((source) => source !== undefined)) this.#load(sources);
  }

  readonly #reveal = async ({ file, line }: Location): Promise<void> => {
    this.selectedFile = file;
    await this.updateComplete;
    const area = this.renderRoot.querySelector<HTMLTextAreaElement>('.paste textarea');
    if (area) selectLine(area, line);
  };

  async #copy(id: string, text: string | undefined): Promise<void> {
    if (text !== undefined) this.copied = { id, outcome: await copy(text) };
  }

  #copyOutcome(id: string): string {
    return this.copied?.id === id ? this.#words[this.copied.outcome] : '';
  }

  readonly #copyButton: CopyButton = (id, label, text) =>
    html`<button @click=${async () => this.#copy(id, await text())}>${label}</button>
      <span class="note" role="status">${this.#copyOutcome(id)}</span>`;

  #paging(list: keyof typeof FIRST_PAGE): Paging {
    const limit = this.limits[list];
    const more = () => {
      this.limits = { ...this.limits, [list]: limit + PAGE_SIZE };
    };
    return { limit, more };
  }

  protected content(): TemplateResult {
    const { form, snapshot, compact } = this;
    const words = this.#words;
    const editor: Editor = { form, words, change: this.#change };
    const view = snapshot && {
      ...editor,
      ...snapshot,
      messages: snapshot.messages[this.language],
      format: this.#format,
      reveal: this.#reveal,
    };
    const proposal = snapshot?.analysis.proposal;
    const isCrontab = snapshot?.analysis.files.some(({ system }) => system === 'cron') ?? true;
    const options = optionsPanel(editor, isCrontab, (example) => this.#load([textSource(example)]));
    // A drag renders many times a second, and changes none of these.
    const inputs = [snapshot, form, words, compact, this.limits, this.report, this.copied];
    return html`${compact ? nothing : labHeading(words.heading, words.setup)}
      <div class=${compact ? 'compact' : 'panels'} aria-busy=${this.#latest.isAsking}>
        ${this.collapsible(words.input.title, this.#input(editor, view))}
        ${this.#outcome(view)}
        ${guard(inputs, () => view && proposal && this.collapsible(words.proposal.title, proposalPanel(view, proposal.spread, this.#copyButton)))}
        ${this.collapsible(words.options.title, options)}
        ${guard(inputs, () => view && this.#details(view))}
      </div>`;
  }

  #input(editor: Editor, view: View | undefined): TemplateResult {
    const { form, snapshot, failure, unreadableFile, selectedFile: file } = this;
    const source = form.sources[file];
    const decoded = snapshot?.sources[file] === source ? snapshot?.contents[file]?.decoded : undefined;
    const error = failure?.code === 'empty' ? undefined : failure?.messages[this.language];
    return inputPanel(editor, {
      file,
      text: decoded ?? source?.text ?? '',
      system: view?.messages.files[file]?.system,
      error: unreadableFile ? editor.words.input.unreadable(unreadableFile) : error,
      diagnostics: view && diagnostics(view, this.#paging('diagnostics')),
      type: (text) => this.#type(text),
      open: (files) => void this.#open(files),
      select: (file) => {
        this.selectedFile = file;
      },
    });
  }

  #outcome(view: View | undefined): TemplateResult {
    const words = this.#words;
    const isChart = view && hasChart(view.analysis);
    const { title } = isChart ? words.chart : words.summary;
    const controls = {
      actions: isChart ? this.#chartActions(view) : [],
      undo: { run: () => this.#undo(), isEnabled: this.history.length > 0 },
      share: { run: this.share },
    };
    const isEmpty = !this.isLoading && !view?.analysis.jobs.length;
    return html`<section class="card outcome" aria-label=${title}>
      <header><h2>${title}</h2>${isChart ? html`<p class="note">${words.chart.hint}</p>` : nothing}</header>
      ${isChart ? chart(view, this.preview, this.#drag) : view && summaries(view)}
      ${isEmpty ? html`<p class="meaning">${words.summary.empty}</p>` : nothing}
      ${dock(this.#status(view), 0, controls, this.text)}
      ${isChart ? spreadOptions(view) : nothing}
    </section>`;
  }

  #status(view: View | undefined): Announcement {
    const { summary, status: words } = this.#words;
    const plain = (words: string): Announcement => ({ code: '', words, tone: '' });
    if (!view && this.isLoading) return plain(this.text.chrome.loading);
    if (!view) return plain(this.failure?.code === 'empty' ? summary.noJobs : summary.failed);
    if (this.form.spread && this.#latest.isAsking) return plain(words.searching);
    const result = status(view, this.preview, this.obstacle);
    return { ...result, words: `${this.#copyOutcome('dock')} ${result.words}`.trim() };
  }

  #chartActions({ form: { spread }, words, contents }: View): LabAction[] {
    const toggle = () => this.#changeWithUndo({ spread: !spread, shifts: new Map() });
    const actions: LabAction[] = [{ name: 'spread', label: spread ? words.spread.revert : words.spread.run, isPrimary: true, run: toggle }];
    const bytes = contents.length === 1 ? contents[0]?.proposed : undefined;
    const text = bytes && exactText(bytes);
    if (text) actions.push({ name: 'copy', label: words.proposal.copy, run: () => void this.#copy('dock', text) });
    return actions;
  }

  #details(view: View): TemplateResult {
    const { words } = view;
    const { format, redact } = this.report;
    const actions = {
      change: (report: ReportSettings) => {
        this.report = report;
        this.copied = undefined;
      },
      write: async () => this.#client?.call.report(format, { language: this.language, redact }).catch(this.#crash),
      copyButton: this.#copyButton,
    };
    const hasJobs = view.analysis.jobs.length > 0;
    return html`${hasJobs ? this.collapsible(words.jobs.title, jobsPanel(view, this.#paging('jobs'))) : nothing}
      ${hasJobs ? this.collapsible(words.week.title, weekPanel(view)) : nothing}
      ${this.collapsible(words.report.title, reportPanel(this.report, actions, words))}`;
  }
}
