// The Share dialog: a link to a lab's current state, a class poll on it, and the HTML that embeds it. It opens when it is added to the page.
import { css, html, LitElement, nothing, type TemplateResult } from 'lit';
import { customElement, property } from 'lit/decorators.js';
import { isTourLink } from '../../core/links.ts';
import type { LabId, Manifest } from '../../core/manifest.ts';
import type { LabScreen, Move } from '../../core/view.ts';
import { base } from '../base.ts';
import { controlStyles } from '../controls.ts';
import { close, dialogStyles } from '../dialog.ts';
import { embeddingPanel, embeddingStyles } from '../embedding.ts';
import { Embedding } from '../embedding-controller.ts';
import { sharePanel, shareStyles } from '../share.ts';
import { ShareLink } from '../share-link.ts';
import type { Language } from '../text/language.ts';
import { type ToolsText, toolsTexts } from '../text/tools.ts';
import { pollAddress } from './ask-class.ts';
import { shareAddress } from './published.ts';

const layout = css`
  dialog {
    width: 44rem;
  }
  .share .buttons {
    align-items: end;
  }
  /* The dialog is taller than a small screen, so Close is at its top. */
  dialog > button {
    position: absolute;
    inset-block-start: 0.75rem;
    inset-inline-end: 1.25rem;
  }
  dialog > h2 {
    min-height: 2.25rem;
    font-size: var(--text-lg);
  }
  dialog > h3 {
    margin: 0.5rem 0;
    font-size: 1.05rem;
  }
  dlq-ask-class,
  .embedding {
    margin-block-start: 0.75rem;
    padding-block-start: var(--space-3);
    border-block-start: 1px solid var(--line);
  }
`;

/** Says what is shared, and what is not. */
function contents({ lab, kind }: ShareDialog, link: string, { share }: ToolsText): string {
  if (kind === 'tool') return link ? share.withInput : share.withoutInput;
  if (!link) return share.atStart;
  if (lab === 'code') return link.includes('.') ? share.withCode : share.withoutAnswers;
  return kind === 'exercises' || isTourLink(link) || lab === 'class' ? share.withoutAnswers : share.lead;
}

@customElement('dlq-share')
export class ShareDialog extends LitElement {
  static override styles = [base, controlStyles, dialogStyles, shareStyles, embeddingStyles, layout];

  @property({ attribute: false }) lab!: LabId;
  @property({ attribute: false }) labTitle = '';
  @property({ attribute: false }) kind: Manifest['kind'] | undefined;
  /** Null when the state does not fit into a link. */
  @property({ attribute: false }) link: string | null = '';
  /** Says what is on screen but not in the link. */
  @property({ attribute: false }) omitted = '';
  @property({ attribute: false }) language!: Language;
  @property({ attribute: false }) way: ((lab: LabId) => string) | undefined;
  @property({ attribute: false }) selfStudy = false;

  readonly #sharing = new ShareLink(this);
  readonly #embedding = new Embedding(this);

  /** The actions that a poll can ask about; undefined outside the main lab. */
  #moves: Move[] | undefined;
  /** The open exercise, triage case, coding task or drill. */
  #level: string | undefined;

  /** Reads the lab's state once, like the link: a lab that is playing moves on. */
  override connectedCallback(): void {
    super.connectedCallback();
    const { screen, entry } = (this.getRootNode() as ShadowRoot).host as { screen?: LabScreen; entry?: string };
    if (this.kind === 'exercises' || this.lab === 'code') this.#level ??= entry;
    if (this.lab === 'lifecycle') this.#moves ??= screen?.view.moves.filter(({ is_offered }) => is_offered).map(({ name }) => name);
  }

  protected override firstUpdated(): void {
    this.renderRoot.querySelector('dialog')?.showModal();
  }

  #outputs(link: string, text: ToolsText): TemplateResult {
    const { lab, language, way, selfStudy } = this;
    const address = shareAddress(lab, link, language, way, selfStudy);
    if (selfStudy && !address) return html`<p class="note">${text.share.noAddress}</p>`;
    const hasPoll = !selfStudy && this.#moves && link && pollAddress('', language, way);
    const level = this.#level;
    // A drill's link names a variant, but each student should get their own.
    const start = this.kind === 'exercises' || link === level ? '' : link;
    return html`${address ? html`<h3>${text.share.title}</h3>` : nothing}
      <p class="note">${contents(this, link, text)} ${this.omitted}</p>
      ${sharePanel(address, this.#sharing, text)}
      ${hasPoll ? html`<dlq-ask-class .link=${link} .moves=${this.#moves} .language=${language} .way=${way}></dlq-ask-class>` : nothing}
      ${selfStudy ? nothing : embeddingPanel(this.#embedding, { lab, title: this.labTitle, language, level, start }, text)}`;
  }

  protected override render(): TemplateResult {
    const { lab, link, language } = this;
    const text = toolsTexts[language];
    return html`<dialog aria-label=${text.actions.share} @close=${() => this.dispatchEvent(new Event('close'))}>
      <h2>${text.actions.share}</h2>
      ${
        link === null
          ? html`<p class="problem">${lab === 'code' ? text.share.codeTooLong : text.share.tooLong}</p>`
          : this.#outputs(link, text)
      }
      <button @click=${close}>${text.actions.close}</button>
    </dialog>`;
  }
}
