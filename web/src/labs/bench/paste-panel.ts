// What an expert sets about an export: samples, cases, its system; and what of it could not be read.
import { css, html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { formats, names } from './systems.ts';
import type { Format, Summary } from '../../engine/types/intake.ts';
import { type Copied, toldCopied } from '../../parts/clipboard.ts';
import type { BenchText, CaseName } from './texts.ts';
import { samples } from './samples.ts';
import { situations } from './situations.ts';

export const brokenStyles = css`
  .reading {
    display: grid;
    gap: 0.6rem;
  }
  .reading p {
    margin: 0;
  }
  .broken {
    margin: 0;
    padding-inline-start: 1.25rem;
    max-height: 12rem;
    overflow-y: auto;
  }
`;

/** The most broken pieces that are listed. */
const LISTED = 100;

interface Pasted {
  wanted: Format | null;
  summary: Summary | undefined;
  /** The prepared case that is open. */
  open: CaseName | undefined;
  /** Whether the form of the export was copied. */
  formCopied: Copied;
}

interface Callbacks {
  sample(text: string): void;
  want(wanted: Format | null): void;
  open(name: CaseName): void;
  copyForm(): void;
}

export function pastePanel({ wanted, summary, open: opened, formCopied }: Pasted, on: Callbacks, words: BenchText): TemplateResult {
  return html`<section class="card reading" aria-label=${words.title}>
    <h2>${words.title}</h2>
    <p class="note">${words.lead}</p>
    <p class="note">${words.pasteNote}</p>
    <div class="buttons">
      <label class="field">
        <span>${words.sample}</span>
        <select
          @change=${(event: Event) => {
            const sample = samples[(event.target as HTMLSelectElement).value];
            if (sample !== undefined) on.sample(sample);
          }}
        >
          <option value=""></option>
          ${Object.keys(samples).map((name) => html`<option value=${name}>${name}</option>`)}
        </select>
      </label>
      <label class="field">
        <span>${words.realCase}</span>
        <select @change=${(event: Event) => on.open((event.target as HTMLSelectElement).value as CaseName)}>
          <option value="" disabled .selected=${live(opened === undefined)}></option>
          ${situations.map(({ name }, index) => html`<option value=${name} .selected=${live(name === opened)}>${index + 1}. ${words.cases[name].title}</option>`)}
        </select>
      </label>
      <label class="field">
        <span>${words.system}</span>
        <select @change=${(event: Event) => on.want(((event.target as HTMLSelectElement).value || null) as Format | null)}>
          <option value="" .selected=${live(wanted === null)}>${words.automatic}</option>
          ${formats.map((format) => html`<option value=${format} .selected=${live(format === wanted)}>${names[format]}</option>`)}
        </select>
      </label>
    </div>
    ${summary && summary.broken.length > 0 && summary.records > 0
      ? html`<p>${words.broken(summary.broken.length)}</p>
          <ul class="broken" tabindex="0" aria-label=${words.broken(summary.broken.length)}>
            ${summary.broken
              .slice(0, LISTED)
              .map(
                ({ place, flaw }) => html`<li>${words.brokenAt(place.number, place.line, place.offset)}: ${words.codes.flaw[flaw]}</li>`,
              )}
          </ul>`
      : nothing}
    ${summary && (summary.refusal || summary.records > 0)
      ? html`<div class="buttons">
          <button @click=${on.copyForm}>${words.formCopy}</button>
          <span role="status">${toldCopied(formCopied, words.copied, words.notCopied)}</span>
        </div>
        <p class="note">${words.formNote}</p>`
      : nothing}
  </section>`;
}
