// The lab of periodic jobs: two decisions and four guided failures; below, the whole day beside those in which one thing is otherwise.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { CoreClient } from '../../ui/core-client.ts';
import { PeriodicEngine } from './periodic-client.ts';
import { type Parameter, type ParameterView, type PeriodicView, type Scene, scenes } from '../../core/types/periodic.ts';
import { isRefused } from '../../core/refused.ts';
import { tell } from '../../ui/lab.ts';
import type { Announcement } from '../../ui/answer.ts';
import type { LabAction } from '../../ui/control-bar.ts';
import { DecisionStep } from '../../ui/decision/step.ts';
import type { Choice } from '../../ui/decision/table.ts';
import { dock } from '../../ui/dock.ts';
import { experiment } from '../../ui/experiment.ts';
import { labHeading } from '../../ui/heading.ts';
import { LabShell } from '../../ui/lab-shell.ts';
import { describeOmissions } from '../../ui/omitted/omitted.ts';
import type { Menu } from '../../ui/picker.ts';
import { takeaway } from '../../ui/takeaway.ts';
import { plainDigits } from '../../ui/typed-number.ts';
import { type PeriodicText, periodicTexts } from './words.en.ts';
import { billingPicture, decisionWords, invoicesOf } from './billing-picture.ts';
import { decisionOf, decisions, frozenLeader, replicas as firstDecision } from './decisions.ts';
import { type FaultRefusal, faultsPanel, faultText, firstFault, type NextFault } from './faults-panel.ts';
import { fencingReplays } from './fencing-replays.ts';
import { FRAMES } from './playback.ts';
import type { CrashPoint } from '../../ui/decision/crash-points.ts';
import { figuresPanel, figuresWords } from './figures.ts';
import { type DayEvent, eventsOf, isOneJob, sentence, troubles } from './day-events.ts';
import { isGuided, lessonStep, lessons, valueOf } from './lessons.ts';
import { loadCharts } from './load-chart.ts';
import { type Looking, picturePanel } from './picture-panel.ts';
import { type Draft, needsPanel, settingsPanel } from './settings-panel.ts';
import { isWithin, lettersOf, type Sight, sightAt, sightFrom, sightOf } from './sight.ts';
import { sources } from './sources.ts';
import { stage, switches } from './stage.ts';
import { styles } from './styles.ts';
import { clock, DAY, type Units, unitsOf } from './units.ts';
import { wordsPanel } from './words-panel.ts';

/** How much of the day tells a scene best, in seconds. */
const telling: Record<Scene, number> = { 'every-replica': 1800, 'lead-lost': 600, 'cut-off': 3600, retried: 600, overrun: 3600, 'on-the-hour': 600 };

/** Sentences that one moment is told in. */
const MOST_SENTENCES = 3;

@customElement('dlq-lab-periodic')
export class PeriodicLabElement extends LabShell {
  static override styles = styles;

  @state() private view: PeriodicView | undefined;
  @state() private parameters: ParameterView[] = [];
  /** The part of the day that somebody chose to look at; none: where the first trouble is. */
  @state() private chosen: Sight | undefined;
  /** The moment that is marked, in seconds from midnight. */
  @state() private at: number | undefined;
  @state() private said = 0;
  @state() private next: NextFault = firstFault;
  @state() private refusal: FaultRefusal | undefined;
  @state() private drafts: ReadonlyMap<Parameter | 'seed', Draft> = new Map();
  /** The whole day is looked at, below the first view. */
  @state() private isWhole = false;

  /** Each scenario that was visited, before any change or fix. */
  readonly #presets = new Map<Scene, PeriodicView>();
  /** The links that Undo returns to, oldest first. */
  #history: string[] = [];

  readonly #core = new CoreClient<PeriodicEngine>((error) => {
    this.view = undefined;
    tell.crashed(this, { error, link: this.#link, kept: undefined });
  });
  #link = '';
  /** The link without the part of the day that is shown. */
  #run = '';
  readonly #decision = new DecisionStep(this, decisions, (link, choice) => this.#play(link, choice));
  /** The scenario's name, while its decision is at step 1. */
  #name: string | undefined;
  /** The runs of the fencing replays, by link. */
  readonly #replays = new Map<string, PeriodicView>();
  #events: DayEvent[] = [];
  #troubles: number[] = [];
  /** Whether what happens is told to those around. */
  #isBegun = false;

