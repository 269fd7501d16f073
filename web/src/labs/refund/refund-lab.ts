// The agent refunded twice: a story of five moments, and the question of when somebody should have decided.
import { html, LitElement, nothing, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { DeliveryEngine } from '../delivery/delivery-client.ts';
import type { Ledger } from '../../engine/types/delivery.ts';
import { tell } from '../../lab.ts';
import type { Text } from '../../text/en.ts';
import type { Language } from '../../text/language.ts';
import type { LabName } from '../../labs.ts';
import { DECISION, HOLD, type Moment, moments, runTo } from './moments.ts';
import { styles } from './styles.ts';
import { type RefundText, refundTexts } from './texts.ts';

/** What both attempts call. */
const CALL = 'refund_order("1042", "100.00")';

@customElement('dlq-lab-refund')
export class RefundLabElement extends LitElement {
  static override styles = styles;

  @property({ attribute: false }) text!: Text;
  @property({ attribute: false }) language!: Language;
  @property({ attribute: false }) way: ((lab: LabName) => string) | undefined;

  /** What the bank has paid at each moment, as the core says it. */
  @state() private ledgers: Record<Moment, Ledger> | undefined;
  @state() private now: Moment = moments[0];
  /** The whole story was seen: now its moments can be chosen. */
  @state() private isTold = false;
  /** One of them was. */
  @state() private isChosen = false;
  @state() private failed = false;

  override focus(): void {
    this.renderRoot.querySelector<HTMLElement>('.on, .moments button')?.focus();
  }

  override connectedCallback(): void {
    super.connectedCallback();
    if (!this.ledgers) void this.#load();
  }

  async #load(): Promise<void> {
    try {
      const engine = await DeliveryEngine.load();
      const ledger = (moment: Moment) => engine.open(runTo(moment)).view.ledger;
      this.ledgers = Object.fromEntries(moments.map((moment) => [moment, ledger(moment)])) as Record<Moment, Ledger>;
      await this.updateComplete;
      tell.ready(this);
    } catch (error) {
      this.failed = true;
      tell.failed(this, error);
    }
  }

  readonly #next = (): void => {
    const next = moments[moments.indexOf(this.now) + 1];
    if (next) this.now = next;
    else this.#ask();
  };

  /** The story is over: the button gives way to the moments, and the focus goes there. */
  #ask(): void {
    this.isTold = true;
    void this.updateComplete.then(() => this.focus());
  }

  readonly #anew = (): void => {
    this.isTold = false;
    this.isChosen = false;
    this.now = moments[0];
    void this.updateComplete.then(() => this.focus());
  };

  protected override render(): TemplateResult {
    const { ledgers, text, now, isTold } = this;
    if (this.failed) return html``;
    if (!ledgers) return html`<p class="card" role="status" aria-busy="true">${text.chrome.loading}</p>`;
    const words = refundTexts[this.language];
    return html`<section class="lab" aria-label=${words.title}>
      <h2 class="unseen">${words.title}</h2>
      <div class="told" role="status"><p>${this.#sentence(words)}</p></div>
      ${this.#scene(ledgers[now], words)}
      ${isTold ? this.#choice(words) : html`<div class="ways"><button class="on" @click=${this.#next}>${words.next}</button></div>`}
    </section>`;
  }

  /** What was chosen is judged; before that, the question stands where the story was told. */
  #sentence({ told, judged, question }: RefundText): string {
    if (!this.isTold) return told[this.now];
    return this.isChosen ? judged[this.now] : question;
  }

  readonly #choose = (moment: Moment): void => {
    this.isChosen = true;
    this.now = moment;
  };

  /** Chat, agent and bank at the present moment. */
  #scene({ balance, expected_balance: expected, accounts }: Ledger, words: RefundText): TemplateResult {
    const at = moments.indexOf(this.now);
    const effects = accounts.reduce((sum, account) => sum + account.effects, 0);
    const meant = accounts.reduce((sum, account) => sum + account.expected, 0);
    const call = (attempt: number, came: TemplateResult | typeof nothing) =>
      html`<li><span>${words.attempt(attempt)}</span>${came === nothing ? nothing : html`<code dir="ltr">${CALL}</code> ${came}`}</li>`;
    return html`<div class="scene">
      <section class="card" aria-label=${words.chat}>
        <h3>${words.chat}</h3>
        <p class="bubble">${words.asks(expected)}</p>
        ${at >= moments.indexOf('told') ? html`<p class="bubble agent">${words.answers(expected)}</p>` : nothing}
      </section>
      <section class="card" aria-label=${words.agent}>
        <h3>${words.agent}</h3>
        <ol class="calls">
          ${at >= moments.indexOf('called') ? call(1, html`<span class="lost">${words.lost}</span>`) : nothing}
          ${at >= moments.indexOf('anew') ? call(2, at >= moments.indexOf('again') ? html`<span>${words.ok}</span>` : nothing) : nothing}
        </ol>
      </section>
      <section class="card bank" aria-label=${words.bank}>
        <h3>${words.bank}</h3>
        <div class="coins">${Array.from({ length: effects }, (_, index) => html`<svg viewBox="0 0 64 64" aria-hidden="true"><circle class=${index < meant ? '' : 'more'} cx="32" cy="32" r="27" /><path d="M32 20v24" /></svg>`)}</div>
        <p class="balance ${balance > expected ? 'bad' : ''}">${words.paid(balance, expected)}</p>
      </section>
    </div>`;
  }

  /** The moments as what can be pressed; after the right one, the ways on. */
  #choice(words: RefundText): TemplateResult {
    const { now, way } = this;
    const isRight = this.isChosen && now === DECISION;
    const tone = (moment: Moment) => (!this.isChosen || moment !== now ? '' : isRight ? 'right' : 'wrong');
    return html`<ol class="moments" aria-label=${words.moments}>
        ${moments.map(
          (moment) =>
            html`<li><button class=${tone(moment)} aria-pressed=${tone(moment) ? 'true' : 'false'} @click=${() => this.#choose(moment)}>${words.names[moment]}</button></li>`,
        )}
      </ol>
      <div aria-live="polite">${isRight ? words.explanation : nothing}</div>
      <div class="ways">
        ${isRight && way ? html`<a class="on" href="${way('lifecycle')}#${HOLD}">${words.hold}</a> <a href="${way('delivery')}#${runTo('called')}">${words.crash}</a>` : nothing}
        ${isRight ? html`<button @click=${this.#anew}>${words.anew}</button>` : nothing}
      </div>`;
  }
}
