// The main lab's element. It opens the link, chooses a view for the run, and hands that view's parts to a layout.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { isTourLink } from '../../core/links.ts';
import type { LabScreen, StateName } from '../../core/view.ts';
import { restartForNextStudent } from '../../ui/next-student.ts';
import type { LabAction } from '../../ui/shell/control-bar.ts';
import { LabShell } from '../../ui/shell/lab-shell.ts';
import type { Menu } from '../../ui/shell/picker.ts';
import type { RunContext, Tools } from './context.ts';
import { LifecycleEngine } from './engine/lifecycle-client.ts';
import { asksTimeout, optionsIn } from './engine/link-options.ts';
import { LabFocus, NEXT_ACTION, NOTE_IN_PICTURE } from './focus.ts';
import type { GuidedViews } from './guided-views.ts';
import { exerciseLayout } from './layout/exercise.ts';
import { hasBar, hostPageLayout, lessonLayout } from './layout/host-page.ts';
import { replayLayout } from './layout/replay.ts';
import { RoomMeter } from './layout/room.ts';
import { siteColumnLayout, sitePanelLayout } from './layout/site.ts';
import { exerciseSizes, guidedSizes, replaySizes, type Sizes, type Space } from './layout/sizes.ts';
import { styles } from './layout/styles.ts';
import { entryOf, FIRST_CASE, FORM, firstEntry, modeEntries, scenarioMenu } from './navigation/menu.ts';
import { modeButtons, type Navigation } from './navigation/navigation.ts';
import { Panels } from './panels/panels.ts';
import type { LabControl } from './parts/controls/allowed.ts';
import type { Commands } from './parts/controls/commands.ts';
import { changedGate } from './parts/gates/gates.ts';
import type { GuidedParts, Parts } from './parts/parts.ts';
import { Travel } from './parts/picture/travel.ts';
import { type Kept, LabRun } from './run.ts';
import { COURSE, hasOwnMessage, isCustom, withSteps } from './scenario/link.ts';
import { isOver, RESUME, savedAnchor } from './views/cases/progress.ts';
import { CasesView, firstScreen, isOpening } from './views/cases/view.ts';
import { exerciseView, reachesGates } from './views/exercise/view.ts';
import { Replay } from './views/replay/replay.ts';
import { replayView } from './views/replay/view.ts';
import { singleRunView } from './views/single-run/view.ts';
import { labWords } from './words.en.ts';

/** Each is a folder of `views/`. */
type ViewName = 'cases' | 'free-play' | 'single-run' | 'exercise' | 'replay';

@customElement('dlq-lab-lifecycle')
export class LifecycleLabElement extends LabShell {
  static override styles = styles;

  /** Loads the core; an exercise brings its own. */
  @property({ attribute: false }) load = (): Promise<LifecycleEngine> => LifecycleEngine.load();
  /** The link that Reset opens; by default, the beginning of the current scenario. */
  @property({ attribute: false }) home: string | undefined;
  /** `agent`: the message is the tool call of an agent. */
  @property({ attribute: false }) subject = '';
  /** What was typed into a lab that crashed. */
  @property({ attribute: false }) kept: Kept | undefined;
  @property({ attribute: false }) predicting = false;
  /** Resumes the cases, and offers them in a compact lab too. */
  @property({ attribute: false }) story = false;

  /** Chooses the exercise view, with these controls. */
  @property({ attribute: false }) allowed: readonly LabControl[] | undefined;
  /** The state that an exercise asks for. */
  @property({ attribute: false }) goal: StateName | undefined;

  /** `replay` chooses that view. The lab around it gives the next three. */
  @property({ attribute: false }) mode: 'operate' | 'replay' = 'operate';
  @property({ attribute: false }) forward: LabAction | undefined;
  @property({ attribute: false }) verdict: unknown;
  @property({ attribute: false }) onShare: (() => void) | undefined;

  /** The lab is in the lesson, which has the forward button. */
  @property({ attribute: false }) isNested = false;
  /** The host keeps the dock at the bottom of its window, as a SCORM package does. */
  @property({ attribute: false }) hasPinnedDock = false;

