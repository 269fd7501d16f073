// What a scene shows at first sight: the same letters in worlds that differ in one thing, played, and one sentence of what came of it.
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { Span, Track } from './flow-answers.ts';
import type { FlowView, InterventionView } from '../../engine/types/flow.ts';
import { download } from '../../parts/download.ts';
import type { Language } from '../../text/language.ts';
import { csvOf } from './csv.ts';
import { eventChart } from './event-chart.ts';
import { worldNames } from './figures-panel.ts';
import { Frames } from './frames.ts';
import { icons } from './icons.ts';
import { badLetter, lanesOf, type Pressing, type Scale, scaleOf } from './lanes.ts';
import { stageStyles } from './stage-styles.ts';
import { type FlowText, flowTexts } from './texts.ts';
import { type Units, unitsOf } from './units.ts';

/** The stretch that is shown is played in so many milliseconds, at the first speed. */
const PLAYED = 14_000;

/** What follows from a mend is played in at least so many. */
const CLEARED = 4_500;

/** A letter is on its way for this part of it. */
const TRAVEL = 1 / 17;

/** Without movement a person goes through it in so many steps. */
const STEPS = 8;

/** Dead letters and those that will be tried again are drawn one by one up to so many. */
const MOST_SIGNS = 4;

const isStill = (): boolean => matchMedia('(prefers-reduced-motion: reduce)').matches;

/** What was done in the world in which it goes wrong. */
const turnsOf = ({ compared, worlds }: FlowView): InterventionView[] => worlds[compared[0]?.[0] ?? 0]?.turns ?? [];

const isMend = ({ mend }: FlowView, turn: InterventionView | undefined): boolean => turn?.deed === mend?.[0] && String(turn?.numbers) === String(mend?.[1]);

/** When what goes wrong in a scene was mended in its run; none where it was not. */
export const mendedAt = (view: FlowView): number | undefined => (view.mend ? turnsOf(view).findLast((turn) => isMend(view, turn))?.at : undefined);

export interface StageCallbacks {
  kill(worker: number, at: number): void;
  /** What the workers call breaks, or is there again. */
  serve(isBroken: boolean, at: number): void;
  undo(): void;
  /** What goes wrong is mended in the run. */
  mend(at: number): void;
  unmend(): void;
  /** All of the run, or the part in which it happens. */
  turn(isWhole: boolean): void;
  /** The moment at which it stands still. */
  rest(at: number): void;
}

@customElement('dlq-lab-flow-stage')
export class FlowStageElement extends LitElement {
  static override styles = stageStyles;

  @property({ attribute: false }) language!: Language;
  @property({ attribute: false }) view!: FlowView;
  /** Of each compared world what moved. */
  @property({ attribute: false }) tracks: Track[] = [];
  /** What is shown; another one is played from its beginning. */
  @property({ attribute: false }) span: Span = [0, 1];
  /** Where it stands first, where nothing plays by itself. */
  @property({ attribute: false }) moment = 0;
  @property({ attribute: false }) isWhole = false;
  /** One world alone, in which a person works: nothing plays by itself. */
  @property({ attribute: false }) isAlone = false;
  /** When it was mended in the run; none where it was not. */
  @property({ attribute: false }) mendedAt: number | undefined;
  @property({ attribute: false }) canUndo = false;
  @property({ attribute: false }) speed = 1;
  @property({ attribute: false }) on!: StageCallbacks;

  @state() private at = 0;
  @state() private isPlaying = false;
  /** The world in which it goes well stands in place of the others: no change in the run would mend them. */
  @state() private isReplaced = false;
  @state() private widths = { lanes: 560, chart: 1200 };

  #frames: Frames[] = [];
  /** What went wrong before it was mended in the run. */
  #broken: Frames | undefined;
  #turn = 0;
  #before = 0;
  readonly #resized = new ResizeObserver(() => this.#measure());

  override connectedCallback(): void {
    super.connectedCallback();
    this.#resized.observe(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#resized.disconnect();
    this.#stop();
  }

  override focus(): void {
    this.renderRoot.querySelector<HTMLElement>('.play')?.focus();
  }

  /** Hands over what the chart shows, as CSV. */
  save(): void {
    const [first] = this.#frames;
    if (!first) return;
    const lines = this.#frames.map(({ values }, place) => ({ label: this.#names()[place] ?? '', values }));
    const times = [...first.values].map((_, frame) => Math.round(first.time(frame)));
    download(`dlq-lab-${this.view.scene}-${first.gauge}.csv`, 'text/csv', csvOf(lines, times, 'at_ms'));
  }

