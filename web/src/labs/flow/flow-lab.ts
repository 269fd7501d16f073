// The flow lab: a scene asks for its fix, or is played beside its twins. Its settings and metrics are under Experiment.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { type Flows, interventionText, startFlows } from './flow-client.ts';
import type { InterventionRefusal, Run, Span, Track } from './flow-answers.ts';
import type { Alarms, FlowView, InterventionName, Parameter, ParameterView, PictureView, Scene, SettingFaultView, Year } from '../../core/types/flow.ts';
import { scenes } from '../../core/types/flow.ts';
import type { Growth, SceneAction } from './flow-answers.ts';
import { NotLoaded } from '../../core/remote.ts';
import { isRefused, type Refused } from '../../core/refused.ts';
import type { LabAction } from '../../ui/control-bar.ts';
import { type Choice, isRight, linkOf } from '../../ui/decision/table.ts';
import { dock } from '../../ui/dock.ts';
import { experiment } from '../../ui/experiment.ts';
import { labHeading } from '../../ui/heading.ts';
import { tell } from '../../ui/lab.ts';
import { brokenLink, LabShell } from '../../ui/lab-shell.ts';
import { readView, ViewLink, withView } from '../../ui/link-view.ts';
import { describeOmissions } from '../../ui/omitted/omitted.ts';
import type { Menu } from '../../ui/picker.ts';
import { layoutOf } from '../../ui/stop-layout.ts';
import { plainDigits } from '../../ui/typed-number.ts';
import { type FlowText, flowTexts } from './words.en.ts';
import { alertPanel, firstThresholds, thresholdText, type Thresholds, type Watched } from './alert-panel.ts';
import { type Chart, chartsPanel, tellingMoment } from './charts-panel.ts';
import type { FlowDecisions } from './decision/flow-decisions.ts';
import { about } from './figures.ts';
import { figuresPanel, withLessonNames } from './figures-panel.ts';
import type { Lessons } from './lessons.ts';
import { beforeSpan, fitsRun, type FlowLinkView, shownSpan, viewFields } from './link-view.ts';
import { fromPercent } from './percent.ts';
import { picturePanel } from './picture-panel.ts';
import { growthOf, planPanel } from './plan-panel.ts';
import { scenarioPanel } from './scenario-panel.ts';
import { runningControls, scenePanel } from './scene-panel.ts';
import { type Draft, settingsPanel } from './settings-panel.ts';
import { spanAfter } from './faults.ts';
import { actionsSinceFix, type FlowStageElement, mendedAt, type StageCallbacks, type StageView } from './stage.ts';
import { styles } from './styles.ts';
import { actionOf, formOf, interventionsPanel, type NextIntervention } from './interventions-panel.ts';
import { type Units, unitsOf } from './units.ts';

/** Messages of all worlds together from which on a run waits to be asked for. */
const LARGE = 3_000_000;

/** Messages of a world from which on its moments are not drawn: each is a run of its own. */
const TOO_MANY_TO_DRAW = 500_000;

/** Messages from which on a run takes so long that it can be held and stopped. */
const SLOW = 600_000;

/** What the page opens with. */
const FIRST: Scene = 'poison';

/** What may be changed and done, where not everything may; the worlds beside the scene's own are then not shown. */
export interface Limits {
  settings: ReadonlyMap<Parameter, number>;
  deeds: ReadonlyMap<InterventionName, number>;
  /** When the exercise's one action runs, and the time that is shown first. */
  from: number;
}

@customElement('dlq-lab-flow')
export class FlowLabElement extends LabShell {
  static override styles = styles;

  @property({ attribute: false }) limits: Limits | undefined;
  /** The worker of who is around the lab and keeps it; else it has its own. */
  @property({ attribute: false }) flows: Flows | undefined;
  /** Inside a compact exercise, which must fit one screen. */
  @property({ type: Boolean }) dense = false;