  @state() private tools: Tools | undefined;
  @state() private guided: GuidedViews | undefined;
  /** Counts the picker's selections. One that only opens a dialog must not stay selected. */
  @state() private picks = 0;

  readonly #run = new LabRun(this);
  readonly #replay = new Replay(this, this.#run);
  readonly #travel = new Travel(this);
  readonly #focus = new LabFocus(this);
  readonly #panels = new Panels(this, this.#focus);
  readonly #meter = new RoomMeter(this, (space) => this.#sizesOf(space), this.#travel.skip);
  readonly #cases = new CasesView();
  /** The count of the last result that was rendered. */
  #shown: number | undefined;
  /** The step at which an exercise starts. */
  #firstStep: number | undefined;
  /** The last render was the site's first screen. */
  #wasOpening = false;
  /** The run's count of opened links when a gate's control on that screen opened Free play. */
  #detour: number | undefined;
  /** The beginning of the scenario that `start` opened. */
  #startHome = COURSE;
  #loadingRest: Promise<void> | undefined;

  /** What the lab shows now. */
  get screen(): LabScreen | undefined {
    return this.#run.screen;
  }

  /** Plays the current run from its start. */
  play(): void {
    this.#replay.play();
  }

  override focus(options?: FocusOptions): void {
    const find = (selector: string): HTMLElement | null => this.renderRoot.querySelector(selector);
    // Hold under Experiment is used up by its press, which opens the note.
    const next = (this.screen?.is_holding && find(NOTE_IN_PICTURE)) || find(NEXT_ACTION);
    if (next) next.focus(options);
    else super.focus(options);
  }

