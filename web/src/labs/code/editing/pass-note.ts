// What a pass counts for, and the download that proves it.
import { html, nothing, type TemplateResult } from 'lit';
import { fold } from '../../../ui/fold.ts';
import { downloadSubmission, type Submission } from '../submission.ts';
import type { EditingWords } from './words.en.ts';

const proof = (submission: Submission, words: EditingWords): TemplateResult =>
  html`<div class="buttons">
    <p>${words.proof}</p>
    <button data-action="download" @click=${() => downloadSubmission(submission)}>${words.download}</button>
  </div>`;

/** Shared code has no submission. The dock says when a pass is not saved. */
export function passNote(submission: Submission | undefined, isSaved: boolean, words: EditingWords): TemplateResult {
  if (!submission) return html`<p class="note">${words.notRecorded}</p>`;
  const recorded = isSaved ? html`<p class="note">${words.recorded[submission.kind]}</p>` : nothing;
  return html`${recorded}${fold(words.handIn, proof(submission, words))}`;
}
