// What a scene shows at first sight: the same letters in worlds that differ in one thing, played, and one sentence of what came of it.
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { Span, Track } from './flow-answers.ts';
import type { FlowView, InterventionView } from '../../core/types/flow.ts';
import { download } from '../../ui/download.ts';
import type { Announcement } from '../../ui/answer.ts';
import type { Controls, LabAction } from '../../ui/control-bar.ts';
import { dock } from '../../ui/dock.ts';
import { keepInView, layoutOf } from '../../ui/stop-layout.ts';
import type { Text } from '../../ui/text/en.ts';
import type { Language } from '../../ui/text/language.ts';
import { csvOf } from './csv.ts';
import { eventChart } from './event-chart.ts';
import { faultTime, lastFault } from './faults.ts';
import { worldNames } from './figures-panel.ts';
import { Frames } from './frames.ts';
import { badLetter, lanesOf, type Pressing, type Scale, scaleOf } from './lanes.ts';
import type { Lesson } from './lessons.ts';
import { exerciseResult, scenarioResult } from './stage-result.ts';
import { stageStyles } from './stage-styles.ts';
import { type FlowText, flowTexts } from './words.en.ts';
import { type Units, unitsOf } from './units.ts';

/** The stretch that is shown is played in so many milliseconds, at the first speed. */
const PLAYED = 10_000;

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

/** A variant with a script of its own ignores the user's actions. */
const takesActions = ({ compared, worlds }: FlowView, place = 0): boolean => JSON.stringify(worlds[compared[place]?.[0] ?? 0]?.turns) === JSON.stringify(worlds[0]?.turns);

const isMend = ({ mend }: FlowView, turn: InterventionView | undefined): boolean => turn?.deed === mend?.[0] && String(turn?.numbers) === String(mend?.[1]);

/** When what goes wrong in a scene was mended in its run; none where it was not. */
export const mendedAt = (view: FlowView): number | undefined => (view.mend ? turnsOf(view).findLast((turn) => isMend(view, turn))?.at : undefined);

/** How many actions to undo to get the run before its fix. */
export const actionsSinceFix = (view: FlowView): number => turnsOf(view).length - turnsOf(view).findLastIndex((turn) => isMend(view, turn));

/** The stage's part of a link. */
export interface StageView {
  /** Where playback is paused, or will pause; undefined where it pauses by itself. */
  at: number | undefined;
  rerun: boolean;
}

export interface StageCallbacks {
  /** Called after each update. */
  show(view: StageView): void;
  kill(worker: number, at: number): void;
  /** What the workers call breaks, or is there again. */
  serve(isBroken: boolean, at: number): void;
  undo: (() => void) | undefined;
  reset: (() => void) | undefined;
  share: (() => void) | undefined;
  /** The forward button once the scenario is finished. Undefined under a decision's Experiment, which has the only one. */
  onward: LabAction | undefined;
  /** What goes wrong is mended in the run. */
  mend(at: number): void;
  /** All of the run, or the part in which it happens. */
  turn(isWhole: boolean): void;
  /** The moment at which it stands still. */
  rest(at: number): void;
}

/** One system's card. */
interface Panel {
  frames: Frames;
  title: string;
  canInject: boolean;
  /** Only its title and count are shown. */
  isSummary?: boolean;
}

@customElement('dlq-lab-flow-stage')
export class FlowStageElement extends LitElement {
  static override styles = stageStyles;

  @property({ attribute: false }) language!: Language;
  @property({ attribute: false }) text!: Text;
  @property({ attribute: false }) lesson: Lesson | undefined;
  @property({ attribute: false }) view!: FlowView;
  /** Of each compared world what moved. */
  @property({ attribute: false }) tracks: Track[] = [];
  /** What is shown; another one is played from its beginning. */
  @property({ attribute: false }) span: Span = [0, 1];
  /** Where it stands first, where nothing plays by itself. */
  @property({ attribute: false }) moment = 0;
  @property({ attribute: false }) isWhole = false;
  /** An exercise: one system, which plays only after an action. */
  @property({ attribute: false }) isAlone = false;
  /** When it was mended in the run; none where it was not. */
  @property({ attribute: false }) mendedAt: number | undefined;
  /** The failing world before that fix. */
  @property({ attribute: false }) beforeFix: Track | undefined;
  /** What a link asks for; a new object is applied again. */
  @property({ attribute: false }) restored: StageView | undefined;
  @property({ attribute: false }) canUndo = false;
  @property({ attribute: false }) speed = 1;
  /** Shows Play and Step. */
  @property({ attribute: false }) hasPlayback = true;
  @property({ attribute: false }) on!: StageCallbacks;