  get #words(): PeriodicText {
    return periodicTexts[this.language];
  }

  get #units(): Units {
    return unitsOf(this.language, this.#words);
  }

  /** What is shown large. */
  get #sight(): Sight {
    const first = sightAt(DAY / 2, telling[this.view?.scene ?? scenes[0]]);
    return this.chosen ?? sightAt((this.#troubles[0] ?? first.from) - first.span / 5, first.span);
  }

  protected async boot(): Promise<void> {
    this.#core.engine = await PeriodicEngine.load();
    this.#core.ask((engine) => (this.parameters = engine.catalogue()[1]));
    this.#decision.restart(firstDecision);
    this.#isBegun = true;
    if (this.start.link) this.#open(this.start.link);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('start') && this.start.link) this.#open(this.start.link);
  }

  /** The switches move out of Experiment when a change leaves the decision. The focus moves with them. */
  protected override update(changed: PropertyValues): void {
    const controls = () => [...this.renderRoot.querySelectorAll<HTMLElement>('.switches button')];
    const focused = controls().findIndex((control) => control === this.shadowRoot?.activeElement);
    super.update(changed);
    controls()[focused]?.focus({ preventScroll: true });
  }

  get #choice(): Choice | undefined {
    return this.#decision.at(this.#name ?? this.#run);
  }

  /** Step 1 is the failure's run, paused at its first frame. */
  #play(link: string, { decision, phase }: Choice): void {
    if (phase === 'start') return this.#open(decision.failure, link);
    this.#open(link);
    this.#decision.player.play(FRAMES);
  }

  #points({ decision, option }: Choice): CrashPoint[] | undefined {
    if (decision !== frozenLeader || option !== decision.right) return undefined;
    return fencingReplays((link) => {
      if (!this.#replays.has(link)) this.#core.ask((engine) => this.#replays.set(link, engine.preset(link)));
      const view = this.#replays.get(link);
      return view && invoicesOf(view, this.#units);
    }, this.#words);
  }

  #pictureControls(choice: Choice): unknown {
    const { decision, phase } = choice;
    const id = decision === frozenLeader ? 'freeze' : 'start';
    if (phase === 'start') return this.#decision.causeControl({ id, label: this.#words.billing[id], isCrash: false }, { decision, option: undefined });
    const points = this.#points(choice);
    const buttons = points ? this.#decision.crashPoints(choice, points) : nothing;
    return buttons === nothing ? nothing : html`<p class="replays-hint">${this.#words.replays.hint}</p>${buttons}`;
  }

  /** Takes the day from the core, marks a moment, and tells those around. */
  #look(at: number | undefined, name?: string): void {
    this.#name = name;
    this.#decision.player.show(name ? [] : FRAMES);
    this.#core.ask((engine) => (this.view = engine.view()));
    const [own] = this.view?.worlds ?? [];
    if (!own) return;
    this.#events = eventsOf(own);
    this.#troubles = troubles(this.#events);
    this.#mark(at);
    if (!this.#isBegun || !this.view) return;
    const { scene, worlds } = this.view;
    const summary = { scenario: scene, duplicated: own.day.counts.effects_again, missed: own.day.counts.missed };
    tell.step(this, { answer: worlds.map(({ digest }) => digest), link: this.#link, summary });
  }

  protected override omitted(): string {
    return describeOmissions({ refused: this.drafts.size > 0 || this.refusal !== undefined }, this.language);
  }

  /** At another day: where a link looked, else at its first trouble. */
  #arrive(looked?: { sight: Sight; at: number | undefined }, name?: string): void {
    this.chosen = looked?.sight;
    this.drafts = new Map();
    this.next = firstFault;
    this.refusal = undefined;
    this.#look(undefined, name);
    this.#mark(looked ? looked.at : this.#troubles[0]);
  }

  #mark(at: number | undefined): void {
    this.at = at;
    this.said += 1;
    this.next = { ...this.next, when: undefined };
    this.#relink();
  }

  #relink(): void {
    const link = this.#core.ask((engine) => engine.link(this.chosen ? lettersOf(this.chosen, this.at) : ''));
    this.#link = typeof link === 'string' ? link : '';
    const run = this.chosen ? this.#core.ask((engine) => engine.link('')) : link;
    this.#run = typeof run === 'string' ? run : '';
    const name = this.#name === firstDecision.start && this.start.link !== this.#name ? '' : this.#name;
    this.setLink(name === undefined || this.chosen ? this.#link || null : name);
  }

  /** Opens a link; one that says nothing is told, and the day stays as it is. */
  #open(link: string, name?: string): void {
    if (scenes.some((scene) => scene === link)) return this.#begin(link);
    const opened = this.#core.ask((engine) => engine.open(link));
    if (isRefused(opened)) this.rejectLink(link, opened);
    else if (opened !== undefined) {
      this.#history = [];
      this.#arrive(sightFrom(opened), name);
      this.#loadPreset();
      if (!this.#choice || this.chosen) this.isWhole = true;
    }
  }

  /** A link can differ from its scenario, whose explanations then no longer apply. */
  #loadPreset(): void {
    const scene = this.view?.scene;
    if (scene && !this.#presets.has(scene)) this.#core.ask((engine) => this.#presets.set(scene, engine.preset(decisionOf[scene]?.failure ?? scene)));
  }

  #begin(scene: string): void {
    const decision = decisionOf[scene as Scene];
    if (decision) return this.#decision.restart(decision);
    if (this.#core.ask((engine) => engine.begin(scene)) !== true) return;
    this.#history = this.isUntouched ? [] : [...this.#history, this.#link];
    this.#arrive();
    if (this.view) this.#presets.set(this.view.scene, this.view);
  }

  /** Saves the state on screen for Undo. Call it before showing a change. */
  #remember(): void {
    if (this.#link) this.#history.push(this.#link);
  }

  readonly #undo = (): void => {
    const link = this.#history.pop();
    const opened = link && this.#core.ask((engine) => engine.open(link));
    if (typeof opened === 'string') this.#arrive(sightFrom(opened));
  };

  /** Stops a replica at a time; one that is dead then comes back. */
  #stop(replica: number, at: number): void {
    const sight = this.#sight;
    const turns = this.view?.worlds[0]?.turns ?? [];
    const last = turns.findLast((turn) => turn.replica === replica && turn.at <= at && (turn.fault === 'die' || turn.fault === 'return'));
    this.next = { ...firstFault, fault: last?.fault === 'die' ? 'return' : 'die', replica, when: clock(at, true) };
    this.#take();
    // What was pressed stays where it is.
    this.chosen = sight;
    this.#mark(at);
  }

  readonly #looking: Looking = {
    move: (from, isDone) => {
      this.chosen = { ...this.#sight, from };
      if (!isDone) return;
      // What is no longer seen is no longer told.
      if (this.at === undefined || isWithin(this.at, this.chosen)) this.#relink();
      else this.#mark(undefined);
    },
    zoom: (span) => {
      this.chosen = sightOf(this.#marked, sightAt(this.#sight.from, span));
      this.#relink();
    },
    look: (at) => {
      this.chosen = sightOf(at, this.#sight);
      this.#mark(at);
    },
    choose: (at) => {
      this.chosen = this.#sight;
      this.#mark(at);
    },
  };

  #set(code: Parameter | 'seed', text: string): void {
    const told = this.#core.ask((engine) => (code === 'seed' ? engine.setSeed(plainDigits(text)) : engine.set(code, plainDigits(text))));
    const drafts = new Map(this.drafts);
    if (told) drafts.set(code, { text, fault: isRefused(told) ? 'not_a_value' : told.what });
    else drafts.delete(code);
    this.drafts = drafts;
    if (told) return;
    this.#remember();
    this.refusal = undefined;
    this.chosen = this.#sight;
    this.#look(undefined);
  }

  /** Where the next fault comes, unless a time was typed. */
  get #marked(): number {
    const sight = this.#sight;
    return isWithin(this.at, sight) ? this.at : sight.from + sight.span / 2;
  }

  #take(): void {
    const text = faultText(this.next, this.#marked);
    const told = this.#core.ask((engine) => engine.take(text));
    this.refusal = isRefused(told) ? (told.code === 'history_full' ? 'history_full' : 'not_a_turn') : (told ?? undefined);
    if (this.refusal) return;
    this.#remember();
    this.#look(undefined);
    // What was taken stands last.
    const at = this.view?.worlds[0]?.turns.at(-1)?.at;
    if (at !== undefined) this.#looking.look(at);
  }

  #go(where: 'back' | 'forward'): void {
    this.refusal = undefined;
    this.chosen = this.#sight;
    if (this.#core.ask((engine) => engine[where]()) !== true) return;
    this.#remember();
    this.#look(undefined);
  }

  protected content(): TemplateResult | undefined {
    const { view, text } = this;
    const [words, units] = [this.#words, this.#units];
    if (!view) return undefined;
    const replicas = valueOf(view, 'replicas');
    const sight = this.#sight;
    const handling = {
      mark: (at: number) => this.#looking.choose(at),
      stop: (replica: number, at: number) => this.#stop(replica, at),
      set: (code: Parameter, value: number) => this.#set(code, String(value)),
    };
    const [own] = view.worlds;
    const says = own ? words.picture(words.here, words.stretch(clock(sight.from), clock(sight.from + sight.span)), figuresWords(own, words, units)) : words.stage;
    const choice = this.#choice;
    const lanes = () => stage({ view, replicas, sight, marked: this.#marked, says }, handling, words, units);
    const unfixed = choice?.option ? this.#presets.get(view.scene) : undefined;
    const { player } = this.#decision;
    const crash = this.isWhole && !this.compact && !player.isPlaying ? handling.stop : undefined;
    const main = html`<div class="lab">
      ${choice && !(this.chosen && choice.phase !== 'start') ? billingPicture({ choice, view, unfixed, player, crash, controls: this.#pictureControls(choice) }, words, units, text) : (this.#load(view, words) ?? lanes())} ${this.#dock(view, words, units)}
    </div>`;
    if (this.compact) return main;
    const { name, setup } = words.scenes[view.scene];
    const title = choice ? name : view.scene === 'on-the-hour' ? words.load.heading : words.title;
    const rest = this.isWhole ? html`${choice ? switches(view, handling.set, words) : nothing} ${this.#rest(view, replicas, sight, words, units)}` : nothing;
    return html`${labHeading(title, choice ? '' : setup, this.picker())} ${main}
      ${!choice || this.#decision.isAnswered(choice) ? takeaway(words.takeaway, text, sources) : nothing}
      ${experiment(rest, text, { isOpen: this.isWhole, onToggle: (isOpen) => (this.isWhole = isOpen) })}`;
  }

  #dock(view: PeriodicView, words: PeriodicText, units: Units): unknown {
    const { share } = this;
    const choice = this.#choice;
    if (choice) {
      const onward = this.onward(() => this.#decision.restart(firstDecision));
      return this.#decision.dock({ choice, words: decisionWords(choice, words), facts: invoicesOf(view, units), points: this.#points(choice), onward, share });
    }
    const controls = {
      forward: this.#forward(view, words),
      undo: { run: this.#undo, isEnabled: this.#history.length > 0 },
      reset: { run: () => this.reopenStart(view.scene) || this.#begin(view.scene) },
      share: { run: share },
    };
    return dock(this.#came(view, words, units), this.said, controls, this.text);
  }

  /** The step of the scenario's lesson; undefined after other changes. */
  get #lessonStep(): number | undefined {
    const preset = this.view && this.#presets.get(this.view.scene);
    return this.view && preset && lessonStep(this.view, preset);
  }

  /** What came of the day that the first view shows. */
  #came(view: PeriodicView, words: PeriodicText, units: Units): Announcement {
    const [own] = view.worlds;
    const at = this.#lessonStep;
    const [draft] = this.drafts.values();
    if (draft) return { code: '', words: `${words.problems[draft.fault]} ${words.stays}`, tone: 'held' };
    if (this.refusal) return { code: '', words: `${words.refusals[this.refusal]} ${words.stays}`, tone: 'held' };
    if (!own) return { code: '', words: '', tone: '' };
    const { counts } = own.day;
    const isCalm = counts.effects_again + counts.missed + counts.without_effect === 0;
    const { scene } = view;
    if (at === undefined || !isGuided(scene)) {
      const last = own.turns.at(-1);
      const stopped = last ? `${clock(last.at)} ${words.turn[last.fault]((last.replica ?? 0) + 1, units.time(last.seconds ?? 0))} ` : '';
      return { code: '', words: `${stopped}${isCalm && counts.doubled === 0 ? words.quiet : words.cameTo(figuresWords(own, words, units))}`, tone: isCalm ? 'good' : 'held' };
    }
    const figures = { again: units.count(counts.effects_again), missed: units.count(counts.missed), latest: units.time(counts.latest), most: units.count(counts.most_at_once), split: units.time(counts.two_leaders) };
    // Every overrun policy has a trade-off, so none is shown as the fix.
    return { code: '', words: words.lessons[scene].seen[at]?.(figures) ?? '', tone: at === 0 ? 'held' : scene === 'overrun' ? '' : 'good' };
  }

  /** Applies the scenario's next fix. After other changes, it returns to the scenario's failure. */
  #forward({ scene }: PeriodicView, words: PeriodicText): LabAction {
    const at = this.#lessonStep;
    const restart = () => this.#begin(scene);
    const decision = decisionOf[scene];
    if (decision) return this.#decision.backTo(decision);
    if (at === undefined || !isGuided(scene)) return { name: 'next', label: words.backToScene, run: restart };
    const change = lessons[scene][at];
    if (!change) return this.onward(restart);
    return { name: 'next', label: words.lessons[scene].presses[at] ?? '', run: () => this.#set(change[0], String(change[1])) };
  }

  /** The picture of the thundering herd; undefined in other scenarios, and after the learner's own changes. */
  #load(view: PeriodicView, words: PeriodicText): TemplateResult | undefined {
    const at = this.#lessonStep;
    if (view.scene !== 'on-the-hour' || at === undefined) return undefined;
    const views = at === 0 ? [view] : [this.#presets.get(view.scene), view];
    return loadCharts(views.flatMap((shown) => shown?.worlds[0]?.day ?? []), words.load);
  }

  /** The whole day beside its twins, all that can go wrong, and every setting. */
  #rest(view: PeriodicView, replicas: number, sight: Sight, words: PeriodicText, units: Units): TemplateResult {
    const names = view.worlds.map(({ name }) => (name === null ? words.here : words.twins[name]));
    const badges = names.map((_, place) => String.fromCharCode('A'.charCodeAt(0) + place));
    const setting = { view, parameters: this.parameters, drafts: this.drafts, set: (code: Parameter | 'seed', typed: string) => this.#set(code, typed) };
    return html`${picturePanel(
        view,
        { replicas, sight, at: this.at, badges, names, told: this.#told(view, words, units), said: this.said, troubles: this.#troubles },
        this.#looking,
        words,
        units,
      )}
      ${needsPanel(setting, words, units)}
      <div class="sides">
        ${faultsPanel(
          view,
          { next: this.next, marked: this.#marked, replicas, refusal: this.refusal },
          { change: (next) => (this.next = next), take: () => this.#take(), go: (where) => this.#go(where) },
          words,
          units,
        )}
        ${figuresPanel(view, badges, names, words, units)}
      </div>
      ${wordsPanel(view, { badges, names, sight }, words, units)}
      ${settingsPanel(setting, words, units)}`;
  }

  protected override menu(): Menu {
    const entries = scenes.map((id) => ({ id, title: this.#words.scenes[id].name }));
    return { kind: 'scenario', entries, current: this.view?.scene, open: (id) => this.#begin(id) };
  }

  /** What happens at the moment that is marked; else what the day came to. */
  #told(view: PeriodicView, words: PeriodicText, units: Units): Announcement {
    const { at } = this;
    const here = this.#events.filter((it) => it.at === at);
    if (here.length > 0 && at !== undefined) {
      // What is worth a look comes first.
      const sorted = [...here.filter(({ isTrouble }) => isTrouble), ...here.filter(({ isTrouble }) => !isTrouble)];
      const said = sorted.slice(0, MOST_SENTENCES).map((it) => sentence(it, isOneJob(view), words, units));
      const more = here.length - said.length;
      return { code: clock(at), words: [...said, ...(more > 0 ? [words.andMore(units.count(more))] : [])].join(' '), tone: here.some(({ isTrouble }) => isTrouble) ? 'held' : '' };
    }
    const [own] = view.worlds;
    const figures = own ? figuresWords(own, words, units) : '';
    return { code: '', words: `${this.#troubles.length === 0 ? words.quiet : ''} ${words.cameTo(figures)}`.trim(), tone: '' };
  }
}
