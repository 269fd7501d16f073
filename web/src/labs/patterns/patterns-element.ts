// One messaging pattern: its decision or its guided stages, its sequence diagram, and its design.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { isRefused } from '../../core/refused.ts';
import type { PatternName, Screen } from '../../core/types/patterns.ts';
import { CoreClient } from '../../ui/core-client.ts';
import { DecisionStep } from '../../ui/decision/step.ts';
import { type Choice, startOf as firstStepOf, linkOf } from '../../ui/decision/table.ts';
import { tell } from '../../ui/lab.ts';
import { decisionPace, Player } from '../../ui/picture/player.ts';
import { sequenceDurations } from '../../ui/picture/sequence/model.ts';
import type { LabAction } from '../../ui/shell/control-bar.ts';
import { dock, dockOutlet } from '../../ui/shell/dock.ts';
import { experiment, type FoldState } from '../../ui/shell/experiment.ts';
import { LabShell } from '../../ui/shell/lab-shell.ts';
import { readView, withView } from '../../ui/shell/link-view.ts';
import { keepInView } from '../../ui/shell/stop-layout.ts';
import { takeaway } from '../../ui/shell/takeaway.ts';
import { loadCore, PatternsEngine } from './client.ts';
import { type Commands, crashButton, forward, stepControls } from './controls.ts';
import { choiceOf, crashPointsOf } from './decision/outcomes.ts';
import { decisionView } from './decision/view.ts';
import { decisionsOf } from './decisions.ts';
import { type PictureContext, picture } from './diagram/picture.ts';
import { sequence } from './diagram/sequence.ts';
import { preventionOf } from './fault-runs.ts';
import { BEFORE_REBALANCE, startOf } from './links.ts';
import type { ExercisePhase, Mode } from './mode.ts';
import { commitCost, design, guarantees, program, storageCost } from './panels.ts';
import { result } from './result.ts';
import { counterexampleOf, endOf, type Run } from './run.ts';
import { sources } from './sources.ts';
import { styles } from './styles.ts';
import { type PatternsText, patternsTexts } from './words.en.ts';

export { loadCore, patternsTexts };

interface Shown {
  run: Run;
  mode: Mode;
  /** The address gives the topic's name instead of the run's link. */
  isOpening?: boolean;
  /** The learner's own run, whose link alone would open a decision or the topic's opening. */
  needsSuffix?: boolean;
}

/** `steps`: the step controls, as in the delivery lab, which opens these links. */
const viewFields = { steps: 'flag' } as const;

/** A pattern's default design, before any step, is the address of its topic. */
const isTopicAddress = (run: Run): boolean => run.length === 1 && endOf(run).guide?.stage === 0;

function decisionAt(engine: PatternsEngine, choice: Choice): Shown {
  const run = engine.open(linkOf(choice));
  return { run, mode: { kind: 'decision', choice, runs: engine.faultRuns() }, isOpening: choice.phase === 'start' };
}

@customElement('dlq-lab-patterns')
export class PatternsElement extends LabShell {
  static override styles = styles;

  /** The forward button after the last decision or guided stage. */
  @property({ attribute: false }) nextTopic: LabAction | undefined;
  /** Undefined outside an exercise. */
  @property({ attribute: false }) exercise: ExercisePhase | undefined;

  @state() private shown: Shown | undefined;
  /** Counts the results, so that a screen reader announces one again in the same words. */
  @state() private resultCount = 0;
  @state() private isFoldOpen = false;

