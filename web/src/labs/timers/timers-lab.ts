// The lab of timers: a worker that dies with a timer in hand, and then silence; below, two workers that are led, every run, and what it costs.
import { html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { Playback } from '../../controllers/playback.ts';
import { isRefused, type Refused } from '../../engine/refused.ts';
import { startOf, TimersEngine } from './timers-client.ts';
import type { Kind as StoreKind } from '../../engine/types/bulk.ts';
import type { Answer, Scene, ScreenView, TimersView, VariantRow } from '../../engine/types/timers.ts';
import type { Announcement } from '../../parts/answer.ts';
import { nextPresses, type Press } from '../../parts/first-view.ts';
import type { Moment } from '../../parts/timeline.ts';
import { SteppedElement } from '../../shell/stepped-element.ts';
import { again, bolt } from '../../parts/signs.ts';
import { type TimersText, timersTexts } from './texts.ts';
import { lanesPicture, type Pictured } from './lanes.ts';
import { matrixPanel } from './matrix-panel.ts';
import { scenePanel } from './scene-panel.ts';
import { causePanel, type Mending, sqlPanel } from './sql-panel.ts';
import { type Bell, stage } from './stage.ts';
import { first, following, isTold, shown, storyOf } from './story.ts';
import { styles } from './styles.ts';
import { answerCode, answerWords, doneWords, titleOf, tones } from './wording.ts';

/** The present moment. */
const here = ({ moments }: ScreenView) => moments.find(({ place }) => place === 'here');

/** When the first timer rang, in minutes. */
const rangAt = (scenes: Scene[]): number | undefined =>
  scenes.find(({ answer }) => answer !== null && typeof answer === 'object' && 'rang' in answer && answer.rang === 0)?.now;

/** How long a scene stands before the next one, in milliseconds. */
const pauseOf = ({ answer }: Scene): number => (answer === 'died' ? 1000 : answer === 'passed' ? 400 : 550);

@customElement('dlq-lab-timers')
export class TimersLabElement extends SteppedElement<TimersEngine, ScreenView> {
  static override styles = styles;

  @state() private rows: VariantRow[] = [];
  /** The workers are led by hand, below the picture. */
  @state() private isLed = false;

  /** What was done last, for the worker's name in the answer. */
  #action = '';
  /** The moment at which an accident was looked at to its end. */
  #aftermath: ScreenView | undefined;
  readonly #playback = new Playback<{ at: number; pause: number }>(this);

  get #words(): TimersText {
    return timersTexts[this.language];
  }

  override load = (): Promise<TimersEngine> => TimersEngine.load();

  protected override async fill(): Promise<void> {
    this.core.ask((engine) => (this.rows = engine.matrix()));
    // They bring the charts, which a level does without.
    await Promise.all([import('./bulk-panel.ts'), import('./cost-panel.ts')]);
  }

  protected override act(action: string): void {
    this.#action = action;
    super.act(action);
  }

  protected override show(by: (engine: TimersEngine) => ScreenView | null): Refused | undefined {
    // The lab stands in the second before the accident, unless a level or a link begins elsewhere.
    const isFirst = !this.screen && !this.allowed;
    const refused = super.show(isFirst ? (engine) => engine.open(storyOf(first)) : by);
    this.#playback.skip();
    return refused;
  }

  /** Who opens a moment of their own goes on from there by hand. */
  protected override open(link: string): void {
    super.open(link);
    if (this.screen && !shown(this.screen).isStory) this.isLed = true;
  }

  /** Kills a worker, and looks on: here, or in the story under a way to claim. */
  #kill(worker: number, variant?: string): void {
    const before = variant === undefined ? this.screen?.scenes.length : undefined;
    this.#action = `x${worker}`;
    this.show((engine) => {
      if (variant !== undefined) engine.open(storyOf(variant));
      return engine.aftermath(`x${worker}`);
    });
    const { screen } = this;
    if (!screen) return;
    this.#aftermath = screen;
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    const from = before ?? screen.scenes.findIndex(({ answer }) => answer === 'died') - 1;
    this.#playback.play(screen.scenes.map((scene, at) => ({ at, pause: pauseOf(scene) })).slice(from));
  }

  readonly #moves = {
    act: (action: string) => this.act(action),
    toEnd: () =>
      this.show((engine) => {
        const end = engine.finish();
        if (end) this.#action = here(end)?.action ?? '';
        return end;
      }),
    restart: () => this.open(startOf(this.screen?.view.name ?? '')),
  };

  readonly #visits = (due: string, batch: string, workers: string) => this.core.ask((engine) => engine.visits(due, batch, workers));

  readonly #bytesFor = (timers: string): [StoreKind, number][] => {
    const bytes = this.core.ask((engine) => engine.bytesFor(timers));
    return bytes && !isRefused(bytes) ? bytes : [];
  };

  protected override within(screen: ScreenView): { above: TemplateResult; below: TemplateResult; after?: TemplateResult } {
    const words = this.#words;
    const { view } = screen;
    const sql = () => sqlPanel(view, this.allowed ? undefined : this.#mending(view), words);
    if (this.allowed) return { above: html`${this.#choice(view)} ${scenePanel(view, lanesPicture(this.#pictured(screen), words), this.#moves, words)}`, below: sql() };
    const isTold = screen === this.#aftermath && !this.#playback.isPlaying;
    return {
      above: html`<h2 class="opening">${words.story.question}</h2>
        ${stage({ ...this.#pictured(screen), kill: (worker) => this.#kill(worker) }, this.#bell(screen), words)}`,
      below: html`${nextPresses(this.#presses(screen))} ${isTold && !this.isLed ? this.#cause(view) : nothing}
        <details class="led" ?open=${this.isLed} @toggle=${(event: Event) => (this.isLed = (event.target as HTMLDetailsElement).open)}>
          <summary>${words.story.more}</summary>
          ${this.isLed ? html`<div class="leading">${this.#choice(view)} ${scenePanel(view, nothing, this.#moves, words)} ${sql()}</div>` : nothing}
        </details>`,
    };
  }

  #pictured(screen: ScreenView): Pictured {
    const { scenes, view } = screen;
    const { timers, workers } = this.allowed ? { timers: [0, 1], workers: [0, 1] } : shown(screen);
    return { scenes, at: this.#playback.scene?.at ?? scenes.length - 1, due: view.rows.map((row) => row.due_at), timers, workers };
  }

  #bell({ scenes, view }: ScreenView): Bell {
    const until = this.#playback.scene?.at ?? scenes.length - 1;
    if (rangAt(scenes.slice(0, until + 1)) !== undefined) return 'rang';
    return view.rows[0]?.verdict === 'silent' && !this.#playback.isPlaying ? 'silent' : 'waits';
  }

  /** Why nobody found the timer again, or who did. */
  #cause({ name, mended_by: by }: TimersView): TemplateResult | typeof nothing {
    const lines = (variant: string) => this.core.ask((engine) => engine.lines(variant));
    const [own, mended] = [lines(by ? name : first), lines(by ?? name)];
    return Array.isArray(own) && Array.isArray(mended) ? causePanel(own, { name: by ?? name, lines: mended }, by === null, this.#words) : nothing;
  }

  /** What leads on from here. */
  #presses(screen: ScreenView): Press[] {
    const { story } = this.#words;
    const { name } = screen.view;
    const { isStory, isBeginning } = shown(screen);
    if (this.#playback.isPlaying) return [{ label: story.skip, act: () => this.#playback.skip() }];
    if (isBeginning) return [{ label: story.kill, sign: bolt(22), isNext: true, act: () => this.#kill(0) }];
    if (!isStory || !isTold(name)) return [{ label: story.back, sign: again(22), act: () => this.#begin() }];
    return [
      { label: story.again, sign: again(22), act: () => this.#kill(0, name) },
      { label: story.next[name], isNext: true, act: () => this.#kill(0, following[name]) },
    ];
  }

  #begin(): void {
    this.isLed = false;
    this.open(storyOf(first));
  }

  #mending({ mended_by: by }: TimersView): Mending {
    const lines = this.core.ask((engine) => (by ? engine.lines(by) : []));
    return { by, lines: Array.isArray(lines) ? lines : [], choose: (variant) => this.#mend(variant) };
  }

  /** To the variant that lacks nothing of this one; the button that led there may be gone. */
  #mend(variant: string): void {
    this.open(startOf(variant));
    void this.updateComplete.then(() => this.renderRoot.querySelector('select')?.focus());
  }

  #choice({ name }: TimersView): TemplateResult | typeof nothing {
    const { allowed } = this;
    const words = this.#words;
    if (allowed?.length === 1) return nothing;
    return html`<section class="card top" aria-label=${words.title}>
      ${allowed
        ? nothing
        : html`<h2>${words.title}</h2>
            <p class="note">${words.lead}</p>`}
      <label class="field">
        <span>${words.variant}</span>
        <select @change=${(event: Event) => this.open(startOf((event.target as HTMLSelectElement).value))}>
          ${(allowed ?? Object.keys(words.variants)).map((one) => html`<option value=${one} .selected=${live(one === name)}>${titleOf(one, words)}</option>`)}
        </select>
      </label>
    </section>`;
  }

  protected override told(last: Answer | 'start' | 'arrived', screen: ScreenView): Announcement {
    const words = this.#words;
    const { view } = screen;
    const { isStory, isBeginning } = shown(screen);
    if (!this.allowed) {
      // The picture tells it first.
      if (this.#playback.isPlaying) return { code: '', words: words.story.plays, tone: '' };
      if (isBeginning) return { code: '', words: words.story.ready, tone: '' };
      if (screen === this.#aftermath) {
        const tone = tones[view.verdict];
        return { code: '', words: isStory && isTold(view.name) ? words.story.seen[view.name]((rangAt(screen.scenes) ?? 0) - (view.rows[0]?.due_at ?? 0)) : words.verdict[view.verdict], tone };
      }
    }
    // A moment that was gone to is told by what once led there.
    const step = last === 'arrived' ? here(screen) : { answer: last, action: this.#action };
    const answer = step?.answer ?? 'start';
    const said = answer === 'start' ? words.start : answerWords(answer, step?.action ?? '', view.now, words);
    return { code: '', words: `${said} ${words.verdict[view.verdict]}`.trim(), tone: tones[view.verdict] };
  }

  protected override moment(action: string, answer: Answer): Pick<Moment, 'step' | 'code' | 'tone'> {
    const isBad = answer === 'died' || (typeof answer === 'object' && 'failed' in answer);
    return { step: doneWords(action, answer, this.#words), code: answerCode(answer), tone: isBad ? 'held' : '' };
  }

  protected override render(): TemplateResult {
    const { screen, rows, language } = this;
    const isWhole = screen && !this.compact && rows.length > 0;
    return html`<div class=${this.allowed ? 'of-level' : `first-view ${this.isLed ? 'by-hand' : ''} ${this.#playback.isPlaying ? 'playing' : ''}`}>${super.render()}</div>
      ${isWhole
        ? html`<div class="lab more">
            ${matrixPanel(rows, screen.view.name, this.play, this.#words)}
            <dlq-lab-timers-cost .language=${language} .visits=${this.#visits}></dlq-lab-timers-cost>
            <dlq-lab-timers-bulk .language=${language} .bytesFor=${this.#bytesFor}></dlq-lab-timers-bulk>
          </div>`
        : nothing}`;
  }
}
