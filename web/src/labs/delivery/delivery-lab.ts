// The lab of crash points: one crash in two orders of the same steps, then every other order, and an agent's run; each is led step by step below.
import { html, LitElement, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { CoreClient } from '../../controllers/core-client.ts';
import { Predictions } from '../../controllers/predictions.ts';
import { DeliveryEngine, fresh } from './delivery-client.ts';
import type { Cell, DeliveryView, MomentView, ProspectView, RunView, ScreenView, Step, StrategyName } from '../../engine/types/delivery.ts';
import { isRefused, type Refused } from '../../engine/refused.ts';
import { type LabElement, tell } from '../../lab.ts';
import { checkbox } from '../../parts/controls.ts';
import { questionPanel } from '../../parts/question.ts';
import { timeline } from '../../parts/timeline.ts';
import { type AgentText, agentTexts, type DeliveryText, deliveryTexts, wordsOfRun } from './texts.ts';
import type { Text } from '../../text/en.ts';
import type { Language } from '../../text/language.ts';
import { address } from '../../parts/address.ts';
import { type Copied, copy, toldCopied } from '../../parts/clipboard.ts';
import { Film } from './film.ts';
import { checksPanel } from './checks-panel.ts';
import { ledgerPanel, memoryPanel } from './ledger-panel.ts';
import { mapPanel, type Played } from './map-panel.ts';
import { matrixPanel, type Row } from './matrix-panel.ts';
import type { Arranging } from './moved-steps.ts';
import { type Moving, movesPanel } from './moves-panel.ts';
import { lettersOf, ownPanel, withSteps } from './own-panel.ts';
import { beforeAccident, cellOf, type Remedy, remedies, type Trial } from './remedies.ts';
import { type Press, resultRow } from './result.ts';
import { again, bolt, key, sheets } from '../../parts/signs.ts';
import { endings, stage } from './stage.ts';
import { stepsPanel } from './steps-panel.ts';
import { styles } from './styles.ts';
import { type Last, momentsTold, told } from './told.ts';
import { allSteps, faultTold, isRun } from './wording.ts';

/** What a level leaves of the lab. */
export interface Limits {
  /** The strategies that may be chosen here; none where the level itself chooses one, and has every run tried. */
  strategies: string[];
  /** The letters of what may be done. */
  moves: string;
  /** The letters of the steps that an order of one's own may have; none: there is no such order. */
  order: string;
}

/** The place between the second step and the third: one order has paid there, the other has not. */
const SECOND_BEFORE = 2;

@customElement('dlq-lab-delivery')
export class DeliveryLabElement extends LitElement {
  static override styles = styles;

  @property({ attribute: false }) text!: Text;
  @property({ attribute: false }) language!: Language;
  /** A link to begin at; a new object is opened again. */
  @property({ attribute: false }) start = { link: '' };
  @property({ attribute: false }) compact = false;
  @property({ attribute: false }) predicting = false;
  /** Where the core comes from, when a page around the lab has its own. */
  @property({ attribute: false }) load = () => DeliveryEngine.load();
  /** Where the other labs are; none on a page that has no others. */
  @property({ attribute: false }) way: LabElement['way'];
  /** All of the lab, where there are none. */
  @property({ attribute: false }) limits: Limits | undefined;

  @state() private view: DeliveryView | undefined;
  @state() private moments: MomentView[] = [];
  @state() private last: Last = 'start';
  @state() private said = 0;
  @state() private badLink: Refused | undefined;
  /** The matrix of consumers, and that of an agent's runs. */
  @state() private matrices: Record<'consumer' | 'agent', Row[]> = { consumer: [], agent: [] };
  @state() private failed = false;
  @state() private ready = false;
  @state() private isPredicting = false;
  @state() private isMoreOpen = false;
  @state() private copied: Copied;
  @state() private copiedChecks: Copied;
  /** The step of an order of one's own that is in hand, by its place; none while no order is built. */
  @state() private picked: number | undefined;
  /** The core refused the last change of that order. */
  @state() private isOrderRefused = false;

  /** The two consumers that the lab begins with; none while the picture shows the run that is led below it. */
  @state() private pair: { isMended: boolean; isStruck: boolean } | undefined;
  /** The column before which the bolt hangs. */
  @state() private bolt = SECOND_BEFORE;
  /** What of the map is played. */
  @state() private played: Played | undefined;

  readonly #core = new CoreClient<DeliveryEngine>((error) => {
    this.view = undefined;
    tell.crashed(this, { error, link: '', kept: undefined });
  });
  readonly #predicting = new Predictions<'run', ProspectView>(this, this.#core);
  readonly #film = new Film(this);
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
    return !this.pair && this.view !== undefined && isRun(this.view.name);
  }

  get #rows(): Row[] {
    return this.matrices[this.#isAgent ? 'agent' : 'consumer'];
  }

  override focus(): void {
    this.renderRoot.querySelector<HTMLElement>('.bolt-hand, .take')?.focus();
  }

  override connectedCallback(): void {
    super.connectedCallback();
    if (!this.#core.engine && !this.failed) void this.#load();
  }

  async #load(): Promise<void> {
    try {
      this.#core.engine = await this.load();
      const screen = this.#core.ask((engine) => engine.screen());
      if (screen && !isRefused(screen)) this.#take(screen);
      const { link } = this.start;
      this.isMoreOpen = (Boolean(link) && link !== beforeAccident && !this.limits) || this.predicting;
      if (link) this.#open(link);
      if (!link || this.badLink) this.#begin();
      await this.updateComplete;
      this.ready = true;
      this.#fill();
      await this.updateComplete;
      tell.ready(this);
    } catch (error) {
      this.failed = true;
      tell.failed(this, error);
    }
  }

  /** A level in which a run is led step by step. */
  get #isLed(): boolean {
    return (this.limits?.strategies.length ?? 0) > 0;
  }

  /** With the matrix, and every strategy. */
  get #isWhole(): boolean {
    return !this.compact && !this.limits;
  }

  /** The matrix of what is shown, by trying every run of every strategy, once. */
  #fill(): void {
    if (!this.ready || !this.#isWhole || this.#rows.length > 0) return;
    const isAgent = this.#isAgent;
    this.#core.ask((engine) => {
      const rows = engine.compared(isAgent).map(({ strategy, view, cells }) => ({ strategy, steps: allSteps(view), cells }));
      this.matrices = { ...this.matrices, [isAgent ? 'agent' : 'consumer']: rows };
    });
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('predicting')) this.isPredicting = this.predicting;
    if (changed.has('start') && this.start.link) this.#open(this.start.link);
  }

  /** The consumers of the accident, or of its mend, that die before the place of the bolt. */
  #consumers(isMended: boolean, isStruck: boolean, before = this.bolt): RunView[] {
    const runs = this.#core.ask((engine) => engine.accident(before, isMended));
    this.bolt = before;
    this.pair = { isMended, isStruck };
    this.played = undefined;
    this.picked = undefined;
    this.copied = undefined;
    // Two runs have no one link.
    tell.link(this, '');
    this.#fill();
    return Array.isArray(runs) ? runs : [];
  }

  /** Both take the message, and stop in the second before the bolt strikes. */
  readonly #begin = (): void => this.#film.play(this.#consumers(false, false, SECOND_BEFORE), -Infinity, 0);

  readonly #strikePair = (isMended: boolean): void => {
    // Before a mend the other consumer is seen as it stands.
    const from = this.pair?.isMended === isMended ? 1 : 0;
    this.#film.play(this.#consumers(isMended, true), from);
    tell.step(this, { answer: 'crashed', link: '' });
  };

  /** Takes what the core says of the present moment. */
  #take(screen: ScreenView): void {
    const { answer, view, run, moments, link } = screen;
    if (run.is_own || this.limits?.order) this.picked ??= 1;
    this.isOrderRefused = false;
    this.copied = undefined;
    this.view = view;
    this.moments = moments;
    this.#run = run;
    this.#link = link ?? '';
    this.last = answer ?? (moments.length > 1 ? 'arrived' : 'start');
    this.said += 1;
    this.badLink = undefined;
    this.#predicting.arrive();
  }

  /** Does what a person wants done, shows the moment after it, and tells those around. What cannot be done changes nothing. */
  #show(by: (engine: DeliveryEngine) => ScreenView | null, play: (run: RunView) => void = (run) => this.#film.show([run])): Refused | undefined {
    const screen = this.#core.ask(by);
    if (isRefused(screen)) return screen;
    if (!screen) return undefined;
    this.#take(screen);
    this.pair = undefined;
    this.played = undefined;
    this.bolt = screen.run.scenes.at(-1)?.died_before ?? this.bolt;
    this.#fill();
    play(screen.run);
    tell.link(this, this.#link);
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
    this.badLink = this.#show((engine) => engine.open(link));
    if (this.badLink) tell.refused(this, this.badLink.code, link);
  }

  readonly #play = (link: string): void => {
    this.#open(link);
    this.#look();
    this.focus();
  };

  #look(): void {
    void this.updateComplete.then(() => this.renderRoot.querySelector('.opening, .stage')?.scrollIntoView({ block: 'nearest' }));
  }

  /** Plays the worst run of a cell in the picture, from the moment before the fault. */
  #playCell(strategy: string, cells: Cell[] | undefined, at: number, from = 0): void {
    const [worst] = cells?.[at]?.runs ?? [];
    if (!worst) return;
    this.#show((engine) => engine.play(worst.link), (run) => (from === 0 ? this.#film.rest([run]) : this.#film.play([run], from)));
    this.played = { strategy, at };
  }

  #moveBolt(before: number): void {
    if (this.pair) return this.#film.rest(this.#consumers(this.pair.isMended, false, before));
    this.bolt = before;
  }

  /** Where a run is led what was done stays done; else the whole run is played with a crash at this place. */
  #strike(): void {
    const { view, bolt: before } = this;
    if (this.pair) return this.#strikePair(this.pair.isMended);
    if (!view) return;
    if (this.#isLed) return this.#goOn((engine) => engine.crashBefore(before));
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

  /** Begins an order of one's own with the steps that are there, or leaves it. */
  readonly #build = (): void => {
    if (this.picked !== undefined) return this.#begin();
    this.#open(fresh(this.view?.strategy ?? ''));
    this.picked = 1;
    this.#look();
  };

  protected override render(): TemplateResult {
    const { view, text, limits } = this;
    const words = this.#words;
    if (this.failed) return html``;
    if (!view) return html`<p class="card" role="status" aria-busy="true">${text.chrome.loading}</p>`;
    return html`<div class="lab" aria-busy=${this.ready ? 'false' : 'true'}>
      ${limits ? nothing : html`<h2 class="opening">${words.question}</h2>`}
      ${this.badLink ? html`<p class="problem" role="alert">${text.errors.of[this.badLink.code](this.badLink.detail)}</p>` : nothing}
      ${this.#stage()} ${limits ? nothing : this.#result()} ${this.#own(view)}
      ${limits ? html`<slot></slot>` : nothing} ${this.#isLed ? this.#moves(view) : nothing}
      ${this.#isWhole && this.#rows.length > 0 ? this.#ways() : nothing}
      <details class="more" ?open=${this.isMoreOpen} @toggle=${(event: Event) => (this.isMoreOpen = (event.target as HTMLDetailsElement).open)}>
        <summary>${words.more}</summary>
        ${this.isMoreOpen ? this.#more(view) : nothing}
      </details>
    </div>`;
  }

  /** The other strategies, and the way to an order of one's own. */
  #ways(): TemplateResult {
    const words = this.#words;
    return html`<div class="ways">
      ${mapPanel({ rows: this.#rows, played: this.played, play: (row, at) => this.#choose(row, at) }, words)}
      <button aria-pressed=${this.picked === undefined ? 'false' : 'true'} @click=${this.#build}>${words.buildOwn}</button>
      ${this.#isAgent ? html`<button @click=${this.#begin}>${this.#agentWords.leave}</button>` : nothing}
    </div>
    ${this.#isAgent ? this.#checks() : this.#entry()}`;
  }

  /** The way to an agent's run. */
  #entry(): TemplateResult {
    const { enter, invite } = this.#agentWords;
    return html`<button class="card entry" @click=${this.#enter}><strong>${enter}</strong> <span class="note">${invite}</span></button>`;
  }

  /** An agent's run, in the second before it refunds twice. */
  readonly #enter = (): void => {
    this.picked = undefined;
    this.#play(beforeAccident);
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
    const { bolt: before, limits, pair } = this;
    const { runs, scenes, isPlaying } = this.#film;
    const isStruck = pair ? pair.isStruck : scenes[0]?.died_before === before;
    const striking = { before, isStruck, move: (to: number) => this.#moveBolt(to), strike: () => this.#strike() };
    const mayDie = limits?.moves.includes('x') ?? true;
    return stage({ runs, scenes, isOver: !isPlaying, bolt: mayDie ? striking : undefined, arranging: this.#arranging }, this.#words);
  }

  #result(): TemplateResult {
    const words = this.#words;
    const { pair } = this;
    const { runs, scenes, isPlaying } = this.#film;
    const strike = { label: words.strike, sign: bolt(22), isNext: true, act: () => this.#strike() };
    if (pair && !pair.isStruck) return resultRow(words.drag, '', [strike], words.shown);
    const back = { label: words.pair, act: this.#begin };
    if (isPlaying) return resultRow('', '', [{ label: words.skip, act: () => this.#film.finish() }], words.shown);
    const ended = endings(runs, scenes, this.#fault, words);
    const copied = toldCopied(this.copied, words.copied, words.notCopied);
    const says = pair ? (words.beside[scenes.map(({ ending }) => ending).join(' ')] ?? '') : this.#single(ended);
    const taking = { label: words.take, sign: sheets(22), isSmall: true, act: () => this.#takeAway([pair ? says : '', ...ended.map((one, index) => `${one} ${address(runs[index]?.link ?? '')}`)]) };
    if (this.#isAgent) return this.#remedied(copied || says, ended.join(' '), strike, taking);
    if (!pair) return resultRow(copied || says, '', [strike, back, taking], words.shown);
    const once = { label: words.strikeAgain, sign: again(22), act: () => this.#strike() };
    const mend = { label: words.mend, sign: key(22), isNext: true, act: () => this.#strikePair(true) };
    return resultRow(copied || says, ended.join(' '), [once, pair.isMended ? back : mend, taking], words.shown);
  }

  /** What an agent's run has shown; the next press tries what may stop it. */
  #remedied(says: string, ended: string, strike: Press, taking: Press): TemplateResult {
    const words = this.#words;
    const { seen, next } = this.#agentWords;
    const { played } = this;
    const names = Object.keys(remedies) as Remedy[];
    const at = names.findIndex((name) => remedies[name].strategy === played?.strategy && this.#cellOf(remedies[name]) === played.at);
    const shown = names[at];
    if (!shown) return resultRow(says, '', [strike, taking], words.shown);
    const following = names[at + 1];
    const once = { label: words.strikeAgain, sign: again(22), act: () => this.#tryOut(remedies[shown]) };
    const presses = following ? [once, { label: next[following], isNext: true, act: () => this.#tryOut(remedies[following]) }] : [once];
    return resultRow(this.copied ? says : seen[shown], ended, [...presses, taking], words.shown);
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
  #takeAway(lines: string[]): void {
    void copy(lines.filter(Boolean).join('\n')).then((copied) => (this.copied = copied));
  }

  /** The run that the picture shows, led step by step, and all that can be looked up. */
  #more(view: DeliveryView): TemplateResult {
    const words = this.#words;
    const { limits } = this;
    return html`${this.#isLed ? nothing : this.#moves(view)}
      <div class="view">
        ${stepsPanel(view, limits?.moves.includes('x') === false ? undefined : (before) => this.#goOn((engine) => engine.crashBefore(before)), words)}
        <div class="sides">${memoryPanel(view, words)} ${ledgerPanel(view, words)}</div>
      </div>
      ${timeline(momentsTold(this.moments, this.text, words), this.#travel, this.text)} ${this.#isWhole ? matrixPanel(this.#rows, this.#play, words) : nothing}`;
  }

  #own(view: DeliveryView): TemplateResult | typeof nothing {
    const arranging = this.#arranging;
    if (!arranging) return nothing;
    const steps = view.steps.map(({ step }) => step);
    const ordering = {
      steps,
      all: allSteps(view),
      // Where nothing may die, only the run in which nothing does is judged.
      cells: (this.#cells(view.strategy) ?? []).filter(({ turn }) => turn === 'none' || (this.limits?.moves.includes('x') ?? true)),
      isRefused: this.isOrderRefused,
      add: (step: Step) => this.#change([...steps, step], steps.length),
      play: this.#play,
      offered: this.limits?.order ?? lettersOf(this.#isAgent),
      isOpen: this.limits !== undefined,
    };
    return ownPanel(ordering, arranging, this.#words);
  }

  #moves(view: DeliveryView): TemplateResult {
    const { limits, text } = this;
    const words = this.#words;
    const moving: Moving = {
      offered: (Object.keys(words.strategies) as StrategyName[]).filter((name) => limits?.strategies.includes(name) ?? isRun(name) === this.#isAgent),
      // A run is not delivered again, and has no ids to forget.
      may: (action) => limits?.moves.includes(action.charAt(0)) ?? (!this.#isAgent || 'sxw'.includes(action.charAt(0))),
      choose: (strategy) => this.#open(fresh(strategy)),
      act: (action) => this.#act(action),
      run: () => this.#runOn(),
      restart: this.#restart,
    };
    const predicting = html`${this.#question()}
      <div class="buttons">
        ${checkbox(text.predict.show, this.isPredicting, (on) => {
          this.isPredicting = on;
          this.#predicting.cancel();
        })}
        ${this.isPredicting ? html`<span class="note">${text.predict.tally(this.#predicting.tally.right, this.#predicting.tally.wrong)}</span>` : ''}
      </div>`;
    return movesPanel(view, moving, [told(this.last, view.ledger.verdict, this.#predicting.said, text, words), this.said], predicting, words);
  }

  #question(): TemplateResult | '' {
    const { question } = this.#predicting;
    if (!question) return '';
    const words = this.#words;
    const options = question.prospects.map((prospect) => ({
      code: words.short[prospect.verdict],
      meaning: words.verdict[prospect.verdict],
      choose: () => {
        this.#predicting.choose(prospect, () => this.#runToEnd());
        this.renderRoot.querySelector<HTMLElement>('.take')?.focus();
      },
    }));
    return questionPanel(words.askEnd, words.askEndLead, options, () => this.#predicting.cancel(), this.text);
  }
}
