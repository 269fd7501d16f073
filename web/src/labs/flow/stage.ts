// Plays a comparison or an exercise: the same messages in up to three systems, their chart, and the result.
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import type { FlowView, InterventionName, InterventionView } from '../../core/types/flow.ts';
import type { Announcement } from '../../ui/answer.ts';
import { isMotionReduced } from '../../ui/picture/player.ts';
import type { Controls, LabAction } from '../../ui/shell/control-bar.ts';
import { dock, dockOutlet } from '../../ui/shell/dock.ts';
import { keepInView, layoutOf } from '../../ui/shell/stop-layout.ts';
import type { Text } from '../../ui/text/en.ts';
import type { Language } from '../../ui/text/language.ts';
import { chartKey, eventChart } from './event-chart.ts';
import { faultControls, type Inject } from './fault-controls.ts';
import { faultTime, lastFault } from './faults.ts';
import { worldNames } from './figures-panel.ts';
import { actionsOf, takesActions } from './fix.ts';
import type { Span, Track } from './flow-answers.ts';
import { Frames } from './frames.ts';
import { lanesPicture } from './lanes/picture.ts';
import type { Lesson } from './lessons.ts';
import { Playhead } from './playhead.ts';
import { hasScenePicture, scenePicture } from './scenes/picture.ts';
import { exerciseResult, scenarioResult } from './stage-result.ts';
import { stageStyles } from './stage-styles.ts';
import { type Units, unitsOf } from './units.ts';
import { type FlowText, flowTexts } from './words.en.ts';

/** How long the time range plays at normal speed. */
const PLAY_MILLISECONDS = 10_000;

/** The recovery after a fix plays for at least this long. */
const RECOVERY_MILLISECONDS = 4_500;

/** After a fix, playback ends this share of the range early, while messages still arrive. */
const END_MARGIN = 1 / 17;

/** Presses of Step that cross the time range. */
const STEPS = 8;

/** The stage's part of a link. */
export interface StageView {
  /** Where playback is paused, or will pause; undefined where it pauses by itself. */
  at: number | undefined;
  rerun: boolean;
}

export interface StageCallbacks {
  /** Called after each update. */
  show(view: StageView): void;
  inject(fault: InterventionName, at: number, numbers: string[]): void;
  applyFix(at: number): void;
  showFullRun(isFullRun: boolean): void;
  /** Called when playback pauses. */
  select(at: number): void;
  reset(): void;
  undo?: () => void;
  share?: () => void;
  /** The forward button once the scenario is finished. An exercise has its own. */
  onward?: LabAction | undefined;
  /** Adds the way back to a stop. */
  withWayBack?: (controls: Controls) => Controls;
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
  /** One for each compared system. */
  @property({ attribute: false }) tracks: Track[] = [];
  /** The time range. A new array is played from its start. */
  @property({ attribute: false }) span: Span = [0, 1];
  /** Where an exercise opens. */
  @property({ attribute: false }) initialTime = 0;
  @property({ attribute: false }) autoplay = false;
  @property({ attribute: false }) isFullRun = false;
  /** An exercise: one system, which plays only after an action. */
  @property({ attribute: false }) isExercise = false;
  /** When the fix was applied, if it was. */
  @property({ attribute: false }) fixedAt: number | undefined;
  /** The failing world before that fix. */
  @property({ attribute: false }) beforeFix: Track | undefined;
  /** What a link asks for; a new object is applied again. */
  @property({ attribute: false }) restored: StageView | undefined;
  @property({ attribute: false }) canUndo = false;
  @property({ attribute: false }) speed = 1;
  /** Shows Play and Step. */
  @property({ attribute: false }) hasPlayback = true;
  @property({ attribute: false }) on!: StageCallbacks;

  /** The fix is shown as a second run, because no action during the run would apply it. */
  @state() private isRerun = false;
  @state() private chartWidth = 1200;

  readonly #playhead = new Playhead(this, (at) => this.on.select(at));
  #frames: Frames[] = [];
  /** The curves of the chart. */
  #curves: Frames[] = [];
  /** The time of a fault whose run has not arrived yet. */
  #faultAt: number | undefined;
  /** The failing system before its fix. */
  #broken: Frames | undefined;
  /** An exercise's run before any change. */
  #original: Frames | undefined;
  readonly #resized = new ResizeObserver(() => this.#measure());

