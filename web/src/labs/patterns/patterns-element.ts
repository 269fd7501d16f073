// One messaging pattern: its decision or its guided stages, its sequence diagram, and its design.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { isRefused } from '../../core/refused.ts';
import type { PatternName, Screen } from '../../core/types/patterns.ts';
import type { Controls, LabAction } from '../../ui/control-bar.ts';
import { CoreClient } from '../../ui/core-client.ts';
import { DecisionStep } from '../../ui/decision/step.ts';
import type { Choice } from '../../ui/decision/table.ts';
import { dock } from '../../ui/dock.ts';
import { experiment } from '../../ui/experiment.ts';
import { tell } from '../../ui/lab.ts';
import { LabShell } from '../../ui/lab-shell.ts';
import { sequenceCard } from '../../ui/sequence.ts';
import { takeaway } from '../../ui/takeaway.ts';
import { type GuidedRuns, loadCore, PatternsEngine } from './client.ts';
import { factsOf } from './decision/facts.ts';
import { decisionPicture, wordsOf } from './decision/picture.ts';
import { decisionsOf } from './decisions.ts';
import { comparison } from './diagram/comparison.ts';
import { sequence } from './diagram/sequence.ts';
import './handler-listing/handler-listing.ts';
import { startOf } from './links.ts';
import { commitCost, design, guarantees, program, storageCost } from './panels.ts';
import { result } from './result.ts';
import { counterexampleOf, endOf, isBroken, type Run } from './run.ts';
import { sources } from './sources.ts';
import { styles } from './styles.ts';
import { type PatternsText, patternsTexts } from './words.en.ts';

export { loadCore, patternsTexts };

/** How far an exercise is: the design is locked until the failure is reproduced, and its checks are hidden until they are asked for. */
export type ExercisePhase = 'reproduce' | 'fix' | 'checked';

@customElement('dlq-lab-patterns')
export class PatternsElement extends LabShell {
  static override styles = styles;

  /** The forward button after the last decision or guided stage. */
  @property({ attribute: false }) nextTopic: LabAction | undefined;
  /** Undefined outside an exercise. */
  @property({ attribute: false }) exercise: ExercisePhase | undefined;

  @state() private run: Run | undefined;
  /** The learner runs the steps and injects the faults. */
  @state() private isStepping = false;
  /** Counts the results, so that a screen reader announces one again in the same words. */
  @state() private resultCount = 0;
  @state() private isExperimenting = false;