  @state() private view: FlowView | undefined;
  /** The decision's run that was last asked for. It is set at the press, before the worker answers. */
  @state() private choice: Choice | undefined;
  /** The decision's run on screen, which stays until the next run is ready. */
  @state() private shownChoice: Choice | undefined;
  @state() private parameters: ParameterView[] = [];
  @state() private runs: Run[] = [];
  /** The runs were not stopped before their end. */
  @state() private isWhole = true;
  @state() private percent: number | undefined;
  @state() private isHeld = false;
  @state() private at = 0;
  @state() private pictures: (PictureView | undefined)[] = [];
  @state() private chart: Chart = 'depth';
  @state() private thresholds: Thresholds = firstThresholds;
  @state() private alarms: Alarms[] | null = [];
  /** What is expected as it was typed; none: what the present scene has. */
  @state() private growth: Growth | undefined;
  @state() private plan: Year[] | SettingFaultView = [];
  @state() private speed = 1;
  /** Of each compared world what moved in the stretch that is shown. */
  @state() private tracks: Track[] = [];
  /** The scene that they are of: it is shown until the next one is ready. */
  @state() private tracked: FlowView | undefined;
  @state() private span: Span = [0, 1];
  /** The failing world as it was shown when the fix was applied. */
  @state() private beforeFix: { track: Track; span: Span } | undefined;
  /** What the stage takes from a link. */
  @state() private restored: StageView | undefined;
  /** All of the run is shown, not only when it happens. */
  @state() private isAll = false;
  @state() private isTracking = false;
  /** How much was done to workers and service in the picture, and can be taken back there. */
  @state() private acted = 0;
  /** Experiment is open. On the site, that also adds Play and Step to the panel, where they stay in reach of the picture. */
  @state() private isOpen = false;
  @state() private next: NextIntervention = formOf('workers', false);
  @state() private refusal: InterventionRefusal | null = null;
  @state() private drafts: ReadonlyMap<Parameter, Draft> = new Map();
  /** A scenario as it was typed; empty: the present one. */
  @state() private scenario = '';
  @state() private seedFault: SettingFaultView | undefined;
  @state() private scenarioFault: SettingFaultView | undefined;

  #flows: Flows | undefined;
  #course: typeof import('./lesson-panel.ts') | undefined;
  #decisions: FlowDecisions | undefined;
  #firstRun: Promise<void> | undefined;
  #wasDetached = false;
  #link = '';
  #isStopped = false;
  /** Counts what was done, so that an answer that is no longer wanted is left aside. */
  #done = 0;
  #isDrawing = false;
  /** The scene has not been run yet: where its chart is highest, its first moment is shown. */
  #isNew = true;
  readonly #viewLink = new ViewLink(this, () => this.#linkView);
  /** The suffix of the link in `start`, until its run is on screen. */
  #opening: FlowLinkView | undefined;
  /** The link of the run on screen. */
  #trackedLink = '';
  #isDefaultSpan = true;
  #stageView: StageView = { at: undefined, rerun: false };
  /** What the last step event said. */
  #wasFixed = false;

