// The lease lab: a decision about a crash, a walkthrough of a slow job, a manual mode with two workers, and reference panels.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { isRefused, type Refused } from '../../core/refused.ts';
import type { Kind as StoreKind } from '../../core/types/bulk.ts';
import type { Answer, ScreenView, TimersView, VariantRow } from '../../core/types/timers.ts';
import type { Announcement } from '../../ui/answer.ts';
import { DecisionStep } from '../../ui/decision/step.ts';
import { type Choice, startOf as firstStep, linkOf } from '../../ui/decision/table.ts';
import type { Omissions } from '../../ui/omitted/omitted.ts';
import { isMotionReduced } from '../../ui/picture/player.ts';
import { type Controls, isOnward, type LabAction } from '../../ui/shell/control-bar.ts';
import { experiment, type FoldState } from '../../ui/shell/experiment.ts';
import { compactSetup, labHeading } from '../../ui/shell/heading.ts';
import type { View } from '../../ui/shell/link-view.ts';
import type { Menu } from '../../ui/shell/picker.ts';
import { keepInView } from '../../ui/shell/stop-layout.ts';
import { takeaway } from '../../ui/shell/takeaway.ts';
import { SteppedElement } from '../../ui/stepped-element.ts';
import type { Moment } from '../../ui/timeline.ts';
import { decisionDurations, decisionPicture } from './decision-picture.ts';
import { decisions, lostTimers } from './decisions.ts';
import { lanesPicture } from './lanes.ts';
import { matrixPanel } from './matrix-panel.ts';
import { type CrashRun, choiceOf, crashPointOf, crashRuns, outcomeOf, runsOf } from './outcomes.ts';
import { rowsTable, workerActions, workerList } from './scene-panel.ts';
import { sources } from './sources.ts';
import { decisionQuery, pollQuery, schemaPanel, sqlPanel, stageQuery } from './sql-panel.ts';
import { strategySelect } from './strategy-select.ts';
import { actionStyles, styles } from './styles.ts';
import { startOf, TimersEngine } from './timers-client.ts';
import { type Stage, stages } from './walkthrough.ts';
import { afterCrashWords, answerWords, doneWords, tones } from './wording.ts';
import { type TimersText, timersTexts } from './words.en.ts';

const STEP_MS = 500;

/** The link that each entry of the menu opens. */
const starts = { lease: linkOf(firstStep(lostTimers)), 'slow-job': stages[0].link, manual: startOf('claimed-without-lease') };

/** The walkthrough plays from the scene of worker 1's claim. */
const CLAIM_SCENE = 2;

/** Each is an entry of the menu. */
type Mode = { name: 'lease'; choice: Choice } | { name: 'slow-job'; stage: Stage } | { name: 'manual' };

@customElement('dlq-lab-timers')
export class TimersLabElement extends SteppedElement<TimersEngine, ScreenView> {
  static override styles = styles;

  /** In an exercise: shows only worker 1, with its actions in the control bar. */
  @property({ attribute: false }) singleWorker = false;

  @state() private rows: VariantRow[] = [];
  @state() private mode: Mode = { name: 'manual' };
  @state() private isExperimenting = false;
  /** Play in manual mode takes real steps, so that the learner can intervene after any of them. */
  @state() private isAutoStepping = false;

  /** The last action. A refused action is not in the history, but its result names the worker. */
  #action = '';
  /** The run that was opened with the suffix `manual`, which Share keeps. */
  #manualLink: string | null | undefined;
  #crashRuns: CrashRun[] = [];
  readonly #decision = new DecisionStep(this, decisions, (link) => this.#animate(link));
  readonly #player = this.#decision.player;