  get #words(): FlowText {
    return flowTexts[this.language];
  }

  get #units(): Units {
    return unitsOf(this.language, this.#words);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const isMended = this.hasUpdated && changed.has('mendedAt') && this.mendedAt !== undefined;
    if (changed.has('mendedAt')) this.#broken = isMended ? this.#frames[0] : undefined;
    if (changed.has('tracks')) this.#frames = this.tracks.map((track) => new Frames(track));
    if (changed.has('span') || isMended) {
      const [from, until] = this.span;
      this.isReplaced = false;
      // It goes on from where it was mended.
      this.at = (isMended && this.mendedAt) || from;
      if (this.isAlone) this.at = Math.max(from, Math.min(until, this.moment));
      else if (isStill()) this.#rest(this.#end);
      else this.#play();
    }
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (changed.has('tracks')) this.#measure();
  }

  #measure(): void {
    const width = (selector: string) => this.renderRoot.querySelector(selector)?.clientWidth;
    const lanes = width('.lanes') ?? this.widths.lanes;
    const chart = width('.event-chart') ?? this.widths.chart;
    if (lanes !== this.widths.lanes || chart !== this.widths.chart) this.widths = { lanes, chart };
  }

  /** Where it comes to rest: what was mended is seen to flow, and no letter comes after the last frame. */
  get #end(): number {
    const [from, until] = this.span;
    return this.mendedAt === undefined ? until : until - (until - from) * TRAVEL;
  }

  #play(): void {
    this.isPlaying = true;
    this.#before = performance.now();
    cancelAnimationFrame(this.#turn);
    const turn = (now: number) => {
      const [from, until] = this.span;
      // A page that was out of sight goes on where it was.
      const passed = Math.min(100, Math.max(0, now - this.#before));
      this.#before = now;
      const mended = this.mendedAt ?? until;
      const pace = this.at < mended || mended === until ? (until - from) / PLAYED : Math.min((until - from) / PLAYED, (until - mended) / CLEARED);
      this.at = Math.min(this.#end, this.at + pace * passed * this.speed);
      if (this.at < this.#end) this.#turn = requestAnimationFrame(turn);
      else this.#rest(this.#end);
    };
    this.#turn = requestAnimationFrame(turn);
  }

  #stop(): void {
    cancelAnimationFrame(this.#turn);
    this.isPlaying = false;
  }

  #rest(at: number): void {
    this.#stop();
    this.at = at;
    this.on.rest(Math.round(at));
  }

  #press(): void {
    const [from, until] = this.span;
    if (this.isPlaying) return this.#rest(this.at);
    const isOver = this.at >= this.#end;
    if (isStill()) return this.#rest(isOver ? from : Math.min(until, this.at + (until - from) / STEPS));
    if (isOver) this.at = from;
    this.#play();
  }

  /** Does something in the run; what follows from it is seen when time goes on. */
  #do(act: (at: number) => void): void {
    act(Math.round(this.at));
    const [from, until] = this.span;
    if (isStill()) this.#rest(Math.min(until, this.at + (until - from) / STEPS));
    else if (!this.isAlone && this.at < until) this.#play();
  }

  /** Mends it here and now, and plays on; what only another world mends is played in that one from the beginning. */
  #mend(): void {
    if (this.view.mend) return this.on.mend(Math.round(this.at));
    const [from, until] = this.span;
    this.isReplaced = true;
    if (isStill()) return this.#rest(until);
    this.at = from;
    this.#play();
  }

  /** What each compared world is called. */
  #names(): string[] {
    const { view } = this;
    const told = this.#words.stage.worlds[view.scene];
    const names = worldNames(view, this.#words);
    return view.compared.map(([place], at) => (view.is_shipped && !this.isAlone ? told[at] : names[place]) ?? '');
  }

  #said(): string {
    const [words, units] = [this.#words, this.#units];
    const { at } = this;
    const read = this.#frames.map((frames) => {
      const [gauge, value] = [frames.gauge, frames.value(at)];
      return { told: words.stage.told(gauge, value, units), text: words.stage.gauge(gauge, value, units), bare: words.stage.bare(gauge, value, units) };
    });
    const [first] = this.#frames;
    const last = read.at(-1);
    if (!first || !last) return '';
    const wrong = read.length > 1 ? read.slice(0, -1) : read;
    const told = wrong.map(({ told }) => told).join(', ');
    const mended = this.#names().at(-1) ?? '';
    if (this.isReplaced) return words.stage.mended(mended, last.text, wrong.map(({ bare }) => bare).join(', '));
    if (this.#broken && this.#isMended) return words.stage.mended(mended, read[0]?.text ?? '', words.stage.bare(first.gauge, this.#broken.value(at), units));
    const stuck = first.stuck(at);
    if (stuck > 0 && read.length > 1) return words.stage.stuck(told, stuck, last.bare);
    if (this.#frames.slice(0, wrong.length).every((frames) => frames.isCalm(at))) return words.stage.calm;
    return read.length > 1 ? words.stage.now(told, last.bare) : `${told}.`;
  }

  /** It was mended before the moment that is shown. */
  get #isMended(): boolean {
    return this.mendedAt !== undefined && this.at >= this.mendedAt;
  }

  protected override render(): TemplateResult {
    const { view, at, span, isReplaced } = this;
    const [words, units] = [this.#words, this.#units];
    const frames = this.#frames;
    const [first] = frames;
    if (!first) return html``;
    const good = frames.at(-1) as Frames;
    const shown = isReplaced ? frames.map(() => good) : frames;
    const travel = (span[1] - span[0]) * TRAVEL;
    const heap = (one: Frames) => [...Array(one.lanes).keys()].map((lane) => one.lane(lane, at).waits);
    const scale = scaleOf(Math.max(...shown.flatMap(heap)), Math.max(...shown.map((one) => one.rolling(travel))), this.widths.lanes);
    const names = this.#names();
    const said = this.#said();
    const isAlone = frames.length === 1;
    return html`
      ${this.isAlone ? nothing : html`<h2>${view.is_shipped ? words.stage.questions[view.scene] : words.scenes[view.scene][0]}</h2>`}
      <div class=${`worlds of-${frames.length}`}>
        ${shown.map((one, place) => {
          // A world alone is judged by itself, where its number says so.
          const isGood = isAlone ? one.isCalm(at) : one === good || (this.#isMended && one.isCalm(at));
          const kind = isGood ? 'good' : isAlone && one.view.calm === null ? '' : 'wrong';
          return this.#world(one, (isReplaced || this.#isMended ? names.at(-1) : names[place]) ?? '', kind, { travel, scale }, words, units);
        })}
      </div>
      <div class="result">
        <p role="status" aria-live=${this.isPlaying ? 'off' : 'polite'}>${said}</p>
        ${this.#buttons(words, isAlone)}
      </div>
      <div class="card chart">
        ${eventChart(
          {
            frames: isReplaced ? [good] : frames,
            before: isReplaced ? first : this.#broken,
            span,
            at,
            done: view.worlds[view.compared[0]?.[0] ?? 0]?.turns ?? [],
            said: `${units.time(Math.round(at / 100) * 100)}. ${said}`,
            width: this.widths.chart,
            height: this.widths.chart < 640 ? 112 : 176,
          },
          (at) => this.#rest(at),
          words,
          units,
        )}
      </div>
    `;
  }

  #buttons(words: FlowText, isAlone: boolean): TemplateResult {
    const { stage } = words;
    const one = (icon: keyof typeof icons, name: string, press: () => void, kind = '') =>
      html`<button class=${kind} aria-label=${name} @click=${press}>${icons[icon]}<span>${name}</span></button>`;
    // The last thing that was done is taken back first.
    const isLast = this.mendedAt !== undefined && isMend(this.view, turnsOf(this.view).at(-1));
    return html`<div class="buttons">
      ${this.canUndo && !isLast ? one('undo', stage.undo, () => this.on.undo()) : nothing}
      ${this.isAlone ? nothing : this.isWhole ? one('event', stage.event, () => this.on.turn(false)) : one('whole', stage.whole, () => this.on.turn(true))}
      ${isAlone || (this.mendedAt !== undefined && !isLast) ? nothing : this.#mending(one, stage)}
      ${this.isPlaying ? one('pause', words.pausePlay, () => this.#press(), 'play') : one('play', isStill() ? stage.step : words.play, () => this.#press(), 'play')}
    </div>`;
  }

  #mending(one: (icon: keyof typeof icons, name: string, press: () => void) => TemplateResult, { mend, unmend }: FlowText['stage']): TemplateResult {
    if (this.mendedAt !== undefined) return one('undo', unmend, () => this.on.unmend());
    return this.isReplaced ? one('undo', unmend, () => (this.isReplaced = false)) : one('mend', mend, () => this.#mend());
  }

  #world(frames: Frames, name: string, kind: string, { travel, scale }: { travel: number; scale: Scale }, words: FlowText, units: Units): TemplateResult {
    const { at } = this;
    const [dead, delayed] = [frames.dead(at), frames.delayed(at)];
    const signs = (count: number, kind: string) =>
      count > 0 && count <= MOST_SIGNS ? html`<span class=${kind}>${Array.from({ length: count }, () => badLetter)}</span>` : nothing;
    const reading = new Set([...Array(frames.lanes).keys()].map((lane) => frames.lane(lane, at).worker));
    const idle = reading.has(null) ? 0 : frames.workers(at).filter((stand, worker) => stand === 'up' && !reading.has(worker)).length;
    const merged = frames.view.merged;
    const pressing: Pressing = {
      kill: (worker) => this.#do((at) => this.on.kill(worker, at)),
      turn: this.isAlone ? undefined : (isBroken) => this.#do((at) => this.on.serve(isBroken, at)),
    };
    return html`<section class=${`card world ${kind}`} aria-label=${name}>
      <header>
        <h3>${name}</h3>
        <p class="count">${words.stage.gauge(frames.gauge, frames.value(at), units)}</p>
      </header>
      ${lanesOf({ frames, time: at, travel, width: this.widths.lanes, scale }, pressing, words, units)}
      <footer>
        <b>DLQ ${units.count(dead)}</b> ${signs(dead, 'dead')} ${signs(delayed, 'later')}
        ${delayed > 0 ? html`<span>${words.stage.later(units.count(delayed))}</span>` : nothing}
        ${idle > 0 ? html`<span>${words.stage.idle(units.count(idle))}</span>` : nothing}
        ${merged > 0 ? html`<span>${words.stage.merged(units.count(merged))}</span>` : nothing}
        <span class=${`unit ${scale.unit > 1 ? 'many' : ''}`}>= ${units.count(scale.unit)}</span>
      </footer>
    </section>`;
  }
}
