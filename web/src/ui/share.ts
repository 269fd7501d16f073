// The link to this moment: shown, copied, drawn, or handed to the system's own share sheet.
import { css, html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { ToolsText } from './text/tools.ts';
import { type Copied, toldCopied } from './clipboard.ts';
import { qrCode } from './qr.ts';

export const shareStyles = css`
  .share .field {
    flex: 1 1 18rem;
  }
  .qr {
    width: min(100%, 20rem);
    display: block;
    margin-block-start: 0.75rem;
    border-radius: var(--radius-control);
  }
`;

/** What can be done with a link. */
export interface Sharing {
  copied: Copied;
  qrShown: boolean;
  copy(field: HTMLInputElement): void;
  showQr(shown: boolean): void;
}

export function sharePanel(url: string, sharing: Sharing, text: ToolsText): TemplateResult {
  const { qrShown } = sharing;
  const words = text.share;
  // In somebody else's page nothing may open this moment; the HTML to paste still does.
  if (!url) return html``;
  const press = (event: Event) => {
    const field = (event.currentTarget as HTMLElement).closest('.share')?.querySelector('input');
    if (field) sharing.copy(field);
  };
  return html`<div class="share">
    <div class="buttons">
      <label class="field"><span>${words.link}</span><input type="text" readonly .value=${url} /></label>
      <button @click=${press}>${words.copy}</button>
      ${'share' in navigator && parent === window
        ? html`<button @click=${() => void navigator.share({ url, title: document.title }).catch(() => undefined)}>${words.send}</button>`
        : nothing}
      <button aria-expanded=${qrShown ? 'true' : 'false'} @click=${() => sharing.showQr(!qrShown)}>${words.qr}</button>
      <span role="status">${toldCopied(sharing.copied, words.copied, words.notCopied)}</span>
    </div>
    ${qrShown ? guard([url, text], () => qrCode(url, text)) : nothing}
  </div>`;
}
