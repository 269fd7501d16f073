// The main lab's element: its state, layout and focus. Each mode in `modes/` renders it for one use.
import { type CSSResult, html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { guard } from 'lit/directives/guard.js';
import { isTourLink } from '../../core/links.ts';
import type { Gate, LabScreen, StateName } from '../../core/view.ts';
import { COLUMN_SIZES, column } from '../../ui/diagram/column.ts';
import { type Geometry, narrow, wide } from '../../ui/diagram/geometry.ts';
import { FocusReturn } from '../../ui/focus-return.ts';
import { restartForNextStudent } from '../../ui/next-student.ts';
import type { LabAction } from '../../ui/shell/control-bar.ts';
import { LabShell } from '../../ui/shell/lab-shell.ts';
import type { Menu } from '../../ui/shell/picker.ts';
import { layoutOf } from '../../ui/shell/stop-layout.ts';
import type { LabControl } from './parts/controls/allowed.ts';
import type { CaseNavigator } from './navigation/navigator.ts';
import { isOver, RESUME, savedAnchor } from './views/cases/progress.ts';
import type { LabContext, Tools } from './context.ts';
import { changedGate } from './parts/gates/gate-list.ts';
import { LifecycleEngine } from './engine/lifecycle-client.ts';
import { asksTimeout, optionsIn } from './engine/link-options.ts';
import { entryOf, FIRST_CASE, FORM, firstEntry, isCustom, modeEntries } from './navigation/menu.ts';
import { exerciseMode, reachesGates } from './views/exercise/view.ts';
import { firstStep, mainMode } from './layout/site.ts';
import { replayMode } from './views/replay/view.ts';
import type { DialogName, PanelName } from './parts/reference/toolbar.ts';
import { Replay } from './views/replay/replay.ts';
import { Reveal } from './views/cases/reveal.ts';
import { type Kept, LabRun } from './run.ts';
import type { ScenarioForm } from './scenario/form.ts';
import { COURSE, hasOwnMessage, scenarioOf } from './scenario/link.ts';
import { styles } from './layout/styles.ts';
import { Travel } from './parts/picture/travel.ts';
import { labWords } from './words.en.ts';

/** The widths in pixels from which the wide diagram fits, a side panel fits beside the narrow one, and beside the wide one. */
const WIDTHS = { wide: 800, compactColumns: 600, columns: 730, wideColumns: 1320 };

/** In pixels: the lab's width in a frame of 600, which has a text column's layout, and the border and padding around the diagram there. */
const COLUMN = { width: 584, frame: 32 };

const isTouched = (): boolean => matchMedia('(pointer: coarse)').matches;

/** The next action. */
const NEXT =
  '[data-refocus], [data-forward], .control-bar .primary, .control-bar:not(:has(.primary)) [data-action=redrive][aria-disabled=false]';

@customElement('dlq-lab-lifecycle')
export class LifecycleLabElement extends LabShell {
  static override styles = styles;

  /** Loads the core; an exercise brings its own. */
  @property({ attribute: false }) load = () => LifecycleEngine.load();
  /** The link that Reset opens; by default, the beginning of the current scenario. */
  @property({ attribute: false }) home: string | undefined;
  /** `agent`: the message is the tool call of an agent. */
  @property({ attribute: false }) subject = '';
  /** What was typed into a lab that crashed. */
  @property({ attribute: false }) kept: Kept | undefined;
  @property({ attribute: false }) predicting = false;
  /** In an exercise, the only controls that are shown. */
  @property({ attribute: false }) allowed: readonly LabControl[] | undefined;
  /** The state that an exercise asks for. */
  @property({ attribute: false }) goal: StateName | undefined;
  /** `replay` has Play and Step in place of the actions, and the slot `side` in place of the gates. */
  @property({ attribute: false }) mode: 'operate' | 'replay' = 'operate';
  /** The forward button of a replay, from the lab around it. */
  @property({ attribute: false }) forward: LabAction | undefined;
  /** Follows the result of a replay, from the lab around it. */
  @property({ attribute: false }) verdict: unknown;
  /** The page around the lab has the forward button. */
  @property({ attribute: false }) isNested = false;
  /** The host keeps the dock at the bottom of its window, as a SCORM package does. */
  @property({ attribute: false }) hasPinnedDock = false;
  /** Resumes the cases, and offers them in a compact lab too. */
  @property({ attribute: false }) story = false;
  /** Replaces Share where this is a part of another lab. */
  @property({ attribute: false }) onShare: (() => void) | undefined;

  @state() private tools: Tools | undefined;
  @state() private cases: CaseNavigator | undefined;
  @state() private pointed: Gate | 'final' | undefined;
  /** Counts the picker's selections. One that only opens a dialog must not stay selected. */
  @state() private picks = 0;
  @state() private hasColumns = false;
  @state() private isExperimenting = false;
  @state() private geometry = wide;
  @state() private panel: PanelName | undefined;
  @state() private dialog: DialogName | undefined;

  readonly #run = new LabRun(this);
  readonly #replay = new Replay(this, this.#run);
  readonly #travel = new Travel(this);
  readonly #reveal = new Reveal();
  readonly #focus = new FocusReturn(this, NEXT);
  readonly #resized = new ResizeObserver(([entry]) => {
    // A new layout changes the height, which must not happen while sizes are being reported.
    // A hidden lab keeps its layout, so that a slide that shows it again measures the right height.
    if (entry?.contentRect.width) requestAnimationFrame(() => this.#fit(entry.contentRect.width));
  });
  /** The count of the last result that was rendered. */
  #shown: number | undefined;
  #firstStep: number | undefined;
  #showsSiteOpening = false;
  /** The run's count of opened links when a gate's control opened Free play. */
  #freePlayByControl: number | undefined;
  /** The beginning of the scenario that `start` opened. */
  #startHome = COURSE;
  #form: ScenarioForm | undefined;
  #isPainting = false;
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
    // Hold under Experiment is used up by its press, which opens the note.
    const note = this.screen?.is_holding ? this.renderRoot.querySelector<HTMLElement>('.stage .decision h3') : null;
    const next = note ?? this.renderRoot.querySelector<HTMLElement>(NEXT);
    if (next) next.focus(options);
    else super.focus(options);
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#fit(this.offsetWidth);
    this.#resized.observe(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#resized.disconnect();
  }

  get #isFree(): boolean {
    return !this.allowed && this.mode === 'operate';
  }

  get #hasCases(): boolean {
    return this.#isFree && (!this.compact || this.story || isTourLink(this.start.link) || this.#run.anchor !== undefined);
  }

  get #isColumn(): boolean {
    return this.geometry.scale < 1;
  }

  /** A compact lab without cases has no height to spare on a phone. */
  get #hasBar(): boolean {
    return this.#isFree && !layoutOf(this) && !this.isNested && (this.#isColumn || this.#hasCases);
  }

  /** In a text column, a finger needs larger controls than fit under the gates, and a pinned dock would cover them. */
  get #hasControlsInPicture(): boolean {
    if (this.#isColumn) return !this.hasPinnedDock && !isTouched();
    return this.geometry === wide && !this.hasColumns;
  }

  #geometryFor(width: number): Geometry {
    const size = COLUMN_SIZES[this.compact && (this.allowed || isTouched()) ? 'low' : 'usual'];
    if (this.mode === 'operate' && !layoutOf(this) && !this.hasColumns)
      return width >= COLUMN.width ? column(width - COLUMN.frame, size) : narrow;
    return width >= (this.hasColumns ? WIDTHS.wideColumns : WIDTHS.wide) ? wide : narrow;
  }

  #fit(width: number): void {
    // In a host page, a compact exercise has no height for a finger's controls below the picture.
    const isHostedExercise = !layoutOf(this) && !this.#isFree && reachesGates(this.allowed);
    const hasSide = this.mode === 'replay' || (this.compact && isHostedExercise && isTouched());
    this.hasColumns = hasSide && width >= (this.compact ? WIDTHS.compactColumns : WIDTHS.columns);
    const geometry = this.#geometryFor(width);
    if (geometry.size.join() === this.geometry.size.join()) return;
    this.#travel.skip();
    this.geometry = geometry;
  }

  protected async boot(): Promise<void> {
    const engine = await this.load();
    // The first update applies `subject` and `predicting`.
    await this.updateComplete;
    if (this.#isFree) restartForNextStudent();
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

  #openStart(link = this.start.link): void {
    if (!this.screen) return;
    // Any other link without options keeps the current mode.
    if (this.layout?.isRevisit?.() && !isTourLink(link) && !optionsIn(link))
      this.#run.options = { ...this.#run.options, isAgent: false, isFreePlay: false };
    if (this.#isFree && (link === FORM || isTourLink(link) || asksTimeout(link))) {
      this.#openEntry(link, 'open');
      return;
    }
    this.#run.open(link);
    this.#startHome = this.#run.home;
  }

  readonly #openEntry = (id: string, how: 'open' | 'visit' = 'visit'): void => {
    const { cases, start } = this;
    this.picks += 1;
    if (!cases) {
      // The shell reports a failed load.
      this.bootRest().then(
        () => start === this.start && this.#openEntry(id, how),
        () => undefined,
      );
    } else if (id === FORM) {
      this.#openDialog(FORM);
      // The host's address must name the state again, so that a second link to the form opens it too.
      this.setLink(this.#run.address);
    } else {
      cases[how](id);
    }
  };

  protected override bootRest(): Promise<void> {
    this.#loadingRest ??= this.#loadRest();
    return this.#loadingRest;
  }

  async #loadRest(): Promise<void> {
    const [tools, cases] = await Promise.all([import('./tools.ts'), this.#isFree ? import('./navigation/navigator.ts') : undefined]);
    const added: CSSResult[] = [...tools.styles, ...(cases?.styles ?? [])];
    this.shadowRoot?.adoptedStyleSheets.push(...added.flatMap(({ styleSheet }) => styleSheet ?? []));
    this.#form = new tools.ScenarioForm(this);
    this.cases = cases && new cases.CaseNavigator(this, this.#run);
    this.tools = tools;
  }

  protected override omitted(): string {
    return this.cases?.omitted ?? '';
  }

  protected override menu(): Menu | undefined {
    if (!this.#hasCases) return undefined;
    const { cases } = this;
    const [run, home, words] = [this.#run, this.#startHome, labWords[this.language]];
    const menu = { kind: 'case', open: this.#openEntry } as const;
    // The course's cases would replace the message and the rules that an author embedded.
    if (!this.way && isCustom(home) && isCustom(run.home)) {
      const entries = [
        { id: home, title: words.menu.original },
        { id: FORM, title: words.menu.edit },
      ];
      return { ...menu, entries, current: scenarioOf(run.home).join() === scenarioOf(home).join() ? home : undefined };
    }
    return {
      ...menu,
      entries: cases?.entries() ?? [firstEntry(words), ...modeEntries(run, words)],
      current: cases?.current ?? entryOf(run),
    };
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const run = this.#run;
    if (changed.has('compact') && this.hasUpdated) this.#fit(this.offsetWidth);
    if (changed.has('predicting')) run.setOptions({ isPredicting: this.predicting });
    if (changed.has('subject')) run.setOptions({ isAgent: this.subject === 'agent' });
    if (changed.has('start')) this.#openStart();
    if (run.screen && run.count !== this.#shown) this.#onResult();
    // The element around the lab then leaves out its own header, unless the lab has failed to load.
    this.toggleAttribute('has-bar', this.#hasBar && (Boolean(run.screen) || !this.hasLoaded));
  }

  /** Opens Free play with the changed input. Back then returns to the case. */
  #takeDetour(): void {
    const run = this.#run;
    const left = entryOf(run);
    run.playFreely(run.last);
    this.#freePlayByControl = run.opened;
    if (left && run.address) layoutOf(this)?.onNavigate?.(left, run.address);
  }

  #onResult(): void {
    // A changed input could win the first case without a dead letter.
    if (this.#showsSiteOpening && changedGate(this.#run.last)) this.#takeDetour();
    const { screen, predictions, last, count } = this.#run;
    this.#shown = count;
    // Opening somebody's link to a finished run finishes nothing.
    if (this.#hasCases && typeof last === 'object' && 'moved' in last) this.cases?.recordFirstCase();
    this.pointed = undefined;
    this.#travel.start(this.#run, this.geometry);
    // The focus returns to what opened a panel only as long as no other step follows.
    if (!predictions.said && !screen?.is_holding) this.#focus.opener = undefined;
    // A case that presents a hold shows the gates instead of the note.
    if (screen?.is_holding && this.#isFree && last !== 'start') this.panel = 'note';
    else if (this.panel === 'note') this.panel = undefined;
    this.#isPainting = Boolean(screen?.answer) && !this.shadowRoot?.activeElement?.closest('.below');
    if (this.#isPainting) requestAnimationFrame(() => setTimeout(this.#painted, 40));
  }

  readonly #painted = (): void => {
    this.#isPainting = false;
    this.requestUpdate();
  };

  readonly #focusOn = (selector: string): void => {
    this.#focus.rememberOpener();
    void this.updateComplete.then(() => {
      // On the site, Share is in the bar.
      const target = this.renderRoot.querySelector<HTMLElement>(selector) ?? (this.layout && document.querySelector<HTMLElement>(selector));
      target?.focus({ preventScroll: true });
      target?.scrollIntoView({ block: 'nearest' });
    });
  };

  readonly #focusTask = (): void => {
    if (this.layout) void this.updateComplete.then(() => this.layout?.focusPanel('.task'));
    else this.#focusOn('.task');
  };

  readonly #openPanel = (name: PanelName | undefined): void => {
    this.panel = name;
    if (name === 'note') this.#focusOn('.decision h3');
  };

  readonly #openDialog = (name: DialogName): void => {
    this.dialog = name;
    void this.updateComplete.then(() => this.renderRoot.querySelector<HTMLDialogElement>(`dialog.${name}`)?.showModal());
  };

  readonly #point = (gate: Gate | 'final' | undefined): void => {
    this.pointed = gate;
  };

  #undo(screen: LabScreen): (() => void) | undefined {
    const { attempt, firstDecision } = this.cases ?? {};
    if (firstDecision?.closeCopy) return firstDecision.closeCopy;
    if (attempt && !attempt.isExploring) return attempt.undo;
    // An exercise cannot be undone beyond its start.
    const isAtStart = this.allowed && this.#run.step === this.#firstStep;
    return screen.can_undo && !isAtStart ? this.#run.back : undefined;
  }

  /** Undefined until the core and the scenario's text are loaded. */
  #context(): LabContext | undefined {
    const { tools, language, allowed, compact, hasColumns, geometry, goal, way, panel, pointed, isNested } = this;
    const run = this.#run;
    const { screen, options } = run;
    const name = screen?.side_effect;
    const form = this.#form;
    const scenario = tools?.textsFor(language, options.isAgent, hasOwnMessage(run.home), name);
    if (!screen || ((options.isAgent || name) && !scenario)) return undefined;
    const isFreePlay = this.#isFree && options.isFreePlay;
    const showsNext = !options.isPredicting && !options.hidesForecast && this.mode === 'operate';
    const isStart = !screen.can_undo && !run.anchor && !isCustom(run.home) && run.last !== 'not_in_dlq';
    const isOpening = this.#hasCases && showsNext && !isFreePlay && isStart;
    if (isOpening) this.#reveal.restart(run.opened);
    const isInFirstCase = !run.anchor && this.#reveal.isFollowing(run.opened);
    const isDetour = isFreePlay && run.opened === this.#freePlayByControl;
    const context: LabContext = {
      ...{ screen, run, allowed, compact, hasColumns, geometry, goal, way, panel, pointed, isNested },
      text: options.isAgent && scenario ? scenario.text : this.text,
      words: scenario?.lab ?? labWords[language],
      hasCases: this.#hasCases,
      caseName: this.#hasCases ? this.cases?.caseName : undefined,
      isFree: this.#isFree,
      isDetour,
      keepsCaseControls: isDetour && screen.path.length === 0,
      ...{ isFreePlay, isOpening, showsNext, mode: this.mode },
      isUntouched: isOpening && run.last === 'start' && Boolean(layoutOf(this)),
      entryTitle: this.cases?.title,
      caseNumber: this.cases ? this.cases.number : isOpening && !options.isAgent ? labWords[language].menu.number(1) : undefined,
      lastCase: this.cases?.lastCase ?? FIRST_CASE,
      travel: this.#travel,
      reveal: isInFirstCase && geometry === narrow ? this.#reveal : undefined,
      hasStoryColumn: Boolean(layoutOf(this)?.hasColumn),
      isNarrow: geometry === narrow && !hasColumns,
      openEntry: this.#openEntry,
      hasBar: this.#hasBar,
      isColumn: this.#isColumn,
      hasControlsInPicture: this.#hasControlsInPicture,
      isOnSite: Boolean(layoutOf(this)),
      experiment: { isOpen: this.isExperimenting, onToggle: (isOpen) => Object.assign(this, { isExperimenting: isOpen }) },
      sectionRole: compact && allowed ? 'group' : undefined,
      isPainting: this.#isPainting,
      undo: this.#undo(screen),
      allows: (control) => this.mode === 'operate' && (allowed?.includes(control) ?? true),
      point: this.#point,
      reset: () => (this.cases ? this.cases.reset() : run.reset(this.home ?? run.home)),
      share: this.onShare ?? this.share,
      openPanel: this.#openPanel,
      openDialog: this.#openDialog,
      focusOn: this.#focusOn,
      focusTask: this.#focusTask,
      later: (part) =>
        tools &&
        scenario &&
        form &&
        part(tools, { ...context, text: scenario.text, guideWords: scenario.guide, form, formWords: tools.customWords[language].form }),
    };
    return context;
  }

  #renderMode(context: LabContext): unknown {
    if (this.mode === 'replay') return replayMode(context, this.#replay, this.forward, this.verdict);
    if (this.allowed) return exerciseMode(context);
    const { cases, language, picks } = this;
    const step = context.later((_, loaded) => cases?.step(loaded)) ?? firstStep(context);
    // Most actions leave the long list as it is.
    const picker = guard([cases, cases?.current, context.hasCases, this.#run.home, language, picks, !step.evidence], () => this.picker());
    return mainMode(context, step, picker);
  }

  protected content(): TemplateResult | undefined {
    const context = this.#context();
    if (!context) return undefined;
    this.#showsSiteOpening = context.isOpening && context.isOnSite;
    const dialog = context.later((tools, loaded) => this.dialog && tools.dialog(this.dialog, loaded));
    return html`${this.#renderMode(context)}${dialog ?? nothing}`;
  }
}
