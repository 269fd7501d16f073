// Idempotency keys: an agent retries a refund and pays twice, then pays once with a key.
import { html, nothing, type PropertyValues, type TemplateResult } from 'lit';
import { customElement, state } from 'lit/decorators.js';
import type { Ledger } from '../../engine/types/delivery.ts';
import { fold } from '../../parts/fold.ts';
import { dock } from '../../shell/dock.ts';
import { labHeading } from '../../shell/heading.ts';
import { brokenLink, LabShell } from '../../shell/lab-shell.ts';
import { takeaway } from '../../shell/takeaway.ts';
import { DeliveryEngine } from '../delivery/delivery-client.ts';
import { DECISION, HOLD, type Moment, moments, runTo, type Step, steps } from './moments.ts';
import { sequence } from './sequence.ts';
import { styles } from './styles.ts';
import { type RefundText, refundTexts } from './texts.ts';

type ComputedStep = Step & { ledger: Ledger };

@customElement('dlq-lab-refund')
export class RefundLabElement extends LabShell {
  static override styles = styles;

  /** The index of the current step. */
  @state() private position = 0;
  @state() private answer: Moment | undefined;

  #steps: ComputedStep[] = [];

  protected async boot(): Promise<void> {
    const engine = await DeliveryEngine.load();
    this.#steps = steps.map((step) => ({ ...step, ledger: engine.open(runTo(step)).view.ledger }));
  }

  protected override willUpdate(changed: PropertyValues<this>): void {
    const { link } = this.start;
    if (!changed.has('start') || !link) return;
    const position = steps.findIndex((step) => runTo(step) === link);
    if (position < 0) this.rejectLink(link, brokenLink());
    else this.#go(position);
  }

  #go(position: number): void {
    const step = steps[position];
    if (!step) return;
    this.position = position;
    this.setLink(runTo(step));
  }

  protected content(): TemplateResult | undefined {
    const { position, compact } = this;
    const current = this.#steps[position];
    if (!current) return undefined;
    const words = refundTexts[this.language];
    // The first run stays at its end while the second one plays.
    const runs = [this.#steps[Math.min(position, moments.length - 1)], this.#steps[Math.max(position, moments.length)]];
    return html`${compact ? nothing : labHeading(words.title, words.setup)}
      <div class="lab">
        <div class="runs">${runs.map((run) => run && sequence(run, run.ledger, run === current, words))}</div>
        ${this.#dock(current, words)}
      </div>
      ${compact ? nothing : html`${takeaway(words.takeaway, this.text)} ${fold(words.fallback, this.#question(words))}`}`;
  }

  #dock({ variant, moment, ledger }: ComputedStep, words: RefundText): TemplateResult {
    const { position, text } = this;
    const isLast = position === steps.length - 1;
    const labels = { asked: words.call, called: text.actions.crash, crashed: words.retry, retried: isLast ? words.retry : words.addKey };
    const tone = ledger.balance > ledger.expected_balance ? 'held' : isLast ? 'good' : '';
    const controls = {
      actions: [{ name: 'next', label: labels[moment], isPrimary: true, isEnabled: !isLast, run: () => this.#go(position + 1) }],
      undo: { isEnabled: position > 0, run: () => this.#go(position - 1) },
      reset: { isEnabled: position > 0, run: () => this.#go(0) },
      share: { run: this.share },
    };
    return dock({ code: '', words: words.results[variant][moment](ledger.balance, ledger.expected_balance), tone }, position, controls, text);
  }

  /** Asks where to hold a call that cannot have an idempotency key. The correct answer links to the labs that show it. */
  #question(words: RefundText): TemplateResult {
    const { answer, way } = this;
    const isRight = answer === DECISION;
    const option = (moment: Moment) => html`<button aria-pressed=${moment === answer} @click=${() => (this.answer = moment)}>${words.options[moment]}</button>`;
    return html`<div class="card lab question">
      <p id="question">${words.question}</p>
      <div class="buttons" role="group" aria-labelledby="question">${moments.map(option)}</div>
      <p class=${isRight ? 'same' : 'problem'} aria-live="polite">${answer ? words.feedback[answer] : nothing}</p>
      ${isRight && way
        ? html`<div class="buttons">
            <a href="${way('lifecycle')}#${HOLD}">${words.hold}</a>
            <a href="${way('delivery')}#${runTo({ variant: 'plain', moment: 'called' })}">${words.crashPoints}</a>
          </div>`
        : nothing}
    </div>`;
  }
}
