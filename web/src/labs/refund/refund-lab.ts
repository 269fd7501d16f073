// Idempotency keys: an agent retries a refund and pays twice, also with a random key, and once with a stable one.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import type { Ledger } from '../../core/types/delivery.ts';
import type { LabAction } from '../../ui/control-bar.ts';
import { dock } from '../../ui/dock.ts';
import { experiment } from '../../ui/experiment.ts';
import { labHeading } from '../../ui/heading.ts';
import { tell } from '../../ui/lab.ts';
import { brokenLink, LabShell } from '../../ui/lab-shell.ts';
import { describeOmissions } from '../../ui/omitted/omitted.ts';
import { sequenceCard } from '../../ui/sequence.ts';
import { takeaway } from '../../ui/takeaway.ts';
import { DeliveryEngine } from '../delivery/index.ts';
import { DECISION, FAILURE, HOLD, inBaht, type Moment, moments, next, previous, runTo, START, type Step, steps } from './moments.ts';
import { sequence } from './sequence.ts';
import { sources } from './sources.ts';
import { styles } from './styles.ts';
import { type RefundText, refundTexts } from './words.en.ts';

/** The idempotency key of each run, as a step event names it. */
const KEYS = { plain: 'none', random: 'random', keyed: 'stable' };

@customElement('dlq-lab-refund')
export class RefundLabElement extends LabShell {
  static override styles = styles;

  @state() private step = START;
  @state() private answer: Moment | undefined;

  /** The ledger of each step, by its link. */
  #ledgers = new Map<string, Ledger>();

  protected async boot(): Promise<void> {
    const engine = await DeliveryEngine.load();
    this.#ledgers = new Map(steps.map(runTo).map((link) => [link, engine.open(link).view.ledger]));
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const { link } = this.start;
    if (!changed.has('start') || !link) return;
    const step = steps.find((step) => runTo(step) === link);
    if (step) this.#go(step);
    else this.rejectLink(link, brokenLink());
  }

  #go(step: Step): void {
    this.step = step;
    this.setLink(runTo(step));
    tell.step(this, { answer: step.moment, link: runTo(step), summary: { key: KEYS[step.variant] } });
  }

  protected override omitted(): string {
    return describeOmissions({ answer: this.answer !== undefined }, this.language);
  }

  protected content(): TemplateResult | undefined {
    const { step, compact } = this;
    const ledger = this.#ledgers.get(runTo(step));
    if (!ledger) return undefined;
    const words = refundTexts[this.language];
    // The first run stays at its end while the second one plays.
    const runs: Step[] = step.variant === 'plain' ? [step, { variant: 'keyed', moment: 'asked' }] : [FAILURE, step];
    const diagram = (run: Step) => sequenceCard(sequence(run, this.#ledgers.get(runTo(run)) ?? ledger, words), run === step, this.text);
    return html`${compact ? nothing : labHeading(words.title, words.setup)}
      <div class="lab">
        <div class="runs">${runs.map(diagram)}</div>
        ${this.#dock(ledger, words)}
      </div>
      ${compact ? nothing : html`${takeaway(words.takeaway, this.text, sources)} ${experiment(this.#question(words), this.text)}`}`;
  }

  #forward(words: RefundText): LabAction {
    const step = next(this.step);
    if (!step) return this.onward(() => this.#go(START));
    const { variant, moment } = step;
    const action = moment === 'called' ? words.call : moment === 'crashed' ? this.text.actions.crash : words.retry;
    const label = variant === 'plain' || variant === this.step.variant ? action : words.choices[variant];
    return { name: 'next', label, run: () => this.#go(step) };
  }

  #dock({ balance, expected_balance: owed }: Ledger, words: RefundText): unknown {
    const { variant, moment } = this.step;
    const earlier = previous(this.step);
    const tone = balance > owed ? 'held' : moment === 'retried' ? 'good' : '';
    const controls = {
      forward: this.#forward(words),
      undo: { isEnabled: earlier !== undefined, run: () => this.#go(earlier ?? START) },
      reset: { isEnabled: earlier !== undefined, run: () => this.#go(START) },
      share: { run: this.share },
    };
    const result = words.results[variant][moment](inBaht(balance, variant), inBaht(owed, variant));
    return dock({ code: '', words: result, tone }, moments.indexOf(moment), controls, this.text);
  }

  /** Asks where to hold a call that cannot have an idempotency key. The correct answer links to the labs that show it. */
  #question(words: RefundText): TemplateResult {
    const { answer, way } = this;
    const isRight = answer === DECISION;
    const option = (moment: Moment) =>
      html`<button aria-pressed=${moment === answer} @click=${() => (this.answer = moment)}>${words.options[moment]}</button>`;
    return html`<div class="card lab question">
      <h3>${words.fallback}</h3>
      <p id="question">${words.question}</p>
      <div class="buttons" role="group" aria-labelledby="question">${moments.map(option)}</div>
      <p class=${isRight ? 'same' : 'problem'} aria-live="polite">${answer ? words.feedback[answer] : nothing}</p>
      ${
        isRight && way
          ? html`<div class="buttons">
            <a href="${way('lifecycle')}#${HOLD}">${words.hold}</a>
            <a href="${way('delivery')}#${runTo({ variant: 'plain', moment: 'called' })}">${words.crashPoints}</a>
          </div>`
          : nothing
      }
    </div>`;
  }
}
