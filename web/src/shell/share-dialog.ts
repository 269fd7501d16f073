// The Share dialog: the link to a lab's current state, and the HTML that embeds it. It opens when it is added to the page.
import { css, html, LitElement, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { Embedding } from '../controllers/embedding.ts';
import { ShareLink } from '../controllers/share-link.ts';
import { inForms, type LabName } from '../labs.ts';
import { base } from '../parts/base.ts';
import { controlStyles } from '../parts/controls.ts';
import { close, dialogStyles } from '../parts/dialog.ts';
import { embeddingPanel, embeddingStyles } from '../parts/embedding.ts';
import { sharePanel, shareStyles } from '../parts/share.ts';
import type { Language } from '../text/language.ts';
import { toolsTexts } from '../text/tools.ts';

const layout = css`
  dialog {
    width: 44rem;
  }
  .share .buttons {
    align-items: end;
  }
`;

@customElement('dlq-share')
export class ShareDialog extends LitElement {
  static override styles = [base, controlStyles, dialogStyles, shareStyles, embeddingStyles, layout];

  @property({ attribute: false }) lab!: LabName;
  /** Null when the state does not fit into a link. */
  @property({ attribute: false }) link: string | null = '';
  @property({ attribute: false }) language!: Language;

  readonly #sharing = new ShareLink(this);
  readonly #embedding = new Embedding(this);

  protected override firstUpdated(): void {
    this.renderRoot.querySelector('dialog')?.showModal();
  }

  protected override render(): TemplateResult {
    const { lab, link, language } = this;
    const text = toolsTexts[language];
    return html`<dialog aria-label=${text.actions.share} @close=${() => this.dispatchEvent(new Event('close'))}>
      <h2>${text.actions.share}</h2>
      ${link === null ? html`<p class="problem">${text.share.tooLong}</p>` : sharePanel(link, this.#sharing, text)}
      ${link !== null && inForms.includes(lab) ? embeddingPanel(this.#embedding, lab, link, language, text) : nothing}
      <button @click=${close}>${text.actions.close}</button>
    </dialog>`;
  }
}
