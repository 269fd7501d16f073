// The clocks lab: two servers write one row, and last write wins loses an update to clock skew or to a concurrent write.
import { html, nothing, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { live } from 'lit/directives/live.js';
import { beforeAccident, ClocksEngine, concurrentWrites, fresh, LAST_WRITE_WINS, skewed } from './clocks-client.ts';
import type { Answer, ClocksView, Duration, Fate, Policy, Row, ScreenView, TrialView } from '../../core/types/clocks.ts';
import type { Announcement } from '../../ui/answer.ts';
import { checkbox } from '../../ui/controls.ts';
import { headline } from '../../ui/decision/headline.ts';
import { captionOf, DecisionStep } from '../../ui/decision/step.ts';
import { type Choice, linkOf, startOf } from '../../ui/decision/table.ts';
import { experiment, type FoldState } from '../../ui/shell/experiment.ts';
import { fold } from '../../ui/fold.ts';
import type { LabAction } from '../../ui/shell/control-bar.ts';
import { labHeading } from '../../ui/shell/heading.ts';
import type { View } from '../../ui/shell/link-view.ts';
import type { Menu } from '../../ui/shell/picker.ts';
import { decisionPace } from '../../ui/picture/player.ts';
import { sequenceDiagram } from '../../ui/picture/sequence/diagram.ts';
import { takeaway } from '../../ui/shell/takeaway.ts';
import { SteppedElement } from '../../ui/stepped-element.ts';
import { type ClocksText, clocksTexts } from './words.en.ts';
import { besidePanel } from './beside-panel.ts';
import { choiceOf, clockSetBack, decisions, lostEdits, oneSecondBehind } from './decisions.ts';
import { durationsPanel } from './durations-panel.ts';
import { matrixPanel } from './matrix-panel.ts';
import { movesPanel } from './moves-panel.ts';
import { picture } from './picture.ts';
import { drawnSteps, sequence } from './sequence.ts';
import { policiesPanel } from './policies-panel.ts';
import { queuesPanel } from './queues-panel.ts';
import { sources } from './sources.ts';
import { styles } from './styles.ts';
import { actionWords, editsOf, isLost, letterOf, lostWords, priceOf, pricesOf, skewWords, toldOf, wouldWords } from './wording.ts';

const scenarios = { skew: linkOf(startOf(lostEdits)), concurrent: concurrentWrites, manual: fresh(LAST_WRITE_WINS) };

type Scenario = keyof typeof scenarios;

const FIX: Policy = 'version-compare-and-set';

/** Only the decision's runs, and those that continue the scene with the slider, open in the overview. */
const opensStepwise = (link: string): boolean => !link.startsWith(beforeAccident) && link !== oneSecondBehind && !choiceOf(link);

/** A loss is shown for longer. Step 1 has nothing to replay. */
const durationsOf = (screen: ScreenView): number[] =>
  screen.link === scenarios.skew ? [] : decisionPace(drawnSteps(screen, false).map(({ changes }) => (changes.some(({ fate }) => isLost(fate)) ? 1200 : 800)));

/** The rows of the decision's failure, which the learner causes in two presses. */
const FAILURE_ROWS = 5;

@customElement('dlq-lab-clocks')
export class ClocksLabElement extends SteppedElement<ClocksEngine, ScreenView> {
  static override styles = styles;

  @state() private rows: Row[] = [];
  @state() private durations: Duration[] = [];
  /** The writer whose clock was turned last: its next write is shown before it is made. */
  @state() private turned = 1;
  /** In the overview, a run of the decision shows its question. */
  @state() private mode: 'overview' | 'steps' = 'overview';
  @state() private isExperimentOpen = false;

  readonly #decision = new DecisionStep(this, decisions, (link, choice) => this.#playChoice(link, choice));
  /** How many edits the decision's failure loses. */
  #lostUnfixed = 0;

  get #words(): ClocksText {
    return clocksTexts[this.language];
  }

  override load = async (): Promise<ClocksEngine> => {
    const engine = await ClocksEngine.load();
    this.#lostUnfixed = editsOf(engine.open(lostEdits.failure).view).lost;
    engine.open(scenarios.skew);
    return engine;
  };

  protected override fill(): void {
    this.core.ask((engine) => {
      this.rows = engine.matrix();
      this.durations = engine.durations();
    });
  }

  protected override show(by: (engine: ClocksEngine) => ScreenView | null) {
    const refused = super.show(by);
    if (this.screen) this.#decision.player.show(durationsOf(this.screen));
    return refused;
  }

  /** An option plays from the start, and a cause continues the run that is shown. */
  #playChoice(link: string, { option }: Choice): void {
    const before = this.screen;
    const from = !option && before?.link && link.startsWith(before.link) ? drawnSteps(before, false).length : 0;
    this.open(link);
    if (this.screen) this.#decision.player.play(durationsOf(this.screen), from);
  }

  protected override open(link: string): void {
    const before = this.screen;
    super.open(link);
    if (this.screen === before) return;
    this.mode = opensStepwise(link) ? 'steps' : 'overview';
    if (choiceOf(link)) this.turned = 1;
    else this.isExperimentOpen = true;
  }

  /** `overview` or `steps` is the view; `server` is the one whose clock was changed last, from 0. */
  protected override readonly viewFields = { overview: 'flag', steps: 'flag', server: 'number' } as const;

  protected override linkView(): View {
    const { turned } = this;
    const isStepwise = this.mode === 'steps';
    const isDefault = isStepwise === opensStepwise(this.screen?.link ?? '');
    return { overview: !isDefault && !isStepwise, steps: !isDefault && isStepwise, server: isStepwise || turned === 1 ? undefined : turned };
  }

  protected override restoreView({ overview, steps, server }: View): void {
    if (overview || steps) this.mode = overview ? 'overview' : 'steps';
    this.turned = typeof server === 'number' && this.screen?.view.writers[server] ? server : 1;
  }

  /** Step 1 is shared by its name. */
  override reportLink(link: string | null): void {
    super.reportLink(link === scenarios.skew ? 'skew' : link);
  }

  get #scenario(): Scenario {
    if (this.#isStepwise) return 'manual';
    return this.screen?.link?.startsWith(concurrentWrites) ? 'concurrent' : 'skew';
  }

  #openScenario(scenario: Scenario): void {
    this.turned = 1;
    this.mode = scenario === 'manual' ? 'steps' : 'overview';
    super.open(scenarios[scenario]);
  }

  protected override menu(): Menu {
    const entries = Object.entries(this.#words.scenarios).map(([id, title]) => ({ id, title }));
    return { kind: 'scenario', entries, current: this.#scenario, open: (id) => this.#openScenario(id as Scenario) };
  }

  /** The write that the skew scenario shows before it is made; none while one is in flight or has just arrived. */
  #pending({ view, path, trials }: ScreenView): TrialView | undefined {
    if (this.#scenario !== 'skew' || path.at(-1)?.action === `a${this.turned}`) return undefined;
    return trials[this.turned]?.find(({ offset }) => offset === view.writers[this.turned]?.offset);
  }

  get #isStepwise(): boolean {
    return this.mode === 'steps' || this.allowed !== undefined;
  }

  protected override within(screen: ScreenView): TemplateResult {
    const { view, link } = screen;
    const { allowed } = this;
    const words = this.#words;
    const choice = this.#isStepwise ? undefined : choiceOf(link ?? '');
    if (choice) return this.#decide(choice, screen);
    const actions = this.#isStepwise ? this.#serverActions(view) : [];
    const forward = allowed ? undefined : this.#forward(screen);
    const third = allowed ? nothing : checkbox(words.third, view.writers.length > 2, (on) => this.#begin(on ? 3 : 2));
    const isStageOnly = allowed !== undefined || this.compact;
    const faults = () => [movesPanel(view, (action) => this.act(action), words), third, this.history(screen)];
    const stage = html`<div class="stage ${allowed ? 'exercise' : ''}">
      ${this.#figure(screen)} ${this.dock(screen, { forward, actions, reset: { run: () => this.#reset(view) } })}
      ${this.#isStepwise && isStageOnly ? folded(words.toClock, faults()) : nothing}
    </div>`;
    if (isStageOnly) return stage;
    return html`${labHeading(words.title, words.setup, this.picker())} ${stage}
      ${this.#below(screen, this.#isStepwise ? html`<h3>${words.toClock}</h3>${faults()}` : nothing, true)}`;
  }

  #decide(choice: Choice, screen: ScreenView): TemplateResult {
    const { compact, share } = this;
    const words = this.#words;
    const facts = editsOf(screen.view);
    const { player } = this.#decision;
    const steps = drawnSteps(screen, false);
    const beforeWrites = screen.path.findLast(({ view }) => view.writes.length === 0);
    const frame = player.isAtEnd ? screen.view : (steps[player.position - 1] ?? beforeWrites ?? screen).view;
    const { lost } = editsOf(frame);
    const [id, next] = choice === clockSetBack ? (['concurrent', { decision: lostEdits, option: undefined }] as const) : (['skew', clockSetBack] as const);
    // The first loss is explained once it has played.
    const isExplained = choice === clockSetBack && player.isAtEnd;
    const cause = words.causes[isExplained || !choice.phase ? 'concurrent' : 'skew'];
    const figure = {
      label: words.edits.headline,
      value: String(lost),
      tone: lost > 0 ? 'bad' : player.isAtEnd ? 'good' : undefined,
      caption: captionOf(choice, words.decision),
      was: choice.option && String(this.#lostUnfixed),
    } as const;
    const onward = this.onward(() => this.#decision.restart(lostEdits));
    const drawn = sequence(steps, frame, false, words);
    const button = choice.phase && this.#decision.causeControl({ id, label: words.causes[id].label, isCrash: false }, next);
    if (button) Object.assign(drawn.rows.at(-1) ?? {}, { control: { on: ['A', 'B'], button } });
    const around = { takeaway: { words: words.takeaway, sources, more: queuesPanel(words.queues) }, experiment: this.#experiment(true) };
    const stage = html`<div class="stage">
      <div class="card sequence-card">
        ${headline(figure, this.text, player)} ${sequenceDiagram({ ...drawn, minRows: choice.phase && FAILURE_ROWS }, this.text, true, player)}
        <p class="unseen" aria-live="polite">${isExplained ? lostWords(steps.at(-1)?.changes ?? [], words) : nothing}</p>
      </div>
      ${this.#decision.dock({ ...around, choice, words: { ...words.decision, cause }, facts, onward, share, reopenStart: () => this.reopenStart() })}
    </div>`;
    if (compact) return stage;
    const showSteps = () => {
      this.mode = 'steps';
      this.face();
    };
    const controls = html`<div class="buttons">
      <button @click=${() => this.play(beforeAccident)}>${words.slider}</button>
      <button @click=${showSteps}>${words.edits.stepByStep}</button>
    </div>`;
    return html`${labHeading(words.scenarios.skew, '', this.picker())} ${stage} ${this.#below(screen, controls, false)}`;
  }

  #experiment(isLinked: boolean): FoldState | undefined {
    return this.compact ? undefined : { isOpen: this.isExperimentOpen, isLinked, onToggle: (isOpen) => (this.isExperimentOpen = isOpen) };
  }

  /** Experiment, which starts with `controls`, and outside the decision the text that names the idea. */
  #below({ view, beside }: ScreenView, controls: unknown, isNamed: boolean): TemplateResult {
    const words = this.#words;
    const more = html`${controls}
      <div>
        ${folded(words.whatItRuns, policiesPanel(beside, view, (policy) => this.#under(policy), words))}
        ${this.rows.length > 0 ? folded(words.everyClock, [matrixPanel(this.rows, this.play, words), durationsPanel(this.durations, this.play, words)]) : nothing}
      </div>
      <div>${words.logicalClocks.map((sentence) => html`<p class="note">${sentence}</p>`)}</div>`;
    return html`${isNamed ? takeaway(words.takeaway, this.text, sources) : nothing}
      ${experiment(more, this.text, this.#experiment(!isNamed))}
      ${isNamed ? queuesPanel(words.queues) : nothing}`;
  }

  #figure(screen: ScreenView): TemplateResult {
    const { view, beside, link } = screen;
    const words = this.#words;
    const outcomes = beside.map(({ fates }): Fate | undefined => fates.findLast(isLost) ?? fates.at(-1));
    // Results appear only after the write, so that the learner can predict them.
    const fates = this.#pending(screen) || link === beforeAccident ? [] : outcomes;
    return html`<div class="figure">
      <section class="card picture ${this.#isStepwise ? 'stepwise' : ''}" aria-label=${words.picture}>
        ${picture(screen, this.#isStepwise, this.followsSteps, words, this.text)} ${this.#scenario === 'skew' ? this.#skewSlider(view) : nothing}
      </section>
      ${this.allowed?.length === 1 ? nothing : besidePanel(beside, fates, view.policy, !this.allowed, (policy) => this.#under(policy), words)}
    </div>`;
  }

  /** Replays the scenario with another skew. */
  #skewSlider({ writers, writes, policy }: ClocksView): TemplateResult {
    const offset = writers[1]?.offset ?? 0;
    const replay = ({ target }: Event) => {
      this.turned = 1;
      this.open(skewed((target as HTMLInputElement).valueAsNumber, writes.length > 1, policy));
    };
    return html`<label>
      ${this.#words.slider} <small aria-hidden="true">${this.#words.sliderEnds.behind}</small>
      <input type="range" min="-4" max="4" .value=${live(String(offset))} aria-valuetext=${skewWords(offset, this.#words)} @input=${replay} />
      <small aria-hidden="true">${this.#words.sliderEnds.ahead}</small>
    </label>`;
  }

  /** Writes and delivers the write. After that, the skew scenario returns to its question, and the others apply the fix. */
  #forward(screen: ScreenView): LabAction {
    const { writes, worst, actions, policy } = screen.view;
    const { turned } = this;
    const words = this.#words;
    const next = (label: string, run: () => void): LabAction => ({ name: 'next', label, run });
    const write = (server: number) => words.send(letterOf(server), priceOf(writes.length, words));
    const restart = () => this.#openScenario(this.#scenario);
    const inFlight = writes.findIndex(({ fate }) => fate === 'sent');
    if (inFlight >= 0) return next(words.deliver(priceOf(inFlight, words)), () => this.act(`a${writes[inFlight]?.writer}`));
    const pending = this.#pending(screen);
    if (pending) return next(write(turned), () => this.show((engine) => engine.send(`o${turned}${pending.offset}`)));
    if (this.#scenario === 'skew') return this.#decision.backTo(lostEdits);
    if (isLost(worst ?? undefined)) return next(words.fix, () => this.#under(FIX));
    if (this.mode === 'overview' && policy === LAST_WRITE_WINS) return next(this.text.actions.again, restart);
    // In manual mode, each server writes once.
    if (actions.includes(`w${writes.length}`)) return next(write(writes.length), () => this.act(`w${writes.length}`));
    return this.onward(restart);
  }

  /** A server's Write button becomes Deliver while its write is in flight. */
  #serverActions({ writers, actions }: ClocksView): LabAction[] {
    const words = this.#words;
    const button = (name: string, action: string, label: string): LabAction => ({ name, label, run: () => this.act(action) });
    const all = writers.flatMap(({ waits_for }, writer) => {
      const action = `${waits_for === null ? 'w' : 'a'}${writer}`;
      const read = `r${writer}`;
      return [
        button(`write-${writer}`, action, actionWords(action, words)),
        { ...button(`read-${writer}`, read, actionWords(read, words)), isEnabled: actions.includes(read) },
      ];
    });
    return this.allowed?.length === 1 ? [...all, button('set-back', 'b0', `${letterOf(0)}: ${words.setBack}`)] : all;
  }

  #reset({ writers }: ClocksView): void {
    this.turned = 1;
    if (this.allowed) this.open(this.start.link);
    else if (this.reopenStart()) return;
    else if (this.mode === 'steps') this.#begin(writers.length);
    else if (this.#scenario === 'skew') this.open(beforeAccident);
    else this.#openScenario(this.#scenario);
  }

  protected override told(last: Answer | 'start' | 'arrived', screen: ScreenView): Announcement {
    const { path, view, link } = screen;
    const words = this.#words;
    if (typeof last === 'object') return { code: '', words: words.refused[last.refused], tone: '' };
    const step = path.at(-1);
    if (this.#isStepwise) return step?.action ? toldOf(step, words) : { code: '', words: words.start, tone: '' };
    const opening = link === beforeAccident ? words.turn : link === concurrentWrites ? words.race : undefined;
    if (opening) return { code: '', words: opening(priceOf(0, words), priceOf(1, words)), tone: '' };
    const trial = step?.action.startsWith('o') && this.#pending(screen);
    if (trial) return { code: '', words: wouldWords(view.writes.length, trial.fate, words), tone: '' };
    // The picture shows who wrote; what is said is what nobody heard.
    const lost = lostWords(step?.changes ?? [], words);
    if (step && lost) return { ...toldOf(step, words), words: lost };
    if (view.policy === FIX && step?.answer === 'ok') return { code: '', words: words.fixed(pricesOf(view.record, words)), tone: 'good' };
    return step ? toldOf(step, words) : { code: '', words: words.start, tone: '' };
  }

  protected override moment(action: string) {
    return { step: actionWords(action, this.#words), code: '', tone: '' };
  }

  /** Before anything was done, under the same policy. */
  #begin(writers: number): void {
    this.open(fresh(rules(this.screen?.view.policy ?? LAST_WRITE_WINS, writers)));
  }

  /** The same steps under another policy. */
  #under(policy: Policy): void {
    this.show((engine) => engine.openUnder(rules(policy, this.screen?.view.writers.length ?? 2)));
  }
}

/** The rules as a link writes them. */
const rules = (policy: Policy, writers: number): string => (writers > 2 ? `${policy}_${writers}` : policy);

/** What can be looked up, behind one sentence. */
const folded = (sentence: string, within: unknown): TemplateResult => fold(sentence, html`<div class="lead">${within}</div>`);