  @state() private at = 0;
  @state() private isPlaying = false;
  /** The fix is shown as a second run, because no action during the run would apply it. */
  @state() private isRerun = false;
  @state() private widths = { lanes: 560, chart: 1200 };

  #frames: Frames[] = [];
  /** The curves of the chart. */
  #curves: Frames[] = [];
  /** The time of a fault whose run has not arrived yet. */
  #faultAt: number | undefined;
  /** What went wrong before it was mended in the run. */
  #broken: Frames | undefined;
  /** An exercise's run before any change. */
  #original: Frames | undefined;
  #turn = 0;
  #before = 0;
  /** Where playback will pause. */
  #target = 0;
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
    const button = this.renderRoot.querySelector<HTMLElement>('.control-bar button');
    if (button) button.focus();
    else layoutOf(this)?.focusPanel();
  }

  /** Hands over what the chart shows, as CSV. */
  save(): void {
    const [first] = this.#frames;
    if (!first) return;
    const { view } = this;
    const { csvColumns } = this.#words;
    const names = view.is_shipped ? csvColumns.worlds[view.scene] : view.compared.map(([place]) => worldNames(view, csvColumns)[place]);
    const lines = this.#frames.map(({ values }, place) => ({ label: names[place] ?? '', values }));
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
    if (changed.has('beforeFix')) this.#broken = this.beforeFix && new Frames(this.beforeFix);
    let action: InterventionView | undefined;
    if (changed.has('tracks')) {
      this.#frames = this.tracks.map((track) => new Frames(track));
      this.#curves = this.#showsDlq ? this.tracks.map((track) => new Frames(track, true)) : this.#frames;
      action = this.view.worlds[0]?.turns.findLast(({ at }) => this.isAlone || at === this.#faultAt);
      this.#faultAt = undefined;
    }
    if (this.isAlone) this.#original ??= this.#curves[0];
    if (changed.has('restored') && this.restored) this.#restore(this.restored);
    else if (action) this.#playFrom(action.at);
    else if (changed.has('span') || isMended) {
      const [from, until] = this.span;
      this.isRerun = false;
      // It goes on from where it was mended.
      this.at = (isMended && this.mendedAt) || from;
      if (this.isAlone) this.at = Math.max(from, Math.min(until, this.moment));
      else if (isStill() || !this.on.onward) this.#rest(this.#highlight);
      else this.#play();
    }
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (changed.has('tracks') || changed.has('isWhole') || (changed as PropertyValues).has('isRerun')) this.#measure();
    this.on.show({ at: this.#selectedTime, rerun: this.isRerun });
  }

  get #selectedTime(): StageView['at'] {
    const at = this.isPlaying ? this.#target : this.at;
    return at === this.#highlight ? undefined : Math.ceil(at);
  }

  get #isFixDue(): boolean {
    return Boolean(this.lesson?.fix) && !this.isRerun && this.mendedAt === undefined;
  }

  /** A scenario opens on its failure alone. Someone who explores it gets the comparison at once. */
  get #hidesHealthy(): boolean {
    return this.#isFixDue && this.view.is_shipped && !this.isWhole && !lastFault(this.view);
  }

  #restore({ at, rerun }: StageView): void {
    const [from, until] = this.span;
    this.isRerun = rerun;
    this.#rest(at === undefined ? this.#highlight : Math.max(from, Math.min(until, at)));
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

  /** When the two curves are furthest apart. Playback pauses there, because some incidents are over by the end. */
  get #highlight(): number {
    const [failing, healthy] = this.#broken ? [this.#broken, this.#frames[0]] : [this.#frames[0], this.#frames.at(-1)];
    const end = this.#end;
    if (!failing || !healthy || lastFault(this.view) || (this.mendedAt !== undefined && !this.#broken)) return end;
    const failureAt = this.#hidesHealthy && failing.mechanism?.failure_at;
    if (failureAt) return Math.max(this.span[0], Math.min(end, failureAt));
    const gap = (time: number) => Math.abs(failing.value(time) - healthy.value(time));
    const times = Array.from(healthy.values, (_, frame) => Math.min(end, healthy.time(frame)));
    const widest = times.reduce((best, time) => (gap(time) >= gap(best) ? time : best), end);
    return gap(end) >= gap(widest) * 0.95 ? end : widest;
  }

  #play(): void {
    const highlight = this.#highlight;
    const stop = this.at < highlight ? highlight : this.#end;
    this.#target = stop;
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
      this.at = Math.min(stop, this.at + pace * passed * this.speed);
      if (this.at < stop) this.#turn = requestAnimationFrame(turn);
      else this.#rest(stop);
    };
    this.#turn = requestAnimationFrame(turn);
  }

  #stop(): void {
    cancelAnimationFrame(this.#turn);
    this.isPlaying = false;
  }

  #rest(at: number): void {
    this.#stop();
    // A link has whole milliseconds, and must open the same frame.
    this.at = at === this.#highlight ? at : Math.ceil(at);
    this.on.rest(Math.round(at));
  }

  #press(): void {
    if (this.isPlaying) return this.#rest(this.at);
    if (this.at >= this.#end) this.at = this.span[0];
    this.#play();
  }

  #step(): void {
    const [from, until] = this.span;
    this.#rest(this.at >= this.#end ? from : Math.min(until, this.at + (until - from) / STEPS));
  }

  /** Injects a fault. Playback continues from there once the new run has arrived. */
  #inject(act: (at: number) => void): void {
    this.#stop();
    this.#faultAt = faultTime(this.at, this.span, this.#length, this.view);
    act(this.#faultAt);
  }

  /** Shows what follows from an action. */
  #playFrom(at: number): void {
    const [from, until] = this.span;
    this.at = at;
    if (!isStill()) this.#play();
    else this.#rest(this.isAlone ? until : Math.min(until, at + (until - from) / STEPS));
  }

  /** Mends it here and now, and plays on; what only another world mends is played in that one from the beginning. */
  #mend(): void {
    // An early press skips ahead to the failure, so that there is something to fix. Earlier actions are kept.
    const at = this.#frames[0]?.isCalm(this.at) ? this.#highlight : this.at;
    if (this.view.mend && takesActions(this.view)) return this.on.mend(Math.max(Math.round(at), turnsOf(this.view).at(-1)?.at ?? 0));
    const [from] = this.span;
    this.isRerun = true;
    if (isStill()) return this.#rest(this.#highlight);
    this.at = from;
    this.#play();
  }

  /** What each compared world is called. */
  #names(): string[] {
    const { view } = this;
    if (!this.lesson) return [this.#words.stage.yours];
    const told = this.lesson.worlds;
    const names = worldNames(view, this.#words);
    return view.compared.map(([place], at) => (view.is_shipped ? told[at] : names[place]) ?? '');
  }

  /** Panel titles, which distinguish a system that was fixed from the one that never failed. */
  #titles(): string[] {
    const { stage } = this.#words;
    const names = this.#names();
    const last = names.length - 1;
    if (this.isRerun) return names.map((name, place) => (place < last ? name : stage.rerun(name)));
    if (this.isAlone || !this.#isMended) return names;
    return names.map((name, place) => (place < last ? stage.fixedLate(this.#units.short(this.mendedAt ?? 0)) : stage.fromStart(name)));
  }

  /** The broken system stays beside the fixed one. */
  #panels(): Panel[] {
    const titles = this.#titles();
    const panels = this.#frames.map((frames, place) => ({ frames, title: titles[place] ?? '', canInject: !this.isAlone && takesActions(this.view, place) }));
    if (this.#hidesHealthy) return panels.slice(0, -1);
    if (!this.#broken || this.isAlone) return panels;
    const before = { frames: this.#broken, title: this.#words.stage.unfixed(this.#names()[0] ?? ''), canInject: false };
    return [before, ...panels.map((panel, place) => ({ ...panel, isSummary: place > 0 }))];
  }

  /** The curve that the current one is compared with. */
  #baseline(current: Frames): Frames | undefined {
    const original = this.#original;
    if (!original) return this.#broken;
    return original.values.some((value, frame) => value !== current.values[frame]) ? original : undefined;
  }

  #result(first: Frames, healthy: Frames): Announcement {
    const [words, units, titles, { at }] = [this.#words, this.#units, this.#titles(), this];
    if (this.isAlone) return exerciseResult(first, at, this.#showsDlq, words, units);
    const fault = lastFault(this.view);
    const before = this.isRerun ? first : this.#isMended && this.#broken;
    const fix = before && !(fault && at >= fault.at) ? { name: this.#names().at(-1) ?? '', before, after: this.isRerun ? healthy : first } : undefined;
    // A selected time is for reading the numbers, so it has those of every system.
    const shown = this.#hidesHealthy && this.#selectedTime === undefined ? this.#frames.slice(0, -1) : this.#frames;
    const systems = shown.map((frames, place) => ({ title: titles[place] ?? '', frames }));
    const result = scenarioResult({ at, systems, fix, hasInjectedCrash: fault?.deed === 'kill' }, words, units);
    if (!this.lesson?.conclusion || this.#isFixDue || this.isPlaying || fault || !this.view.is_shipped) return result;
    return { ...result, words: words.stage.concluded(result.words, this.lesson.conclusion) };
  }

  /** A redrive exercise is about emptying the DLQ, so its chart shows that. */
  get #showsDlq(): boolean {
    return this.isAlone && this.view.scene === 'redrive';
  }

  get #length(): number {
    return this.view.settings.find(({ code }) => code === 'length')?.value ?? this.span[1];
  }

  /** It was mended before the moment that is shown. */
  get #isMended(): boolean {
    return this.mendedAt !== undefined && this.at >= this.mendedAt;
  }

  protected override render(): TemplateResult {
    const { view, at, span, isRerun } = this;
    const [words, units] = [this.#words, this.#units];
    const frames = this.#frames;
    const [first] = frames;
    if (!first) return html``;
    const good = frames.at(-1) as Frames;
    const panels = this.#panels();
    const shown = panels.map((panel) => panel.frames);
    const hidesHealthy = this.#hidesHealthy;
    const travel = (span[1] - span[0]) * TRAVEL;
    const heap = (one: Frames) => [...Array(one.lanes).keys()].map((lane) => one.lane(lane, at).waits);
    const scale = scaleOf(Math.max(...shown.flatMap(heap)), Math.max(...shown.map((one) => one.rolling(travel))), this.widths.lanes);
    const titles = this.#titles();
    const legend = this.isAlone ? [words.stage.original, words.stage.changed] : this.#broken ? [words.stage.beforeFix, words.stage.afterFix] : isRerun ? this.#names() : titles;
    const result = this.#result(first, good);
    const isAlone = frames.length === 1;
    const before = this.#baseline(this.#curves[0] ?? first);
    const latest = this.isAlone || !this.on.onward ? undefined : panels.findLast(({ isSummary }) => !isSummary);
    return html`
      <div class=${`picture ${this.isAlone ? 'exercise' : ''}`}>
      <slot></slot>
      <div class="worlds">
        ${panels.map((panel) => {
          const one = panel.frames;
          // A world alone is judged by itself, where its number says so.
          const isGood = isAlone || one.capacity !== null ? one.isCalm(at) : one === good || (this.#isMended && one.isCalm(at));
          const kind = isGood && !one.isBroken(at) ? 'good' : isAlone && one.view.calm === null ? '' : 'wrong';
          return this.#world(panel, kind, panel === latest, { travel, scale }, words, units);
        })}
      </div>
      <div class="card chart" ${keepInView(this.isAlone && before !== undefined)}>
        <header>
          <p>
            <b>${this.#showsDlq ? words.stage.dlqDepth : [...new Set(frames.map(({ gauge }) => words.stage.axes[gauge]))].join(' / ')}</b>
            ${this.isAlone ? nothing : html`<span>${words.stage.range(units.short(span[0]), units.short(span[1]), units.short(this.#length))}</span>`}
            ${legend.slice(0, hidesHealthy ? -1 : undefined).map((name, place) => html`<span class=${`legend ${place === legend.length - 1 ? 'healthy' : place > 0 ? 'dashed' : ''}`}>${name}</span>`)}
            ${first.view.poison.length > 0 ? html`<span class="legend poison">${words.causes.poison}</span>` : nothing}
          </p>
          ${this.isAlone ? nothing : html`<button @click=${() => this.on.turn(!this.isWhole)}>${this.isWhole ? words.stage.event : words.stage.whole}</button>`}
        </header>
        ${eventChart(
          {
            frames: this.#curves,
            hidesHealthy,
            before,
            span,
            at,
            done: view.worlds[view.compared[0]?.[0] ?? 0]?.turns ?? [],
            said: `${units.time(Math.round(at / 100) * 100)}. ${result.words}`,
            width: this.widths.chart,
            height: first.capacity !== null && !this.isAlone ? 150 : first.capacity === null && (this.widths.chart < 640 || this.#broken) ? 92 : 120,
          },
          (at) => this.#rest(at),
          words,
          units,
        )}
      </div>
      </div>
      ${dock({ ...result, isSilent: this.isPlaying }, 0, this.#controls(), this.text)}
    `;
  }

  #controls(): Controls {
    const { undo, reset, share } = this.on;
    const canUndo = this.isRerun || this.canUndo || this.mendedAt !== undefined;
    return {
      forward: this.isAlone ? undefined : this.#forward(),
      play: isStill() || !this.hasPlayback ? undefined : { run: () => this.#press(), isPlaying: this.isPlaying },
      step: this.hasPlayback ? { run: () => this.#step() } : undefined,
      undo: undo && { run: () => (this.isRerun ? this.#restore({ at: undefined, rerun: false }) : undo()), isEnabled: canUndo },
      reset: reset && { run: reset },
      share: share && { run: share },
    };
  }

  /** The failure, the fix, its result, then onward. */
  #forward(): LabAction | undefined {
    if (!this.on.onward) return undefined;
    const { skip, skipToFailure } = this.#words.stage;
    if (this.isPlaying) return { name: 'skip', label: this.#isFixDue ? skipToFailure : skip, run: () => this.#rest(this.#highlight) };
    return this.#isFixDue ? { name: 'fix', label: this.lesson?.fix ?? '', run: () => this.#mend() } : this.on.onward;
  }

  #world(panel: Panel, kind: string, isLatest: boolean, layout: { travel: number; scale: Scale }, words: FlowText, units: Units): TemplateResult {
    const { frames, title, isSummary } = panel;
    const { at } = this;
    const picture = () =>
      frames.mechanism && this.lesson?.fix
        ? html`<dlq-lab-flow-mechanism .language=${this.language} .picture=${{ frames, failing: this.#frames[0], at, units }}></dlq-lab-flow-mechanism>`
        : this.#lanes(panel, layout, words, units);
    return html`<section class=${`card world ${kind} ${isSummary ? 'summary' : ''}`} aria-label=${title} ${keepInView(isLatest)}>
      <header>
        <h3>${title}</h3>
        <p class="count">${words.stage.gauge(frames.gauge, frames.value(at), units)}</p>
      </header>
      ${isSummary ? nothing : picture()}
    </section>`;
  }

  #lanes({ frames, canInject }: Panel, { travel, scale }: { travel: number; scale: Scale }, words: FlowText, units: Units): TemplateResult {
    const { at } = this;
    const [dead, delayed] = [frames.dead(at), frames.delayed(at)];
    const signs = (count: number, kind: string) =>
      count > 0 && count <= MOST_SIGNS ? html`<span class=${kind}>${Array.from({ length: count }, () => badLetter)}</span>` : nothing;
    const reading = new Set([...Array(frames.lanes).keys()].map((lane) => frames.lane(lane, at).worker));
    const idle = reading.has(null) ? 0 : frames.workers(at).filter((stand, worker) => stand === 'up' && !reading.has(worker)).length;
    const merged = frames.view.merged;
    const pressing: Pressing = {
      kill: canInject ? (worker) => this.#inject((at) => this.on.kill(worker, at)) : undefined,
      turn: canInject ? (isBroken) => this.#inject((at) => this.on.serve(isBroken, at)) : undefined,
    };
    return html`${lanesOf({ frames, time: at, travel, width: this.widths.lanes, scale, isDense: this.isAlone }, pressing, words, units)}
      <footer>
        <b>DLQ: ${units.count(dead)}</b> ${signs(dead, 'dead')} ${signs(delayed, 'later')}
        ${delayed > 0 ? html`<span>${words.stage.later(units.count(delayed))}</span>` : nothing}
        ${idle > 0 ? html`<span>${words.stage.idle(units.count(idle))}</span>` : nothing}
        ${merged > 0 ? html`<span>${words.stage.merged(units.count(merged))}</span>` : nothing}
        <span class=${`unit ${scale.unit > 1 ? 'many' : ''}`}>${words.stage.unit(scale.unit, units)}</span>
        <span class="arriving">${words.stage.arriving}</span>
      </footer>`;
  }
}