  get #words(): FlowText {
    return flowTexts[this.language];
  }

  get #units(): Units {
    return unitsOf(this.language, this.#words);
  }

  override focus(): void {
    if (this.shownChoice) super.focus();
    else this.renderRoot.querySelector<HTMLElement>('dlq-lab-flow-stage')?.focus();
  }

  override connectedCallback(): void {
    super.connectedCallback();
    // Moving the element closes its worker.
    if (this.#wasDetached) this.boot().catch((error: unknown) => tell.failed(this, error));
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#wasDetached = true;
    if (this.#flows !== this.flows) this.#flows?.close();
    this.#flows = undefined;
  }

  protected async boot(): Promise<void> {
    this.#flows = this.flows ?? startFlows();
    this.#flows.onProgress = ({ percent }) => {
      if (this.percent !== undefined) this.percent = percent;
    };
    const [catalogue, course] = await Promise.all([this.#ask((flows) => flows.catalogue()), this.limits ? undefined : import('./lesson-panel.ts')]);
    if (!catalogue) return;
    this.#course = course;
    this.#decisions ??= course && new course.FlowDecisions(this, (link) => void this.#do({ open: link }));
    this.parameters = catalogue[1];
    if (this.#link) this.#firstRun = this.#do({ open: this.#link }, this.span, this.#opening);
    else this.#firstRun = this.start.link ? this.#openStart(this.start.link) : this.#do({ begin: FIRST });
  }

  async #openStart(start: string): Promise<void> {
    if (scenes.includes(start as Scene)) return this.#do({ begin: start });
    const read = readView(start, viewFields);
    if (!isRefused(read)) return this.#do({ open: read.link }, this.span, this.limits ? undefined : read.view);
    if (!this.view) await this.#do({ begin: FIRST });
    this.rejectLink(start, read);
  }

  /** How the page differs from what the core's link alone would open. */
  get #linkView(): FlowLinkView {
    if (this.#opening) return this.#opening;
    if (this.limits || this.choice || this.#trackedLink !== this.#link || this.tracks.length === 0) return {};
    const [from, until] = this.#isDefaultSpan ? [] : this.span;
    const [beforefrom, beforeuntil] = this.beforeFix?.span ?? [];
    return { from: from || undefined, until, beforefrom: beforefrom || undefined, beforeuntil, whole: this.isAll, ...this.#stageView };
  }

  protected override omitted(): string {
    const refused = this.refusal !== null || this.drafts.size > 0 || Boolean(this.seedFault ?? this.scenarioFault);
    return describeOmissions({ refused, stopped: !this.isWhole, flowPanels: this.isOpen }, this.language);
  }

  #tellStep(view: FlowView, isRerun: boolean, isInitial: boolean): void {
    this.#wasFixed = this.choice ? isRight(this.choice) : isRerun || mendedAt(view) !== undefined;
    const summary = { scenario: view.scene, fixed: this.#wasFixed };
    tell.step(this, { answer: this.runs.map(({ figures }) => figures.digest), link: this.#link, summary }, isInitial);
  }

  /** A fix that is shown as a second run changes only the stage, but it is a step. */
  readonly #onStageView = (stageView: StageView): void => {
    const { view } = this;
    this.#stageView = stageView;
    this.#viewLink.refresh();
    if (!view || this.choice || this.#trackedLink !== this.#link || !this.isWhole || this.isTracking || mendedAt(view) !== undefined) return;
    if (stageView.rerun !== this.#wasFixed) this.#tellStep(view, stageView.rerun, this.isUntouched);
  };

  /** The lab is on screen during its first run, so that a long one can be stopped. */
  protected override async bootRest(): Promise<void> {
    await this.#firstRun;
  }

  /** An answer of the worker; none when it was given up, or a fault was told. */
  async #ask<Answer>(ask: (flows: Flows['call']) => Promise<Answer>): Promise<Answer | undefined> {
    if (!this.#flows) return undefined;
    try {
      return await ask(this.#flows.call);
    } catch (error) {
      if (error instanceof DOMException) return undefined;
      if (error instanceof NotLoaded) throw error;
      this.#flows?.close();
      this.#flows = undefined;
      tell.crashed(this, { error, link: this.#link, kept: undefined });
      return undefined;
    }
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('start') && this.start.link && this.view) void this.#openStart(this.start.link);
  }

  /** Does something with the scene, and runs it anew where it is another then; `shown` is seen of it, where the scene stays. */
  async #do(action: SceneAction, shown = this.span, linkView?: FlowLinkView): Promise<void> {
    const decision = 'begin' in action ? this.#course?.decisionOf(action.begin) : undefined;
    if (decision) return this.#do({ open: decision.failure });
    if ('open' in action) this.choice = this.#decisions?.step.at(action.open) ?? this.choice;
    const done = ++this.#done;
    const { isUntouched } = this;
    const stand = await this.#ask((flows) => flows.do(action));
    if (!stand) return;
    const { link, fault, refusal, badLink } = stand;
    const { worlds, compared } = stand.view;
    const choice = this.#decisions?.step.at(link);
    const view = this.limits || choice ? { ...stand.view, worlds: worlds.slice(0, 1), compared: compared.filter(([world]) => world === 0) } : stand.view;
    this.drafts = draftsAfter(action, fault, this.drafts);
    if (done !== this.#done) return;
    this.choice = choice;
    // A link to another run of a decision's scene has its settings under Experiment.
    this.isOpen ||= 'open' in action && !choice && !this.compact && this.#course?.decisionOf(view.scene) !== undefined;
    this.refusal = refusal;
    this.seedFault = fault && 'seed' in action ? fault : undefined;
    this.scenarioFault = fault && 'read' in action ? fault : undefined;
    if (!this.scenarioFault && 'read' in action) this.scenario = '';
    const [offered] = this.limits?.deeds.keys() ?? [];
    if (offered && 'open' in action) this.next = formOf(offered, true);
    const isOther = view.scene !== this.view?.scene;
    const length = this.#length;
    this.#isNew ||= isOther;
    const isSame = link === this.#link && this.view !== undefined;
    this.view = view;
    this.#link = link;
    const refused = (badLink as Refused | null) ?? (linkView && !fitsRun(linkView, this.#length) ? brokenLink() : undefined);
    this.#opening = refused || choice ? undefined : linkView;
    this.#viewLink.set(link);
    if (refused && 'open' in action) this.rejectLink(withView(action.open, linkView ?? {}), refused);
    if (!this.growth) void this.#expect();
    if (isOther) {
      this.chart = about[view.scene].chart;
      this.scenario = '';
    }
    if (isOther || length !== this.#length) this.at = Math.round(this.#length / 2);
    const isAgain = !isOther && length === this.#length && ('take' in action || 'go' in action);
    if (!isAgain) {
      this.acted = 0;
      this.isAll = this.#opening?.whole ?? choice !== undefined;
    } else if (!isSame) this.acted = Math.max(0, this.acted + ('go' in action && action.go === 'back' ? -1 : 1));
    if (isSame && this.runs.length > 0 && this.percent === undefined) {
      // The worker has left aside what it was following.
      if (this.isTracking || 'begin' in action || this.#opening) await this.#track();
      return;
    }
    if (this.#messages > LARGE) {
      this.runs = [];
      this.pictures = [];
      this.tracks = [];
      this.percent = undefined;
    } else await this.#run(isAgain ? shown : undefined, isUntouched);
  }

  get #length(): number {
    return this.view?.settings.find(({ code }) => code === 'length')?.value ?? 1;
  }

  get #messages(): number {
    return (this.view?.worlds ?? []).reduce((all, { messages }) => all + messages, 0);
  }

  /** `shown` is the stretch of time that is seen; when it happens, where none is given. */
  async #run(shown?: Span, isInitial = false): Promise<void> {
    const done = this.#done;
    this.#isStopped = false;
    this.isHeld = false;
    this.percent = 0;
    const runs = await this.#ask((flows) => flows.run(this.limits !== undefined || this.choice !== undefined));
    if (!runs || done !== this.#done || !this.view) return;
    this.percent = undefined;
    // The link lacks its view until the tracks arrive, so the lab stays busy.
    this.isTracking = true;
    this.runs = runs;
    this.isWhole = !this.#isStopped;
    if (this.isWhole) this.#tellStep(this.view, shown ? this.#stageView.rerun : (this.#opening?.rerun ?? false), isInitial);
    if (this.#isNew && this.isWhole) {
      this.#isNew = false;
      this.at = this.limits?.deeds.size || this.limits?.from ? this.limits.from : tellingMoment(this.#shownChart, this.view, runs, this.#words);
    }
    await Promise.all([this.#track(shown && (await this.#untilCalm(shown))), this.#draw(), this.#watch()]);
  }

  /** Mends what goes wrong at a moment of the run; when it is seen to go wrong, where the whole run is shown. */
  async #mend(at: number): Promise<void> {
    const [deed, numbers = []] = this.view?.mend ?? [];
    const event = this.isAll ? await this.#ask((flows) => flows.span()) : this.span;
    if (!deed || !event) return;
    if (this.isAll) {
      // The curve on screen becomes the "before" curve, so it must cover the incident only.
      const done = this.#done;
      this.isAll = false;
      await this.#track(event);
      if (done !== this.#done) return;
    }
    const [from, until] = event;
    // Nothing follows the end of the run.
    const time = Math.min(at, until) < this.#length ? Math.min(at, until) : Math.round((from + until) / 2);
    await this.#do({ take: interventionText(deed, time, numbers.map(String)) }, event);
  }

  /** A stretch of time, so much longer that what was mended in it is seen to clear. */
  async #untilCalm(span: Span): Promise<Span> {
    const [from, until] = span;
    const at = this.view && mendedAt(this.view);
    const calm = at === undefined ? undefined : await this.#ask((flows) => flows.calm(this.view?.compared[0]?.[0] ?? 0, at));
    if (at === undefined || calm === undefined) return span;
    // And then for a while that it goes well.
    const seen = Math.min(this.#length, Math.round(calm + Math.max((calm - at) / 3, (calm - from) / 10)));
    return seen > until ? [from, seen] : span;
  }

  /** Takes from the core what moved in a stretch of time; when it happens, where none is given. */
  async #track(given?: Span): Promise<void> {
    const done = this.#done;
    const { view, choice } = this;
    if (!view) return;
    this.isTracking = true;
    if (choice) await this.#decisions?.load(choice, (link, times) => this.#ask((flows) => flows.record(link, times)));
    const isAll = this.isAll || this.limits !== undefined;
    const all: Span = this.span[1] === this.#length && this.span[0] === 0 ? this.span : [0, this.#length];
    const opening = this.#opening;
    const chosen = given ?? (opening && shownSpan(opening));
    const span = chosen ?? (isAll ? all : await this.#ask((flows) => flows.span()));
    const before = opening ? await this.#beforeOfLink(view, beforeSpan(opening)) : this.#beforeOnScreen(view, given !== undefined);
    if (done !== this.#done) return;
    const tracks = span && (await this.#ask((flows) => flows.tracks(view.compared.map(([world]) => world), span)));
    if (done !== this.#done || !tracks) return;
    this.isTracking = false;
    this.tracks = tracks;
    this.tracked = view;
    this.shownChoice = choice;
    this.span = span;
    this.beforeFix = before;
    this.restored = opening && Object.keys(opening).length > 0 ? { at: opening.at, rerun: opening.rerun ?? false } : undefined;
    this.#stageView = this.restored ?? { ...this.#stageView, at: undefined };
    this.#opening = undefined;
    this.#trackedLink = this.#link;
    this.#isDefaultSpan = !chosen && !isAll;
  }

  /** The curve on screen becomes the "before" curve when an action applies the fix, and stays until the settings change. */
  #beforeOnScreen(view: FlowView, followsAction: boolean): FlowLabElement['beforeFix'] {
    const { tracked, span } = this;
    const [track] = this.tracks;
    if (mendedAt(view) === undefined || !tracked || !track) return undefined;
    if (!followsAction) return this.#trackedLink === this.#link ? this.beforeFix : undefined;
    return mendedAt(view) === mendedAt(tracked) ? this.beforeFix : { track, span };
  }

  /** Runs the link without its fix, to get the "before" curve that its sender had. */
  async #beforeOfLink(view: FlowView, span: Span | undefined): Promise<FlowLabElement['beforeFix']> {
    if (!span || mendedAt(view) === undefined) return undefined;
    const track = await this.#ask((flows) => flows.earlier(this.#link, actionsSinceFix(view), view.compared[0]?.[0] ?? 0, span));
    return track ? { track, span } : undefined;
  }

  /** The line that an alert can watch, where one is shown. */
  get #watched(): Watched | undefined {
    return !this.limits && (this.chart === 'lag' || this.chart === 'depth') ? this.chart : undefined;
  }

  async #watch(): Promise<void> {
    const watched = this.#watched;
    if (!watched) return;
    const typed = this.thresholds[watched];
    const alarms = await this.#ask((flows) => flows.alarms(watched === 'lag', thresholdText(watched, typed)));
    if (alarms !== undefined && typed === this.thresholds[watched] && watched === this.#watched) this.alarms = alarms;
  }

  /** Plans the partitions for what is expected. */
  async #expect(growth?: Growth): Promise<void> {
    this.growth = growth;
    const asked = growth ?? (this.view ? growthOf(this.view) : undefined);
    const plan = asked && (await this.#ask((flows) => flows.plan([plainDigits(asked[0]), plainDigits(asked[1]), plainDigits(asked[2]), fromPercent(asked[3])])));
    if (plan && growth === this.growth) this.plan = plan;
  }

  /** It is held when the worker has heard so: no share of the run is told after that. */
  async #hold(isHeld: boolean): Promise<void> {
    await this.#ask((flows) => flows.hold(isHeld));
    this.isHeld = isHeld;
  }

  /** Takes the moments from the core; while it makes one, the newest that is wanted waits. */
  async #draw(): Promise<void> {
    if (this.#isDrawing || !this.view || !this.isOpen || this.percent !== undefined) return;
    this.#isDrawing = true;
    const { at } = this;
    const done = this.#done;
    const pictures = await Promise.all(
      this.view.worlds.map(({ messages }, world) => (messages > TOO_MANY_TO_DRAW ? undefined : this.#ask((flows) => flows.picture(world, at)))),
    );
    this.#isDrawing = false;
    if (done === this.#done) this.pictures = pictures;
    if (done !== this.#done || at !== this.at) await this.#draw();
  }

  #go(at: number): void {
    // Whoever has chosen a moment while the first run went on is left there.
    this.#isNew = false;
    this.at = at;
    void this.#draw();
  }

  protected content(): TemplateResult | undefined {
    const { view, runs } = this;
    const [words, units] = [this.#words, this.#units];
    if (!view) return undefined;
    const isBusy = (this.percent !== undefined && !this.isHeld) || this.isTracking || (this.choice !== undefined && linkOf(this.choice) !== this.#trackedLink);
    const shown = this.tracks.length > 0 ? this.tracked : undefined;
    const isDone = this.percent === undefined && runs.length > 0 && this.isWhole;
    const lessons = this.compact ? undefined : this.#lessons;
    // The title belongs to the scenario on screen, which follows the picker once its run is ready.
    const { scene, is_shipped } = shown ?? view;
    const choice = shown && this.shownChoice;
    const isNamed = !choice || this.#decisions?.step.isAnswered(choice);
    const setup = choice ? '' : is_shipped ? lessons?.[scene].setup : words.customized;
    const panels = this.isOpen
      ? html`${choice ? this.#stage(shown, view) : nothing}<div class=${`panels ${runs.length === view.worlds.length ? 'shown' : ''}`}>${this.#panels(view, runs, this.#named(view), units)}</div>`
      : nothing;
    return html`<div class=${`flow ${this.limits ? 'limited' : ''}`} aria-busy=${isBusy}>
      ${lessons ? labHeading(lessons[scene].title, setup ?? '', this.picker()) : nothing}
      ${this.refusal && !this.limits && !this.isOpen ? html`<p class="problem" role="alert">${words.refusals[this.refusal]}</p>` : nothing}
      ${choice ? this.#decision(choice) : shown ? this.#stage(shown, view) : nothing}
      ${this.#isSlow && !isDone ? this.#running(words, units) : nothing}
      ${!shown && !this.limits && this.#isSlow ? dock(undefined, 0, { forward: this.onward(this.#reset), reset: { run: this.#reset } }, this.text) : nothing}
      ${lessons && isNamed && (shown || !isBusy) ? html`${this.#course?.lessonEnding(scene, lessons, this.text)}${this.#checklist()}` : nothing}
      ${this.compact && !this.limits ? nothing : experiment(panels, this.text, { isOpen: this.isOpen, onToggle: (isOpen) => this.#open(isOpen) })}
    </div>`;
  }

  /** A decision's run is short, although a burst inflates its estimate. */
  get #isSlow(): boolean {
    return !this.choice && this.#messages > SLOW;
  }

  #decision(shown: Choice): TemplateResult {
    const decisions = this.#decisions as FlowDecisions;
    const choice = this.choice?.decision === shown.decision ? this.choice : shown;
    const { scene } = this.tracked as FlowView;
    const onward = this.#onwardFrom(scene, this.view?.scene ?? scene, () => decisions.step.restart(choice.decision));
    return html`${decisions.picture(shown)}${decisions.dock({ choice, onward, share: this.share })}`;
  }

  get #lessons(): Lessons | undefined {
    return this.#course?.lessonTexts[this.language];
  }

  /** A lesson's names describe the scenario's original settings. */
  #named(view: FlowView): FlowText {
    const names = view.is_shipped && this.#lessons?.[view.scene].worlds;
    return names ? withLessonNames(this.#words, view, names) : this.#words;
  }

  #checklist(): TemplateResult | typeof nothing {
    return this.way ? html`<a class="way" href=${`${this.way('learn')}#end`}>${this.#words.checklist}</a>` : nothing;
  }

  protected override menu(): Menu | undefined {
    const entries = this.#lessons && this.#course?.menuEntries(this.#lessons, this.#words);
    return entries && { kind: 'scenario', entries, current: this.view?.scene, open: (scene) => void this.#do({ begin: scene }) };
  }

  /** A second press while the next scenario is computed must not skip it. */
  #onwardFrom(shown: Scene, chosen: Scene, restart: () => void): LabAction {
    if (shown === chosen) return this.onward(restart);
    return { name: 'next-entry', label: this.text.actions.next(this.#lessons?.[chosen].title ?? ''), run: () => {} };
  }

  /** Another run of a decision's scene leads back to its question. */
  #stageOnward(shown: Scene, chosen: Scene): LabAction | undefined {
    const decision = shown === chosen ? this.#course?.decisionOf(shown) : undefined;
    return decision ? this.#decisions?.step.backTo(decision) : this.#onwardFrom(shown, chosen, () => void this.#do({ begin: shown }));
  }

  readonly #reset = (): void => {
    const scene = this.view?.scene ?? FIRST;
    if (this.limits) void this.#do({ open: this.start.link });
    else if (!this.reopenStart(scene)) void this.#do({ begin: scene });
  };

  readonly #take = (): Promise<void> => this.#do({ take: actionOf(this.next, this.limits?.from ?? this.at, this.#words), replacesLast: this.limits !== undefined });

  /** In an exercise, a changed setting waits for `submit`. */
  readonly #set = (parameter: Parameter, number: string, typed: string): void => {
    if (this.limits) this.drafts = new Map(this.drafts).set(parameter, { text: typed, number });
    else void this.#do({ set: [parameter, number], typed });
  };

  /** A setting or action was refused, so the run differs from what the form shows. */
  get hasInvalidInput(): boolean {
    return this.refusal !== null || [...this.drafts.values()].some(({ fault }) => fault);
  }

  /** Applies an exercise's settings and its action. They are sent together, so only their final result is run. */
  async submit(): Promise<void> {
    const settings = [...this.drafts].map(([parameter, { text, number }]) => this.#do({ set: [parameter, number], typed: text }));
    await Promise.all(this.limits?.deeds.size ? [...settings, this.#take()] : settings);
  }

  #open(isOpen: boolean): void {
    if (isOpen === this.isOpen) return;
    this.isOpen = isOpen;
    void this.#draw();
  }

  /** `view` is the scene that is drawn; `latest` may already have newer settings. */
  #stage(view: FlowView, latest: FlowView): TemplateResult {
    const { limits } = this;
    const isSecondary = this.shownChoice !== undefined;
    const [words, units] = [this.#words, this.#units];
    const act = (deed: InterventionName, at: number, numbers: string[] = []) =>
      void this.#do({ take: interventionText(deed, at, numbers) }, spanAfter(at, this.span, this.#length));
    const on: StageCallbacks = {
      kill: (worker, at) => act('kill', at, [String(worker)]),
      serve: (isBroken, at) => act(isBroken ? 'break' : 'heal', at),
      undo: limits || isSecondary ? undefined : () => void this.#do({ go: 'back' }),
      reset: isSecondary ? undefined : this.#reset,
      share: limits || isSecondary ? undefined : this.share,
      onward: isSecondary ? undefined : this.#stageOnward(view.scene, latest.scene),
      mend: (at) => void this.#mend(at),
      turn: (isAll) => {
        this.isAll = isAll;
        void this.#track();
      },
      rest: (at) => this.#go(at),
      show: this.#onStageView,
    };
    return html`<dlq-lab-flow-stage
      ?dense=${this.dense}
      ?inline-dock=${isSecondary}
      .language=${this.language}
      .text=${this.text}
      .lesson=${this.#lessons?.[view.scene]}
      .view=${view}
      .tracks=${this.tracks}
      .span=${this.span}
      .moment=${this.at}
      .isWhole=${this.isAll}
      .isAlone=${this.limits !== undefined}
      .mendedAt=${mendedAt(view)}
      .beforeFix=${this.beforeFix?.track}
      .restored=${this.restored}
      .canUndo=${this.acted > 0}
      .speed=${this.speed}
      .hasPlayback=${this.isOpen || !layoutOf(this)}
      .on=${on}
    >${limits ? html`<div class="card moves">${this.#settings(latest, words, units)} ${this.#interventions(latest, words, units)}</div>` : nothing}</dlq-lab-flow-stage>`;
  }

  /** All that can be set and read beside what is seen first. */
  #panels(view: FlowView, runs: Run[], words: FlowText, units: Units): TemplateResult {
    const isShown = runs.length === view.worlds.length;
    // While a run tells how far it is, what shows the last one is not written anew.
    const still = (more: unknown[], part: () => TemplateResult) => guard([view, runs, this.text, ...more], part);
    const isDone = this.percent === undefined && isShown && this.isWhole;
    return html`${this.#lessons ? this.#scene(view, words) : nothing} ${this.#isSlow && isDone ? this.#running(words, units) : nothing}
      ${isShown ? still([this.chart, this.at, this.thresholds, this.alarms], () => this.#charts(view, words, units)) : nothing}
      ${picturePanel(view, { at: this.at, length: this.#length, pictures: this.pictures, speed: this.speed }, (speed) => (this.speed = speed), words, units)}
      ${this.limits ? nothing : this.#interventions(view, words, units)}
      ${isShown ? still([], () => figuresPanel(view, runs, words, units)) : nothing}
      ${this.limits || this.compact ? nothing : this.#tools(view, words, units)}`;
  }

  #interventions(view: FlowView, words: FlowText, units: Units): TemplateResult | typeof nothing {
    const offered = view.deeds.filter((deed) => !this.limits || this.limits.deeds.has(deed));
    if (offered.length === 0) return nothing;
    return interventionsPanel(
      view,
      { next: this.next, at: this.at, refusal: this.refusal, offered, isExercise: this.limits !== undefined, most: this.limits?.deeds.get(this.next.deed) },
      {
        change: (next) => {
          if (next.deed !== this.next.deed) this.refusal = null;
          this.next = next;
        },
        take: this.#take,
        go: (where) => void this.#do({ go: where }),
      },
      words,
      units,
    );
  }

  #scene(view: FlowView, words: FlowText): TemplateResult {
    const on = { seed: (seed: string) => void this.#do({ seed }) };
    const save = () => this.renderRoot.querySelector<FlowStageElement>('dlq-lab-flow-stage')?.save();
    return scenePanel(view, this.seedFault, { ...on, save }, this.way, words);
  }

  #running(words: FlowText, units: Units): TemplateResult {
    const large = this.#messages > LARGE && this.runs.length === 0 ? units.count(this.#messages) : undefined;
    const on = {
      run: () => void this.#run(),
      stop: () => {
        this.#isStopped = true;
        void this.#flows?.call.stop();
      },
      hold: (isHeld: boolean) => void this.#hold(isHeld),
    };
    return runningControls({ percent: this.percent, isHeld: this.isHeld, large }, on, words);
  }

  #settings(view: FlowView, words: FlowText, units: Units): TemplateResult | typeof nothing {
    const only = this.limits?.settings;
    if (only?.size === 0) return nothing;
    return settingsPanel(view, this.parameters, this.drafts, this.#set, words, units, only);
  }

  #charts(view: FlowView, words: FlowText, units: Units): TemplateResult {
    const { alarms } = this;
    const watched = this.#watched;
    const typed = watched ? this.thresholds[watched] : '';
    const type = (threshold: string) => {
      if (watched) this.thresholds = { ...this.thresholds, [watched]: threshold };
      void this.#watch();
    };
    const choose = (chart: Chart) => {
      this.chart = chart;
      void this.#watch();
    };
    const threshold = watched && alarms ? Number(thresholdText(watched, typed)) : undefined;
    const alert = watched ? alertPanel(view, { watched, typed, alarms }, type, words, units) : nothing;
    return chartsPanel({ chart: this.#shownChart, view, runs: this.runs, isWhole: this.isWhole, at: this.at, threshold, alert, choose }, words, units);
  }

  /** A queue has no partitions to show. */
  get #shownChart(): Chart {
    return this.chart === 'partitions' && (this.runs[0]?.partitions.length ?? 0) === 0 ? 'depth' : this.chart;
  }

  #tools(view: FlowView, words: FlowText, units: Units): TemplateResult {
    return html`${this.#settings(view, words, units)}
    ${planPanel({ growth: this.growth ?? growthOf(view), plan: this.plan }, (growth) => void this.#expect(growth), words, units)}
    ${scenarioPanel(
      this.scenario || view.scenario,
      this.scenarioFault,
      { type: (scenario) => (this.scenario = scenario), read: () => void this.#do({ read: this.scenario || view.scenario }) },
      words,
    )}`;
  }
}

/** Numbers that were refused stay until they are put right, or all are others. */
function draftsAfter(action: SceneAction, fault: SettingFaultView | null, before: ReadonlyMap<Parameter, Draft>): ReadonlyMap<Parameter, Draft> {
  if ('set' in action) {
    const [code, number] = action.set;
    const drafts = new Map(before);
    if (fault) drafts.set(code as Parameter, { text: action.typed, number, fault });
    else drafts.delete(code as Parameter);
    return drafts;
  }
  return 'begin' in action || 'open' in action || ('read' in action && !fault) ? new Map() : before;
}
