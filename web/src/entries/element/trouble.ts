// What the element shows when its lab could not start, or has crashed. This is the one place that decides what a failed download means.
import { html, nothing, type TemplateResult } from 'lit';
import { form } from '../../core/form.ts';
import { MissingLabFile, reloadWithCurrentScript } from '../../core/lab-files.ts';
import { NotLoaded } from '../../core/remote.ts';
import type { Fault } from '../../ui/lab.ts';
import type { Text } from '../../ui/text/en.ts';
import { type Language, texts } from '../../ui/text/language.ts';

/** Another attempt cannot help. */
interface Breakdown {
  kind: 'failed' | 'crashed' | 'needs-full-build';
  /** The error's own words for a report, or the address of a missing file. */
  fault: string;
  link: string;
}

interface FailedDownload {
  kind: 'site-file' | 'lab-file' | 'outdated-page';
  fault: string;
  retry(): void;
}

export type Trouble = Breakdown | FailedDownload;

function missingLabFile(file: MissingLabFile, retry: () => void): Trouble {
  const fault = file.message;
  if (form?.needsFullBuild) return { kind: 'needs-full-build', fault, link: '' };
  if (file.isOfAnotherBuild) return { kind: 'outdated-page', fault, retry: () => void reloadWithCurrentScript() };
  return { kind: 'lab-file', fault, retry };
}

/** Why a lab did not load, and what can help. `retry` loads it again within the page. */
export function failureToLoad({ error, link }: Fault, retry?: () => void): Trouble {
  if (error instanceof MissingLabFile && retry) return missingLabFile(error, retry);
  const fault = String(error);
  // A single file has downloaded everything already.
  if (form || !globalThis.WebAssembly || error instanceof WebAssembly.RuntimeError) return { kind: 'failed', fault, link };
  // A new worker keeps what was entered into a tool. A browser remembers any failed import until the page is loaded again.
  if (error instanceof NotLoaded && retry) return { kind: 'site-file', fault, retry };
  return { kind: 'site-file', fault, retry: () => location.reload() };
}

/** What the reader can do, and in a fold what somebody else can. */
function wordsFor({ kind }: FailedDownload, { chrome }: Text): Record<'problem' | 'button' | 'fold' | 'advice', string> {
  if (kind === 'site-file')
    return { problem: chrome.notDownloadedOnSite, button: chrome.tryAgain, fold: chrome.keepsFailing, advice: chrome.failedNext };
  const forAuthor = { fold: chrome.forAuthor, advice: chrome.missingFile };
  if (kind === 'outdated-page') return { problem: chrome.outdated, button: chrome.reload, ...forAuthor };
  return { problem: chrome.notDownloaded, button: chrome.tryAgain, ...forAuthor };
}

export function troubleNotice(trouble: Trouble, language: Language): TemplateResult {
  const { chrome } = texts[language];
  if ('retry' in trouble) {
    const words = wordsFor(trouble, texts[language]);
    return html`<div class="trouble ${trouble.kind}">
      <p role="alert">${words.problem}</p>
      <button data-action="retry-download" @click=${trouble.retry}>${words.button}</button>
      <details><summary>${words.fold}</summary><p>${words.advice} <code>${trouble.fault}</code></p></details>
    </div>`;
  }
  const { kind, fault, link } = trouble;
  const advice = kind === 'needs-full-build' ? form?.needsFullBuild?.[language] : chrome.failedNext;
  return html`<div class="trouble" role="alert">
    <p>${kind === 'crashed' ? chrome.crashed : chrome.failed}</p>
    ${kind === 'crashed' ? nothing : html`<p>${advice}</p>`}
    <p><code>${fault}</code> <code>${link}</code></p>
  </div>`;
}
