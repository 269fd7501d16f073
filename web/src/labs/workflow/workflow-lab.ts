// The workflow lab: a loan whose worker can crash at any step, or whose payout call can time out.
import { html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { decisionPace, Player } from '../../ui/picture/player.ts';
import { sequenceDurations } from '../../ui/picture/sequence/model.ts';
import type { Refused } from '../../core/refused.ts';
import { beforeAccident, type Compared, fresh, type WorkflowEngine } from './workflow-client.ts';
import type { Answer, SceneView, ScreenView, TimeoutRow, TimeoutScreen, TimeoutView, VariantName, Verdict } from '../../core/types/workflow.ts';
import type { Announcement } from '../../ui/answer.ts';
import { captionOf, DecisionStep } from '../../ui/decision/step.ts';
import type { Choice } from '../../ui/decision/table.ts';
import { experiment, type FoldState } from '../../ui/shell/experiment.ts';
import { fold } from '../../ui/fold.ts';
import { type Controls, isOnward, type LabAction } from '../../ui/shell/control-bar.ts';
import { compactSetup, labHeading } from '../../ui/shell/heading.ts';
import type { View } from '../../ui/shell/link-view.ts';
import type { Menu } from '../../ui/shell/picker.ts';
import { takeaway } from '../../ui/shell/takeaway.ts';
import { SteppedElement } from '../../ui/stepped-element.ts';
import { type WorkflowText, workflowTexts } from './words.en.ts';
import { codePanel, needsPanel } from './code-panel.ts';
import { comparePanel } from './compare-panel.ts';
import { decisions, payoutTimeout } from './decisions.ts';
import { designSelect } from './design-select.ts';
import { movesPanel } from './moves-panel.ts';
import { picturePanel } from './picture-panel.ts';
import { place } from './playhead.ts';
import { isCrashScreen, WorkflowScenarios, type WorkflowScreen } from './scenarios.ts';
import { sources } from './sources.ts';
import { actionStyles, styles } from './styles.ts';
import { timeoutChoices, timeoutResult } from './timeout/controls.ts';
import { isTimeoutLink, timeoutLink, type TimeoutRun } from './timeout/links.ts';
import { timeoutPicture } from './timeout/picture.ts';
import { causeParts, choiceOf, lossesOf } from './timeout/question.ts';
import { sequenceOf } from './timeout/sequence.ts';
import { answerWords, momentWords, seenWords, tones } from './wording.ts';

/** How long a moment stands while the run plays, in milliseconds. */
const pauseOf = ({ answer }: SceneView): number => {
  if (answer === 'crashed') return 1100;
  if (typeof answer !== 'object' || answer === null) return 450;
  return 'did' in answer || 'known' in answer ? 900 : 'replayed' in answer ? 220 : 450;
};

/** An exercise needs two workers, so it has these in its control bar: start one, and step the second. */
const EXERCISE_ACTIONS = ['p', 't'];

@customElement('dlq-lab-workflow')
export class WorkflowLabElement extends SteppedElement<WorkflowScenarios, WorkflowScreen> {
  static override styles = styles;

  @state() private rows: Compared[] = [];
  @state() private timeoutRows: TimeoutRow[] = [];
  /** The moment under a finger, by its place among the scenes. */
  @state() private held: number | undefined;
  /** The picture told the run, so that what is said is what was seen. */
  @state() private isSeen = false;
  /** Led step by step, as a link shows it. */
  @state() private isLed = false;
  @state() private isExperimentOpen = false;

  readonly #decision = new DecisionStep(this, decisions, (link) => this.#playTimeout(link));
  readonly #crashPlayer = new Player(this);
  #optionRuns: TimeoutView[] = [];
  readonly #resized = new ResizeObserver(() => this.#place());

  get #words(): WorkflowText {
    return workflowTexts[this.language];
  }

  /** The screen, unless it shows the payout timeout. */
  get #crash(): ScreenView | undefined {
    return this.screen && isCrashScreen(this.screen) ? this.screen : undefined;
  }

  override load = async (): Promise<WorkflowScenarios> => {
    const engine = await WorkflowScenarios.load();
    this.#optionRuns = engine.optionRuns();
    engine.open(payoutTimeout.start);
    return engine;
  };

  override connectedCallback(): void {
    super.connectedCallback();
    document.addEventListener('keydown', this.#keyed, { capture: true });
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    document.removeEventListener('keydown', this.#keyed, { capture: true });
    this.#resized.disconnect();
  }

  protected override fill(): void {
    this.core.ask((engine) => {
      ({ faults: this.rows, timeouts: this.timeoutRows } = engine.compared());
    });
  }

  protected override updated(): void {
    const table = this.renderRoot.querySelector('.picture');
    if (table) this.#resized.observe(table);
    this.#place();
  }

  #place(): void {
    place(this.renderRoot.querySelector<HTMLElement>('.rail'), this.#crash?.scenes[this.#at]);
  }

  protected override show(by: (engine: WorkflowScenarios) => WorkflowScreen | null): Refused | undefined {
    this.#crashPlayer.skip();
    this.isSeen = false;
    const before = this.screen;
    const refused = super.show(by);
    if (this.screen !== before) this.#decision.player.show(this.#timeoutDurations());
    return refused;
  }

  protected override open(link: string): void {
    const before = this.screen;
    const isFreeRun = !this.allowed && !this.compact && !isTimeoutLink(link);
    super.open(link);
    if (this.screen === before) return;
    this.isLed = isFreeRun && link !== beforeAccident;
    this.isExperimentOpen ||= this.screen && !isCrashScreen(this.screen) ? !choiceOf(this.screen.view) : isFreeRun;
  }

  /** A scenario's first step keeps the name by which it was opened. */
  override reportLink(link: string | null): void {
    const opened = this.start.link;
    if (link === payoutTimeout.start && link !== opened) super.reportLink(opened && 'timeout');
    else super.reportLink(link === beforeAccident && opened === 'crash' ? opened : link);
  }

  #timeoutDurations(): number[] {
    const { screen } = this;
    return !screen || isCrashScreen(screen) ? [] : decisionPace(sequenceDurations(sequenceOf(screen.view, this.#words.timeout).rows));
  }

  #playTimeout(link: string): void {
    this.open(link);
    this.#decision.player.play(this.#timeoutDurations());
  }

  /** `summary`: the result describes the whole run, not its last step. */
  protected override readonly viewFields = { summary: 'flag' } as const;

  protected override linkView(): View {
    return { summary: this.isSeen };
  }

  protected override restoreView({ summary }: View): void {
    if (!summary || !this.#crash) return;
    this.isSeen = true;
    this.isLed = false;
  }

  protected override menu(): Menu {
    const entries = Object.entries(this.#words.scenarios).map(([id, title]) => ({ id, title }));
    return { kind: 'scenario', entries, current: this.#crash ? 'crash' : 'timeout', open: (id) => this.open(id === 'crash' ? beforeAccident : payoutTimeout.start) };
  }

  /** The moment at which the session stands. */
  get #here(): number {
    const { moments = [], scenes = [] } = this.#crash ?? {};
    const here = moments.find(({ place }) => place === 'here')?.number;
    return scenes.findIndex(({ number }) => number === here);
  }

  /** The moment that is shown. */
  get #at(): number {
    return this.#crashPlayer.isPlaying ? this.#crashPlayer.position : (this.held ?? this.#here);
  }

  /** Shows what the core made of a press from this moment on. */
  #play(by: (engine: WorkflowEngine) => ScreenView, from: (scenes: SceneView[]) => number): void {
    this.show((engine) => by(engine.crash()));
    if (this.allowed) return;
    this.isSeen = !this.isLed;
    if (!this.#crash) return;
    const { scenes } = this.#crash;
    this.#crashPlayer.play(scenes.slice(0, this.#here).map(pauseOf), from(scenes));
  }

  readonly #pull = (): void => {
    const at = this.#at;
    if (this.allowed || this.isLed) return this.#actHere('x');
    const number = this.#crash?.scenes[at]?.number;
    if (number !== undefined) this.#play((engine) => engine.pullPlug(number), () => at + 1);
  };

  /** The run from a moment to its end; the plug can be pulled meanwhile. */
  #run(at: number): void {
    const number = this.#crash?.scenes[at]?.number;
    if (number !== undefined) this.#play((engine) => engine.finishFrom(number), () => at);
  }

  /** Acts on the step that is shown; during playback the session is already further on. */
  #actHere(action: string): void {
    if (this.#crashPlayer.isPlaying) this.#go(this.#at);
    this.act(action);
  }

  #dieUnder(name: VariantName): void {
    // From the moment before the worker dies.
    this.#play((engine) => engine.dieUnder(name), (scenes) => Math.max(scenes.findLastIndex(({ answer }) => answer === 'crashed') - 1, 0));
  }

  readonly #go = (at: number): void => {
    this.held = undefined;
    const number = this.#crash?.scenes[at]?.number;
    if (number !== undefined) this.show((engine) => engine.jump(number));
  };

  /** The space bar pulls the plug while the run plays, and on the lab's own page also before it does. */
  readonly #keyed = (event: KeyboardEvent): void => {
    const isFree = event.key === ' ' && !event.defaultPrevented && document.activeElement === document.body;
    if (!isFree || !(this.#crashPlayer.isPlaying || (this.way && this.#canPull))) return;
    event.preventDefault();
    // Captured and stopped, so that a host's slide does not change too.
    event.stopPropagation();
    this.noteInput();
    this.#pull();
  };

  get #canPull(): boolean {
    const scene = this.#crash?.scenes[this.#at];
    return scene?.verdict === 'running' && scene.workers.some((worker) => worker !== null);
  }

  protected override within(screen: WorkflowScreen): TemplateResult {
    const { allowed } = this;
    const words = this.#words;
    const isCrash = isCrashScreen(screen);
    const choice = isCrash || allowed ? undefined : choiceOf(screen.view);
    const stage = isCrash ? this.#crashStage(screen) : choice ? this.#decisionStage(choice, screen) : this.#timeoutStage(screen);
    const side = ({ view }: ScreenView) => html`<div class="side">${codePanel(view, words)} ${needsPanel(view, this.rows, words)}</div>`;
    const code = isCrash ? fold(words.whatItTakes, side(screen)) : nothing;
    const manual = isCrash ? this.#manual(screen) : nothing;
    if (allowed) return html`<div>${stage} ${manual} ${code}</div>`;
    if (this.compact) return html`${isCrash ? compactSetup(words.setup) : nothing}${stage}`;
    const design = isCrash ? screen.view.name : screen.view.design;
    const choose = (name: VariantName) =>
      isCrash ? this.show((engine) => engine.open(fresh(name))) : this.open(timeoutLink({ ...screen.view, design: name }));
    const { title, setup } = isCrash ? words : { title: words.scenarios.timeout, setup: '' };
    const comparison = () => comparePanel(this.rows, this.timeoutRows, design, { run: this.play, death: this.#playDeath }, words);
    const more = html`${isCrash ? nothing : this.#timeoutControls(screen)} ${designSelect(design, choose, words)}
      ${isCrash ? nothing : html`<div class="buttons"><button @click=${() => this.play(beforeAccident)}>${words.openCrash}</button></div>`}
      <div>${manual} ${this.rows.length > 0 ? fold(words.whereElse, comparison()) : nothing} ${code}</div>`;
    return html`${labHeading(title, setup, this.picker())} ${stage}
      ${choice || (isCrash && !isOnward(this.#forward(screen))) ? nothing : takeaway({ ...words.takeaway, ...(isCrash ? {} : words.timeout.takeaway) }, this.text, sources)}
      ${experiment(more, this.text, this.#experiment(choice !== undefined))}`;
  }

  #experiment(isLinked: boolean): FoldState | undefined {
    return this.compact ? undefined : { isOpen: this.isExperimentOpen, isLinked, onToggle: (isOpen) => (this.isExperimentOpen = isOpen) };
  }

  #decisionStage(choice: Choice, { view }: TimeoutScreen): TemplateResult {
    const words = this.#words;
    const step = this.#decision;
    const points = lossesOf(choice, this.#optionRuns, words);
    const parts = choice.phase === 'start' ? causeParts(step, this.#optionRuns, words) : { footer: step.crashPoints(choice, points, { title: words.timeout.losses }) };
    const picture = { view, caption: captionOf(choice, words.decision), player: step.player, isFollowed: true, isDecision: true, ...parts };
    const onward = this.onward(() => step.restart(payoutTimeout));
    const around = { takeaway: { words: { ...words.takeaway, ...words.timeout.takeaway }, sources }, experiment: this.#experiment(true) };
    return html`<div class="stage">
      ${timeoutPicture(picture, words.timeout, this.text)}
      ${step.dock({ ...around, choice, words: words.decision, facts: view, points, onward, share: this.share, reopenStart: () => this.reopenStart() })}
    </div>`;
  }

  #timeoutStage(screen: TimeoutScreen): TemplateResult {
    const { allowed } = this;
    const { view } = screen;
    const words = this.#words.timeout;
    const picture = { view, caption: view.is_keyed ? words.keyed : words.unkeyed, player: this.#decision.player, isFollowed: this.followsSteps };
    const forward = allowed ? undefined : this.#decision.backTo(payoutTimeout);
    const reset = { run: () => this.reopenStart() || this.open(allowed ? this.start.link : payoutTimeout.start) };
    return html`<div class="stage">${timeoutPicture(picture, words, this.text)} ${this.dock(screen, { forward, reset })}</div>`;
  }

  #timeoutControls({ view }: TimeoutScreen): TemplateResult {
    const change = (run: Partial<TimeoutRun>) => this.open(timeoutLink({ ...view, ...run }));
    return html`${this.#decision.player.transport(this.text)} ${timeoutChoices(view, change, this.#words)}`;
  }

  #crashStage(screen: ScreenView): TemplateResult {
    const { view, scenes } = screen;
    const { allowed } = this;
    const words = this.#words;
    const playing = {
      scenes,
      at: this.#at,
      isHeld: this.held !== undefined,
      hold: (at: number) => (this.held = at),
      go: this.#go,
      pull: this.#pull,
    };
    // At an exercise's start, the design above is what changes.
    const hasRun = !allowed || screen.moments.length > 1;
    const followed = this.isSeen && !this.#crashPlayer.isPlaying ? 'crash' : 'step';
    return html`<div class="stage ${allowed ? 'exercise' : ''}">
      ${picturePanel(view, playing, this.followsSteps && hasRun ? followed : undefined, words)} ${this.dock(screen, this.#controls(screen), actionStyles)}
    </div>`;
  }

  #manual(screen: ScreenView): TemplateResult {
    const words = this.#words;
    const offered = [...'pstfgcrl'].filter((action) => !(this.allowed && EXERCISE_ACTIONS.includes(action)));
    return html`<details class="more" ?open=${this.isLed} @toggle=${(event: Event) => (this.isLed = (event.target as HTMLDetailsElement).open)}>
      <summary>${words.lead}</summary>
      <div class="lead">
        ${movesPanel(screen.view, screen.prospects, offered, (action) => this.#actHere(action), words)}
        ${this.allowed ? nothing : html`<p class="note">${words.manualNote}</p>`} ${this.history(screen)}
      </div>
    </details>`;
  }

  #controls(screen: ScreenView): Controls {
    const { allowed } = this;
    const { fair, actions } = screen.view;
    const { isPlaying } = this.#crashPlayer;
    const forward = allowed ? undefined : this.#forward(screen);
    const reset = { run: () => this.reopenStart() || this.open(allowed ? this.start.link : beforeAccident) };
    const isGuided = !this.isLed && (screen.link === beforeAccident || (this.isSeen && this.#hasCrashed));
    if (forward && isGuided) return { forward, reset };
    const intervention = this.#intervention(screen);
    const isOffered = !forward || (intervention.isEnabled && intervention.label !== forward.label);
    const workers = (allowed ? EXERCISE_ACTIONS : []).map((name) => ({
      name,
      label: this.#words.action[name] ?? '',
      isEnabled: actions.includes(name),
      run: () => this.act(name),
    }));
    return {
      forward,
      actions: isOffered ? [...workers, intervention] : [],
      play: {
        isPlaying,
        isEnabled: !allowed || fair !== null,
        run: () => (isPlaying ? this.#go(this.#at) : this.#run(fair ? this.#at : 0)),
      },
      step: { isEnabled: isPlaying || fair !== null, run: () => (isPlaying ? this.#go(this.#at + 1) : this.act(fair ?? 'p')) },
      reset,
    };
  }

  get #hasCrashed(): boolean {
    return (this.#crash?.scenes ?? []).slice(0, this.#here + 1).some(({ answer }) => answer === 'crashed');
  }

  /** Crashes the worker, or fixes a stuck loan by hand. */
  #intervention({ view: { verdict, stored } }: ScreenView): LabAction {
    if (verdict === 'stuck') return { name: 'next', label: this.#words.mend['row' in stored ? 'row' : 'code'], run: () => this.act('m') };
    return { name: 'crash', label: this.text.actions.crash, isEnabled: this.#canPull, run: this.#pull };
  }

  /** Crashes the worker, finishes the run, then repeats the crash with an engine and with idempotency keys. */
  #forward(screen: ScreenView): LabAction {
    const { name, verdict } = screen.view;
    const words = this.#words;
    const next = (label: string, run: () => void): LabAction => ({ name: 'next', label, run });
    if (this.#crashPlayer.isPlaying)
      return this.#hasCrashed ? { name: 'skip', label: words.skip, run: () => this.#crashPlayer.skip() } : next(this.text.actions.crash, this.#pull);
    if (verdict === 'stuck' || (this.#canPull && !this.#hasCrashed)) return this.#intervention(screen);
    if (!this.#hasCrashed && tones[verdict] !== 'held') return next(words.crashAtPayout, () => this.#dieUnder(name));
    if (verdict === 'running') return next(words.resume, () => this.#run(this.#at));
    if (verdict !== 'doubled') return this.onward(() => this.open(beforeAccident));
    if ('row' in screen.view.stored) return next(words.tryEngine, () => this.#dieUnder('durable-workflow-without-keys'));
    return next(words.tryKeys, () => this.#dieUnder('durable-workflow'));
  }

  /** To the death in a run. */
  readonly #playDeath = (link: string): void => {
    this.show((engine) => engine.crash().openAtCrash(link));
    this.face();
  };

  protected override told(last: Answer | Verdict | 'start' | 'arrived', screen: WorkflowScreen): Announcement {
    return isCrashScreen(screen) ? this.#crashResult(last as Answer | 'start' | 'arrived', screen) : timeoutResult(screen.view, this.#words);
  }

  #crashResult(last: Answer | 'start' | 'arrived', { view: { verdict, name, stored }, moments, scenes }: ScreenView): Announcement {
    const words = this.#words;
    const hasCrashed = scenes.slice(0, this.#at + 1).some(({ answer }) => answer === 'crashed');
    if (this.#crashPlayer.isPlaying) return { code: '', words: hasCrashed ? words.recovering['row' in stored ? 'row' : 'history'] : words.plays, tone: '' };
    const isRefused = typeof last === 'object' && 'refused' in last;
    if (this.screen?.link === beforeAccident && !isRefused && !this.allowed) return { code: '', words: words.seen.before, tone: '' };
    if (this.isSeen) return { code: '', words: seenWords(scenes.slice(0, this.#here + 1), words), tone: tones[verdict] };
    // A moment that was gone to is told by what once led there.
    const answer = last === 'arrived' ? (moments.find(({ place }) => place === 'here')?.answer ?? 'start') : last;
    if (answer === 'start') return { code: '', words: this.allowed ? words.start : words.about[name], tone: '' };
    const end = verdict === 'running' ? '' : ` ${words.verdict[verdict]}`;
    return { code: '', words: `${answerWords(answer, words)}${end}`, tone: tones[verdict] };
  }

  protected override moment(action: string, answer: Answer) {
    const isBad = answer === 'crashed' || (typeof answer === 'object' && 'non_deterministic' in answer);
    return { step: momentWords(action, answer, this.#words), code: '', tone: isBad ? 'held' : '' };
  }
}
