// The double refund: the learner crashes an agent so that it pays twice, and then chooses the fix.

import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { headline } from '../../ui/decision/headline.ts';
import { captionOf, DecisionStep } from '../../ui/decision/step.ts';
import { type Choice, startOf } from '../../ui/decision/table.ts';
import { tell } from '../../ui/lab.ts';
import { describeOmissions } from '../../ui/omitted/omitted.ts';
import { decisionPace } from '../../ui/picture/player.ts';
import { sequenceDiagram } from '../../ui/picture/sequence/diagram.ts';
import { sequenceDurations, sequenceSteps } from '../../ui/picture/sequence/model.ts';
import { dock } from '../../ui/shell/dock.ts';
import { experiment, type FoldState } from '../../ui/shell/experiment.ts';
import { labHeading } from '../../ui/shell/heading.ts';
import { brokenLink, LabShell } from '../../ui/shell/lab-shell.ts';
import { segments } from '../../ui/shell/segments.ts';
import { takeaway } from '../../ui/shell/takeaway.ts';
import { BAHT } from '../../ui/text/money.ts';
import { DeliveryEngine } from '../delivery/index.ts';
import { decisions, refund } from './decisions.ts';
import { allRuns, choiceOf, crashPointsOf, paymentsAt, type RefundRun } from './outcomes.ts';
import { HOLD, HOLD_MOMENT, type KeyVariant, keyVariants, type Moment, moments, runTo, type Step, type Variant } from './runs.ts';
import { type RefundStep, sequence } from './sequence.ts';
import { KEYED_REQUEST } from './snippets.ts';
import { sources } from './sources.ts';
import { styles } from './styles.ts';
import { type RefundText, refundTexts } from './words.en.ts';

/** The idempotency key of each run, as a step event names it. */
const KEYS = { plain: 'none', marked: 'none', transaction: 'none', random: 'random', keyed: 'stable' };

@customElement('dlq-lab-refund')
export class RefundLabElement extends LabShell {
  static override styles = styles;

  @state() private link = refund.start ?? '';
  @state() private answer: Moment | undefined;
  @state() private isExperimenting = false;

  readonly #decision = new DecisionStep(this, decisions, (link) => this.#open(link, true));
  #runs: RefundRun[] = [];

  protected async boot(): Promise<void> {
    this.#runs = allRuns(await DeliveryEngine.load());
    this.#decision.pointsOf = ({ option = 'plain' }) => crashPointsOf(option as Variant, this.#runs, refundTexts[this.language]);
    if (this.start.link) this.#open(this.start.link);
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('start') && this.start.link && this.#runs.length > 0) this.#open(this.start.link);
  }

  #choiceOf(run: RefundRun): Choice | undefined {
    return run.link === refund.start ? startOf(refund) : (this.#decision.at(run.link) ?? choiceOf(run));
  }

