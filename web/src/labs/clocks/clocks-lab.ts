// The lab of clocks: two writers share one record, a clock's hand is turned, and the newest timestamp loses what is newer.
import { html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { Playback } from '../../controllers/playback.ts';
import { beforeAccident, ClocksEngine, fresh } from './clocks-client.ts';
import type { Refused } from '../../engine/refused.ts';
import type { Answer, ClocksView, Duration, Fate, PathStepView, Policy, Row, ScreenView } from '../../engine/types/clocks.ts';
import type { Announcement } from '../../parts/answer.ts';
import { checkbox } from '../../parts/controls.ts';
import { nextPresses } from '../../parts/first-view.ts';
import { fold } from '../../parts/fold.ts';
import { SteppedElement } from '../../shell/stepped-element.ts';
import { type ClocksText, clocksTexts } from './texts.ts';
import { besidePanel } from './beside-panel.ts';
import type { Turning } from './dial.ts';
import { durationsPanel } from './durations-panel.ts';
import { matrixPanel } from './matrix-panel.ts';
import { movesPanel } from './moves-panel.ts';
import { picturePanel } from './picture-panel.ts';
import { policiesPanel } from './policies-panel.ts';
import { scenePanel, trialOf } from './scene-panel.ts';
import { styles } from './styles.ts';
import { actionWords, codeOf, isLost, letterOf, lostWords, toldOf, wouldWords } from './wording.ts';

/** How long a moment stands while writes are played, in milliseconds, by its action's letter. */
const pauses: Record<string, number> = { o: 900, w: 900, a: 900, r: 500 };
const STEP = 450;

@customElement('dlq-lab-clocks')
export class ClocksLabElement extends SteppedElement<ClocksEngine, ScreenView> {
  static override styles = styles;

  @state() private rows: Row[] = [];
  @state() private durations: Duration[] = [];
  /** The writer whose clock was turned last: its next write is shown before it is made. */
  @state() private turned = 1;
  /** What a finger on that clock shows. */
  @state() private held: number | undefined;
  /** Led step by step, as a link shows it. */
  @state() private isLed = false;

  readonly #film = new Playback<{ at: number; pause: number }>(this);

  get #words(): ClocksText {
    return clocksTexts[this.language];
  }

  /** It begins in the second before the accident. */
  override load = async (): Promise<ClocksEngine> => {
    const engine = await ClocksEngine.load();
    engine.open(beforeAccident);
    return engine;
  };

  protected override fill(): void {
    this.core.ask((engine) => {
      this.rows = engine.matrix();
      this.durations = engine.durations();
    });
    // The clocks run up to the moment at which it begins.
    if (this.screen?.link === beforeAccident) this.#play(0);
  }

  protected override show(by: (engine: ClocksEngine) => ScreenView | null): Refused | undefined {
    this.#film.skip();
    this.held = undefined;
    return super.show(by);
  }

  protected override open(link: string): void {
    this.isLed = link !== beforeAccident;
    super.open(link);
  }

  /** Plays the steps from one on, up to the present moment. */
  #play(from: number): void {
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    const path = this.screen?.path ?? [];
    const film = path.slice(from, -1).map(({ action }, after) => ({ at: from + after, pause: pauses[action.charAt(0)] ?? STEP }));
    this.#film.play(film);
  }

  /** Lets a writer write with its clock set so; the write arrives at once. */
  #send(offset: number): void {
    const from = this.screen?.path.length ?? 0;
    this.show((engine) => engine.send(`o${this.turned}${offset}`));
    this.#play(from);
  }

  /** The step that is shown. */
  get #shown(): PathStepView | undefined {
    const { path = [] } = this.screen ?? {};
    return path[this.#film.scene?.at ?? path.length - 1];
  }

  /** The writer whose next write is shown; none while its last one has just arrived, or is on its way. */
  get #coming(): number | undefined {
    if (this.#film.isPlaying) return undefined;
    const hasArrived = this.#shown?.action === `a${this.turned}` && this.held === undefined;
    return hasArrived || !this.screen?.trials[this.turned]?.length ? undefined : this.turned;
  }

  #turnings({ writers }: ClocksView): Turning[] {
    return writers.map(({ offset }, writer) => {
      const isHeld = this.held !== undefined && writer === this.turned;
      return {
        trials: this.#film.isPlaying ? [] : (this.screen?.trials[writer] ?? []),
        offset: isHeld ? (this.held as number) : offset,
        isHeld,
        hold: (to) => {
          this.turned = writer;
          this.held = to;
        },
        set: (to) => {
          this.turned = writer;
          this.held = undefined;
          if (to !== offset) this.act(`o${writer}${to}`);
        },
      };
    });
  }

  protected override within({ view, path, beside }: ScreenView): { above: TemplateResult; below: TemplateResult; after?: unknown } {
    const { allowed } = this;
    const words = this.#words;
    const isOpen = allowed === undefined;
    const policies = policiesPanel(beside, view, isOpen, (policy) => this.#under(policy), words);
    if (!isOpen) {
      return {
        above: picturePanel(path, view, words),
        below: html`${movesPanel(view, (action) => this.act(action), words)} ${allowed.length === 1 ? nothing : policies}`,
      };
    }
    const shown = this.#shown?.view ?? view;
    const turnings = this.#turnings(shown);
    const subject = this.#coming;
    const trial = subject === undefined ? undefined : trialOf(turnings[subject] as Turning);
    const fates = this.#film.isPlaying ? [] : (trial?.beside ?? beside.map(({ fates }): Fate | undefined => fates.at(-1)));
    return {
      above: html`<h2 class="opening">${words.title}</h2>
        ${scenePanel({ view: shown, subject, turnings }, words)} ${besidePanel(beside, fates, view.policy, (policy) => this.#under(policy), words)}`,
      below: this.#presses(trial?.fate, turnings),
      after: html`${folded(words.whatItRuns, policies)}
      ${this.rows.length > 0 ? folded(words.everyClock, html`${matrixPanel(this.rows, this.play, words)} ${durationsPanel(this.durations, this.play, words)}`) : nothing}`,
    };
  }

  /** The next press: it leads to the lost write, or back to the moment before it. */
  #presses(fate: Fate | undefined, turnings: Turning[]): TemplateResult {
    const words = this.#words;
    const { trials = [], offset = 0 } = turnings[this.turned] ?? {};
    const write = { label: words.send(letterOf(this.turned)), act: () => this.#send(offset) };
    const losing = trials.findLast((trial) => trial.offset < offset && isLost(trial.fate));
    const lose = losing && { label: words.show, act: () => this.#send(losing.offset) };
    const again = { label: words.again, act: () => this.open(beforeAccident) };
    const [next, other] = fate === undefined && !this.#film.isPlaying ? [again] : isLost(fate) ? [write] : [lose ?? write, lose && write];
    return nextPresses([next, other].flatMap((press) => (press ? [{ ...press, isNext: press === next }] : [])));
  }

  /** The line of moments stands with the moves that make it. */
  protected override withLine(line: TemplateResult): TemplateResult {
    const { screen, allowed } = this;
    if (!screen || allowed) return line;
    const { view, path } = screen;
    const words = this.#words;
    return html`<details class="more" ?open=${this.isLed} @toggle=${(event: Event) => (this.isLed = (event.target as HTMLDetailsElement).open)}>
      <summary>${words.lead}</summary>
      <div class="lead">
        <div class="buttons">
          <button @click=${() => this.#begin(view.writers.length)}>${words.restart}</button>
          ${checkbox(words.third, view.writers.length > 2, (on) => this.#begin(on ? 3 : 2))}
        </div>
        ${picturePanel(path, view, words)} ${movesPanel(view, (action) => this.act(action), words)} ${line}
      </div>
    </details>`;
  }

  protected override told(last: Answer | 'start' | 'arrived', { path, view }: ScreenView): Announcement {
    const words = this.#words;
    if (this.#film.isPlaying) return { code: '', words: '', tone: '' };
    if (typeof last === 'object') return { code: '', words: words.refused[last.refused], tone: '' };
    const step = path.at(-1);
    const isTurned = this.held !== undefined || step?.action.startsWith('o');
    if (this.screen?.link === beforeAccident && !isTurned) return { code: '', words: words.turn, tone: '' };
    const turning = isTurned && this.#coming !== undefined ? this.#turnings(view)[this.#coming] : undefined;
    const trial = turning && trialOf(turning);
    if (trial) return { code: '', words: wouldWords(view.writes.length, trial.fate, words), tone: isLost(trial.fate) ? 'held' : 'good' };
    // The picture shows who wrote; what is said is what nobody heard.
    const lost = this.allowed ? '' : lostWords(step?.changes ?? [], words);
    if (step && lost) return { ...toldOf(step, words), words: lost };
    return step?.action ? toldOf(step, words) : { code: '', words: words.start, tone: '' };
  }

  protected override moment(action: string, answer: Answer) {
    return { step: actionWords(action, this.#words), code: codeOf(answer), tone: '' };
  }

  /** Before anything was done, under the same policy. */
  #begin(writers: number): void {
    this.open(fresh(rules(this.screen?.view.policy ?? 'newest-timestamp-wins', writers)));
  }

  /** The same steps under another policy. */
  #under(policy: Policy): void {
    this.show((engine) => engine.openUnder(rules(policy, this.screen?.view.writers.length ?? 2)));
  }
}

/** The rules as a link writes them. */
const rules = (policy: Policy, writers: number): string => (writers > 2 ? `${policy}_${writers}` : policy);

/** What can be looked up, behind one sentence. */
const folded = (sentence: string, within: unknown): TemplateResult => fold(sentence, html`<div class="lead">${within}</div>`);
