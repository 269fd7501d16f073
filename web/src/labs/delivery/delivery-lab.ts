// The lab of crash points: the decisions about a crash and a race, every other order of the steps, and an agent's run.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { CoreClient } from '../../ui/core-client.ts';
import { Predictions } from '../../ui/predictions.ts';
import { DeliveryEngine, fresh } from './delivery-client.ts';
import type { Cell, DeliveryView, MomentView, ProspectView, Run, RunView, Scene, ScreenView, Step, StrategyName } from '../../core/types/delivery.ts';
import { isRefused, type Refused } from '../../core/refused.ts';
import { tell } from '../../ui/lab.ts';
import { checkbox } from '../../ui/controls.ts';
import { questionPanel } from '../../ui/question.ts';
import { timeline } from '../../ui/timeline.ts';
import { type AgentText, agentTexts } from './agent/words.en.ts';
import { type DeliveryText, deliveryTexts } from './words.en.ts';
import { wordsOfRun } from './texts.ts';
import { address } from '../../ui/address.ts';
import { type Copied, copy, toldCopied } from '../../ui/clipboard.ts';
import type { Announcement } from '../../ui/answer.ts';
import type { Menu } from '../../ui/picker.ts';
import type { Controls, LabAction } from '../../ui/control-bar.ts';
import { headline } from '../../ui/decision/headline.ts';
import { snippet } from '../../ui/decision/snippet.ts';
import { captionOf, DecisionStep } from '../../ui/decision/step.ts';
import { type Choice, choiceAt, isRight } from '../../ui/decision/table.ts';
import { dock } from '../../ui/dock.ts';
import { experiment } from '../../ui/experiment.ts';
import { labHeading } from '../../ui/heading.ts';
import { brokenLink, LabShell } from '../../ui/lab-shell.ts';
import { readView, ViewLink } from '../../ui/link-view.ts';
import { describeOmissions, isRefusal } from '../../ui/omitted/omitted.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import { takeaway } from '../../ui/takeaway.ts';
import { balanceOf } from './decision/picture.ts';
import { ONE_TRANSACTION } from './decision/snippets.ts';
import { decisionTexts } from './decision/words.en.ts';
import { crash, decisions } from './decisions.ts';
import { Film } from './film.ts';
import { checksPanel } from './checks-panel.ts';
import { ledgerPanel, memoryPanel } from './ledger-panel.ts';
import { type DeliveryLinkView, viewFields } from './link-view.ts';
import { matrixPanel, type Row } from './matrix-panel.ts';
import type { Arranging } from './moved-steps.ts';
import { type Moving, movesPanel } from './moves-panel.ts';
import { lettersOf, ownPanel, withSteps } from './own-panel.ts';
import { beforeAccident, cellOf, type Remedy, remedies, type Trial } from './remedies.ts';
import { agentSources, consumerSources } from './sources.ts';
import { endings, stage } from './stage.ts';
import { stepsPanel } from './steps-panel.ts';
import { styles } from './styles.ts';
import { type Last, momentsTold, told } from './told.ts';
import { type Topic, Topics } from './topics/topics.ts';
import { isTwoWorkersLink, TwoWorkers } from './two-workers/two-workers.ts';
import { allSteps, faultTold, isRun, money, rowNames, tones } from './wording.ts';

/** What a level leaves of the lab. */
export interface Limits {
  /** The strategies that may be chosen here; none where the level itself chooses one, and has every run tried. */
  strategies: string[];
  /** The letters of what may be done. */
  moves: string;
  /** The letters of the steps that an order of one's own may have; none: there is no such order. */
  order: string;
}

/** The result and the controls of the dock. */
export interface Docked {
  result: Announcement;
  controls?: Controls;
}

/** What a guided run showed, and the fix to try next. */
interface Guidance {
  says: string;
  fix?: LabAction | undefined;
}

const FIRST_STRATEGY: StrategyName = 'at-least-once';

/** The place between the second step and the third: one order has paid there, the other has not. */
const SECOND_BEFORE = 2;

/** The core's part of a link to the two consumers. A run has no room for two, so the suffix says the rest. */
const COMPARISON = fresh(FIRST_STRATEGY);

/** Where the bolt hangs when a run is opened. */
const boltOf = ({ scenes, columns }: RunView): number => scenes.at(-1)?.died_before ?? Math.min(SECOND_BEFORE, columns.length - 1);

@customElement('dlq-lab-delivery')
export class DeliveryLabElement extends LabShell {
  static override styles = styles;

