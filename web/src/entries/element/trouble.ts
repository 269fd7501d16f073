// What the element shows when its lab could not start, or has crashed.
import { html, nothing, type TemplateResult } from 'lit';
import { form } from '../../core/form.ts';
import { type Language, texts } from '../../ui/text/language.ts';

export interface Trouble {
  kind: 'failed' | 'crashed';
  /** The error's own words for a report, or the address of a missing file. */
  fault: string;
  link: string;
  /** Set if a lab's file did not download. */
  retry?: (() => void) | undefined;
}

/** A reader can only try again. What to publish is for the page's author. */
function failedDownload(file: string, retry: () => void, language: Language): TemplateResult {
  const { chrome } = texts[language];
  return html`<div class="trouble">
    <p role="alert">${chrome.notDownloaded}</p>
    <button data-action="retry-download" @click=${retry}>${chrome.tryAgain}</button>
    <details><summary>${chrome.forAuthor}</summary><p>${chrome.missingFile} <code>${file}</code></p></details>
  </div>`;
}

export function troubleNotice({ kind, fault, link, retry }: Trouble, language: Language): TemplateResult {
  const { chrome } = texts[language];
  // The embed build has no lab files, so another attempt cannot help.
  const needsFullBuild = retry && form?.needsFullBuild?.[language];
  if (retry && !needsFullBuild) return failedDownload(fault, retry, language);
  return html`<div class="trouble" role="alert">
    <p>${kind === 'failed' ? chrome.failed : chrome.crashed}</p>
    ${kind === 'failed' ? html`<p>${needsFullBuild ?? chrome.failedNext}</p>` : nothing}
    <p><code>${fault}</code> <code>${link}</code></p>
  </div>`;
}