  get #words(): TimersText {
    return timersTexts[this.language];
  }

  /** An exercise replaces this, and so starts in manual mode. */
  override load = async (): Promise<TimersEngine> => {
    const engine = await TimersEngine.load();
    this.#crashRuns = crashRuns(engine);
    this.#decision.pointsOf = ({ option }) => runsOf(option, this.#crashRuns).map((run) => crashPointOf(run, this.#words.crashPoint));
    engine.open(starts.lease);
    this.mode = this.#modeOf(starts.lease);
    return engine;
  };

  protected override willUpdate(changed: PropertyValues<this>): void {
    super.willUpdate(changed);
    if (this.isAutoStepping && this.#player.isAtEnd) this.#run();
  }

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
    return super.show(by);
  }

  protected override open(link: string): void {
    const before = this.screen;
    super.open(link);
    if (this.screen === before || this.allowed) return;
    this.mode = this.#modeOf(this.screen?.link ?? '');
    this.#player.show(this.#durations());
  }

  #modeOf(link: string): Mode {
    const choice = this.#decision.at(link) ?? choiceOf(link, this.#crashRuns);
    if (choice) return { name: 'lease', choice };
    const stage = stages.find((it) => it.link === link);
    return stage ? { name: 'slow-job', stage } : { name: 'manual' };
  }

  /** Step 1 is shared by its name. */
  override reportLink(link: string | null): void {
    super.reportLink(link === starts.lease && !this.allowed ? 'lease' : link);
  }

  /** `manual`: manual mode, in a run that is also a choice or a walkthrough stage. */
  protected override readonly viewFields = { manual: 'flag' } as const;

  /** Manual steps can reach the same run as a choice or a stage. */
  protected override linkView(): View {
    const link = this.screen?.link ?? '';
    const isAmbiguous = this.#modeOf(link).name !== 'manual';
    return { manual: this.mode.name === 'manual' && (isAmbiguous || link === this.#manualLink) };
  }

  protected override restoreView({ manual }: View): void {
    this.#manualLink = manual ? this.screen?.link : undefined;
    if (manual) this.mode = { name: 'manual' };
    this.isExperimenting ||= this.mode.name === 'manual';
  }

  protected override menu(): Menu {
    const entries = Object.entries(this.#words.entries).map(([id, title]) => ({ id, title }));
    return { kind: 'scenario', entries, current: this.mode.name, open: (id) => this.open(starts[id as keyof typeof starts]) };
  }

  protected override omissions(): Omissions {
    return { ...super.omissions(), benchmarks: !this.compact };
  }

  #durations(): number[] {
    const { mode, screen } = this;
    if (!screen || mode.name === 'manual') return [];
    if (mode.name === 'slow-job') return screen.scenes.slice(CLAIM_SCENE, -1).map(() => STEP_MS);
    return mode.choice.phase === 'start' ? [] : decisionDurations(screen, mode.choice, this.#words);
  }

  #animate(link: string): void {
    this.open(link);
    this.#player.play(this.#durations());
  }

  readonly #step = (): void => {
    if (this.screen?.view.fair) this.act(this.screen.view.fair);
  };

  readonly #run = (): void => {
    const before = this.screen;
    if (isMotionReduced()) this.show((engine) => engine.finish());
    else this.#step();
    this.isAutoStepping = this.screen !== before && Boolean(this.screen?.view.fair);
    if (this.isAutoStepping) this.#player.play([STEP_MS]);
  };

  readonly #pause = (): void => {
    this.isAutoStepping = false;
    this.#player.skip();
  };

  /** Opens a link from a button that then disappears. */
  #switchTo(link: string): void {
    this.open(link);
    void this.updateComplete.then(() => this.focus());
  }

  #sql(variant: string | null | undefined): TimersView | undefined {
    const view = variant ? this.core.ask((engine) => engine.preview(startOf(variant))) : undefined;
    return isRefused(view) ? undefined : view;
  }

  readonly #visits = (due: string, batch: string, workers: string) => this.core.ask((engine) => engine.visits(due, batch, workers));

  readonly #bytesFor = (timers: string): [StoreKind, number][] => {
    const bytes = this.core.ask((engine) => engine.bytesFor(timers));
    return bytes && !isRefused(bytes) ? bytes : [];
  };

  protected override within(screen: ScreenView): TemplateResult {
    const { mode, rows, language } = this;
    const choice = mode.name === 'lease' ? mode.choice : undefined;
    const { view } = screen;
    const words = this.#words;
    const { title, setup } = {
      lease: { title: words.entries.lease, setup: '' },
      'slow-job': { ...words.slowJob, title: words.entries['slow-job'] },
      manual: words,
    }[mode.name];
    const main = html`<div class="main">${choice ? this.#question(choice, screen) : this.#steps(screen)}</div>`;
    if (this.compact || this.allowed) return html`${choice || this.allowed ? nothing : compactSetup(setup)}${main}`;
    const panels = () => html`${matrixPanel(rows, view.name, this.play, words)}
      <dlq-lab-timers-cost .language=${language} .visits=${this.#visits}></dlq-lab-timers-cost>
      <dlq-lab-timers-bulk .language=${language} .bytesFor=${this.#bytesFor}></dlq-lab-timers-bulk>`;
    const transport = choice && choice.phase !== 'start' ? this.#player.transport(this.text) : nothing;
    const runs = mode.name === 'manual' ? this.history(screen) : transport;
    const query =
      choice?.phase === 'start'
        ? nothing
        : choice && html`<div class="card">${decisionQuery(view, this.#crashRuns[0]?.screen.view ?? view, words)}</div>`;
    return html`${labHeading(title, setup, this.picker())} ${main} ${this.#takeaway()}
      ${experiment([runs, query, schemaPanel(view, words), rows.length > 0 ? panels() : nothing], this.text, this.#experiment)}`;
  }

  #takeaway(): unknown {
    const { mode, text } = this;
    const words = this.#words;
    if (mode.name === 'manual') return takeaway(words.takeaway, text, sources);
    const isFinished = mode.name === 'slow-job' && isOnward(this.#stageControls(mode.stage).forward);
    return isFinished ? takeaway({ summary: words.slowJob.summary, systems: words.takeaway.systems }, text, sources) : nothing;
  }

  get #experiment(): FoldState | undefined {
    const onToggle = (isOpen: boolean) => (this.isExperimenting = isOpen);
    return this.compact ? undefined : { isOpen: this.isExperimenting, isLinked: this.mode.name === 'lease', onToggle };
  }

  #question(choice: Choice, screen: ScreenView): TemplateResult {
    const words = this.#words;
    const onward = this.onward(() => this.#decision.restart(lostTimers));
    const points = this.#decision.pointsOf(choice);
    const unfixed = runsOf(undefined, this.#crashRuns);
    const around = { code: pollQuery(screen.view), takeaway: { words: words.takeaway, sources }, experiment: this.#experiment };
    return html`${decisionPicture({ choice, screen, points, unfixed }, this.#decision, words, this.text)}
      ${this.#decision.dock({ ...around, choice, words: words.decision, facts: outcomeOf(screen), points, onward, share: this.share })}`;
  }

  #steps(screen: ScreenView): TemplateResult {
    const stage = this.mode.name === 'slow-job' ? this.mode.stage : undefined;
    return html`<section class="card picture ${stage ? 'guided' : 'manual'}" aria-label=${this.#words.picture} @click=${stage && this.#player.onTap}>
        ${stage ? this.#walkthrough(stage, screen) : this.#manual(screen)}
      </section>
      ${this.dock(screen, stage ? this.#stageControls(stage) : this.#manualControls(screen.view), actionStyles)}`;
  }

  #walkthrough(stage: Stage, { scenes, view }: ScreenView): TemplateResult {
    const words = this.#words;
    const at = CLAIM_SCENE + this.#player.position;
    const pictured = { scenes, at, rows: view.rows, timers: [0], workers: [0, 1] };
    return html`<div class="top" ${keepInView()}><h3>${words.stages[stage.name].title}</h3></div>
      ${lanesPicture(pictured, true, words)} ${rowsTable(view, pictured, false, words)}
      ${stageQuery(view, this.#sql(stage.fixes), words)}`;
  }

  #stageControls(stage: Stage): Controls {
    const words = this.#words;
    const index = stages.indexOf(stage);
    const [previous, next] = [stages[index - 1], stages[index + 1]];
    const advance = (): LabAction => {
      if (this.#player.isPlaying) return { name: 'skip', label: words.skip, run: this.#player.skip };
      if (!next) return this.onward(() => this.open(stages[0].link));
      return { name: 'next', label: words.advance, run: () => this.#animate(next.link) };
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
    const pictured = { scenes, minutes, at: scenes.length - 1, rows: view.rows, timers: [0, 1], workers };
    const advice = allowed ? undefined : { fixed: this.#sql(view.mended_by), apply: (name: string) => this.#switchTo(startOf(name)) };
    return html`${allowed ? nothing : strategySelect(view, (name) => this.open(startOf(name)), words)}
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
    const isPlaying = this.isAutoStepping;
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
    return this.compact ? this.onward(() => this.open(startOf(name))) : this.#decision.backTo(lostTimers);
  }

  protected override told(last: Answer | 'start' | 'arrived', { view, moments, scenes }: ScreenView): Announcement {
    const words = this.#words;
    if (this.mode.name === 'slow-job') {
      if (this.#player.isPlaying) return { code: '', words: words.playing, tone: '' };
      return { code: '', words: words.stages[this.mode.stage.name].result, tone: tones[view.rows[0].verdict] };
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