  /** This is the lab itself, and not a part of an exercise or of the model checker. */
  get #isGuided(): boolean {
    return !this.allowed && this.mode === 'operate';
  }

  /** A compact lab has the cases and their picker only if its author asked for one of them. */
  get #hasCases(): boolean {
    return this.#isGuided && (!this.compact || this.story || isTourLink(this.start.link) || this.guided?.navigator.attempt !== undefined);
  }

  get #view(): ViewName {
    if (this.mode === 'replay') return 'replay';
    if (this.allowed) return 'exercise';
    if (this.#run.options.isFreePlay && !this.guided?.navigator.attempt) return 'free-play';
    return this.#hasCases ? 'cases' : 'single-run';
  }

  #sizesOf(space: Space): Sizes {
    if (this.mode === 'replay') return replaySizes(space);
    return this.allowed ? exerciseSizes(space, reachesGates(this.allowed)) : guidedSizes(space);
  }

  protected async boot(): Promise<void> {
    const engine = await this.load();
    // The first update applies `subject` and `predicting`.
    await this.updateComplete;
    if (this.#isGuided) restartForNextStudent();
    const resumed = this.story && this.subject !== 'agent' && !this.kept && !isOver() ? (savedAnchor() ?? RESUME) : '';
    const link = this.start.link || resumed;
    if (optionsIn(link)?.isFreePlay || isTourLink(link) || asksTimeout(link)) await this.bootRest();
    this.#run.begin(engine, this.kept);
    // An exercise that continues a saved attempt can still be undone as far as its own start.
    if (this.allowed?.length && this.home && this.home !== link) {
      this.#run.present(this.home, undefined);
      this.#firstStep = this.#run.step;
    }
    this.#openStart(this.start.link || resumed);
    this.#firstStep ??= this.#run.step;
  }

  protected override bootRest(): Promise<void> {
    this.#loadingRest ??= this.#loadRest();
    return this.#loadingRest;
  }

  async #loadRest(): Promise<void> {
    const [tools, guided] = await Promise.all([import('./tools.ts'), this.#isGuided ? import('./guided-views.ts') : undefined]);
    this.shadowRoot?.adoptedStyleSheets.push(...[...tools.styles, ...(guided?.styles ?? [])].flatMap(({ styleSheet }) => styleSheet ?? []));
    this.guided = guided && new guided.GuidedViews(this, this.#run);
    this.tools = tools;
  }

  #openStart(link = this.start.link): void {
    const run = this.#run;
    if (!run.screen) return;
    // Any other link without options keeps the current mode.
    if (this.layout?.isRevisit?.() && !isTourLink(link) && !optionsIn(link))
      run.options = { ...run.options, isAgent: false, isFreePlay: false };
    if (this.#isGuided && (link === FORM || isTourLink(link) || asksTimeout(link))) {
      this.#openEntry(link, 'open');
      return;
    }
    run.open(link);
    this.#startHome = withSteps(run.home, '', run.options.isAgent ? 'a' : '');
  }

  readonly #openEntry = (id: string, how: 'open' | 'visit' = 'visit'): void => {
    const { guided, start } = this;
    this.picks += 1;
    if (!guided) {
      // The shell reports a failed load.
      this.bootRest().then(
        () => start === this.start && this.#openEntry(id, how),
        () => undefined,
      );
    } else if (id === FORM) {
      this.#panels.openDialog(FORM);
      // The host's address must name the state again, so that a second link to the form opens it too.
      this.setLink(this.#run.address);
    } else {
      guided.navigator[how](id);
    }
  };

  readonly #reset = (): void => this.#run.reset(this.home ?? this.#run.home);

  protected override linkToShare(): string | null {
    const link = super.linkToShare();
    const { isToolCall, options } = this.#run;
    // The link's reader does not have this page's `subject`.
    return link && isToolCall && !options.isAgent && this.tools ? this.tools.asAgentLink(link) : link;
  }

  protected override omitted(): string {
    return this.guided?.omitted ?? '';
  }

  protected override menu(): Menu | undefined {
    if (!this.#hasCases) return undefined;
    const [run, navigator, words] = [this.#run, this.guided?.navigator, labWords[this.language]];
    const menu = { kind: 'case', open: this.#openEntry } as const;
    if (!this.way && isCustom(this.#startHome) && isCustom(run.home)) return { ...menu, ...scenarioMenu(this.#startHome, run, words) };
    return {
      ...menu,
      entries: navigator?.entries() ?? [firstEntry(words), ...modeEntries(run, words)],
      current: navigator?.current ?? entryOf(run),
    };
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const run = this.#run;
    this.#meter.update();
    if (changed.has('predicting')) run.setOptions({ isPredicting: this.predicting });
    if (changed.has('subject')) run.setSubject(this.subject === 'agent');
    if (changed.has('start')) this.#openStart();
    if (run.screen && run.count !== this.#shown) this.#onResult();
    if (this.#view === 'cases') this.#cases.update(run, this.#travel);
    if (this.#panels.state.dialog === FORM) this.guided?.form.update(run);
    this.#wasOpening = this.layout !== undefined && this.#view === 'cases' && isOpening(run);
    // The element around the lab then leaves out its own header, unless the lab has failed to load.
    const isFramed = this.#isGuided && !this.layout && !this.isNested && hasBar(this.#meter.room, this.#hasCases);
    this.toggleAttribute('has-bar', isFramed && (Boolean(run.screen) || !this.hasLoaded));
  }

  /** Opens Free play with the changed input. Back then returns to the case. */
  #takeDetour(): void {
    const run = this.#run;
    const left = entryOf(run);
    run.playFreely(run.last);
    this.#detour = run.opened;
    if (left && run.address) this.layout?.onNavigate?.(left, run.address);
  }

  #onResult(): void {
    const run = this.#run;
    // A changed input could win the first case without a dead letter.
    if (this.#wasOpening && changedGate(run.last)) this.#takeDetour();
    const isHolding = Boolean(run.screen?.is_holding);
    this.#shown = run.count;
    if (this.#view === 'cases') this.guided?.onCaseResult(run);
    this.#travel.start(run, this.#meter.room.geometry);
    if (!run.predictions.said && !isHolding) this.#focus.forgetOpener();
    // A case that presents a hold shows the gates instead of the note.
    this.#panels.onResult({ opensNote: isHolding && this.#isGuided && run.last !== 'start', isAction: Boolean(run.screen?.answer) });
  }

  /** Undefined until the core and the scenario's text are loaded. */
  #context(): RunContext | undefined {
    const { tools, language, way } = this;
    const run = this.#run;
    const { screen, isToolCall } = run;
    const scenario = tools?.textsFor(language, isToolCall, hasOwnMessage(run.home), screen?.side_effect);
    if (!screen || ((isToolCall || screen.side_effect) && !scenario)) return undefined;
    const context: RunContext = {
      ...{ run, screen, way, travel: this.#travel, panels: this.#panels, focus: this.#focus },
      text: isToolCall && scenario ? scenario.text : this.text,
      words: scenario?.lab ?? labWords[language],
      later: (part) => tools && scenario && part(tools, { ...context, text: scenario.text, guideWords: scenario.guide }),
    };
    return context;
  }

  /** Until the guided views have loaded, the first screen stands in for them. */
  #guidedParts(context: RunContext): GuidedParts {
    const { guided, share } = this;
    const { run, later } = context;
    const first = (): GuidedParts => firstScreen(context, this.#reset, share);
    if (this.#view === 'cases') return this.#cases.parts(context, later((_, loaded) => guided?.cases(loaded)) ?? first());
    if (this.#view === 'single-run') {
      const advise = (commands: Commands) => later((_, loaded) => guided?.singleRunAdvice(loaded, commands));
      return singleRunView(context, { advise, reset: this.#reset, share });
    }
    if (run.opened === this.#detour) return later((_, loaded) => guided?.detour(loaded)) ?? first();
    return later((_, loaded) => guided?.freePlay(loaded, this.#hasCases ? guided.form : undefined)) ?? first();
  }

  #navigation(context: RunContext, { story, question }: GuidedParts): Navigation {
    const { language, picks } = this;
    const { run, words } = context;
    const navigator = this.guided?.navigator;
    const firstNumber = story.kind === 'opening' && !run.options.isAgent ? words.menu.number(1) : undefined;
    return {
      title: navigator?.title,
      caseNumber: navigator ? navigator.number : firstNumber,
      caseName: navigator?.caseName,
      // Most actions leave the long list as it is.
      picker: guard([navigator, navigator?.current, run.home, language, picks, question?.kind === 'evidence'], () => this.picker()),
      modes: modeButtons(context, navigator?.lastCase ?? FIRST_CASE, this.#openEntry),
    };
  }

  /** The chosen view's parts, and those parts in the layout for that view and this placement. */
  #screenOf(context: RunContext): [Parts, TemplateResult] {
    const { allowed, goal, forward, verdict } = this;
    const { room } = this.#meter;
    if (this.#view === 'replay') {
      const offered = { hasBank: allowed?.includes('effect') ?? true, hasShortcuts: allowed?.length !== 0 };
      const parts = replayView(context, this.#replay, { forward, verdict, ...offered, share: this.onShare, reset: this.#reset });
      return [parts, replayLayout(context, parts, room)];
    }
    if (allowed) {
      const parts = exerciseView(context, { allowed, goal, firstStep: this.#firstStep, reset: this.#reset });
      return [parts, exerciseLayout(context, parts, room)];
    }
    const parts = this.#guidedParts(context);
    const navigation = this.#hasCases ? this.#navigation(context, parts) : undefined;
    if (room.placement === 'site-column') return [parts, siteColumnLayout(context, parts, room, navigation)];
    if (room.placement === 'site-panel') return [parts, sitePanelLayout(context, parts, room, navigation)];
    return [parts, this.isNested ? lessonLayout(context, parts, room) : hostPageLayout(context, parts, room, navigation)];
  }

  protected content(): TemplateResult | undefined {
    const context = this.#context();
    if (!context) return undefined;
    const [{ gates }, screen] = this.#screenOf(context);
    const name = this.#panels.state.dialog;
    const dialog = context.later((tools, loaded) =>
      name === FORM ? this.guided?.form.render(loaded) : name && tools.dialog(name, loaded, gates),
    );
    return html`${screen}${dialog ?? nothing}`;
  }
}
