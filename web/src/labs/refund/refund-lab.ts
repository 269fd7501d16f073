// The double refund: an agent crashes, retries and pays twice. The learner chooses the fix.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import { headline } from '../../ui/decision/headline.ts';
import { snippet } from '../../ui/decision/snippet.ts';
import { captionOf, DecisionStep } from '../../ui/decision/step.ts';
import { type Choice, isRight } from '../../ui/decision/table.ts';
import { dock } from '../../ui/dock.ts';
import { experiment } from '../../ui/experiment.ts';
import { labHeading } from '../../ui/heading.ts';
import { tell } from '../../ui/lab.ts';
import { brokenLink, LabShell } from '../../ui/lab-shell.ts';
import { describeOmissions } from '../../ui/omitted/omitted.ts';
import { segments } from '../../ui/segments.ts';
import { sequenceDiagram } from '../../ui/sequence.ts';
import { takeaway } from '../../ui/takeaway.ts';
import { DeliveryEngine } from '../delivery/index.ts';
import { decisions, refund } from './decisions.ts';
import { FAILURE, HOLD, HOLD_MOMENT, inBaht, type KeyVariant, keyVariants, type Moment, moments, runTo, type Step, steps } from './runs.ts';
import { sequence } from './sequence.ts';
import { KEYED_CALL } from './snippets.ts';
import { sources } from './sources.ts';
import { styles } from './styles.ts';
import { type Payments, type RefundText, refundTexts } from './words.en.ts';

/** The idempotency key of each run, as a step event names it. */
const KEYS = { plain: 'none', marked: 'none', transaction: 'none', random: 'random', keyed: 'stable' };

@customElement('dlq-lab-refund')
export class RefundLabElement extends LabShell {
  static override styles = styles;

  @state() private step = FAILURE;
  @state() private answer: Moment | undefined;
  @state() private isExperimenting = false;

  readonly #decision = new DecisionStep(this, decisions, (link) => this.#open(link));
  /** By each step's link. */
  #payments = new Map<string, Payments>();

  protected async boot(): Promise<void> {
    const engine = await DeliveryEngine.load();
    const paymentsAt = (step: Step): Payments => {
      const { balance, expected_balance } = engine.open(runTo(step)).view.ledger;
      return { paid: inBaht(balance, step.variant), owed: inBaht(expected_balance, step.variant) };
    };
    this.#payments = new Map(steps.map((step) => [runTo(step), paymentsAt(step)]));
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    if (changed.has('start') && this.start.link) this.#open(this.start.link);
  }

  #open(link: string): void {
    const step = steps.find((step) => runTo(step) === link);
    if (!step) {
      this.rejectLink(link, brokenLink());
      return;
    }
    this.step = step;
    this.isExperimenting ||= !this.#decision.at(link);
    this.setLink(link);
    tell.step(this, { answer: step.moment, link, summary: { key: KEYS[step.variant] } });
  }

  protected override omitted(): string {
    return describeOmissions({ answer: this.answer !== undefined }, this.language);
  }

  protected content(): TemplateResult | undefined {
    const { step, compact, text } = this;
    const payments = this.#payments.get(runTo(step));
    if (!payments) return undefined;
    const words = refundTexts[this.language];
    const choice = this.#decision.at(runTo(step));
    const isNamed = !choice || this.#decision.isAnswered(choice);
    const state = { isOpen: this.isExperimenting, onToggle: (isOpen: boolean) => (this.isExperimenting = isOpen) };
    return html`${compact ? nothing : labHeading(words.title, '')}
      <div class="lab">
        <div class="card run">
          ${this.#headline(choice, payments, words)} ${sequenceDiagram(sequence(step, payments, words), text, true)}
          ${choice && isRight(choice) ? snippet(KEYED_CALL) : nothing}
        </div>
        ${this.#dock(choice, payments, words)}
      </div>
      ${compact || !isNamed ? nothing : takeaway(words.takeaway, text, sources)}
      ${compact ? nothing : experiment([this.#stepByStep(words), this.#question(words)], text, state)}`;
  }

  #headline(choice: Choice | undefined, { paid, owed }: Payments, words: RefundText): TemplateResult {
    const { variant, moment } = this.step;
    const unfixed = choice?.option ? this.#payments.get(refund.failure) : undefined;
    return headline(
      {
        label: words.headline(owed),
        value: words.baht(paid),
        tone: moment !== 'retried' ? undefined : paid === owed ? 'good' : 'bad',
        caption: choice ? captionOf(choice, words.decision) : words.variants[variant as KeyVariant],
        was: unfixed && words.baht(unfixed.paid),
      },
      this.text,
    );
  }

  #dock(choice: Choice | undefined, facts: Payments, words: RefundText): unknown {
    const { share } = this;
    const restart = () => this.#decision.restart(refund);
    if (choice) return this.#decision.dock({ choice, words: words.decision, facts, onward: this.onward(restart), share });
    const { variant, moment } = this.step;
    const result = words.steps[moment](facts, variant === 'plain' ? '' : words.keys[variant as 'random' | 'keyed']);
    const controls = { forward: this.#decision.backTo(refund), reset: { run: restart }, share: { run: share } };
    return dock({ code: '', words: result, tone: facts.paid > facts.owed ? 'held' : '' }, moments.indexOf(moment), controls, this.text);
  }

  #stepByStep(words: RefundText): TemplateResult {
    const { moment } = this.step;
    const variant = keyVariants.find((it) => it === this.step.variant);
    const option = (label: string, isOn: boolean, step: Step) => ({ label, isOn, select: () => this.#open(runTo(step)) });
    const keys = keyVariants.map((it) => option(words.variants[it], it === variant, { variant: it, moment }));
    const positions = moments.map((it) => option(words.moments[it], it === moment, { variant: variant ?? 'plain', moment: it }));
    return html`<div class="card lab steps">
      <h3>${words.stepByStep}</h3>
      ${segments('radio', words.key, keys)} ${segments('radio', words.position, positions)}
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
