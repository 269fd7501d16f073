// The workflow lab: a loan whose worker can crash at any step, or whose payout call can time out.
import { html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { Playback } from '../../ui/playback.ts';
import type { Refused } from '../../core/refused.ts';
import { beforeAccident, type Compared, fresh, type WorkflowEngine } from './workflow-client.ts';
import type { Answer, SceneView, ScreenView, TimeoutRow, TimeoutScreen, TimeoutView, VariantName, Verdict } from '../../core/types/workflow.ts';
import type { Announcement } from '../../ui/answer.ts';
import { headline } from '../../ui/decision/headline.ts';
import { captionOf, DecisionStep } from '../../ui/decision/step.ts';
import type { Choice } from '../../ui/decision/table.ts';
import { experiment } from '../../ui/experiment.ts';
import { fold } from '../../ui/fold.ts';
import type { Controls, LabAction } from '../../ui/control-bar.ts';
import { labHeading } from '../../ui/heading.ts';
import type { View } from '../../ui/link-view.ts';
import type { Menu } from '../../ui/picker.ts';
import { takeaway } from '../../ui/takeaway.ts';
import { SteppedElement } from '../../ui/stepped-element.ts';
import { type WorkflowText, workflowTexts } from './words.en.ts';
import { codePanel, needsPanel } from './code-panel.ts';
import { comparePanel } from './compare-panel.ts';
import { decisions, doublePayout } from './decisions.ts';
import { designSelect } from './design-select.ts';
import { movesPanel } from './moves-panel.ts';
import { picturePanel } from './picture-panel.ts';
import { place } from './playhead.ts';
import { loanOf, recoveryPicture } from './recovery.ts';
import { isCrashScreen, WorkflowScenarios, type WorkflowScreen } from './scenarios.ts';
import { sources } from './sources.ts';
import { actionStyles, styles } from './styles.ts';
import { nextRecovery, timeoutChoices, timeoutResult } from './timeout/controls.ts';
import { atTimeout, isTimeoutLink, timeoutLink, type TimeoutRun } from './timeout/links.ts';
import { timeoutPicture } from './timeout/picture.ts';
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
  @state() private brokenTimeouts: TimeoutView[] = [];
  /** The moment under a finger, by its place among the scenes. */
  @state() private held: number | undefined;
  /** The picture told the run, so that what is said is what was seen. */
  @state() private isSeen = false;
  /** Led step by step, as a link shows it. */
  @state() private isLed = false;
  @state() private isExperimentOpen = false;
  /** The run was opened whole. Stepping into one of the decision's runs keeps the full picture. */
  @state() private isOpened = true;

  readonly #decision = new DecisionStep(this, decisions, (link) => this.open(link));
  /** How often the decision's failure pays. */
  #payoutsUnfixed = 0;
  readonly #film = new Playback<{ at: number; pause: number }>(this);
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
    this.#payoutsUnfixed = loanOf(engine.crash().open(doublePayout.failure).view).payouts;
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
      this.brokenTimeouts = engine.brokenTimeouts();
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
    this.#film.skip();
    this.isSeen = false;
    const before = this.screen;
    const refused = super.show(by);
    if (before && this.screen !== before) this.isOpened = false;
    return refused;
  }

  protected override open(link: string): void {
    const before = this.screen;
    const isFreeRun = !this.allowed && !this.compact && !isTimeoutLink(link) && !this.#decision.at(link);
    super.open(link);
    if (this.screen === before) return;
    this.isOpened = true;
    this.isLed = isFreeRun && link !== beforeAccident;
    this.isExperimentOpen ||= isFreeRun;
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
    this.isOpened = false;
  }

  protected override menu(): Menu {
    const entries = Object.entries(this.#words.scenarios).map(([id, title]) => ({ id, title }));
    return { kind: 'scenario', entries, current: this.#crash ? 'crash' : 'timeout', open: (id) => this.open(id === 'crash' ? doublePayout.failure : atTimeout) };
  }

  /** The moment at which the session stands. */
  get #here(): number {
    const { moments = [], scenes = [] } = this.#crash ?? {};
    const here = moments.find(({ place }) => place === 'here')?.number;
    return scenes.findIndex(({ number }) => number === here);
  }

  /** The moment that is shown. */
  get #at(): number {
    return this.#film.scene?.at ?? this.held ?? this.#here;
  }

  /** Shows what the core made of a press from this moment on. */
  #play(by: (engine: WorkflowEngine) => ScreenView, from: (scenes: SceneView[]) => number): void {
    this.show((engine) => by(engine.crash()));
    if (this.allowed) return;
    this.isSeen = !this.isLed;
    if (!this.#crash || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    const { scenes } = this.#crash;
    const first = from(scenes);
    const film = scenes.slice(first, this.#here).map((scene, after) => ({ at: first + after, pause: pauseOf(scene) }));
    this.#film.play(film);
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
    if (this.#film.isPlaying) this.#go(this.#at);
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
    if (!isFree || !(this.#film.isPlaying || (this.way && this.#canPull))) return;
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
    const choice = this.isOpened && !allowed ? this.#decision.at(screen.link ?? '') : undefined;
    const stage = !isCrash ? this.#timeoutStage(screen) : choice ? this.#decisionStage(choice, screen) : this.#crashStage(screen);
    const side = ({ view }: ScreenView) => html`<div class="side">${codePanel(view, words)} ${needsPanel(view, this.rows, words)}</div>`;
    const code = isCrash ? fold(words.whatItTakes, side(screen)) : nothing;
    const manual = isCrash && !choice ? this.#manual(screen) : nothing;
    if (allowed) return html`<div>${stage} ${manual} ${code}</div>`;
    if (this.compact) return stage;
    const design = isCrash ? screen.view.name : screen.view.design;
    const choose = (name: VariantName) =>
      isCrash ? this.show((engine) => engine.open(fresh(name))) : this.open(timeoutLink({ ...screen.view, design: name }));
    const { title, setup } = choice ? { title: words.scenarios.crash, setup: '' } : isCrash ? words : words.timeout;
    const comparison = () => comparePanel(this.rows, this.timeoutRows, design, { run: this.play, death: this.#playDeath }, words);
    const more = html`${designSelect(design, choice ? (name) => this.#dieUnder(name) : choose, words)}
      ${choice ? html`<div class="buttons"><button @click=${() => this.play(beforeAccident)}>${words.recovery.otherCrash}</button></div>` : nothing}
      <div>${manual} ${this.rows.length > 0 ? fold(words.whereElse, comparison()) : nothing} ${code}</div>`;
    return html`${labHeading(title, setup, this.picker())} ${stage}
      ${!choice || this.#decision.isAnswered(choice) ? takeaway(words.takeaway, this.text, sources) : nothing}
      ${experiment(more, this.text, { isOpen: this.isExperimentOpen, onToggle: (isOpen) => (this.isExperimentOpen = isOpen) })}`;
  }

  #decisionStage(choice: Choice, screen: ScreenView): TemplateResult {
    const words = this.#words;
    const { verdict } = screen.view;
    const facts = loanOf(screen.view);
    const figure = {
      label: words.recovery.headline,
      value: String(facts.payouts),
      tone: facts.isStuck ? undefined : verdict === 'done_once' ? 'good' : 'bad',
      caption: captionOf(choice, words.decision),
      was: choice.option && String(this.#payoutsUnfixed),
      also: facts.isStuck ? ({ label: words.recovery.loan, value: words.end.stuck, tone: 'bad' } as const) : undefined,
    } as const;
    const onward = this.onward(() => this.#decision.restart(doublePayout));
    return html`<div class="stage">
      <div class="card recovery">${headline(figure, this.text)} ${recoveryPicture(screen, words)}</div>
      ${this.#decision.dock({ choice, words: words.decision, facts, onward, share: this.share, reopenStart: () => this.reopenStart() })}
    </div>`;
  }

  #timeoutStage(screen: TimeoutScreen): TemplateResult {
    const { allowed } = this;
    const words = this.#words;
    const change = (run: Partial<TimeoutRun>) => this.open(timeoutLink({ ...screen.view, ...run }));
    const forward = allowed ? undefined : (nextRecovery(screen.view, change, words) ?? this.onward(() => this.open(atTimeout)));
    const reset = { run: () => this.reopenStart() || this.open(allowed ? this.start.link : atTimeout) };
    return html`<div class="stage">
      ${timeoutPicture(screen.view, this.followsSteps, allowed ? [] : this.brokenTimeouts, allowed ? undefined : timeoutChoices(screen.view, change, words), words.timeout, this.text)}
      ${this.dock(screen, { forward, reset })}
    </div>`;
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
    const followed = this.isSeen && !this.#film.isPlaying ? 'crash' : 'step';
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
    const { isPlaying } = this.#film;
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

  /** Crashes the worker, finishes the run, then returns to the question. */
  #forward(screen: ScreenView): LabAction {
    const { name, verdict } = screen.view;
    const words = this.#words;
    const next = (label: string, run: () => void): LabAction => ({ name: 'next', label, run });
    if (this.#film.isPlaying)
      return this.#hasCrashed ? { name: 'skip', label: words.skip, run: () => this.#film.skip() } : next(this.text.actions.crash, this.#pull);
    if (verdict === 'stuck' || (this.#canPull && !this.#hasCrashed)) return this.#intervention(screen);
    if (!this.#hasCrashed && tones[verdict] !== 'held') return next(words.crashAtPayout, () => this.#dieUnder(name));
    if (verdict === 'running') return next(words.resume, () => this.#run(this.#at));
    return this.#decision.backTo(doublePayout);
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
    if (this.#film.isPlaying) return { code: '', words: hasCrashed ? words.recovering['row' in stored ? 'row' : 'history'] : words.plays, tone: '' };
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
