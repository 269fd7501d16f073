// A link for a teacher to send, with a button that copies it.
import { html, LitElement, type TemplateResult } from 'lit';
import { customElement, property, state } from 'lit/decorators.js';
import { type Copied, copy, toldCopied } from '../../ui/clipboard.ts';
import { words as en } from './words.en.ts';

@customElement('dlq-link-field')
export class LinkFieldElement extends LitElement {
  @property({ attribute: false }) words: typeof en.link = en.link;
  @property({ attribute: false }) label = '';
  @property({ attribute: false }) link = '';

  @state() private lastCopy: { link: string; result: Copied } | undefined;

  /** The page's styles apply. */
  protected override createRenderRoot(): HTMLElement {
    return this;
  }

  protected override render(): TemplateResult {
    const { words, label, link, lastCopy } = this;
    return html`<label class="field"><span>${label}</span><input type="text" readonly .value=${link} /></label>
      <div class="buttons">
        <button @click=${async () => (this.lastCopy = { link, result: await copy(link) })}>${words.copy}</button>
        <span role="status">${toldCopied(lastCopy?.link === link ? lastCopy.result : undefined, words.copied, words.notCopied)}</span>
      </div>`;
  }
}
