// The lease lab: a decision about a crash, a walkthrough of a slow job, a manual mode with two workers, and reference panels.
import { html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { Playback } from '../../ui/playback.ts';
import { isRefused, type Refused } from '../../core/refused.ts';
import type { Kind as StoreKind } from '../../core/types/bulk.ts';
import type { Answer, ScreenView, TimersView, VariantRow } from '../../core/types/timers.ts';
import type { Announcement } from '../../ui/answer.ts';
import type { Moment } from '../../ui/timeline.ts';
import type { Controls, LabAction } from '../../ui/control-bar.ts';
import { DecisionStep } from '../../ui/decision/step.ts';
import { type Choice, choiceAt } from '../../ui/decision/table.ts';
import { experiment } from '../../ui/experiment.ts';
import { labHeading } from '../../ui/heading.ts';
import type { View } from '../../ui/link-view.ts';
import type { Omissions } from '../../ui/omitted/omitted.ts';
import type { Menu } from '../../ui/picker.ts';
import { SteppedElement } from '../../ui/stepped-element.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import { takeaway } from '../../ui/takeaway.ts';
import { decisions, reminders } from './decisions.ts';
import { lanesPicture } from './lanes.ts';
import { matrixPanel } from './matrix-panel.ts';
import { remindersOf, remindersPicture } from './reminders-picture.ts';
import { rowsTable, workerActions, workerList } from './scene-panel.ts';
import { sources } from './sources.ts';
import { schemaPanel, sqlPanel, stageQuery } from './sql-panel.ts';
import { actionStyles, styles } from './styles.ts';
import { type TimersText, timersTexts } from './words.en.ts';
import { startOf, TimersEngine } from './timers-client.ts';
import { type Stage, stages } from './walkthrough.ts';
import { afterCrashWords, answerWords, doneWords, titleOf, tones } from './wording.ts';

const STEP_MS = 500;

/** The link that each entry of the menu opens. */
const starts = { lease: reminders.failure, 'slow-job': stages[0].link, manual: startOf('claimed-without-lease') };

const prefersReducedMotion = () => matchMedia('(prefers-reduced-motion: reduce)').matches;

@customElement('dlq-lab-timers')
export class TimersLabElement extends SteppedElement<TimersEngine, ScreenView> {
  static override styles = styles;

  /** In an exercise: shows only worker 1, with its actions in the control bar. */
  @property({ attribute: false }) singleWorker = false;

  @state() private rows: VariantRow[] = [];
  /** Both are undefined in manual mode. */
  @state() private choice: Choice | undefined;
  @state() private stage: Stage | undefined;
  @state() private isExperimenting = false;
  /** Set while Play is running. */
  @state() private playTimer: ReturnType<typeof setTimeout> | undefined;

  /** The last action. A refused action is not in the history, but its result names the worker. */
  #action = '';
  /** The run that was opened with the suffix `manual`, which Share keeps. */
  #manualLink: string | null | undefined;
  readonly #decision = new DecisionStep(this, decisions, (link) => this.open(link));
  readonly #playback = new Playback<{ at: number; pause: number }>(this);

  get #words(): TimersText {
    return timersTexts[this.language];
  }

  override load = (): Promise<TimersEngine> => TimersEngine.load();

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#pause();
  }

  protected override async fill(): Promise<void> {
    // These bring the charts, which an exercise does not need.
    await Promise.all([import('./bulk-panel.ts'), import('./cost-panel.ts')]);
    this.core.ask((engine) => (this.rows = engine.matrix()));
  }

  protected override act(action: string): void {
    this.#action = action;
    super.act(action);
  }

  protected override show(by: (engine: TimersEngine) => ScreenView | null): Refused | undefined {
    this.#pause();
    this.#playback.skip();
    if (this.screen || this.allowed) return super.show(by);
    this.choice = this.#decision.at(reminders.failure);
    return super.show((engine) => engine.open(reminders.failure));
  }

  protected override open(link: string): void {
    const before = this.screen;
    super.open(link);
    if (this.screen === before || this.allowed) return;
    this.choice = this.#decision.at(this.screen?.link ?? '');
    this.stage = stages.find((stage) => stage.link === this.screen?.link);
  }

  /** `manual`: manual mode, in a run that is also a choice or a walkthrough stage. */
  protected override readonly viewFields = { manual: 'flag' } as const;

  /** Manual steps can reach the same run as a choice or a stage. */
  protected override linkView(): View {
    const link = this.screen?.link ?? '';
    const isAmbiguous = choiceAt(decisions, link) !== undefined || stages.some((stage) => stage.link === link);
    return { manual: this.#entry === 'manual' && (isAmbiguous || link === this.#manualLink) };
  }

  protected override restoreView({ manual }: View): void {
    this.#manualLink = manual ? this.screen?.link : undefined;
    if (manual) [this.choice, this.stage] = [undefined, undefined];
    this.isExperimenting ||= this.#entry === 'manual';
  }

  get #entry(): keyof typeof starts {
    return this.choice ? 'lease' : this.stage ? 'slow-job' : 'manual';
  }

  protected override menu(): Menu {
    const entries = Object.entries(this.#words.entries).map(([id, title]) => ({ id, title }));
    return { kind: 'scenario', entries, current: this.#entry, open: (id) => this.open(starts[id as keyof typeof starts]) };
  }

  protected override omissions(): Omissions {
    return { ...super.omissions(), benchmarks: !this.compact };
  }

  #animate({ link }: Stage): void {
    this.open(link);
    if (!this.screen || prefersReducedMotion()) return;
    // It starts at worker 1's claim.
    this.#playback.play(this.screen.scenes.map((_, at) => ({ at, pause: STEP_MS })).slice(2, -1));
  }

  readonly #step = (): void => {
    if (this.screen?.view.fair) this.act(this.screen.view.fair);
  };

  readonly #run = (): void => {
    const before = this.screen;
    if (prefersReducedMotion()) this.show((engine) => engine.finish());
    else this.#step();
    if (this.screen !== before && this.screen?.view.fair) this.playTimer = setTimeout(this.#run, STEP_MS);
  };

  readonly #pause = (): void => {
    clearTimeout(this.playTimer);
    this.playTimer = undefined;
  };

  /** Opens a link from a button that then disappears. */
  #switchTo(link: string): void {
    this.open(link);
    void this.updateComplete.then(() => this.focus());
  }

  #preview(link: string): TimersView | undefined {
    const view = this.core.ask((engine) => engine.preview(link));
    return isRefused(view) ? undefined : view;
  }

  #sql(variant: string | null | undefined): TimersView | undefined {
    return variant ? this.#preview(startOf(variant)) : undefined;
  }

  readonly #visits = (due: string, batch: string, workers: string) => this.core.ask((engine) => engine.visits(due, batch, workers));

  readonly #bytesFor = (timers: string): [StoreKind, number][] => {
    const bytes = this.core.ask((engine) => engine.bytesFor(timers));
    return bytes && !isRefused(bytes) ? bytes : [];
  };

  protected override within(screen: ScreenView): TemplateResult {
    const { choice, stage, rows, language } = this;
    const { view } = screen;
    const words = this.#words;
    const main = html`<div class="main">${choice ? this.#question(choice, screen) : this.#steps(screen)}</div>`;
    if (this.compact || this.allowed) return main;
    const panels = () => html`${matrixPanel(rows, view.name, this.play, words)}
      <dlq-lab-timers-cost .language=${language} .visits=${this.#visits}></dlq-lab-timers-cost>
      <dlq-lab-timers-bulk .language=${language} .bytesFor=${this.#bytesFor}></dlq-lab-timers-bulk>`;
    const runs = choice ? this.#fullPicture(screen) : stage ? nothing : this.history(screen);
    const state = { isOpen: this.isExperimenting, onToggle: (isOpen: boolean) => (this.isExperimenting = isOpen) };
    return html`${labHeading(choice ? words.entries.lease : words.title, choice ? '' : words.setup, this.picker())} ${main}
      ${!choice || this.#decision.isAnswered(choice) ? takeaway(words.takeaway, this.text, sources) : nothing}
      ${experiment([runs, schemaPanel(view, words), rows.length > 0 ? panels() : nothing], this.text, state)}`;
  }

  #question(choice: Choice, screen: ScreenView): TemplateResult {
    const words = this.#words;
    const onward = this.onward(() => this.#decision.restart(reminders));
    return html`${remindersPicture(choice, screen, this.#preview(reminders.failure) ?? screen.view, words, this.text)}
      ${this.#decision.dock({ choice, words: words.decision, facts: remindersOf(screen.view), onward, share: this.share })}`;
  }

  #fullPicture({ scenes, view }: ScreenView): TemplateResult {
    const pictured = { scenes, at: scenes.length - 1, due: view.rows.map((row) => row.due_at), timers: [0, 1], workers: [0] };
    return html`<div class="card">${lanesPicture(pictured, false, this.#words)} ${rowsTable(view, pictured, true, this.#words)}</div>`;
  }

  #steps(screen: ScreenView): TemplateResult {
    const { stage } = this;
    return html`<section class="card picture ${stage ? 'guided' : 'manual'}" aria-label=${this.#words.picture}>
        ${stage ? this.#walkthrough(stage, screen) : this.#manual(screen)}
      </section>
      ${this.dock(screen, stage ? this.#stageControls(stage) : this.#manualControls(screen.view), actionStyles)}`;
  }

  #walkthrough(stage: Stage, { scenes, view }: ScreenView): TemplateResult {
    const words = this.#words;
    const at = this.#playback.scene?.at ?? scenes.length - 1;
    const pictured = { scenes, at, due: view.rows.map((row) => row.due_at), timers: [0], workers: [0, 1] };
    return html`<div class="top" ${keepInView()}><h3>${words.stages[stage.name].title}</h3></div>
      ${lanesPicture(pictured, true, words)} ${rowsTable(view, pictured, false, words)}
      ${stageQuery(view, this.#sql(stage.fixes), words)}`;
  }

  #stageControls(stage: Stage): Controls {
    const words = this.#words;
    const index = stages.indexOf(stage);
    const [previous, next] = [stages[index - 1], stages[index + 1]];
    const advance = (): LabAction => {
      if (this.#playback.isPlaying) return { name: 'skip', label: words.skip, run: () => this.#playback.skip() };
      if (!next) return this.onward(() => this.open(stages[0].link));
      return { name: 'next', label: words.advance, run: () => this.#animate(next) };
    };
    return {
      forward: advance(),
      undo: { isEnabled: previous !== undefined, run: () => previous && this.open(previous.link) },
      reset: { run: () => this.reopenStart() || this.open(stages[0].link) },
    };
  }

  #workerActions(view: TimersView, worker: number): [LabAction, LabAction] {
    return workerActions(view, worker, (action) => this.act(action), this.#words, this.text);
  }

  #manual({ scenes, view }: ScreenView): TemplateResult {
    const { allowed, singleWorker } = this;
    const words = this.#words;
    const workers = singleWorker ? [0] : [0, 1];
    const minutes = singleWorker ? 3 : undefined;
    const pictured = { scenes, minutes, at: scenes.length - 1, due: view.rows.map((row) => row.due_at), timers: [0, 1], workers };
    const advice = allowed ? undefined : { fixed: this.#sql(view.mended_by), apply: (name: string) => this.#switchTo(startOf(name)) };
    return html`${allowed ? nothing : this.#strategy(view)}
      <div class="state">
        ${lanesPicture(pictured, this.followsSteps, words)}
        ${singleWorker ? nothing : workerList(view, (worker) => this.#workerActions(view, worker), words)}
        ${rowsTable(view, pictured, true, words)}
      </div>
      ${sqlPanel(view, scenes, { workers, advice }, words)}`;
  }

  #manualControls(view: TimersView): Controls {
    const { allowed } = this;
    const wait = { name: 'wait', label: this.#words.pass, run: () => this.act('t') };
    const reset = { run: () => this.open(allowed ? this.start.link : startOf(view.name)) };
    if (this.singleWorker) {
      const [move, crash] = this.#workerActions(view, 0);
      // One button advances the run: it waits when the worker has nothing to do.
      const next = view.fair === 't' && view.workers[0].next === 'poll' ? wait : move;
      return { actions: [{ ...next, name: move.name, isPrimary: view.verdict === 'open' }, crash], reset };
    }
    // Finding the order of the steps is the exercise.
    if (allowed) return { actions: [wait], reset };
    const isEnabled = view.fair !== null;
    const isPlaying = this.playTimer !== undefined;
    return {
      forward: this.#manualForward(view),
      actions: [wait],
      play: { isEnabled, isPlaying, run: isPlaying ? this.#pause : this.#run },
      step: { isEnabled, run: this.#step },
      reset,
    };
  }

  /** Finishes the learner's run, and offers the strategy that fixes a failure. */
  #manualForward({ name, verdict, fair, actions, mended_by }: TimersView): LabAction {
    const words = this.#words;
    if (mended_by && tones[verdict] === 'held') return { name: 'next', label: words.tryFix, run: () => this.open(startOf(mended_by)) };
    if (fair && actions.includes(fair)) return { name: 'next', label: words.skip, run: () => this.show((engine) => engine.finish()) };
    return this.compact ? this.onward(() => this.open(startOf(name))) : this.#decision.backTo(reminders);
  }

  #strategy({ name }: TimersView): TemplateResult {
    const words = this.#words;
    const option = (one: string) => html`<option value=${one} .selected=${live(one === name)}>${titleOf(one, words)}</option>`;
    return html`<div class="top">
      <label>
        <span>${words.variant}</span>
        <select @change=${(event: Event) => this.open(startOf((event.target as HTMLSelectElement).value))}>
          ${Object.keys(words.variants).map(option)}
        </select>
      </label>
    </div>`;
  }

  protected override told(last: Answer | 'start' | 'arrived', { view, moments, scenes }: ScreenView): Announcement {
    const words = this.#words;
    if (this.stage) {
      if (this.#playback.isPlaying) return { code: '', words: words.playing, tone: '' };
      return { code: '', words: words.stages[this.stage.name].result, tone: tones[view.rows[0].verdict] };
    }
    const wasRefused = typeof last === 'object' && 'refused' in last;
    const step = wasRefused ? { answer: last, action: this.#action } : moments.find(({ place }) => place === 'here');
    const said = step?.answer ? answerWords(step.answer, step.action ?? '', view.now, words) : words.start;
    const left = step?.answer === 'died' ? afterCrashWords(scenes, words) : '';
    return { code: '', words: [said, left, words.verdict[view.verdict]].filter(Boolean).join(' '), tone: tones[view.verdict] };
  }

  protected override moment(action: string, answer: Answer): Pick<Moment, 'step' | 'code' | 'tone'> {
    const isBad = answer === 'died' || (typeof answer === 'object' && 'failed' in answer);
    return { step: doneWords(action, answer, this.#words, this.text.actions.crash), code: '', tone: isBad ? 'held' : '' };
  }
}