  #open(link: string, isPlayed = false): void {
    const run = this.#runs.find((it) => it.link === link);
    if (!run) {
      this.rejectLink(link, brokenLink());
      return;
    }
    const isStart = link === refund.start;
    const durations = isStart ? [] : decisionPace(sequenceDurations(sequence(run, refundTexts[this.language], this.text).rows));
    this.#decision.player[isPlayed ? 'play' : 'show'](durations);
    this.link = link;
    this.isExperimenting ||= !this.#choiceOf(run);
    this.setLink(isStart ? '' : link);
    tell.step(this, { answer: run.moment, link, summary: { key: KEYS[run.variant] } });
  }

  protected override omitted(): string {
    return describeOmissions({ answer: this.answer !== undefined }, this.language);
  }

  protected content(): TemplateResult | undefined {
    const { compact, text } = this;
    const run = this.#runs.find(({ link }) => link === this.link);
    if (!run) return undefined;
    const words = refundTexts[this.language];
    const choice = this.#choiceOf(run);
    return html`${compact ? nothing : labHeading(words.title, '')}
      <div class="lab">${this.#picture(run, choice, words)} ${this.#dock(run, choice, words)}</div>
      ${compact || choice ? nothing : takeaway(words.takeaway, text, sources)}
      ${compact ? nothing : experiment([this.#stepByStep(run, words), this.#question(words)], text, this.#experiment(choice))}`;
  }

  #experiment(choice: Choice | undefined): FoldState | undefined {
    const onToggle = (isOpen: boolean) => (this.isExperimenting = isOpen);
    return this.compact ? undefined : { isOpen: this.isExperimenting, isLinked: choice !== undefined, onToggle };
  }

  /** The button that crashes the working agent after `count` steps. */
  #crashButton(count: number, words: RefundText): unknown {
    const point = crashPointsOf('plain', this.#runs, words)[count - 1];
    const run = this.#runs.find(({ link }) => link === point?.link);
    const choice = run && choiceOf(run);
    return choice && this.#decision.causeControl({ id: String(count), label: this.text.decision.crashHere, where: point?.before }, choice);
  }

  #picture(run: RefundRun, choice: Choice | undefined, words: RefundText): TemplateResult {
    const { player } = this.#decision;
    const diagram = sequence(run, words, this.text, choice?.phase === 'start' ? (count) => this.#crashButton(count, words) : undefined);
    const played = sequenceSteps(diagram.rows)[player.position - 1] as Partial<RefundStep> | undefined;
    const { paid, owed } = paymentsAt(run, player.isAtEnd ? -1 : (played?.scene ?? 0));
    const isOver = player.isAtEnd && choice !== undefined;
    const figure = {
      label: words.headline(owed),
      value: `${BAHT}${paid}`,
      tone: paid > owed || (isOver && paid < owed) ? 'bad' : isOver ? 'good' : undefined,
      caption: choice ? captionOf(choice, words.decision) : words.variants[run.variant as KeyVariant],
    } as const;
    return html`<div class="card sequence-card">
      ${headline(figure, this.text, player)} ${sequenceDiagram(diagram, this.text, true, player)}
      ${choice ? this.#decision.crashPoints(choice, crashPointsOf(run.variant, this.#runs, words)) : nothing}
    </div>`;
  }

  #dock(run: RefundRun, choice: Choice | undefined, words: RefundText): unknown {
    const { share } = this;
    const { variant, moment } = run;
    const facts = paymentsAt(run);
    const restart = () => this.#decision.restart(refund);
    const points = crashPointsOf(variant, this.#runs, words);
    const around = { code: KEYED_REQUEST, takeaway: { words: words.takeaway, sources }, experiment: this.#experiment(choice) };
    if (choice)
      return this.#decision.dock({ ...around, choice, words: words.decision, facts, points, onward: this.onward(restart), share });
    const result = words.steps[moment](facts, variant === 'plain' ? '' : words.keys[variant as 'random' | 'keyed']);
    const controls = { forward: this.#decision.backTo(refund), reset: { run: restart }, share: { run: share } };
    return dock({ code: '', words: result, tone: facts.paid > facts.owed ? 'held' : '' }, moments.indexOf(moment), controls, this.text);
  }

  #stepByStep(run: RefundRun, words: RefundText): TemplateResult {
    const { moment } = run;
    const variant = keyVariants.find((it) => it === run.variant);
    const option = (label: string, isOn: boolean, step: Step) => ({ label, isOn, select: () => this.#open(runTo(step)) });
    const keys = keyVariants.map((it) => option(words.variants[it], it === variant, { variant: it, moment }));
    const positions = moments.map((it) => option(words.moments[it], it === moment, { variant: variant ?? 'plain', moment: it }));
    return html`<div class="card lab steps">
      <h3>${words.stepByStep}</h3>
      ${segments('radio', words.key, keys)} ${segments('radio', words.position, positions)}
      ${this.#decision.player.transport(this.text)}
    </div>`;
  }

  /** Asks where to hold a call that cannot have an idempotency key. The correct answer links to the labs that show it. */
  #question(words: RefundText): TemplateResult {
    const { answer, way } = this;
    const isCorrect = answer === HOLD_MOMENT;
    const option = (moment: Moment) =>
      html`<button class="option" aria-pressed=${moment === answer} @click=${() => (this.answer = moment)}>${words.options[moment]}</button>`;
    return html`<div class="card lab question">
      <h3>${words.fallback}</h3>
      <p id="question">${words.question}</p>
      <div class="buttons" role="group" aria-labelledby="question">${moments.map(option)}</div>
      <p class=${isCorrect ? 'same' : 'problem'} aria-live="polite">${answer ? words.feedback[answer] : nothing}</p>
      ${
        isCorrect && way
          ? html`<div class="buttons">
            <a href="${way('lifecycle')}#${HOLD}">${words.hold}</a>
            <a href="${way('delivery')}#${runTo({ variant: 'plain', moment: 'called' })}">${words.crashPoints}</a>
          </div>`
          : nothing
      }
    </div>`;
  }
}