  readonly #decisionSteps = new Map<PatternName, DecisionStep>();
  readonly #player = new Player(this);
  readonly #core = new CoreClient<PatternsEngine>((error) => {
    const link = this.shown ? endOf(this.shown.run).link : '';
    this.shown = undefined;
    tell.crashed(this, { error, link, kept: undefined });
  });

  protected async boot(): Promise<void> {
    await loadCore();
    this.#core.engine = new PatternsEngine();
    this.#open(this.start.link);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('start')) this.#open(this.start.link);
    else if (changed.has('exercise') && this.exercise === 'checked' && this.shown) this.#open(this.shown.run[0].start, 0);
  }

  /** The run and the mode that a link stands for. */
  #resolve(engine: PatternsEngine, link: string, isOwn?: boolean): Shown {
    const run = engine.open(link);
    const end = endOf(run);
    // A checked design is shown failing, or else stopping a duplicate.
    const evidence = this.exercise === 'checked' && (counterexampleOf(end) ?? preventionOf(engine.faultRuns()));
    if (this.exercise) return { run: evidence ? engine.open(evidence) : run, mode: { kind: 'exercise' } };
    if (isOwn) return this.#own(engine, run);
    const mode: Mode = { kind: 'experiment' };
    const [first] = decisionsOf[end.pattern];
    if (isTopicAddress(run))
      return first ? decisionAt(engine, firstStepOf(first)) : { run: engine.open(BEFORE_REBALANCE), mode, isOpening: true };
    const choice = this.#choiceAt(engine, end);
    return choice ? decisionAt(engine, choice) : { run, mode };
  }

  #choiceAt(engine: PatternsEngine, end: Screen): Choice | undefined {
    const [first] = decisionsOf[end.pattern];
    return first && (this.#decisionStep(end.pattern).at(end.link) ?? choiceOf(end, engine.faultRuns()));
  }

  #own(engine: PatternsEngine, run: Run): Shown {
    if (this.exercise) return { run, mode: { kind: 'exercise' } };
    return { run, mode: { kind: 'experiment' }, needsSuffix: isTopicAddress(run) || this.#choiceAt(engine, endOf(run)) !== undefined };
  }

  #open(link: string, playAfter?: number): void {
    const read = readView(link, viewFields);
    const answer = isRefused(read) ? read : this.#core.ask((engine) => this.#resolve(engine, read.link, read.view.steps));
    if (isRefused(answer)) {
      if (!this.shown) this.#open(startOf('outbox'));
      this.rejectLink(link, answer);
    } else if (answer) {
      const { pattern, guide } = endOf(answer.run);
      const isGuided = answer.mode.kind === 'decision' || answer.isOpening || (pattern === 'rebalance' && guide?.is_shown);
      this.isFoldOpen = (!isGuided && !this.compact) || (this.isFoldOpen && pattern === this.shown?.run[0].pattern);
      this.#show(answer, playAfter);
    }
  }

  /** Each pattern has its own, so that Undo stays within the topic. */
  #decisionStep(pattern: PatternName): DecisionStep {
    const play = (_: string, choice: Choice) => {
      const answer = this.#core.ask((engine) => decisionAt(engine, choice));
      // A follow-up question is about the run that has just played.
      if (answer && !isRefused(answer)) this.#show(answer, choice.option || (choice.link && choice.decision.start) ? 0 : undefined);
    };
    const step = this.#decisionSteps.get(pattern) ?? new DecisionStep(this, decisionsOf[pattern], play, this.#player);
    step.pointsOf = (choice) => {
      const runs = this.#core.ask((engine) => engine.faultRunsOf(linkOf(choice)));
      return Array.isArray(runs) ? crashPointsOf(choice.decision, runs, patternsTexts[this.language].decisions) : [];
    };
    this.#decisionSteps.set(pattern, step);
    return step;
  }

  /** Changes the learner's own run, which stays theirs even if a decision has the same one. */
  #do(command: (engine: PatternsEngine) => Run, playAfter?: number): void {
    const answer = this.#core.ask((engine) => this.#own(engine, command(engine)));
    if (answer && !isRefused(answer)) this.#show(answer, playAfter);
  }

  /** Plays the run after so many actions, or else shows its end. */
  #show(shown: Shown, playAfter?: number): void {
    const { run, mode, isOpening, needsSuffix } = shown;
    const { link, log, pattern } = endOf(run);
    const isFirst = !this.shown;
    const { rows, steps } = sequence(run, mode, patternsTexts[this.language].diagram, this.text);
    const durations = isOpening ? [] : decisionPace(sequenceDurations(rows));
    if (playAfter === undefined) this.#player.show(durations);
    else this.#player.play(durations, steps.filter(({ at }) => at <= playAfter).length);
    this.shown = shown;
    this.resultCount += 1;
    this.setLink(isOpening ? pattern : withView(link, { steps: needsSuffix }));
    if (!isFirst) tell.step(this, { answer: log.at(-1)?.kind ?? 'start', link });
  }

  /** Leads to the design's menus. */
  focusDesign(): void {
    this.renderRoot.querySelector('.design')?.scrollIntoView({ block: 'nearest' });
    this.renderRoot.querySelector<HTMLElement>('.design select')?.focus();
  }

  /** Plays a run, and brings the picture into view. */
  readonly #play = (link: string): void => {
    this.#do((engine) => engine.open(link), 0);
    this.renderRoot.querySelector('.headline')?.scrollIntoView({ block: 'nearest' });
    this.focusControls();
  };

  #commands({ log, start, pattern }: Screen): Commands {
    const isGuided = pattern === 'rebalance' && !this.exercise && !this.isFoldOpen;
    return {
      act: (action) => this.#do((engine) => engine.act(action), log.length),
      finish: () => this.#do((engine) => engine.finish(), log.length),
      undo: () => this.#do((engine) => engine.undo()),
      // In a host page, Reset keeps the design that its author chose.
      reset: () => (isGuided ? this.#open(this.way ? startOf(pattern) : start) : this.#do((engine) => engine.open(start))),
      play: this.#play,
    };
  }

  protected content(): TemplateResult | undefined {
    const { shown, language, text, share, nextTopic } = this;
    if (!shown) return undefined;
    const { run, mode } = shown;
    const words = patternsTexts[language];
    const context = { run, mode, words, text, player: this.#player };
    const { pattern, cost } = endOf(run);
    const step = this.#decisionStep(pattern);
    const [first] = decisionsOf[pattern];
    // The lab around this one restarts a topic by opening it, which would keep its answers.
    const onward = nextTopic && (nextTopic.name !== 'again' || !first) ? nextTopic : this.onward(() => first && step.restart(first));
    const main =
      mode.kind === 'decision'
        ? decisionView(context, mode, step, {
            onward,
            share,
            takeaway: { words: words.patterns[pattern].takeaway, sources: sources[pattern] },
            experiment: this.#fold(mode),
          })
        : this.#ownRun(context, first ? step.backTo(first) : onward);
    return html`<div class="simulation">${main}</div>
      ${mode.kind === 'exercise' ? storageCost(cost, language, words) : this.#reference(context)}`;
  }

  #ownRun(context: PictureContext, onward: LabAction): TemplateResult {
    const { run, mode, words, text, player } = context;
    const { exercise } = this;
    const screen = endOf(run);
    const { pattern, guide, log } = screen;
    const commands = this.#commands(screen);
    const crash = (action: string) => {
      commands.act(action);
      this.focusControls();
    };
    const stage = mode.kind === 'experiment' && pattern === 'rebalance' && guide ? words.guide.stages[guide.stage] : undefined;
    const control = (count: number) => count === log.length && crashButton(screen, crash, text);
    const card = picture(context, { caption: stage?.title ?? words.ownRun, isAboutPayments: true, control });
    const controls = stepControls(screen, exercise, commands, words, text);
    const said = player.isPlaying ? undefined : result(screen, exercise, words);
    if (mode.kind === 'experiment')
      return html`${card} ${dock(said, this.resultCount, { ...controls, forward: forward(screen, commands, words) ?? onward, share: { run: this.share } }, text)}`;
    const panels = [this.#design(screen, words), program(screen, words)];
    return html`<div class="exercise ${exercise}">${card}${dockOutlet}<div class="card side">${exercise === 'reproduce' ? panels.reverse() : panels}</div></div>
      ${dock(said, this.resultCount, controls, text)}`;
  }

  #design(screen: Screen, words: PatternsText): TemplateResult {
    const { exercise } = this;
    const choose = exercise === 'reproduce' ? undefined : (link: string) => this.#do((engine) => engine.open(link));
    return html`<div class="side" ${keepInView(exercise === 'fix' && screen.log.length === 0)}>
      ${design(screen, choose, words)}
      ${!exercise || exercise === 'checked' ? [commitCost(screen.cost, words), guarantees(screen, exercise === 'checked', this.#play, words)] : nothing}
    </div>`;
  }

  #fold({ kind }: Mode): FoldState {
    return { isOpen: this.isFoldOpen, isLinked: kind === 'decision', onToggle: (isOpen) => (this.isFoldOpen = isOpen) };
  }

  #reference({ run, mode, words, text, player }: PictureContext): unknown {
    const screen = endOf(run);
    const { pattern, cost, start } = screen;
    const { language } = this;
    const editor = html`<section class="card editor" aria-label=${words.changeDesign}>
      ${this.#design(screen, words)}
      <div class="side">
        ${program(screen, words)} <button @click=${() => this.#play(start)}>${words.stepThrough}</button>
        ${mode.kind === 'decision' && mode.choice.phase !== 'start' ? player.transport(text) : nothing}
      </div>
    </section>`;
    const state = this.#fold(mode);
    if (this.compact) return experiment(editor, text, state);
    const isGuiding = pattern === 'rebalance' && (player.isPlaying || forward(screen, this.#commands(screen), words));
    const details = html`${editor} ${storageCost(cost, language, words)}
      <p class="note">${words.limits} ${words.patterns[pattern].limits}</p>`;
    return [
      mode.kind !== 'decision' && !isGuiding ? takeaway(words.patterns[pattern].takeaway, text, sources[pattern]) : nothing,
      experiment(details, text, state),
    ];
  }
}
