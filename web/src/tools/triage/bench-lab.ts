// Dead-letter triage: from an export and its evidence to a decision per group, an approval and a redrive plan.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, query, state } from 'lit/decorators.js';
import { isRefused } from '../../core/refused.ts';
import type { TriageScreen } from '../../core/types/triage.ts';
import { copy } from '../../ui/clipboard.ts';
import { checkbox } from '../../ui/controls.ts';
import { download } from '../../ui/download.ts';
import { fold } from '../../ui/fold.ts';
import { tell } from '../../ui/lab.ts';
import { controlBar } from '../../ui/shell/control-bar.ts';
import { labHeading } from '../../ui/shell/heading.ts';
import { ToolShell } from '../../ui/shell/tool-shell.ts';
import type { Context, UnusedFile } from './context.ts';
import { copiesPanel } from './copies-panel.ts';
import { exportDrill, isDrillLink } from './drill.ts';
import { pastedName, pastePanel } from './evidence-panel.ts';
import { attachments, fileActions, removal, rulesList } from './files-panel.ts';
import { callsPanel, warningsPanel } from './findings-panel.ts';
import { formOfExport } from './form-sample.ts';
import { count, withCode } from './format.ts';
import { groupsPanel } from './groups-panel.ts';
import { exportHelp, fileButton, inputPanel } from './input-panel.ts';
import { LeaveWarning } from './leave-warning.ts';
import { problemAlert } from './problem-alert.ts';
import { type Change, encode, type FileKind, type InputFile, type Output, ofKind } from './protocol.ts';
import { authorTerms, resultPanel } from './result-panel.ts';
import { Session } from './session.ts';
import { otherSettings, settingsPanel } from './settings-panel.ts';
import { styles } from './styles.ts';
import { type BenchText, benchTexts } from './words.en.ts';

@customElement('dlq-lab-bench')
export class BenchLabElement extends ToolShell {
  static override styles = styles;

  @state() private redact = true;
  @state() private isDragging = false;
  @state() private isPastingReport = false;
  /** The text of the pasted report, until it is added. */
  @state() private reportText = '';
  /** The response to the last button pressed. */
  @state() private feedback: keyof BenchText['feedback'] | undefined;

  @query('.paste textarea') private textField!: HTMLTextAreaElement;
  @query('[name=system]') private systemField!: HTMLSelectElement;

  #fileCount = 0;
  #isAddingReport = false;
  /** The files last offered, which a bug report may need even if they were rejected. */
  #offered: InputFile[] = [];
  /** The drills that links have opened, by the ID of their export. */
  readonly #drills = new Map<string, { variant: string; link: string }>();
  #openingDrill: Promise<void> | undefined;
  /** The change with which `start` last opened a drill. */
  #drillChange: Change | undefined;
  #reportedLink = '';

