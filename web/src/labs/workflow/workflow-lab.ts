// The lab of workflows: a playhead runs through a loan, the plug is pulled anywhere, and what that leaves is seen.
import { html, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { Playback } from '../../controllers/playback.ts';
import type { Refused } from '../../engine/refused.ts';
import { beforeAccident, type Compared, fresh, WorkflowEngine } from './workflow-client.ts';
import { type Answer, type ProspectView, type SceneView, type ScreenView, type VariantName, variants, type WorkflowView } from '../../engine/types/workflow.ts';
import type { LabElement } from '../../lab.ts';
import type { Announcement } from '../../parts/answer.ts';
import { nextPresses, type Press } from '../../parts/first-view.ts';
import { fold } from '../../parts/fold.ts';
import { plug } from '../../parts/signs.ts';
import { SteppedElement } from '../../shell/stepped-element.ts';
import { type WorkflowText, workflowTexts } from './texts.ts';
import { codePanel, needsPanel } from './code-panel.ts';
import { comparePanel } from './compare-panel.ts';
import { movesPanel } from './moves-panel.ts';
import { picturePanel } from './picture-panel.ts';
import { place } from './playhead.ts';
import { styles } from './styles.ts';
import { answerCode, answerWords, momentWords, seenWords, tones } from './wording.ts';

/** How long a moment stands while the run plays, in milliseconds. */
const pauseOf = ({ answer }: SceneView): number => {
  if (answer === 'crashed') return 1100;
  if (typeof answer !== 'object' || answer === null) return 450;
  return 'did' in answer || 'known' in answer ? 900 : 'replayed' in answer ? 220 : 450;
};

@customElement('dlq-lab-workflow')
export class WorkflowLabElement extends SteppedElement<WorkflowEngine, ScreenView> {
  static override styles = styles;

  /** Where the other labs are; none on a page that has no others. */
  @property({ attribute: false }) way: LabElement['way'];

  @state() private rows: Compared[] = [];
  /** The moment under a finger, by its place among the scenes. */
  @state() private held: number | undefined;
  /** The picture told the run, so that what is said is what was seen. */
  @state() private isSeen = false;
  /** Led step by step, as a link shows it. */
  @state() private isLed = false;

  readonly #film = new Playback<{ at: number; pause: number }>(this);
  readonly #resized = new ResizeObserver(() => this.#place());

  get #words(): WorkflowText {
    return workflowTexts[this.language];
  }

  /** It begins in the second before the accident. */
  override load = async (): Promise<WorkflowEngine> => {
    const engine = await WorkflowEngine.load();
    engine.open(beforeAccident);
    return engine;
  };

  override connectedCallback(): void {
    super.connectedCallback();
    document.addEventListener('keydown', this.#keyed);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    document.removeEventListener('keydown', this.#keyed);
    this.#resized.disconnect();
  }

  protected override fill(): void {
    this.core.ask((engine) => {
      this.rows = engine.compared();
    });
  }

  protected override updated(): void {
    const table = this.renderRoot.querySelector('.picture');
    if (table) this.#resized.observe(table);
    this.#place();
  }

  #place(): void {
    place(this.renderRoot.querySelector<HTMLElement>('.rail'), this.screen?.scenes[this.#at]);
  }

  protected override show(by: (engine: WorkflowEngine) => ScreenView | null): Refused | undefined {
    this.#film.skip();
    this.isSeen = false;
    return super.show(by);
  }

  protected override open(link: string): void {
    this.isLed = link !== beforeAccident;
    super.open(link);
  }

  /** The moment at which the session stands. */
  get #here(): number {
    const { moments = [], scenes = [] } = this.screen ?? {};
    const here = moments.find(({ place }) => place === 'here')?.number;
    return scenes.findIndex(({ number }) => number === here);
  }

  /** The moment that is shown. */
  get #at(): number {
    return this.#film.scene?.at ?? this.held ?? this.#here;
  }

  /** Shows what the core made of a press from this moment on. */
  #play(by: (engine: WorkflowEngine) => ScreenView, from: (scenes: SceneView[]) => number): void {
    this.show(by);
    this.isSeen = true;
    if (!this.screen || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    const { scenes } = this.screen;
    const first = from(scenes);
    const film = scenes.slice(first, this.#here).map((scene, after) => ({ at: first + after, pause: pauseOf(scene) }));
    this.#film.play(film);
  }

  readonly #pull = (): void => {
    const at = this.#at;
    const number = this.screen?.scenes[at]?.number;
    if (number !== undefined) this.#play((engine) => engine.pullPlug(number), () => at + 1);
  };

  /** The run from a moment to its end; the plug can be pulled meanwhile. */
  #run(at: number): void {
    const number = this.screen?.scenes[at]?.number;
    if (number !== undefined) this.#play((engine) => engine.finishFrom(number), () => at);
  }

  #dieUnder(name: VariantName): void {
    // From the moment before the worker dies.
    this.#play((engine) => engine.dieUnder(name), (scenes) => scenes.findLastIndex(({ answer }) => answer === 'crashed') - 1);
  }

  readonly #go = (at: number): void => {
    this.held = undefined;
    const number = this.screen?.scenes[at]?.number;
    if (number !== undefined) this.show((engine) => engine.jump(number));
  };

  /** The space bar pulls the plug while the run plays, and on the lab's own page also before it does. */
  readonly #keyed = (event: KeyboardEvent): void => {
    const isFree = event.key === ' ' && !event.defaultPrevented && document.activeElement === document.body;
    if (!isFree || !(this.#film.isPlaying || (this.way && this.#canPull))) return;
    event.preventDefault();
    this.#pull();
  };

  get #canPull(): boolean {
    const scene = this.screen?.scenes[this.#at];
    return scene?.verdict === 'running' && scene.workers.some((worker) => worker !== null);
  }

  protected override within({ view, scenes, prospects }: ScreenView) {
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
    const picture = picturePanel(view, playing, words);
    if (allowed) return { above: html`${this.#choice(view)} ${picture}`, below: html`${this.#moves(view, prospects)} ${this.#side(view)}` };
    const folds = html`${this.rows.length > 0 ? fold(words.whereElse, comparePanel(this.rows, view.name, { run: this.play, death: this.#playDeath }, words)) : nothing}
    ${fold(words.whatItTakes, this.#side(view))}`;
    return { above: html`<h2 class="opening">${words.title}</h2>
        ${picture}`, below: this.#presses(view), after: folds };
  }

  #side(view: WorkflowView): TemplateResult {
    const words = this.#words;
    return html`<div class="side">${codePanel(view, words)} ${needsPanel(view, this.rows, words)}</div>`;
  }

  #moves(view: WorkflowView, prospects: ProspectView[]): TemplateResult {
    const moves = {
      act: (action: string) => this.act(action),
      run: () => this.show((engine) => engine.finish()),
      restart: () => this.open(fresh(view.name)),
    };
    return movesPanel(view, prospects, moves, this.#words);
  }

  /** The line of moments stands with the moves that make it. */
  protected override withLine(line: TemplateResult): TemplateResult {
    const { screen, allowed } = this;
    if (!screen || allowed) return line;
    const words = this.#words;
    return html`<details class="more" ?open=${this.isLed} @toggle=${(event: Event) => (this.isLed = (event.target as HTMLDetailsElement).open)}>
      <summary>${words.lead}</summary>
      <div class="lead">${this.#choice(screen.view)} ${this.#moves(screen.view, screen.prospects)} ${line}</div>
    </details>`;
  }

  /** The next press, and the way back to a run from its start. */
  #presses({ name }: WorkflowView): TemplateResult {
    const words = this.#words;
    const anew = { label: words.fromStart, act: () => this.#run(0) };
    const next = this.#next(name) ?? anew;
    return nextPresses([{ ...next, isNext: true }, ...(next === anew || this.#film.isPlaying ? [] : [anew])]);
  }

  /** What leads on from here; none at a good end. */
  #next(name: VariantName): Press | undefined {
    const words = this.#words;
    const scene = this.screen?.scenes[this.#at];
    if (this.#film.isPlaying || this.#canPull) return { label: words.pull, sign: plug(22), act: this.#pull };
    if (scene?.verdict === 'running') return { label: words.runOn, act: () => this.#run(this.#at) };
    if (scene?.verdict === 'stuck') return { label: 'row' in scene.stored ? words.mend.row : words.mend.code, act: () => this.act('m') };
    if (scene?.verdict !== 'doubled') return undefined;
    // First somebody remembers more, and that is not enough; then the outside is told what it did.
    const remedy = name === 'durable-workflow-without-keys' ? 'durable-workflow' : 'durable-workflow-without-keys';
    return { label: words.remedy[remedy], act: () => this.#dieUnder(remedy) };
  }

  #choice({ name }: WorkflowView): TemplateResult | typeof nothing {
    const { allowed } = this;
    const words = this.#words;
    if (allowed?.length === 1) return nothing;
    const family = (label: string, isDurable: boolean) => html`<optgroup label=${label}>
      ${variants
        .filter((variant) => variant.includes('workflow') === isDurable && (allowed?.includes(variant) ?? true))
        .map((variant) => html`<option value=${variant} .selected=${live(variant === name)}>${words.variants[variant]}</option>`)}
    </optgroup>`;
    return html`<section class="card top" aria-label=${words.variant}>
      <label>
        <span>${words.variant}</span>
        <select @change=${(event: Event) => this.open(fresh((event.target as HTMLSelectElement).value as VariantName))}>
          ${family(words.families.cron, false)} ${family(words.families.durable, true)}
        </select>
      </label>
      ${allowed ? nothing : html`<p class="note">${words.about[name]}</p>`}
    </section>`;
  }

  /** To the death in a run. */
  readonly #playDeath = (link: string): void => {
    this.show((engine) => engine.openAtCrash(link));
    this.face();
  };

  protected override told(last: Answer | 'start' | 'arrived', { view: { verdict }, moments, scenes }: ScreenView): Announcement {
    const words = this.#words;
    if (this.#film.isPlaying) return { code: '', words: words.plays, tone: '' };
    const isRefused = typeof last === 'object' && 'refused' in last;
    if (this.isSeen || (this.screen?.link === beforeAccident && !isRefused)) return { code: '', words: seenWords(scenes.slice(0, this.#here + 1), words), tone: tones[verdict] };
    // A moment that was gone to is told by what once led there.
    const answer = last === 'arrived' ? (moments.find(({ place }) => place === 'here')?.answer ?? 'start') : last;
    if (answer === 'start') return { code: '', words: words.start, tone: '' };
    const end = verdict === 'running' ? '' : ` ${words.verdict[verdict]}`;
    return { code: '', words: `${answerWords(answer, words)}${end}`, tone: tones[verdict] };
  }

  protected override moment(action: string, answer: Answer) {
    const isBad = answer === 'crashed' || (typeof answer === 'object' && 'non_deterministic' in answer);
    return { step: momentWords(action, answer, this.#words), code: answerCode(answer), tone: isBad ? 'held' : '' };
  }
}
