// The "Hand in" disclosure, which keeps a completion code out of the learner's way until they need it.
import { css, html, nothing, type ReactiveControllerHost, type TemplateResult } from 'lit';
import { type Copied, copy, toldCopied } from './clipboard.ts';
import type { LevelsText } from './text/levels.ts';

export const handInStyles = css`
  .hand-in summary,
  .hand-in a {
    display: flex;
    align-items: center;
    width: fit-content;
    min-height: 44px;
    cursor: pointer;
  }
  .hand-in summary {
    font-weight: 600;
  }
  .hand-in a {
    color: var(--focus);
  }
  .hand-in .buttons {
    align-items: end;
  }
  .hand-in .field {
    flex: 0 1 34rem;
  }
  .hand-in .note {
    flex-basis: 100%;
  }
`;

interface HandInView {
  code: string | undefined;
  /** What the code proves. */
  note: string;
  /** How much of the set is solved. */
  count?: string | undefined;
  /** Undefined in an embedded lab, which has no Practice page. */
  way: ((page: 'practice') => string) | undefined;
  footer?: unknown;
}

export class HandIn {
  readonly #host: ReactiveControllerHost;
  #lastCopy: { code: string; result: Copied } | undefined;

  constructor(host: ReactiveControllerHost) {
    this.#host = host;
  }

  async #copy(code: string, { target }: Event): Promise<void> {
    (target as Element).parentElement?.querySelector('input')?.select();
    this.#lastCopy = { code, result: await copy(code) };
    this.#host.requestUpdate();
  }

  #field(code: string, words: LevelsText): TemplateResult {
    const copied = this.#lastCopy?.code === code ? this.#lastCopy.result : undefined;
    return html`<label class="field"><span>${words.code}</span><input type="text" readonly .value=${code} /></label>
      <button @click=${(event: Event) => this.#copy(code, event)}>${words.copy}</button>
      <span role="status">${toldCopied(copied, words.copied, words.notCopied)}</span>`;
  }

  render({ code, note, count, way, footer }: HandInView, words: LevelsText): TemplateResult | typeof nothing {
    if (!code && !count) return nothing;
    return html`<details class="hand-in">
      <summary>${count ? `${words.handIn} · ${count}` : words.handIn}</summary>
      <div class="buttons">
        ${code ? this.#field(code, words) : nothing}
        <p class="note">${code ? note : words.noCode}</p>
        ${way ? html`<a href="${way('practice')}#codes">${words.allCodes}</a>` : nothing}
        ${footer}
      </div>
    </details>`;
  }
}