  override connectedCallback(): void {
    super.connectedCallback();
    this.#resized.observe(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#resized.disconnect();
  }

  override focus(): void {
    const button = this.renderRoot.querySelector<HTMLElement>('.control-bar button');
    if (button) button.focus();
    else layoutOf(this)?.focusPanel();
  }

  get #words(): FlowText {
    return flowTexts[this.language];
  }

  get #units(): Units {
    return unitsOf(this.language, this.#words);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const isFixed = this.hasUpdated && changed.has('fixedAt') && this.fixedAt !== undefined;
    const reading = this.view.scene === 'lag-in-time' ? 'lag' : undefined;
    if (changed.has('beforeFix')) this.#broken = this.beforeFix && new Frames(this.beforeFix, reading);
    let action: InterventionView | undefined;
    if (changed.has('tracks')) {
      this.#frames = this.tracks.map((track) => new Frames(track, reading));
      this.#curves = this.#showsDlq ? this.tracks.map((track) => new Frames(track, 'dlq')) : this.#frames;
      action = this.view.worlds[0]?.turns.findLast(({ at }) => this.isExercise || at === this.#faultAt);
      this.#faultAt = undefined;
    }
    if (this.isExercise) this.#original ??= this.#curves[0];
    if (changed.has('restored') && this.restored) this.#restore(this.restored);
    else if (action) this.#playFrom(action.at);
    else if (changed.has('span') || isFixed) {
      const [from, until] = this.span;
      this.isRerun = false;
      if (this.isExercise) this.#playhead.seek(Math.max(from, Math.min(until, this.#original?.overloadAt ?? this.initialTime)));
      else if (isMotionReduced() || !this.autoplay) this.#pauseAt(this.#highlight);
      else this.#play((isFixed && this.fixedAt) || from);
    } else if (changed.has('speed') && this.#playhead.isPlaying) this.#play(this.#playhead.at);
  }

  protected override updated(changed: PropertyValues<this>): void {
    if (changed.has('tracks') || changed.has('isFullRun') || (changed as PropertyValues).has('isRerun')) this.#measure();
    this.on.show({ at: this.#selectedTime, rerun: this.isRerun });
  }

  get #selectedTime(): StageView['at'] {
    const at = this.#playhead.target;
    return at === this.#highlight ? undefined : Math.ceil(at);
  }

  get #isFixDue(): boolean {
    return Boolean(this.lesson?.fix) && !this.isRerun && this.fixedAt === undefined;
  }

  /** A scenario opens on its failure alone. Someone who explores it gets the comparison at once. */
  get #hidesHealthy(): boolean {
    return this.#isFixDue && this.view.is_shipped && !this.isFullRun && !lastFault(this.view);
  }

  #restore({ at, rerun }: StageView): void {
    const [from, until] = this.span;
    this.isRerun = rerun;
    this.#pauseAt(at === undefined ? this.#highlight : Math.max(from, Math.min(until, at)));
  }

  #measure(): void {
    this.chartWidth = this.renderRoot.querySelector('.event-chart')?.clientWidth ?? this.chartWidth;
  }

  get #end(): number {
    const [from, until] = this.span;
    return this.fixedAt === undefined ? until : until - (until - from) * END_MARGIN;
  }

  /** When the two curves are furthest apart. Playback pauses there, because some incidents are over by the end. */
  get #highlight(): number {
    const [failing, healthy] = this.#broken ? [this.#broken, this.#frames[0]] : [this.#frames[0], this.#frames.at(-1)];
    const end = this.#end;
    if (!failing || !healthy || lastFault(this.view) || (this.fixedAt !== undefined && !this.#broken)) return end;
    const failureAt = this.#hidesHealthy && failing.mechanism?.failure_at;
    if (failureAt) return Math.max(this.span[0], Math.min(end, failureAt));
    const gap = (time: number) => Math.abs(failing.value(time) - healthy.value(time));
    const times = Array.from(healthy.values, (_, frame) => Math.min(end, healthy.time(frame)));
    const widest = times.reduce((best, time) => (gap(time) >= gap(best) ? time : best), end);
    return gap(end) >= gap(widest) * 0.95 ? end : widest;
  }

  #play(start: number): void {
    const [from, until] = this.span;
    const highlight = this.#highlight;
    const fixedAt = this.fixedAt ?? until;
    const normal = (until - from) / PLAY_MILLISECONDS;
    const pace = (at: number) => this.speed * (at < fixedAt ? normal : Math.min(normal, (until - fixedAt) / RECOVERY_MILLISECONDS));
    this.#playhead.play(start, start < highlight ? highlight : this.#end, pace);
  }

  #pauseAt(at: number): void {
    // A link has whole milliseconds, and must open the same frame.
    this.#playhead.seek(at === this.#highlight ? at : Math.ceil(at));
  }

  #togglePlay(): void {
    const { at, isPlaying } = this.#playhead;
    if (isPlaying) this.#pauseAt(at);
    else this.#play(at >= this.#end ? this.span[0] : at);
  }

  #step(): void {
    const [from, until] = this.span;
    this.#pauseAt(this.#playhead.at >= this.#end ? from : Math.min(until, this.#playhead.at + (until - from) / STEPS));
  }

  /** Injects a fault. Playback continues from there once the new run has arrived. */
  readonly #inject: Inject = (fault, numbers) => {
    this.#playhead.seek(this.#playhead.at);
    this.#faultAt = faultTime(this.#playhead.at, this.span, this.#length, this.view);
    this.on.inject(fault, this.#faultAt, numbers);
  };

  /** Shows what follows from an action. */
  #playFrom(at: number): void {
    const [from, until] = this.span;
    if (!isMotionReduced()) this.#play(at);
    else this.#pauseAt(this.isExercise ? until : Math.min(until, at + (until - from) / STEPS));
  }

  /** Applies the fix at the selected time. A fix that is no action plays as a second run. */
  #applyFix(): void {
    // An early press skips ahead to the failure, so that there is something to fix. Earlier actions are kept.
    const at = this.#frames[0]?.isCalm(this.#playhead.at) ? this.#highlight : this.#playhead.at;
    if (this.view.mend && takesActions(this.view)) {
      this.on.applyFix(Math.max(Math.round(at), actionsOf(this.view).at(-1)?.at ?? 0));
      return;
    }
    this.isRerun = true;
    if (isMotionReduced()) this.#pauseAt(this.#highlight);
    else this.#play(this.span[0]);
  }

  /** What each compared world is called. */
  #names(): string[] {
    const { view } = this;
    if (!this.lesson) return [this.#words.stage.yours];
    const names = worldNames(view, this.#words);
    return view.compared.map(([index], at) => (view.is_shipped ? this.lesson?.worlds[at] : names[index]) ?? '');
  }

  /** Panel titles, which distinguish a system that was fixed from the one that never failed. */
  #titles(): string[] {
    const { stage } = this.#words;
    const names = this.#names();
    const last = names.length - 1;
    if (this.isRerun) return names.map((name, index) => (index < last ? name : stage.rerun(name)));
    if (this.isExercise || !this.#isFixed) return names;
    return names.map((name, index) => (index < last ? stage.fixedLate(this.#units.short(this.fixedAt ?? 0)) : stage.fromStart(name)));
  }

  /** The broken system stays beside the fixed one. */
  #panels(): Panel[] {
    const titles = this.#titles();
    const panels = this.#frames.map((frames, index) => ({
      frames,
      title: titles[index] ?? '',
      canInject: !this.isExercise && takesActions(this.view, index),
    }));
    if (this.#hidesHealthy) return panels.slice(0, -1);
    if (!this.#broken || this.isExercise) return panels;
    const title = this.#words.stage.unfixed(this.#names()[0] ?? '', this.#broken.isOver(this.#playhead.at));
    const before = { frames: this.#broken, title, canInject: false };
    return [before, ...panels.map((panel, index) => ({ ...panel, isSummary: index > 0 }))];
  }

  /** The curve that the current one is compared with. */
  #baseline(current: Frames): Frames | undefined {
    const original = this.#original;
    if (!original) return this.#broken;
    return original.hasSameValues(current) ? undefined : original;
  }

  #result(first: Frames, healthy: Frames): Announcement {
    const [words, units, titles, { at }] = [this.#words, this.#units, this.#titles(), this.#playhead];
    if (this.isExercise) return exerciseResult(first, at, this.#showsDlq, words, units);
    const fault = lastFault(this.view);
    const before = this.isRerun ? first : this.#isFixed && this.#broken;
    const fix =
      before && !(fault && at >= fault.at)
        ? { name: this.#names().at(-1) ?? '', before, after: this.isRerun ? healthy : first }
        : undefined;
    // A selected time is for reading the numbers, so it has those of every system.
    const shown = this.#hidesHealthy && this.#selectedTime === undefined ? this.#frames.slice(0, -1) : this.#frames;
    const systems = shown.map((frames, index) => ({ title: titles[index] ?? '', frames }));
    const result = scenarioResult({ at, systems, fix, hasInjectedCrash: fault?.deed === 'kill' }, words, units);
    if (!this.lesson?.conclusion || this.#isFixDue || this.#playhead.isPlaying || fault || !this.view.is_shipped) return result;
    return { ...result, words: words.stage.concluded(result.words, this.lesson.conclusion) };
  }

  /** A redrive exercise is about emptying the DLQ, so its chart shows that. */
  get #showsDlq(): boolean {
    return this.isExercise && this.view.scene === 'redrive';
  }

  get #length(): number {
    return this.view.settings.find(({ code }) => code === 'length')?.value ?? this.span[1];
  }

  /** The fix was applied before the selected time. */
  get #isFixed(): boolean {
    return this.fixedAt !== undefined && this.#playhead.at >= this.fixedAt;
  }

  protected override render(): unknown {
    const [first] = this.#frames;
    if (!first) return nothing;
    const { isPlaying, onTap } = this.#playhead;
    const panels = this.#panels();
    const result = this.#result(first, this.#frames.at(-1) as Frames);
    const before = this.#baseline(this.#curves[0] ?? first);
    // An exercise opens on its form.
    const followed = this.isExercise && !before && !isPlaying ? undefined : panels.findLast(({ isSummary }) => !isSummary);
    return html`<div class="picture ${this.isExercise ? 'exercise' : ''}">
        <slot></slot>${dockOutlet}
        <div class="worlds" @click=${onTap}>${panels.map((panel) => this.#card(panel, panel === followed))}</div>
        ${this.#chart(first, before, result)}
      </div>
      ${dock({ ...result, isSilent: isPlaying }, 0, this.#controls(), this.text)}
      ${isPlaying || this.#isFixDue ? nothing : html`<slot name="ending"></slot>`}`;
  }

  #legend(before: Frames | undefined): TemplateResult[] {
    const { original, changed, beforeFix, afterFix } = this.#words.stage;
    const systems = this.isRerun ? this.#names() : this.#titles();
    const names = this.isExercise ? [original, changed] : this.#broken ? [beforeFix, afterFix] : systems;
    const line = (index: number) => (index === names.length - 1 ? 'healthy' : index > 0 ? 'dashed' : '');
    return names
      .slice(0, this.#hidesHealthy || (this.isExercise && !before) ? -1 : undefined)
      .map((name, index) => html`<span class="legend ${line(index)}">${name}</span>`);
  }

  #chart(first: Frames, before: Frames | undefined, result: Announcement): TemplateResult {
    const { span, chartWidth: width, isExercise, isFullRun } = this;
    const [words, units, { at }] = [this.#words, this.#units, this.#playhead];
    const drawn = before ? [first, before] : this.#hidesHealthy ? this.#curves.slice(0, -1) : this.#curves;
    const peak = words.stage.peak(words.stage.bare(first.gauge, Math.max(0, ...drawn.map(({ most }) => most)), units));
    const height =
      first.capacity !== null && !this.hasAttribute('dense') ? 170 : first.capacity === null && (width < 640 || this.#broken) ? 92 : 120;
    const said = this.#playhead.isPlaying ? '' : `${units.time(Math.round(at / 100) * 100)}. ${result.words}`;
    const chart = {
      frames: this.#curves,
      hidesHealthy: this.#hidesHealthy,
      before,
      span,
      at,
      done: actionsOf(this.view),
      said,
      width,
      height,
    };
    return html`<div class="card chart">
      <header>
        <p>
          <b>${this.#showsDlq ? words.stage.dlqDepth : [...new Set(this.#frames.map(({ gauge }) => words.stage.axes[gauge]))].join(' / ')}</b>
          ${isExercise ? nothing : html`<span class="most">${peak}</span> <span>${words.stage.range(units.short(span[0]), units.short(span[1]), units.short(this.#length))}</span>`}
          ${this.#legend(before)} ${chartKey(this.#curves, words, units)}
          ${first.view.poison.length > 0 ? html`<span class="legend poison">${words.causes.poison}</span>` : nothing}
        </p>
        ${isExercise ? nothing : html`<button @click=${() => this.on.showFullRun(!isFullRun)}>${isFullRun ? words.stage.event : words.stage.whole}</button>`}
      </header>
      ${eventChart(chart, (time) => this.#pauseAt(time), words, units)}
    </div>`;
  }

  #controls(): Controls {
    const { undo, reset, share, withWayBack } = this.on;
    const canUndo = this.isRerun || this.canUndo || this.fixedAt !== undefined;
    const controls = {
      forward: this.#forward(),
      play: isMotionReduced() || !this.hasPlayback ? undefined : { run: () => this.#togglePlay(), isPlaying: this.#playhead.isPlaying },
      step: this.hasPlayback ? { run: () => this.#step() } : undefined,
      undo: undo && { run: () => (this.isRerun ? this.#restore({ at: undefined, rerun: false }) : undo()), isEnabled: canUndo },
      reset: { run: reset },
      share: share && { run: share },
    };
    return withWayBack?.(controls) ?? controls;
  }

  /** The failure, the fix, its result, then onward. */
  #forward(): LabAction | undefined {
    if (!this.on.onward) return undefined;
    const { skip, skipToFailure } = this.#words.stage;
    if (this.#playhead.isPlaying)
      return { name: 'skip', label: this.#isFixDue ? skipToFailure : skip, run: () => this.#pauseAt(this.#highlight) };
    return this.#isFixDue ? { name: 'fix', label: this.lesson?.fix ?? '', run: () => this.#applyFix() } : this.on.onward;
  }

  /** Where there is no difference to compare, a system is judged by its own metric, if that has a healthy level. */
  #tone(frames: Frames): string {
    const { at } = this.#playhead;
    const [first = frames, healthy = frames] = [this.#frames[0], this.#frames.at(-1)];
    const isAlike = first.hasSameValues(healthy);
    const isCalm = frames.isCalm(at);
    if (isAlike && frames.view.calm === null) return '';
    if (frames.isBroken(at)) return 'wrong';
    if (isAlike || frames.capacity !== null) return isCalm ? 'good' : 'wrong';
    if (frames !== healthy) return this.#isFixed && isCalm ? 'good' : 'wrong';
    // Only with the scenario's own settings is the fix known to be enough.
    return isCalm || this.view.is_shipped || frames.view.calm === null ? 'good' : '';
  }

  #card(panel: Panel, isFollowed: boolean): TemplateResult {
    const { frames, title, isSummary } = panel;
    const [{ stage }, { at }] = [this.#words, this.#playhead];
    const lag = frames.lag(at);
    return html`<section class="card world ${this.#tone(frames)} ${isSummary ? 'summary' : ''}" aria-label=${title} ${keepInView(isFollowed)}>
      <header>
        <h3>${title}</h3>
        <p class="count" aria-hidden=${this.#playhead.isPlaying || nothing}>${lag === undefined ? stage.gauge(frames.gauge, frames.value(at), this.#units) : stage.behind(lag, this.#units)}</p>
      </header>
      ${isSummary ? nothing : this.#picture(panel)}
    </section>`;
  }

  #picture({ frames, canInject }: Panel): TemplateResult {
    const [{ language }, { at, isPlaying }, { snapshots }] = [this, this.#playhead, frames];
    const quiet = (picture: unknown) => html`<div aria-hidden=${isPlaying || nothing}>${picture}</div>`;
    if (frames.mechanism && this.lesson?.fix) {
      const picture = { frames, failing: this.#frames[0], at, units: this.#units };
      return quiet(html`<dlq-lab-flow-mechanism .language=${language} .picture=${picture}></dlq-lab-flow-mechanism>`);
    }
    const { scene } = this.view;
    const frame = { position: frames.frame(at), language };
    const look = { isAboutPoison: scene === 'poison', isAboutOrder: scene === 'hot-key' };
    const picture = hasScenePicture(scene)
      ? scenePicture({ ...frame, scene, recording: frames, hasChart: false })
      : lanesPicture({ ...frame, snapshots, look });
    return html`${snapshots.length > 0 ? quiet(picture) : nothing}
      ${canInject ? faultControls(frames, at, this.#inject, this.#words) : nothing}`;
  }
}
