// What a pass counts for, and the download that proves it.
import { html, type TemplateResult } from 'lit';
import { fold } from '../../../ui/fold.ts';
import { downloadSubmission, type Submission } from '../submission.ts';
import type { EditingWords } from './words.en.ts';

const proof = (submission: Submission, words: EditingWords): TemplateResult =>
  html`<div class="buttons">
    <p>${words.proof}</p>
    <button data-action="download" @click=${() => downloadSubmission(submission)}>${words.download}</button>
  </div>`;

/** Shared code has no submission. */
export const passNote = (submission: Submission | undefined, words: EditingWords): TemplateResult =>
  submission
    ? html`<p class="note">${words.recorded[submission.kind]}</p>${fold(words.handIn, proof(submission, words))}`
    : html`<p class="note">${words.notRecorded}</p>`;
