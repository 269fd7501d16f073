// The complete idempotent handler: the rules that it follows, and its source in four languages.
import { html, LitElement, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { keyed } from 'lit/directives/keyed.js';
import { type Copied, copy, toldCopied } from '../../../ui/clipboard.ts';
import { segments } from '../../../ui/shell/segments.ts';
import type { Language } from '../../../ui/text/language.ts';
import { type Listing, listings } from './listings.ts';
import { styles } from './styles.ts';
import { listingTexts } from './words.en.ts';

/** The start of a comment. No string in the listings contains these markers. */
const COMMENT = /\/\*\*|\/\/|# |-- |""".+"""/;

function line(text: string): TemplateResult {
  const start = text.search(COMMENT);
  const end = start < 0 ? text.length : start;
  return html`<span class="code">${text.slice(0, end)}<span class="comment">${text.slice(end)}</span>\n</span>`;
}

@customElement('dlq-handler-listing')
export class HandlerListingElement extends LitElement {
  static override styles = styles;

  @property({ attribute: false }) language: Language = 'en';

  @state() private listing: Listing = listings[0];
  @state() private copied: Copied;

  readonly #copy = async (): Promise<void> => {
    this.copied = await copy(this.listing.source);
  };

  protected override render(): TemplateResult {
    const words = listingTexts[this.language];
    const { name, source } = this.listing;
    const tabs = listings.map((listing) => ({
      label: listing.name,
      isOn: listing === this.listing,
      select: () => {
        this.listing = listing;
        this.copied = undefined;
      },
    }));
    const lines = source.trimEnd().split('\n').map(line);
    const code = html`<pre class="source" tabindex="0" role="group" aria-label=${words.code(name)}><code lang="en">${lines}</code></pre>`;
    // The key resets the scroll position.
    return html`<section class="card" aria-labelledby="title">
      <div class="rules">
        <h3 id="title">${words.title}</h3>
        <p>${words.setup}</p>
        <ol>${words.rules.map(({ rule, why }) => html`<li><b>${rule}</b> ${why}</li>`)}</ol>
        <p class="note">${words.limit}</p>
      </div>
      <div>
        <div class="toolbar">
          ${segments('radio', words.tabs, tabs)}
          <button @click=${this.#copy}>${words.copy}</button>
          <span class="note" role="status">${toldCopied(this.copied, words.copied, words.notCopied)}</span>
        </div>
        ${keyed(name, code)}
      </div>
    </section>`;
  }
}