  @property({ attribute: false }) predicting = false;
  /** Where the core comes from, when a page around the lab has its own. */
  @property({ attribute: false }) load = () => DeliveryEngine.load();
  /** In a design exercise, what the dock shows instead of the step controls. */
  @property({ attribute: false }) task: Docked | undefined;
  /** All of the lab, where there are none. */
  @property({ attribute: false }) limits: Limits | undefined;

  @state() private view: DeliveryView | undefined;
  @state() private moments: MomentView[] = [];
  @state() private last: Last = 'start';
  @state() private said = 0;
  /** The matrix of consumers, and that of an agent's runs. */
  @state() private matrices: Record<'consumer' | 'agent', Row[]> = { consumer: [], agent: [] };
  @state() private ready = false;
  @state() private isPredicting = false;
  /** The learner steps through the run and crashes it where it is. The bolt is hidden, so no step can pass through it. */
  @state() private isStepping = false;
  @state() private isMoreOpen = false;
  @state() private copied: Copied;
  @state() private copiedChecks: Copied;
  /** The step of an order of one's own that is in hand, by its place; none while no order is built. */
  @state() private picked: number | undefined;
  /** The core refused the last change of that order. */
  @state() private isOrderRefused = false;

  @state() private isExperimenting = false;
  /** The run of a decision that is on screen. */
  @state() private choice: Choice | undefined;
  /** The two consumers that are compared; none while the picture shows one run. */
  @state() private pair: { isMended: boolean; isStruck: boolean } | undefined;
  /** The column before which the bolt hangs. */
  @state() private bolt = SECOND_BEFORE;
  /** What of the matrix is played. */
  @state() private played: { strategy: string; at: number } | undefined;

