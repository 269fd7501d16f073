// The main lab: the lifecycle diagram beside the gates. Exercises, the model checker and the class poll show the same element.
import { html, noChange, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { FocusReturn } from '../../controllers/focus-return.ts';
import { LifecycleEngine } from './lifecycle-client.ts';
import type { LabScreen, Move, StateName } from '../../engine/view.ts';
import { command } from '../../parts/keys.ts';
import { segments } from '../../parts/segments.ts';
import type { Controls } from '../../shell/control-bar.ts';
import { dock } from '../../shell/dock.ts';
import { labHeading } from '../../shell/heading.ts';
import { LabShell } from '../../shell/lab-shell.ts';
import type { Text } from '../../text/en.ts';
import type { Allows, LabControl } from './allowed.ts';
import { counters } from './counters.ts';
import { diagram } from './diagram/diagram.ts';
import { narrow, wide } from './diagram/geometry.ts';
import { animateMessage } from './diagram/motion.ts';
import { gateList } from './gate-list.ts';
import { type Command, keyOf, keys } from './keys.ts';
import { moveButtons } from './move-buttons.ts';
import type { DialogName, PanelContext, PanelName } from './panels.ts';
import { Replay } from './replay.ts';
import { resultOf } from './result.ts';
import { type Kept, LabRun } from './run.ts';
import { styles } from './styles.ts';
import { TaskLine } from './task-line.ts';
import { type LabWords, labWords } from './texts.ts';
import { otherViews, viewLink } from './views.ts';

/** The widths in pixels from which the wide diagram fits, the gates fit beside the narrow one, and beside the wide one. */
const WIDTHS = { wide: 590, columns: 730, wideColumns: 1020 };

/** What leads on: the next challenge, or the next action. */
const NEXT = '.task p + *, .control-bar .primary, [data-action=redrive][aria-disabled=false]';

@customElement('dlq-lab-lifecycle')
export class LifecycleLabElement extends LabShell {
  static override styles = styles;

  /** Loads the core; an exercise brings its own. */
  @property({ attribute: false }) load = () => LifecycleEngine.load();
  /** The link that Reset opens. */
  @property({ attribute: false }) home = '1.lifecycle.';
  /** `agent`: the message is the tool call of an agent. */
  @property({ attribute: false }) subject = '';
  /** What was typed into a lab that crashed. */
  @property({ attribute: false }) kept: Kept | undefined;
  @property({ attribute: false }) predicting = false;
  /** In an exercise, the only controls that are shown. */
  @property({ attribute: false }) allowed: readonly LabControl[] | undefined;
  /** The state that an exercise asks for. */
  @property({ attribute: false }) goal: StateName | undefined;
  /** `replay` has Play and Step in place of the actions, and the slot `side` in place of the gates. `record` shows only details and history. */
  @property({ attribute: false }) mode: 'operate' | 'replay' | 'record' = 'operate';
  /** Opens the tour, where there is one. */
  @property({ attribute: false }) openTour: (() => void) | undefined;
  /** Replaces Share where this is a part of another lab. */
  @property({ attribute: false }) onShare: (() => void) | undefined;

  @state() private tools: typeof import('./tools.ts') | undefined;
  @state() private hasColumns = false;
  @state() private geometry = wide;
  @state() private panel: PanelName | undefined;
  @state() private dialog: DialogName | undefined;

  readonly #run = new LabRun(this);
  readonly #replay = new Replay(this, this.#run);
  readonly #tasks: TaskLine = new TaskLine(this, () => this.#commands.restart());
  readonly #focus = new FocusReturn(this, NEXT);
  readonly #resized = new ResizeObserver(([entry]) => {
    // A new layout changes the height, which must not happen while sizes are being reported.
    if (entry) requestAnimationFrame(() => this.#fit(entry.contentRect.width));
  });
  /** The count of the last result that was rendered. */
  #shown = 0;
  #firstStep: number | undefined;
  #motion: Animation | undefined;
  /** True until the result of an action is painted; history and panels follow it. */
  #isPainting = false;

  /** Plays the current run from its start. */
  play(): void {
    this.#replay.play();
  }

  override focus(options?: FocusOptions): void {
    const next = this.renderRoot.querySelector<HTMLElement>(NEXT);
    if (next) next.focus(options);
    else super.focus(options);
  }

  override connectedCallback(): void {
    super.connectedCallback();
    this.#fit(this.getBoundingClientRect().width);
    this.#resized.observe(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#resized.disconnect();
  }

  /** An exercise that only receives never reaches the gates. */
  get #hasGates(): boolean {
    return !this.allowed?.length || this.allowed.some((control) => !control.startsWith('receive'));
  }

  #fit(width: number): void {
    this.hasColumns = width >= (this.compact && !this.#isFree && this.#hasGates ? WIDTHS.wide : WIDTHS.columns);
    this.geometry = width >= (this.hasColumns ? WIDTHS.wideColumns : WIDTHS.wide) ? wide : narrow;
  }

  protected async boot(): Promise<void> {
    const engine = await this.load();
    // The first update applies `subject` and `predicting`.
    await this.updateComplete;
    this.#run.begin(engine, this.kept);
    this.#run.open(this.start.link);
    this.#firstStep = this.#run.step;
  }

  protected override async bootRest(): Promise<void> {
    const tools = await import('./tools.ts');
    this.shadowRoot?.adoptedStyleSheets.push(...tools.styles.flatMap(({ styleSheet }) => styleSheet ?? []));
    this.tools = tools;
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const run = this.#run;
    if (changed.has('compact') && this.hasUpdated) this.#fit(this.getBoundingClientRect().width);
    if (changed.has('predicting')) run.setOptions({ isPredicting: this.predicting });
    if (changed.has('subject')) run.setOptions({ isAgent: this.subject === 'agent' });
    if (changed.has('start')) run.open(this.start.link);
    if (run.count === this.#shown) return;
    // The focus returns to what opened a panel only as long as no other step follows.
    if (!run.predictions.said && !run.screen?.is_holding) this.#focus.opener = undefined;
    if (run.screen?.is_holding && this.#isFree) this.panel = 'note';
    else if (this.panel === 'note') this.panel = undefined;
    this.#isPainting = Boolean(run.screen?.answer) && !this.shadowRoot?.activeElement?.closest('.below');
    if (this.#isPainting) requestAnimationFrame(() => setTimeout(this.#painted, 40));
  }

  readonly #painted = (): void => {
    this.#isPainting = false;
    this.requestUpdate();
  };

  protected override updated(): void {
    const { screen, count, last } = this.#run;
    if (count === this.#shown) return;
    this.#shown = count;
    this.#motion?.cancel();
    const message = this.renderRoot.querySelector('.message');
    if (message && screen && last !== 'not_in_dlq') this.#motion = animateMessage(message, screen.moved, this.geometry);
    // In one column, the gate that the task line asks for can be below the dock.
    if (this.#hasTasks && !this.hasColumns && screen?.answer && ['approve', 'fix'].includes(screen.task) && this.matches(':focus-within, :hover')) {
      this.renderRoot.querySelector('.gate.decides input')?.scrollIntoView({ block: 'nearest' });
    }
  }

  /** Whether this is the lab itself, and not a part of an exercise or another view. */
  get #isFree(): boolean {
    return !this.allowed && this.mode === 'operate';
  }

  /** An exercise cannot be undone beyond its start. */
  get #canUndo(): boolean {
    const { screen, step } = this.#run;
    return Boolean(screen?.can_undo) && !(this.allowed && step === this.#firstStep && !screen?.is_holding);
  }

  readonly #allows: Allows = (control) => this.mode === 'operate' && (this.allowed?.includes(control) ?? true);

  readonly #focusOn = (selector: string): void => {
    this.#focus.opener = (this.shadowRoot?.activeElement as HTMLElement | null) ?? undefined;
    void this.updateComplete.then(() => {
      const target = this.renderRoot.querySelector<HTMLElement>(selector);
      target?.focus({ preventScroll: true });
      target?.scrollIntoView({ block: 'nearest' });
    });
  };

  readonly #openPanel = (name: PanelName | undefined): void => {
    this.panel = name;
    if (name === 'note') this.#focusOn('.decision h3');
  };

  readonly #openDialog = (name: DialogName): void => {
    this.dialog = name;
    void this.updateComplete.then(() => this.renderRoot.querySelector<HTMLDialogElement>(`dialog.${name}`)?.showModal());
  };

  /** Runs a move, or first asks for a prediction. */
  #move(move: Move): void {
    const run = this.#run;
    if (!this.#allows(move)) return;
    // Only a key gets here while the button is disabled, and a stray key must not turn a finished message into HELD.
    const isStray = this.#isFree && run.screen?.view.moves.some((it) => it.name === move && it.starts_here && !it.is_offered);
    if (isStray && run.last !== 'not_in_dlq') run.announce('not_in_dlq');
    else if (!run.options.isPredicting) run.desk.act(move);
    else if (run.predictions.ask(move)) this.#focusOn('.option');
  }

  readonly #commands: Record<Command, () => void> = {
    receive_once: () => this.#move('receive_once'),
    receive_cycle: () => this.#move('receive_cycle'),
    redrive: () => this.#move('redrive'),
    consume: () => this.#move('consume'),
    hold: () => {
      if (this.#allows('hold')) this.#run.hold();
      this.#focusOn('.decision h3');
    },
    tick: () => this.#allows('clock') && this.#run.desk.act('tick'),
    back: () => this.#canUndo && this.#run.back(),
    forward: this.#run.forward,
    predict: () => this.#isFree && this.#run.setOptions({ isPredicting: !this.#run.options.isPredicting }),
    restart: () => this.#run.reset((this.#hasTasks && this.#tasks.home) || this.home),
    help: () => this.#openDialog('keys'),
  };

  readonly #onKey = (event: KeyboardEvent): void => {
    const pressed = command(event, keys);
    if (!pressed || this.allowed?.length === 0) return;
    event.preventDefault();
    this.#commands[pressed]();
  };

  #controls(screen: LabScreen, text: Text, words: LabWords): Controls | undefined {
    const run = this.#run;
    const control = (name: Command, isEnabled = true) => ({ run: this.#commands[name], key: keyOf(name), isEnabled });
    const standard = {
      undo: control('back', this.#canUndo),
      reset: { ...control('restart'), isPrimary: this.#isFree && screen.task === 'done' && !this.#hasTasks },
      share: this.allowed ? undefined : { run: this.onShare ?? this.share },
    };
    if (this.mode === 'replay') {
      const { isPlaying } = this.#replay;
      const play = { isPlaying, isPrimary: true, isEnabled: screen.moments.length > 1, run: () => (isPlaying ? this.#replay.pause() : this.play()) };
      return { play, step: control('forward', run.canRedo), ...standard };
    }
    if (this.allowed?.length === 0) return undefined;
    const actions = screen.can_rewind
      ? [{ name: 'rewind', label: words.rewind, isPrimary: true, run: run.rewind }]
      : moveButtons({ screen, text, control, allowed: this.allowed, isGuided: this.#hasTasks, isNarrow: this.geometry === narrow });
    return { actions, ...standard };
  }

  get #hasTasks(): boolean {
    const { options, screen } = this.#run;
    return this.#isFree && this.#tasks.isShown && !this.compact && !options.isPredicting && !options.hidesForecast && !screen?.view.altered;
  }

  /** The scenario and the tour. */
  #choices({ scenario, tour }: LabWords): TemplateResult {
    const run = this.#run;
    const choice = (label: string, isAgent: boolean) => ({ label, isOn: run.options.isAgent === isAgent, select: () => run.setOptions({ isAgent }) });
    return html`<div class="buttons">
      ${segments('radio', scenario.title, [choice(scenario.message, false), choice(scenario.agent, true)])}
      ${this.openTour ? html`<button class="link-button" @click=${this.openTour}>${tour}</button>` : nothing}
    </div>`;
  }

  protected content(): TemplateResult | undefined {
    const { tools, language, way, hasColumns, geometry, goal, panel } = this;
    const run = this.#run;
    const { screen, options, predictions } = run;
    const agent = options.isAgent ? tools?.agentTexts[language] : undefined;
    if (!screen || (options.isAgent && !agent)) return undefined;
    const text = agent?.text ?? this.text;
    const words = agent?.lab ?? labWords[language];
    const shared = { screen, run, words, allows: this.#allows };
    const opening = { panel, tasks: this.#tasks, openPanel: this.#openPanel, openDialog: this.#openDialog, focusOn: this.#focusOn };
    const context: PanelContext | undefined = tools && { ...shared, ...opening, text: agent?.text ?? tools.toolsTexts[language] };
    /** Renders a part that loads after the first screen. */
    const later = (part: ((context: PanelContext) => unknown) | undefined) => (context && part ? part(context) : nothing);
    if (this.mode === 'record') return html`<div class="card">${later(tools?.details)}${counters(screen, text, words)}${later(tools?.history)}</div>`;

    const showsNext = !options.isPredicting && !options.hidesForecast && this.mode === 'operate';
    const next = showsNext && !screen.is_holding ? screen.forecasts.find(({ name }) => this.#allows(name)) : undefined;
    const result = resultOf(run.last, screen, next, text, words);
    if (predictions.said && tools && context) result.graded = tools.graded(predictions.said, run.last, screen.view, context.text);
    const { state } = screen.view.record;
    const isWhole = this.#isFree && !this.compact;
    const task = this.#hasTasks ? this.#tasks.render(screen, way?.('levels'), words) : nothing;
    const hasGates = this.#hasGates;
    const side = () => {
      if (this.mode === 'replay') return html`<div class="side"><slot name="side"></slot></div>`;
      if (panel === 'note' && tools) return later(tools.decisionNote);
      if (!hasGates) return nothing;
      const checker = isWhole ? viewLink('check', words.turnOff, run.link, way) : nothing;
      return gateList({ ...shared, text, edit: () => this.#openDialog('editor') }, showsNext, checker);
    };
    const below = (context: PanelContext) => [
      tools?.history(context),
      this.compact || this.mode === 'replay' ? nothing : tools?.toolbar(context, !this.#isFree, otherViews('lifecycle', run.link, way, text)),
    ];
    return html`<div class="run ${this.compact ? 'compact' : ''} ${this.compact && this.#isFree ? 'tiled' : ''}" @keydown=${this.#onKey}>
      ${isWhole ? labHeading(words.title, words.setup, hasColumns ? this.#choices(words) : nothing) : nothing}
      ${this.#isFree && this.compact ? html`<h2 class="unseen">${text.lab.title}</h2>` : nothing}
      ${screen.view.altered && this.#isFree ? html`<p class="problem">${text.lab.altered}</p>` : nothing}
      <div class="board ${hasColumns && hasGates ? 'columns' : ''}">
        ${hasColumns ? nothing : task}
        <section class="card stage" aria-label=${text.lab.title}>
          <slot name="task">${hasColumns ? task : nothing}</slot>
          ${options.hidesDiagram ? later(tools?.textView) : diagram({ screen, geometry, goal, next: next?.transition }, text.lab.picture(state, text.states[state]), words)}
          ${counters(screen, text, words)} ${later(tools?.prediction)}
          ${options.isPredicting && this.#isFree ? html`<p class="note tally">${text.predict.tally(predictions.tally.right, predictions.tally.wrong)}</p>` : nothing}
        </section>
        ${dock(result, run.count, this.#controls(screen, text, words), text)} ${side()}
      </div>
      ${this.#isFree && (isWhole ? !hasColumns : this.openTour) ? this.#choices(words) : nothing}
      <div class="below">${this.#isPainting ? noChange : later(below)}</div>
    </div>
    ${later((context) => this.dialog && tools?.dialog(this.dialog, context))}`;
  }
}
