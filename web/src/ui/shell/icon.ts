// A decorative line icon.
import { html, type TemplateResult } from 'lit';

/** `path` is drawn in a square of 24 units. */
export const icon = (path: string): TemplateResult =>
  html`<svg class="line-icon" viewBox="0 0 24 24" width="18" height="18" aria-hidden="true" fill="none" stroke="currentColor" stroke-width="2" stroke-linecap="round" stroke-linejoin="round"><path d=${path} /></svg>`;