  readonly #core = new CoreClient<DeliveryEngine>((error) => {
    this.view = undefined;
    tell.crashed(this, { error, link: '', kept: undefined });
  });
  readonly #predicting = new Predictions<'run', ProspectView>(this, this.#core);
  readonly #film = new Film(this);
  readonly #workers = new TwoWorkers(this, (link) => this.#core.ask((engine) => engine.overlap(link)));
  readonly #topics = new Topics(this, () => this.#begin());
  /** Each topic has its own, so that Undo stays within it. */
  readonly #crashStep = new DecisionStep(this, [crash], (link) => this.#openDecision(link));
  readonly #viewLink = new ViewLink(this, () => this.#linkView);
  readonly #tried = new Map<string, Cell[]>();
  #run: RunView | undefined;
  #link = '';

  get #words(): DeliveryText {
    return this.#isAgent ? wordsOfRun(this.language) : deliveryTexts[this.language];
  }

  get #agentWords(): AgentText {
    return agentTexts[this.language];
  }

  /** The picture shows an agent's run. */
  get #isAgent(): boolean {
    if (this.#workers.view) return isRun(this.#workers.view.name);
    return !this.pair && this.view !== undefined && isRun(this.view.name);
  }

  get #rows(): Row[] {
    return this.matrices[this.#isAgent ? 'agent' : 'consumer'];
  }

  protected async boot(): Promise<void> {
    this.#core.engine = await this.load();
    const screen = this.#core.ask((engine) => engine.screen());
    if (screen && !isRefused(screen)) this.#take(screen);
    const link = this.start.link || (this.predicting ? fresh(FIRST_STRATEGY) : '');
    this.isMoreOpen = Boolean(link) && link !== beforeAccident && !this.limits;
    if (link) this.#open(link);
    else this.#begin();
  }

  protected override async bootRest(): Promise<void> {
    this.ready = true;
    this.#fill();
    if (this.#isWhole) await this.#topics.preload();
  }

  /** With the matrix, and every strategy. */
  get #isWhole(): boolean {
    return !this.compact && !this.limits;
  }

  /** The matrix of what is shown, by trying every run of every strategy, once. */
  #fill(): void {
    if (!this.ready || this.limits || (this.compact && !this.#isAgent) || this.#rows.length > 0) return;
    const isAgent = this.#isAgent;
    this.#core.ask((engine) => {
      const rows = engine.compared(isAgent).map(({ view, ...row }) => ({ ...row, steps: allSteps(view) }));
      this.matrices = { ...this.matrices, [isAgent ? 'agent' : 'consumer']: rows };
    });
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('compact')) this.#fill();
    if (changed.has('predicting')) this.isPredicting = this.predicting;
    if (changed.has('start') && this.start.link) this.#open(this.start.link);
  }

  /** The consumers of the accident, or of its mend, that die before the place of the bolt. */
  #consumers(isMended: boolean, isStruck: boolean, before = this.bolt): RunView[] {
    const runs = this.#core.ask((engine) => engine.accident(before, isMended));
    this.#workers.close();
    this.choice = undefined;
    this.bolt = before;
    this.pair = { isMended, isStruck };
    this.isStepping = false;
    this.played = undefined;
    this.picked = undefined;
    this.copied = undefined;
    this.#viewLink.set(COMPARISON);
    this.#fill();
    return Array.isArray(runs) ? runs : [];
  }

  /** The lab's first screen needs no link, and is no step. */
  readonly #begin = (): void => {
    this.#openDecision(crash.failure, false);
    this.#viewLink.set('');
  };

  /** Returns whether the link is a run of a decision. */
  #openDecision(link: string, isStep = true): boolean {
    const choice = this.#crashStep.at(link);
    if (!choice) return false;
    if (choice.decision !== this.choice?.decision) this.isExperimenting = false;
    this.choice = choice;
    this.pair = undefined;
    this.played = undefined;
    this.isStepping = false;
    this.#workers.close();
    const screen = this.#core.ask((engine) => engine.open(link));
    if (screen && !isRefused(screen)) {
      this.#take(screen);
      this.#film.play([screen.run], choice.option ? -1 : Infinity);
      this.#viewLink.set(link);
      if (isStep) tell.step(this, { answer: 'crashed', link, summary: { fixed: isRight(choice) } });
    }
    this.picked = undefined;
    this.#fill();
    return true;
  }

  /** Both take the message, and stop in the second before the bolt strikes. */
  readonly #compare = (): void => this.#film.play(this.#consumers(false, false, SECOND_BEFORE), -Infinity, 0);

  #strikePair(isMended: boolean): void {
    this.#film.play(this.#consumers(isMended, true), 1);
    tell.step(this, { answer: 'crashed', link: this.#viewLink.current, summary: { fixed: isMended } });
  }

  /** Takes what the core says of the present moment. */
  #take(screen: ScreenView): void {
    const { answer, view, run, moments, link } = screen;
    if (!(view.strategy in this.#words.strategies) || this.limits?.order) this.picked ??= 1;
    this.isOrderRefused = false;
    this.copied = undefined;
    this.view = view;
    this.moments = moments;
    this.#run = run;
    this.#link = link ?? '';
    this.last = answer ?? (moments.length > 1 ? 'arrived' : 'start');
    this.said += 1;
    this.#predicting.arrive();
  }

  /** Does what a person wants done, shows the moment after it, and tells those around. What cannot be done changes nothing. */
  #show(by: (engine: DeliveryEngine) => ScreenView | null, play: (run: RunView) => void = (run) => this.#film.show([run])): Refused | undefined {
    const screen = this.#core.ask(by);
    if (isRefused(screen)) return screen;
    if (!screen) return undefined;
    this.#take(screen);
    this.#workers.close();
    this.choice = undefined;
    this.pair = undefined;
    this.played = undefined;
    this.bolt = boltOf(screen.run);
    this.#fill();
    play(screen.run);
    this.#viewLink.set(screen.link);
    tell.step(this, { answer: this.last, link: this.#link, predicted: this.#predicting.said });
    return undefined;
  }

  /** Goes on from the present moment; the picture follows. */
  #goOn(by: (engine: DeliveryEngine) => ScreenView | null): void {
    const shown = this.#run?.scenes.length ?? 0;
    this.#show(by, (run) => this.#film.play([run], shown - run.calm));
  }

  /** What every run of a strategy comes to; none where the core refuses it. It is tried once. */
  #cells(strategy: string): Cell[] | undefined {
    const known = this.#rows.find((row) => row.strategy === strategy)?.cells ?? this.#tried.get(strategy);
    if (known) return known;
    const cells = this.#core.ask((engine) => engine.cells(strategy));
    if (!Array.isArray(cells)) return undefined;
    this.#tried.set(strategy, cells);
    return cells;
  }

  #open(link: string): void {
    if ((!this.limits && this.#topics.open(link)) || !this.view) return;
    if (link === 'crash') return this.#begin();
    if (link === 'two-workers') {
      this.choice = undefined;
      this.#workers.begin();
      return this.#fill();
    }
    if (link === 'agent') return this.#enter();
    if (this.limits || this.predicting || !this.#openDecision(link)) this.#openOther(link);
  }

  /** Opens a link in the general picture, even if a decision has the same run. */
  #openOther(link: string): void {
    const read = readView(link, viewFields);
    const refused = isRefused(read) ? read : read.view.compare ? this.#openComparison(read.link, read.view) : this.#openRun(read.link, read.view);
    if (!refused) {
      this.choice = undefined;
      this.isExperimenting ||= this.#isWhole && this.#topic !== 'agent';
      return;
    }
    if (this.#film.runs.length === 0 && !this.#workers.view) this.#begin();
    this.rejectLink(link, refused);
  }

  #openComparison(link: string, { fixed = false, crashed = false, bolt = SECOND_BEFORE }: DeliveryLinkView): Refused | undefined {
    const runs = this.#core.ask((engine) => engine.accident(bolt, fixed));
    if (link !== COMPARISON || !Array.isArray(runs) || bolt < 1 || !runs[0]?.columns[bolt]) return brokenLink();
    this.#film[crashed ? 'show' : 'rest'](this.#consumers(fixed, crashed, bolt));
    return undefined;
  }

  #openRun(link: string, { guided, steps, cell, bolt, editor, last }: DeliveryLinkView): Refused | undefined {
    const isOverlap = isTwoWorkersLink(link) && !this.limits;
    // A counterexample is animated from just before its fault.
    const refused = isOverlap ? this.#workers.open(link) : this.#show((engine) => engine.open(link), this.task && ((run) => this.#film.play([run])));
    if (refused) return refused;
    this.isStepping = this.limits !== undefined || (steps ?? (!guided && link !== beforeAccident));
    if (isOverlap) this.#fill();
    if (isOverlap || !this.view) return undefined;
    const { strategy } = this.view;
    if (cell !== undefined && this.#cells(strategy)?.[cell]) this.played = { strategy, at: cell };
    if (bolt && this.#run?.columns[bolt]) this.bolt = bolt;
    if (editor) this.picked = 1;
    else if (guided) this.picked = undefined;
    if (last) this.last = this.moments.find(({ place }) => place === 'here')?.answer ?? this.last;
    return undefined;
  }

  /** How the page differs from what the core's link alone would open. The patterns and the two workers report their own links. */
  get #linkView(): DeliveryLinkView | undefined {
    const { pair, bolt, isStepping, last } = this;
    if (this.limits || this.choice || this.#workers.view || this.#topics.pattern) return undefined;
    if (pair) return { compare: true, bolt: bolt === SECOND_BEFORE ? undefined : bolt, fixed: pair.isMended, crashed: pair.isStruck };
    const opensGuided = this.#link === beforeAccident;
    const editor = this.picked !== undefined && (!isStepping || (this.view?.strategy ?? '') in this.#words.strategies);
    if (isStepping) return { steps: opensGuided || choiceAt(decisions, this.#link) !== undefined, editor, last: last !== 'start' && last !== 'arrived' && !isRefusal(last) };
    return { guided: !opensGuided, cell: this.played?.at, bolt: this.#run && bolt === boltOf(this.#run) ? undefined : bolt, editor };
  }

  protected override omitted(): string {
    if (!this.isStepping || this.#workers.view) return '';
    return describeOmissions({ refused: isRefusal(this.last), prediction: this.#predicting.said !== undefined }, this.language);
  }

  readonly #play = (link: string): void => {
    this.#openOther(link);
    this.#look();
    void this.updateComplete.then(() => this.focus());
  };

  #look(): void {
    void this.updateComplete.then(() => this.renderRoot.querySelector('.simulation')?.scrollIntoView({ block: 'nearest' }));
  }

  /** Plays the worst run of a cell in the picture, from the moment before the fault. */
  #playCell(strategy: string, cells: Cell[] | undefined, at: number, from = 0): void {
    const [worst] = cells?.[at]?.runs ?? [];
    if (!worst) return;
    this.#show((engine) => engine.play(worst.link), (run) => (from === 0 ? this.#film.rest([run]) : this.#film.play([run], from)));
    this.played = { strategy, at };
    this.isStepping = false;
  }

  #moveBolt(before: number): void {
    if (this.pair) return this.#film.rest(this.#consumers(this.pair.isMended, false, before));
    this.bolt = before;
  }

  /** The whole run is played with a crash at this place. */
  #strike(): void {
    const { view } = this;
    if (this.pair) return this.#strikePair(this.pair.isMended);
    if (!view) return;
    const cells = this.#cells(view.strategy);
    this.#playCell(view.strategy, cells, this.#crashAt(cells), 1);
  }

  /** The cell of a crash at the place of the bolt. */
  #crashAt(cells: Cell[] | undefined): number {
    return cells?.findIndex(({ turn }) => typeof turn !== 'string' && 'crash_before' in turn && turn.crash_before === this.bolt) ?? -1;
  }

  #act(action: string): void {
    this.#goOn((engine) => engine.act(action));
  }

  readonly #travel = {
    back: () => this.#show((engine) => engine.back()),
    forward: () => this.#show((engine) => engine.forward()),
    jump: (number: number) => this.#show((engine) => engine.jump(number)),
    // Two branches of so few steps are compared by going to each.
    compare: (number: number) => this.#show((engine) => engine.jump(number)),
  };

  /** The same strategy, before anything was done. */
  readonly #restart = (): void => this.#open(fresh(this.view?.strategy ?? ''));

  /** To the end, which may be asked for first. */
  #runOn(): void {
    if (this.#film.isPlaying) return this.#film.finish();
    if (!this.isPredicting || this.view?.next === null || !this.#predicting.ask('run')) return this.#runToEnd();
    void this.updateComplete.then(() => this.renderRoot.querySelector<HTMLElement>('.option')?.focus());
  }

  #runToEnd(): void {
    this.#goOn((engine) => engine.finish());
  }

  /** Takes other steps, if they are an order; the picture shows them at once. */
  #change(steps: Step[], picked: number): void {
    const { view } = this;
    if (!view) return;
    const strategy = withSteps(view.name, steps, view.give_up.map(({ step }) => step));
    this.isOrderRefused = this.#cells(strategy) === undefined;
    if (this.isOrderRefused) return;
    this.#open(fresh(strategy));
    this.picked = Math.min(picked, steps.length - 1);
  }

  get #arranging(): Arranging | undefined {
    const { picked, view } = this;
    if (picked === undefined || !view) return undefined;
    const steps = () => (this.view?.steps ?? []).map(({ step }) => step);
    return {
      count: view.steps.length,
      picked,
      pick: (at) => (this.picked = at),
      move: (from, to) => {
        const moved = steps();
        moved.splice(to, 0, ...moved.splice(from, 1));
        this.#change(moved, to);
        void this.updateComplete.then(() => this.#keepStep(to));
      },
      remove: (at) => this.#change(steps().filter((_, other) => other !== at), Math.max(at - 1, 1)),
    };
  }

  /** The focus goes along with a step that is moved by keys. */
  #keepStep(at: number): void {
    const buttons = this.renderRoot.querySelectorAll<HTMLElement>('.moved');
    if ((this.renderRoot as ShadowRoot).activeElement?.matches('.moved')) buttons[at - 1]?.focus();
  }

  /** The strategy on screen, as a link writes it; undefined while two are compared. */
  get #strategy(): string | undefined {
    return this.#workers.view?.strategy ?? (this.pair ? undefined : this.view?.strategy);
  }

  /** Opens the editor on the strategy that is shown. */
  readonly #build = (): void => {
    this.#open(fresh(this.#strategy ?? FIRST_STRATEGY));
    this.picked = 1;
    this.#look();
  };

  readonly #stepThrough = (): void => {
    if (this.pair || this.choice || this.#workers.view) this.#open(fresh(this.#strategy ?? FIRST_STRATEGY));
    this.isStepping = true;
    this.picked = undefined;
    this.#look();
  };

  /** Undefined for a run that the learner steps through, or chose in the consumers' matrix. */
  get #topic(): Topic | undefined {
    if (this.#topics.pattern) return this.#topics.pattern;
    if (this.#workers.view) return 'two-workers';
    if (this.pair || this.choice) return 'crash';
    return this.#isAgent && !this.isStepping ? 'agent' : undefined;
  }

  protected override menu(): Menu | undefined {
    return this.limits ? undefined : { kind: 'topic', entries: this.#topics.entries, current: this.#topic, open: (id) => this.#open(id) };
  }

  /** A run outside the topics may have failed, so it leads to the topic that has the fix. */
  get #onward(): LabAction {
    const topic = this.#topic;
    if (topic === 'crash') return this.#crashStep.backTo(crash);
    if (topic) return this.onward(() => this.#open(topic));
    if (this.compact) return this.onward(this.#restart);
    const next = this.#isAgent ? 'agent' : 'crash';
    return { name: 'next-entry', label: this.text.actions.next(this.#topics.title(next)), run: () => this.#open(next) };
  }

  override focus(options?: FocusOptions): void {
    if (this.#topics.pattern) this.#topics.focus();
    else super.focus(options);
  }

  protected content(): TemplateResult | undefined {
    const { view } = this;
    if (!view) return undefined;
    const topics = this.#topics;
    const { choice } = this;
    const asked = choice && { title: topics.title(choice.decision === crash ? 'crash' : 'two-workers'), setup: '' };
    const { title, setup } = topics.heading ?? asked ?? this.#workers.heading ?? this.#words;
    const body = topics.pattern ? topics.render(this.#onward) : choice ? this.#decision(choice) : this.#delivery(view);
    return html`${this.#isWhole ? labHeading(title, setup, this.picker()) : nothing} ${body}`;
  }

  #decision(choice: Choice): TemplateResult {
    const { decision, option } = choice;
    const own = decisionTexts[this.language];
    const { runs, scenes, isPlaying } = this.#film;
    const [step, words] = [this.#crashStep, own.crash];
    const scene = (scenes[0]) as Scene;
    const facts = balanceOf(runs[0]?.scenes.at(-1) ?? scene);
    const tone = isPlaying ? '' : tones[scene.verdict];
    const figure = { label: own.headline(facts.expected), value: money(scene.balance), caption: captionOf(choice, words) };
    const picture = html`${stage({ runs, scenes, isOver: !isPlaying, bolt: undefined, arranging: undefined }, this.#words)}
          ${tone ? html`<p class="cause ${tone}" ${keepInView()}>${own.cause[option ?? 'failure']}</p>` : nothing}`;
    const code = snippet(ONE_TRANSACTION);
    const explore = () => {
      this.#compare();
      this.#look();
      void this.updateComplete.then(() => this.focus());
    };
    return html`<div class="simulation">
        <div class="card decision">${headline({ ...figure, tone: tone === 'held' ? 'bad' : tone ? 'good' : undefined }, this.text)} ${picture} ${isRight(choice) ? code : nothing}</div>
        ${step.dock({ choice, words, facts, onward: this.onward(() => step.restart(decision)), share: this.share })}
      </div>
      ${this.#reference(html`<div class="buttons"><button @click=${explore}>${this.#words.moveBolt}</button></div>`, step.isAnswered(choice))}`;
  }

  #delivery(view: DeliveryView): TemplateResult {
    const words = this.#words;
    const workers = this.#workers;
    return html`${workers.view ? workers.render({ share: this.share, onward: (restart) => this.onward(restart), tools: this.#isWhole ? this.#tools(nothing) : nothing }) : [this.#simulation(view), this.#reference(undefined)]}
      ${this.isStepping && !this.compact && !workers.view
        ? html`<details class="more" ?open=${this.isMoreOpen} @toggle=${(event: Event) => (this.isMoreOpen = (event.target as HTMLDetailsElement).open)}>
            <summary>${words.more}</summary>
            ${this.isMoreOpen ? this.#more(view) : nothing}
          </details>`
        : nothing}`;
  }

  #simulation(view: DeliveryView): TemplateResult {
    const isStepping = this.isStepping && !this.task;
    const { result, controls } = this.task ?? (isStepping ? this.#stepDock(view) : this.#guidedDock());
    const share = this.limits ? undefined : { run: this.share };
    return html`<div class="simulation">
      ${this.#stage()} ${this.#own(view)} <slot></slot> ${isStepping ? [this.#moves(view), this.#question()] : nothing}
      ${dock(result, this.said, controls && { ...controls, share }, this.text)}
    </div>`;
  }

  /** The takeaway and the other strategies. */
  readonly #reference = (settings: unknown, hasTakeaway = true): unknown => {
    const state = { isOpen: this.isExperimenting, onToggle: (isOpen: boolean) => (this.isExperimenting = isOpen) };
    if (!this.#isWhole) return settings && experiment(settings, this.text, state);
    return html`${hasTakeaway ? takeaway(this.#words.takeaway, this.text, this.#isAgent ? agentSources : consumerSources) : nothing}${experiment(this.#tools(settings), this.text, state)}`;
  };

  #tools(settings: unknown): TemplateResult {
    const words = this.#words;
    return html`${settings}
      <div class="buttons">
        <button @click=${this.#stepThrough}>${words.stepThrough}</button>
        <button @click=${this.#build}>${words.edit}</button>
        ${this.#workers.view ? nothing : html`<button @click=${this.#takeAway}>${words.take}</button>`}
        <span role="status">${toldCopied(this.copied, words.copied, words.notCopied)}</span>
      </div>
      ${this.#rows.length > 0 ? [matrixPanel(this.#rows, (row, at) => this.#choose(row, at), this.#play, words), this.#isAgent ? this.#checks() : nothing] : nothing}`;
  }

  /** An agent's run, in the second before it refunds twice. */
  readonly #enter = (): void => {
    this.picked = undefined;
    this.#open(beforeAccident);
  };

  /** The run of a strategy with the fault that shows what it is worth. */
  #tryOut(trial: Trial): void {
    const at = this.#cellOf(trial);
    this.picked = undefined;
    // From its start: who says yes, and to which words, is a part of it.
    this.#playCell(trial.strategy, this.#cells(trial.strategy), at, -Infinity);
    this.#look();
  }

  #cellOf(trial: Trial): number {
    const row = this.#rows.find(({ strategy }) => strategy === trial.strategy);
    return row ? cellOf(trial, row.steps, row.cells) : -1;
  }

  #checks(): TemplateResult {
    const words = this.#words;
    const checking = {
      run: (trial: Trial) => this.#cells(trial.strategy)?.[this.#cellOf(trial)]?.runs[0],
      play: (trial: Trial) => this.#tryOut(trial),
      lifecycle: (link: string) => this.way && `${new URL(this.way('lifecycle'), location.href)}#${link}`,
      address,
      copy: (text: string) => void copy(text).then((copied) => (this.copiedChecks = copied)),
      copied: toldCopied(this.copiedChecks, words.copied, words.notCopied),
    };
    return checksPanel(checking, this.#agentWords, words);
  }

  #choose({ strategy, cells }: Row, at: number): void {
    this.picked = undefined;
    this.#playCell(strategy, cells, at, 1);
    this.#look();
  }

  #stage(): TemplateResult {
    const { bolt: before, pair } = this;
    const { runs, scenes, isPlaying } = this.#film;
    const isStruck = pair ? pair.isStruck : scenes[0]?.died_before === before;
    const striking = { before, isStruck, move: (to: number) => this.#moveBolt(to), strike: () => this.#strike() };
    return stage({ runs, scenes, isOver: !isPlaying, bolt: this.isStepping ? undefined : striking, arranging: this.#arranging }, this.#words);
  }

  #stepDock(view: DeliveryView): Docked {
    const { text } = this;
    const words = this.#words;
    const { question } = this.#predicting;
    const crash = { name: 'crash', label: text.actions.crash, run: () => this.#act('x') };
    const result = told(this.last, view.ledger.verdict, this.#predicting.said, text, words);
    // In an exercise the failure is the goal, so only its feedback panel is coloured.
    if (this.limits) result.tone = '';
    if (this.limits && this.last === 'failed') result.words = words.rolledBack;
    return {
      result: this.#film.isPlaying ? { code: '', words: words.playing, tone: '' } : result,
      controls: {
        forward: this.limits || question ? undefined : this.#stepForward(view),
        due: question && !this.limits ? words.askEnd : undefined,
        actions: this.limits?.moves.includes('x') === false ? [] : [crash],
        play: this.limits && { run: () => this.#runOn(), isPlaying: false },
        step: { run: () => this.#act('s'), isPrimary: this.limits !== undefined && view.next !== null },
        undo: { run: this.#travel.back, isEnabled: this.moments.some(({ place }) => place === 'behind') },
        reset: { run: this.#restart },
      },
    };
  }

  #stepForward({ next, ledger }: DeliveryView): LabAction {
    const words = this.#words;
    const run = () => this.#runOn();
    return next !== null && ledger.verdict === 'running' ? { name: 'finish', label: words.finish, run } : this.#onward;
  }

  /** The forward button plays a whole run with a crash at the bolt, and then each fix of an agent's run. */
  #guidedDock(): Docked {
    const words = this.#words;
    const { scenes, isPlaying } = this.#film;
    const hasCrashed = this.pair?.isStruck ?? this.played !== undefined;
    const { says, fix }: Guidance = this.pair ? { says: this.#comparison(this.pair) } : this.#remedy();
    const isRunning = hasCrashed && isPlaying;
    const skip = { name: 'skip', label: words.skip, run: () => this.#film.finish() };
    const crash = { name: 'crash', label: this.text.actions.crash, run: () => this.#strike() };
    const tone = hasCrashed && !isPlaying ? tones[scenes.at(-1)?.verdict ?? 'running'] : '';
    return {
      result: { code: '', words: isRunning ? words.replaying : says, tone },
      controls: { forward: isRunning ? skip : this.#isCrashDue ? crash : (fix ?? this.#onward), reset: { run: this.#isAgent ? this.#enter : this.pair ? this.#compare : this.#begin } },
    };
  }

  /** A crash at the bolt is possible, and has not been played. */
  get #isCrashDue(): boolean {
    if (this.pair) return !this.pair.isStruck;
    if (this.played && this.#run && this.bolt === boltOf(this.#run)) return false;
    const cells = this.#cells(this.view?.strategy ?? '');
    return Boolean(cells?.[this.#crashAt(cells)]?.runs.length);
  }

  #comparison({ isStruck }: { isStruck: boolean }): string {
    const words = this.#words;
    return isStruck ? (words.beside[this.#film.scenes.map(({ ending }) => ending).join(' ')] ?? '') : words.drag;
  }

  /** What an agent's run has shown; the next press tries what may stop it. */
  #remedy(): Guidance {
    const { seen, next } = this.#agentWords;
    const { played } = this;
    const names = Object.keys(remedies) as Remedy[];
    const at = names.findIndex((name) => remedies[name].strategy === played?.strategy && this.#cellOf(remedies[name]) === played.at);
    const shown = names[at];
    const fix = (name: keyof typeof next): LabAction => ({ name: 'fix', label: next[name], run: () => this.#tryOut(remedies[name]) });
    if (!shown) return { says: this.#single(this.#endings), fix: this.#isAgent ? fix('named') : undefined };
    const following = names[at + 1] as keyof typeof next | undefined;
    return { says: seen[shown], fix: following && fix(following) };
  }

  get #endings(): string[] {
    return endings(this.#film.runs, this.#film.scenes, this.#fault, this.#words);
  }

  /** The fault of the cell that is played. */
  get #fault(): string {
    const { played, view } = this;
    const cell = played && this.#cells(played.strategy)?.[played.at];
    return cell && view ? faultTold(cell.turn, allSteps(view), this.#words) : '';
  }

  /** What is said of one run: how it ended, what is to be done first, or that nothing can die where the bolt hangs. */
  #single([ended = '']: string[]): string {
    const { view } = this;
    const words = this.#words;
    const cells = this.#cells(view?.strategy ?? '');
    const cell = cells?.[this.#crashAt(cells)];
    if (view && cell?.runs.length === 0) return `${faultTold(cell.turn, allSteps(view), words)}: ${words.never}`;
    const isOpen = this.#isAgent && this.#film.scenes[0]?.ending === 'open';
    return this.moments.length === 1 || isOpen ? words.drag : ended;
  }

  /** Copies what was found, each run with its link. */
  readonly #takeAway = (): void => {
    this.#film.finish();
    const summary = this.pair?.isStruck ? [this.#comparison(this.pair)] : [];
    const lines = this.#endings.map((one, index) => `${one} ${address(this.#film.runs[index]?.link ?? '')}`);
    void copy([...summary, ...lines].join('\n')).then((copied) => (this.copied = copied));
  };

  /** The run that the picture shows, led step by step, and all that can be looked up. */
  #more(view: DeliveryView): TemplateResult {
    const words = this.#words;
    const { limits } = this;
    return html`${this.task ? nothing : this.#predictSwitch()}
      <div class="view">
        ${stepsPanel(view, this.task || limits?.moves.includes('x') === false ? undefined : (before) => this.#goOn((engine) => engine.crashBefore(before)), words)}
        <div class="sides">${memoryPanel(view, words)} ${ledgerPanel(view, words)}</div>
      </div>
      ${timeline(momentsTold(this.moments, this.text, words), this.#travel, this.text)}`;
  }

  #own(view: DeliveryView): TemplateResult | typeof nothing {
    const arranging = this.#arranging;
    if (!arranging) return nothing;
    const steps = view.steps.map(({ step }) => step);
    const ordering = {
      steps,
      all: allSteps(view),
      // An exercise has its own checker.
      cells: this.limits ? [] : (this.#cells(view.strategy) ?? []),
      overlap: this.limits ? undefined : (this.#core.ask((engine) => engine.worstOverlap(view.strategy)) as Run | null),
      isRefused: this.isOrderRefused,
      add: (step: Step) => this.#change([...steps, step], steps.length),
      play: this.#play,
      offered: this.limits?.order ?? lettersOf(this.#isAgent),
    };
    return ownPanel(ordering, arranging, this.#words);
  }

  #moves(view: DeliveryView): unknown {
    const { limits } = this;
    const words = this.#words;
    const moving: Moving = {
      offered: rowNames(words).filter((name) => limits?.strategies.includes(name) ?? isRun(name) === this.#isAgent),
      // A run is not delivered again, and has no ids to forget.
      may: (action) => limits?.moves.includes(action.charAt(0)) ?? (!this.#isAgent || 'sxw'.includes(action.charAt(0))),
      choose: (strategy) => this.#open(fresh(strategy)),
      act: (action) => this.#act(action),
    };
    return movesPanel(view, moving, words);
  }

  #predictSwitch(): TemplateResult {
    const { text } = this;
    return html`<div class="buttons">
        ${checkbox(text.predict.show, this.isPredicting, (on) => {
          this.isPredicting = on;
          this.#predicting.cancel();
        })}
        ${this.isPredicting ? html`<span class="note">${text.predict.tally(this.#predicting.tally.right, this.#predicting.tally.wrong)}</span>` : ''}
      </div>`;
  }

  #question(): TemplateResult | '' {
    const { question } = this.#predicting;
    if (!question) return '';
    const words = this.#words;
    const options = question.prospects.map((prospect) => ({
      code: '',
      meaning: words.verdict[prospect.verdict],
      choose: () => {
        this.#predicting.choose(prospect, () => this.#runToEnd());
        void this.updateComplete.then(() => this.focus());
      },
    }));
    return questionPanel(words.askEnd, words.askEndLead, options, () => this.#predicting.cancel(), this.text);
  }
}