  readonly #decisionSteps = new Map<PatternName, DecisionStep>();
  /** The rebalance's stages. Undefined in an exercise, whose answer they would give away. */
  #guided: GuidedRuns | undefined;
  readonly #core = new CoreClient<PatternsEngine>((error) => {
    const link = this.run ? endOf(this.run).link : '';
    this.run = undefined;
    tell.crashed(this, { error, link, kept: undefined });
  });

  protected async boot(): Promise<void> {
    await loadCore();
    this.#core.engine = new PatternsEngine();
    this.#open(this.start.link);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('start')) this.#open(this.start.link);
    if (!changed.has('exercise') || this.exercise !== 'checked') return;
    const counterexample = this.run && counterexampleOf(this.run[0]);
    if (counterexample) this.#open(counterexample);
  }

  #open(link: string, isStepping = false): void {
    const answer = this.#core.ask((engine) => {
      const run = engine.open(link);
      const { pattern, guide } = run[0];
      this.#guided = this.exercise || pattern !== 'rebalance' ? undefined : engine.guided();
      const [first] = this.exercise || isStepping ? [] : decisionsOf[pattern];
      // A pattern's default design, before any step, is the address of its topic.
      return first && run.length === 1 && guide?.stage === 0 ? engine.open(first.failure) : run;
    });
    if (isRefused(answer)) {
      if (!this.run) this.#open(startOf('outbox'));
      this.rejectLink(link, answer);
    } else if (answer) {
      const { guide, log, pattern, link } = endOf(answer);
      const isGuided = this.#guided && (guide?.is_shown || (guide?.stage === 0 && log.length === 0));
      this.isStepping = isStepping || this.exercise !== undefined || !(isGuided || this.#decisionStep(pattern).at(link));
      this.isExperimenting ||= this.isStepping && !this.compact;
      this.#show(answer);
    }
  }

  /** Each pattern has its own, so that Undo stays within the topic. */
  #decisionStep(pattern: PatternName): DecisionStep {
    const step = this.#decisionSteps.get(pattern) ?? new DecisionStep(this, decisionsOf[pattern], (link) => this.#open(link));
    this.#decisionSteps.set(pattern, step);
    return step;
  }

  #do(command: (engine: PatternsEngine) => Run): void {
    const answer = this.#core.ask(command);
    if (answer && !isRefused(answer)) this.#show(answer);
  }

  #show(run: Run): void {
    const { link, log } = endOf(run);
    const isFirst = !this.run;
    if (run[0].pattern !== this.run?.[0].pattern && !this.isStepping) this.isExperimenting = false;
    this.run = run;
    this.resultCount += 1;
    this.setLink(link);
    if (!isFirst) tell.step(this, { answer: log.at(-1)?.kind ?? 'start', link });
  }

  /** Opens a run, and brings its diagram into view. */
  readonly #reveal = (link: string, isStepping = false): void => {
    this.#open(link, isStepping);
    void this.updateComplete.then(() => {
      this.renderRoot.querySelector('.simulation h3')?.scrollIntoView({ block: 'nearest' });
      this.focus({ preventScroll: true });
    });
  };

  /** The next guided stage. For the learner's own run: its end, its design's failure, then the fix or the question. */
  #forward(screen: Screen, stages: Screen[], words: PatternsText): LabAction | undefined {
    const { guide, pattern, log } = screen;
    const [decision] = decisionsOf[pattern];
    const show = (label: string, link: string): LabAction => ({ name: 'guide', label, run: () => this.#reveal(link) });
    if (!decision && guide?.is_shown) return guide.next ? show(words.guide.stages[guide.stage]?.next ?? '', guide.next) : this.nextTopic;
    const failure = stages.find((stage) => stage.start === screen.start && isBroken(stage))?.link ?? counterexampleOf(screen);
    if (!screen.is_finished && (log.length > 0 || !failure))
      return { name: 'finish', label: words.finish, run: () => this.#do((engine) => engine.finish()) };
    if (failure && !isBroken(screen)) return { name: 'guide', label: words.showFailure, run: () => this.#showFailure(failure) };
    if (decision) return this.#decisionStep(pattern).backTo(decision);
    return isBroken(screen) ? show(words.showFix, stages.at(-1)?.link ?? '') : this.nextTopic;
  }

  /** A counterexample stays the learner's own run, even if a decision has the same one. */
  readonly #showFailure = (link: string): void => this.#reveal(link, !this.#guided);

  #controls(screen: Screen, words: PatternsText): Controls {
    const stages = this.#guided?.stages.map(endOf) ?? [];
    const hasStarted = screen.log.length > 0;
    const outer = this.exercise ? undefined : { forward: this.#forward(screen, stages, words), share: { run: this.share } };
    const first = startOf(screen.pattern);
    if (!this.isStepping) {
      const previous = stages.find(({ guide }) => guide?.next === screen.link)?.link ?? first;
      // In a host page, Reset keeps the design that its author chose.
      return {
        ...outer,
        undo: { run: () => this.#open(previous), isEnabled: hasStarted },
        reset: { run: () => this.#open(this.way ? first : screen.start) },
      };
    }
    const isRunning = !screen.is_finished;
    return {
      ...outer,
      actions: screen.faults.map(({ fault, action, is_enabled }) => ({
        name: fault,
        label: words.faults[fault],
        isEnabled: is_enabled,
        run: () => this.#do((engine) => engine.act(action)),
      })),
      play: outer ? undefined : { run: () => this.#do((engine) => engine.finish()), isPlaying: false, isEnabled: isRunning && hasStarted },
      step: { run: () => this.#do((engine) => engine.act('s')), isEnabled: isRunning, isPrimary: this.exercise === 'reproduce' },
      undo: { run: () => this.#do((engine) => engine.undo()), isEnabled: hasStarted },
      reset: { run: () => this.#open(screen.start, true) },
    };
  }

  protected content(): TemplateResult | undefined {
    const { run, exercise, isStepping, language } = this;
    if (!run) return undefined;
    const words = patternsTexts[language];
    const screen = endOf(run);
    const choice = isStepping ? undefined : this.#decisionStep(screen.pattern).at(screen.link);
    if (choice) return this.#decision(run, choice, words);
    return html`<div class="simulation">
        ${exercise ? this.#exercise(run, words) : this.#lesson(run, words)}
        ${dock(result(screen, exercise, isStepping, words), this.resultCount, this.#controls(screen, words), this.text)}
      </div>
      ${exercise ? storageCost(screen.cost, language, words) : this.#reference(screen, words, true)}`;
  }

  #decision(run: Run, choice: Choice, words: PatternsText): TemplateResult {
    const { share, text } = this;
    const screen = endOf(run);
    const step = this.#decisionStep(screen.pattern);
    const restart = () => step.restart(decisionsOf[screen.pattern][0] ?? choice.decision);
    // The lab around this one restarts a topic by opening it, which would keep its answers.
    const onward = this.nextTopic && this.nextTopic.name !== 'again' ? this.nextTopic : this.onward(restart);
    const fullRun = html`<div class="runs">${sequenceCard(sequence(run, words.fullRun, words), false, text)}</div>`;
    return html`<div class="simulation">
        ${decisionPicture(run, choice, words, text)}
        ${step.dock({ choice, words: wordsOf(choice, words), facts: factsOf(screen), onward, share })}
      </div>
      ${this.#reference(screen, words, step.isAnswered(choice), fullRun)}`;
  }

  #lesson(run: Run, words: PatternsText): TemplateResult {
    const guided = this.#guided;
    if (!guided) return html`<div class="runs">${sequenceCard(sequence(run, words.ownRun, words), true, this.text)}</div>`;
    const screen = endOf(run);
    const stage = this.isStepping ? undefined : screen.guide?.stage;
    const isAnimated = !this.isStepping && run.length > 1;
    return html`<div class="runs ${isAnimated ? 'animated' : ''}">${keyed(screen.link, comparison(run, stage, guided, words, this.text))}</div>`;
  }

  #exercise(run: Run, words: PatternsText): TemplateResult {
    const screen = endOf(run);
    const panels = [this.#design(screen, words), program(screen, words)];
    return html`<div class="runs ${this.exercise}">
      ${sequenceCard(sequence(run, words.ownRun, words), true, this.text)}
      <div class="card side">${this.exercise === 'reproduce' ? panels.reverse() : panels}</div>
    </div>`;
  }

  #design(screen: Screen, words: PatternsText): TemplateResult {
    const { exercise } = this;
    const choose = exercise === 'reproduce' ? undefined : (link: string) => this.#open(link, true);
    return html`<div class="side">
      ${design(screen, choose, words)}
      ${!exercise || exercise === 'checked' ? [commitCost(screen.cost, words), guarantees(screen, this.#showFailure, words)] : nothing}
    </div>`;
  }

  #reference(screen: Screen, words: PatternsText, hasTakeaway: boolean, fullRun?: TemplateResult): unknown {
    const { pattern, cost, start } = screen;
    const { language, text } = this;
    const editor = html`<section class="card editor" aria-label=${words.changeDesign}>
      ${this.#design(screen, words)}
      <div class="side">${program(screen, words)} <button @click=${() => this.#reveal(start, true)}>${words.stepThrough}</button></div>
    </section>`;
    const state = { isOpen: this.isExperimenting, onToggle: (isOpen: boolean) => (this.isExperimenting = isOpen) };
    if (this.compact) return experiment(editor, text, state);
    const details = html`${editor} ${this.isExperimenting ? fullRun : nothing} ${storageCost(cost, language, words)}
      <p class="note">${words.limits} ${words.patterns[pattern].limits}</p>
      ${pattern === 'upsert' ? html`<dlq-handler-listing .language=${language}></dlq-handler-listing>` : nothing}`;
    return [hasTakeaway ? takeaway(words.patterns[pattern].takeaway, text, sources[pattern]) : nothing, experiment(details, text, state)];
  }
}
