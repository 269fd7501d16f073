// The lease lab: a walkthrough of two failures and their fixes, a manual mode with two workers, and reference panels.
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
import { experiment } from '../../ui/experiment.ts';
import { labHeading } from '../../ui/heading.ts';
import type { View } from '../../ui/link-view.ts';
import type { Omissions } from '../../ui/omitted/omitted.ts';
import type { Menu } from '../../ui/picker.ts';
import { SteppedElement } from '../../ui/stepped-element.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import { takeaway } from '../../ui/takeaway.ts';
import { lanesPicture } from './lanes.ts';
import { matrixPanel } from './matrix-panel.ts';
import { rowsTable, workerActions, workerList } from './scene-panel.ts';
import { sources } from './sources.ts';
import { schemaPanel, sqlPanel, stageQuery } from './sql-panel.ts';
import { actionStyles, styles } from './styles.ts';
import { type TimersText, timersTexts } from './words.en.ts';
import { type StrategySql, startOf, TimersEngine } from './timers-client.ts';
import { type Stage, stages } from './walkthrough.ts';
import { afterCrashWords, answerWords, doneWords, titleOf, tones } from './wording.ts';

const STEP_MS = 500;

const prefersReducedMotion = () => matchMedia('(prefers-reduced-motion: reduce)').matches;

@customElement('dlq-lab-timers')
export class TimersLabElement extends SteppedElement<TimersEngine, ScreenView> {
  static override styles = styles;

  /** In an exercise: shows only worker 1, with its actions in the control bar. */
  @property({ attribute: false }) singleWorker = false;

  @state() private rows: VariantRow[] = [];
  /** Undefined in manual mode. */
  @state() private stage: Stage | undefined;
  /** Set while Play is running. */
  @state() private playTimer: ReturnType<typeof setTimeout> | undefined;

  /** The last action. A refused action is not in the history, but its result names the worker. */
  #action = '';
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
    this.stage = stages[0];
    return super.show((engine) => engine.open(stages[0].link));
  }

  protected override open(link: string): void {
    const before = this.screen;
    super.open(link);
    if (this.screen !== before && !this.allowed) this.stage = stages.find((stage) => stage.link === this.screen?.link);
  }

  /** `manual`: manual mode, in a run that is also a walkthrough stage. */
  protected override readonly viewFields = { manual: 'flag' } as const;

  /** Manual steps can reach the same run as a stage of the walkthrough. */
  protected override linkView(): View {
    return { manual: !this.stage && stages.some(({ link }) => link === this.screen?.link) };
  }

  protected override restoreView({ manual }: View): void {
    if (manual) this.stage = undefined;
  }

  protected override menu(): Menu {
    const { walkthrough, manual } = this.#words;
    return {
      kind: 'scenario',
      entries: [
        { id: 'lease', title: walkthrough },
        { id: 'manual', title: manual },
      ],
      current: this.stage ? 'lease' : 'manual',
      open: (id) => this.open(id === 'manual' ? startOf('claimed-without-lease') : stages[0].link),
    };
  }

  protected override omissions(): Omissions {
    return { ...super.omissions(), benchmarks: !this.compact };
  }

  #animate({ link, from }: Stage): void {
    this.open(link);
    if (!this.screen || prefersReducedMotion()) return;
    this.#playback.play(this.screen.scenes.map((_, at) => ({ at, pause: STEP_MS })).slice(from, -1));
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

  #sql(variant: string | null | undefined): StrategySql | undefined {
    const sql = variant ? this.core.ask((engine) => engine.sql(variant)) : undefined;
    return isRefused(sql) ? undefined : sql;
  }

  readonly #visits = (due: string, batch: string, workers: string) => this.core.ask((engine) => engine.visits(due, batch, workers));

  readonly #bytesFor = (timers: string): [StoreKind, number][] => {
    const bytes = this.core.ask((engine) => engine.bytesFor(timers));
    return bytes && !isRefused(bytes) ? bytes : [];
  };

  protected override within(screen: ScreenView): TemplateResult {
    const { stage, rows, language } = this;
    const { view } = screen;
    const words = this.#words;
    const main = html`<div class="main">
      <section class="card picture ${stage ? 'guided' : 'manual'}" aria-label=${words.picture}>
        ${stage ? this.#walkthrough(stage, screen) : this.#manual(screen)}
      </section>
      ${this.dock(screen, stage ? this.#stageControls(stage) : this.#manualControls(view), actionStyles)}
    </div>`;
    if (this.compact || this.allowed) return main;
    const panels = () => html`${matrixPanel(rows, view.name, this.play, words)}
      <dlq-lab-timers-cost .language=${language} .visits=${this.#visits}></dlq-lab-timers-cost>
      <dlq-lab-timers-bulk .language=${language} .bytesFor=${this.#bytesFor}></dlq-lab-timers-bulk>`;
    return html`${labHeading(words.title, words.setup, this.picker())} ${main} ${takeaway(words.takeaway, this.text, sources)}
      ${experiment([stage ? nothing : this.history(screen), schemaPanel(view, words), rows.length > 0 ? panels() : nothing], this.text)}`;
  }

  #walkthrough(stage: Stage, { scenes, view }: ScreenView): TemplateResult {
    const words = this.#words;
    const at = this.#playback.scene?.at ?? scenes.length - 1;
    const pictured = { scenes, at, due: view.rows.map((row) => row.due_at), timers: [0], workers: stage.workers };
    return html`<div class="top" ${keepInView()}><h3>${words.stages[stage.name].title}</h3></div>
      ${lanesPicture(pictured, true, words)} ${rowsTable(view, pictured, false, words)}
      ${stageQuery(stage.query, view, this.#sql(stage.fixes), words)}`;
  }

  #stageControls(stage: Stage): Controls {
    const words = this.#words;
    const index = stages.indexOf(stage);
    const [previous, next] = [stages[index - 1], stages[index + 1]];
    const advance = (): LabAction => {
      if (this.#playback.isPlaying) return { name: 'skip', label: words.skip, run: () => this.#playback.skip() };
      if (!next) return this.onward(() => this.open(stages[0].link));
      const labels: Partial<Record<Stage['name'], string>> = words.advance;
      return { name: 'next', label: labels[next.name] ?? this.text.actions.crash, run: () => this.#animate(next) };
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
    return html`${allowed ? nothing : this.#choice(view)}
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
    return this.onward(() => this.open(startOf(name)));
  }

  #choice({ name }: TimersView): TemplateResult {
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
      const { playing, result } = words.stages[this.stage.name];
      if (this.#playback.isPlaying) return { code: '', words: playing, tone: '' };
      return { code: '', words: result, tone: tones[view.rows[0].verdict] };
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
