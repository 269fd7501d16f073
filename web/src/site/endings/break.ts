// The note in a chapter's ending for a learner who stops here: where their progress is, and the link that keeps it.
import { html, nothing } from 'lit';
import type { SiteContext } from '../context.ts';
import type { Completion } from '../status.ts';
import { isEmpty, type Work } from '../transfer/format.ts';
import { type CopiedLink, copyProgressLink, describeCopy, linkField, revealLinkField } from '../transfer/link-copy.ts';
import { transferTexts } from '../transfer/words.en.ts';
import { collectWork } from '../transfer/work.ts';
import { endingsTexts } from './words.en.ts';

export class BreakNote {
  readonly #redraw: () => void;
  #copied: CopiedLink | undefined;

  constructor(redraw: () => void) {
    this.#redraw = redraw;
  }

  async #copy(site: SiteContext, work: Work): Promise<void> {
    this.#copied = await copyProgressLink(site, work);
    this.#redraw();
    revealLinkField(this.#copied);
  }

  /** `links` go beside the button. */
  render(site: SiteContext, completion: Completion | undefined, links: unknown): unknown {
    const work = collectWork(completion);
    if (isEmpty(work)) return html`<div class="rest">${links}</div>`;
    const words = transferTexts[site.language];
    const copied = this.#copied;
    return html`<div class="rest">
        <small role="status">${copied ? describeCopy(copied, words) : endingsTexts[site.language].rest}</small>
        <button class="text-link" data-action="copy-progress-link" @click=${() => this.#copy(site, work)}>${words.copyLink}</button>${links}
      </div>
      ${copied?.isCopied ? nothing : linkField(copied, words)}`;
  }
}
