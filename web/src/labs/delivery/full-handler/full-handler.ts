// Offers the complete idempotent handler after the crash decision.
import { css, html, nothing } from 'lit';
import { form } from '../../../core/form.ts';
import { loadLabFiles } from '../../../core/lab-files.ts';
import { hasLab } from '../../../core/manifest.ts';
import type { LabShell } from '../../../ui/shell/lab-shell.ts';
import { loadHandlerListing } from '../../patterns/index.ts';
import { texts } from './words.en.ts';

/** The listing ships with this lab, which the single files do not contain. */
const LAB = 'pattern-exercises';

export const fullHandlerStyles = css`
  .full-handler > summary {
    width: fit-content;
    min-height: 44px;
    font-weight: 600;
    color: var(--focus);
    cursor: pointer;
    align-content: center;
  }
`;

export class FullHandler {
  readonly #host: LabShell;
  #status: 'loaded' | 'failed' | undefined;

  constructor(host: LabShell) {
    this.#host = host;
  }

  /** The site makes no request once the lab is ready. An embedded lab loads the listing only when it is opened. */
  async preload(): Promise<void> {
    if (!form) await this.#load();
  }

  readonly #load = async (): Promise<void> => {
    try {
      await loadLabFiles(LAB, this.#host);
      await loadHandlerListing();
      this.#status = 'loaded';
    } catch {
      this.#status = 'failed';
    }
    this.#host.requestUpdate();
  };

  render(): unknown {
    if (!hasLab(LAB)) return nothing;
    const { language, text } = this.#host;
    const { offer, failed } = texts[language];
    const content =
      this.#status === 'loaded'
        ? html`<dlq-handler-listing .language=${language}></dlq-handler-listing>`
        : html`<p class="note" role="status">${this.#status === 'failed' ? failed : text.chrome.loading}</p>`;
    return html`<details class="full-handler" @toggle=${this.#load}><summary>${offer}</summary>${content}</details>`;
  }
}