  readonly #session = new Session({
    display: () => ({ language: this.language, redact: this.redact }),
    changed: () => this.requestUpdate(),
    decided: ({ answer, overview }, change) => {
      // Removing a prompt for the approval would move the Approve button while it is being pressed.
      if (overview.redrive || !['needsApproval', ...authorTerms].includes(this.feedback ?? '')) this.feedback = undefined;
      tell.step(this, { answer, link: '' }, this.isUntouched || change === this.#drillChange);
    },
    failed: (error) => this.fail(error),
    crashed: (error) => tell.crashed(this, { error, link: '' }),
  });

  constructor() {
    super();
    new LeaveWarning(this, () => this.#session.hasUnsavedWork);
  }

  protected connect(): Promise<void> {
    return this.#session.connect();
  }

  protected disconnect(): void {
    this.#session.disconnect();
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    super.willUpdate(changed);
    if (changed.has('language') && this.hasUpdated) void this.#session.view();
  }

  /** The worker writes the screen's text, so it decides again in a new language. */
  protected override isHostChange(changed: PropertyValues): boolean {
    return super.isHostChange(changed) || changed.has('language');
  }

  protected override async bootRest(): Promise<void> {
    await this.#openingDrill;
    await super.bootRest();
  }

  protected override openLink(link: string): void {
    if (!isDrillLink(link)) super.openLink(link);
    else this.#openingDrill = this.#openDrill(link).catch((error) => (isRefused(error) ? this.rejectLink(link, error) : this.fail(error)));
  }

  async #openDrill(link: string): Promise<void> {
    const { variant, files } = await exportDrill(link);
    const add = files.map(({ name, kind, text }) => ({ id: String(++this.#fileCount), name, kind, content: encode(text) }));
    for (const { id } of ofKind(add, 'export')) this.#drills.set(id, { variant, link });
    this.#drillChange = { add };
    if (await this.#session.change(this.#drillChange)) this.#session.markSaved();
  }

  /** The drill whose export is open. The user's own export never has a link. */
  get #drill(): { variant: string; link: string } | undefined {
    return this.#drills.get(ofKind(this.#session.state.inputs.files, 'export')[0]?.id ?? '');
  }

  protected override updated(): void {
    const link = this.#drill?.link ?? '';
    if (link !== this.#reportedLink) this.setLink(link);
    this.#reportedLink = link;
  }

  override focus(): void {
    if (this.#session.state.screen) this.renderRoot.querySelector<HTMLElement>('.triage')?.focus({ preventScroll: true });
    else super.focus();
  }

  async #focusOn(selector: string): Promise<void> {
    await this.updateComplete;
    const target = this.renderRoot.querySelector<HTMLElement>(selector);
    target?.closest('details')?.setAttribute('open', '');
    target?.focus();
  }

  /** Resolves to true if the core accepted the change. */
  async #open(change: Change): Promise<boolean> {
    const session = this.#session;
    this.feedback = undefined;
    if (!(await session.change(change))) {
      await this.updateComplete;
      const isPasted = change.add?.[0]?.name === pastedName(session.state.inputs.files);
      this.renderRoot
        .querySelector(session.state.screen && !isPasted ? '.unused' : '.card > .problem')
        ?.scrollIntoView({ block: 'nearest' });
      return false;
    }
    if (change.start) {
      this.systemField.value = '';
      this.isPastingReport = false;
      this.reportText = '';
    }
    if (change.start === 'empty') this.textField.value = '';
    if (session.state.screen?.overview.total === 1 && !this.compact) await session.view({ group: 0, cause: null, page: 0, message: null });
    await this.updateComplete;
    this.focus();
    return true;
  }

  #add(files: Omit<InputFile, 'id'>[]): void {
    if (files.length === 0) return;
    this.#offered = files.map((file) => ({ ...file, id: String(++this.#fileCount) }));
    const system = this.#session.state.screen ? '' : this.systemField.value;
    void this.#open({ add: this.#offered, edits: system ? [{ term: 'system', value: system, selector: null }] : [] });
  }

  readonly #addFiles = (files: File[], kind?: FileKind): void => this.#add(files.map((content) => ({ name: content.name, content, kind })));

  readonly #showPaste = (): void => {
    this.isPastingReport = true;
    void this.#focusOn('.paste-report textarea');
  };

  readonly #togglePaste = (): void => {
    if (this.isPastingReport) this.isPastingReport = false;
    else this.#showPaste();
  };

  get #unusedFiles(): UnusedFile[] {
    const session = this.#session;
    const pasted = pastedName(session.state.inputs.files);
    const files: UnusedFile[] = session.refusedFiles
      .filter(({ name }) => name !== pasted)
      .map((file) => ({ ...file, remove: () => session.removeRefusedFile(file.name) }));
    const removeReport = () => {
      this.reportText = '';
      session.removeRefusedFile(pasted);
    };
    const wasRefused = session.refusedFiles.length > files.length;
    // Its error is beside its text.
    if (wasRefused || this.reportText.trim()) files.push({ name: pasted, problem: undefined, show: this.#showPaste, remove: removeReport });
    return files;
  }

  readonly #addPastedReport = async (): Promise<void> => {
    // A second press must not add the same report under another name.
    if (this.#isAddingReport) return;
    this.#isAddingReport = true;
    await this.#session.settled();
    const name = pastedName(this.#session.state.inputs.files);
    const isAdded = await this.#open({
      add: [{ id: String(++this.#fileCount), name, kind: 'evidence', content: encode(this.reportText) }],
    });
    this.#isAddingReport = false;
    if (!isAdded) return;
    this.reportText = '';
    this.isPastingReport = false;
    await this.#focusOn('.outcome-columns > :last-child select');
  };

  readonly #drag = (event: DragEvent): void => {
    if (!event.dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    this.isDragging = event.type === 'dragover';
    if (event.type === 'drop') this.#addFiles([...event.dataTransfer.files]);
  };

  readonly #save = async (output: Output, name: string, type: string): Promise<void> => {
    const content = await this.#session.output(output);
    if (content === undefined) return;
    // Spreadsheets need the byte order mark to read Thai text as UTF-8.
    download(name, type, output.kind === 'csv' ? `\ufeff${content}` : content);
    if (output.kind !== 'plan') return;
    this.feedback = 'planSaved';
    this.#session.markSaved();
  };

  readonly #copy = async (output: Output): Promise<void> => {
    this.feedback = undefined;
    const content = await this.#session.output(output);
    if (typeof content === 'string') this.feedback = await copy(content);
  };

  #refuse(feedback: keyof BenchText['feedback'], field: string): void {
    this.feedback = feedback;
    void this.#focusOn(field);
  }

  readonly #approve = async (): Promise<void> => {
    const session = this.#session;
    const shown = session.state.screen?.overview.ready;
    await session.settled();
    this.feedback = undefined;
    const missing = authorTerms.find((term) => !session.value(term));
    if (session.fieldError) this.#refuse('invalidField', '[aria-invalid=true]');
    else if (this.#unusedFiles.length > 0) await this.#focusOn('.unused');
    else if (missing) this.#refuse(missing, `[name=${missing}]`);
    else if (!session.state.screen?.overview.ready) this.#refuse('nothingReady', '.questions button');
    else if (session.state.screen.overview.ready !== shown) this.feedback = 'resultChanged';
    else session.set('approved', 'yes');
  };

  readonly #downloadPlan = async (): Promise<void> => {
    const session = this.#session;
    await session.settled();
    const overview = session.state.screen?.overview;
    if (session.fieldError) this.#refuse('invalidField', '[aria-invalid=true]');
    else if (this.#unusedFiles.length > 0) await this.#focusOn('.unused');
    else if (overview?.redrive) await this.#save({ kind: 'plan' }, 'redrive-plan.zip', 'application/zip');
    else if (overview?.ready) this.#refuse('needsApproval', '[name=who]');
    else this.#refuse('nothingReady', '.questions button');
  };

  protected content(): TemplateResult {
    const session = this.#session;
    const { screen } = session.state;
    const words = benchTexts[this.language];
    const focus = (selector: string) => void this.#focusOn(selector);
    const context: Context = {
      session,
      words,
      text: this.text,
      unusedFiles: this.#unusedFiles,
      addFiles: this.#addFiles,
      save: this.#save,
      copy: this.#copy,
      focus,
    };
    const actions = {
      analyze: () => this.#add([{ name: '', content: encode(this.textField.value), kind: 'export' }]),
      sample: () => void this.#open({ start: 'sample' }),
    };
    const rejected = session.problem && this.#offered.find(({ name }) => name === (session.problem?.file ?? ''));
    const feedback = screen
      ? nothing
      : [problemAlert(session.problem, words), this.#feedback(words), attachments(context), this.#bugReport(words, rejected)];
    const undo = { run: () => void session.undo(), isEnabled: session.canUndo };
    return html`<div class="tool ${this.compact ? 'compact' : ''} ${this.isDragging ? 'dragging' : ''}"
      @dragover=${this.#drag} @dragleave=${this.#drag} @drop=${this.#drag}>
      ${this.#heading(context)}
      <div class="start" ?hidden=${screen !== null}>
        ${inputPanel(context, actions, feedback)}${this.collapsible(words.help.title, exportHelp(context, this.compact ? undefined : this.way?.('cases')))}
      </div>
      ${screen ? this.#results(context, screen) : nothing}
      ${controlBar({ undo, share: { run: this.share } }, this.text)}
      ${session.isBusy ? this.#progress(words) : nothing}
    </div>`;
  }

  #heading(context: Context): unknown {
    const { words } = context;
    const { screen, inputs } = this.#session.state;
    if (!screen) return this.compact ? nothing : labHeading(words.title, words.setup);
    const clearAnswers = async () => {
      if (await this.#session.change({ edits: screen.rules.flatMap(removal) })) context.focus('.groups .open input');
    };
    const buttons = html`<div class="buttons">
      ${inputs.isSample && screen.rules.length > 0 && !this.compact ? html`<button @click=${clearAnswers}>${words.clearAnswers}</button>` : nothing}
      ${fileButton(context, words.files.addEvidence, 'evidence')}
      <button aria-expanded=${this.isPastingReport} @click=${this.#togglePaste}>${words.evidence.paste}</button>
      ${fileButton(context, words.files.addLedger, 'ledger')}
      <button @click=${() => this.#open({ start: 'empty' })}>${words.files.another}</button>
    </div>`;
    const { total, queues } = screen.overview;
    const exported = ofKind(inputs.files, 'export');
    const fileName = exported.length > 1 ? words.files.count(exported.length) : exported[0]?.name;
    const name = inputs.isSample ? words.sampleName : this.#drill ? words.drill.name(this.#drill.variant) : fileName;
    const queue = queues.length === 1 && queues[0]?.[0].replace(/^arn:.*:/, '');
    const summary = [name, ...screen.systems, queue, words.messages(count(total)), !inputs.isSample && words.local];
    return this.compact ? buttons : labHeading(words.title, summary.filter(Boolean).join(' · '), buttons);
  }

  #results(context: Context, screen: TriageScreen): TemplateResult {
    const { words, session } = context;
    const setRedact = (redact: boolean) => {
      this.redact = redact;
      void session.view();
    };
    const files = html`<section class="card" aria-label=${words.files.title}>
      ${attachments(context)}${fileActions(context)}${checkbox(words.files.redact, this.redact, setRedact)}
      ${fold(words.files.rules(screen.rules.length), rulesList(context, screen))}
      ${fold(words.moreSettings, otherSettings(context, screen))}
      ${this.#bugReport(words, ofKind(session.state.inputs.files, 'export')[0])}
    </section>`;
    const actions = { approve: this.#approve, downloadPlan: this.#downloadPlan };
    const refusedReport = session.refusedFiles.find(({ name }) => name === pastedName(session.state.inputs.files));
    const paste = {
      isOpen: this.isPastingReport,
      text: this.reportText,
      problem: problemAlert(refusedReport?.problem, words),
      edit: (text: string) => {
        this.reportText = text;
      },
      add: this.#addPastedReport,
    };
    return html`<section class="triage" tabindex="-1" aria-label=${words.messages(count(screen.overview.total))}>
      ${pastePanel(context, paste)}
      ${this.#drill ? html`<p class="note">${words.drill.task}</p>` : nothing}
      ${callsPanel(context, screen)}
      ${this.collapsible(words.settings, settingsPanel(context, screen))}
      ${warningsPanel(context, screen)}
      ${groupsPanel(context, screen)}
      ${copiesPanel(context, screen)}
      ${resultPanel(context, screen, actions, [problemAlert(session.problem, words), this.#feedback(words)])}
      ${this.collapsible(words.files.title, files)}
    </section>`;
  }

  #feedback(words: BenchText): TemplateResult {
    const sentence = this.isLoading ? this.text.chrome.loading : this.feedback && words.feedback[this.feedback];
    return html`<p class="feedback" role="status">${sentence ? withCode(sentence) : nothing}</p>`;
  }

  #progress(words: BenchText): TemplateResult {
    const session = this.#session;
    return html`<div class="card progress" aria-busy="true">
      <label>${session.progress ? words.progress(count(session.progress)) : words.working} <progress></progress></label>
      ${this.isLoading ? nothing : html`<button @click=${() => session.cancel()}>${words.cancel}</button>`}
    </div>`;
  }

  #bugReport({ bugReport }: BenchText, file: InputFile | undefined): unknown {
    if (!file) return nothing;
    const copyMasked = async () => {
      this.feedback = await formOfExport(file.content).then(copy, () => 'notCopied' as const);
    };
    return fold(bugReport.title, html`<p class="note">${bugReport.hint}</p><button @click=${copyMasked}>${bugReport.copy}</button>`);
  }
}
