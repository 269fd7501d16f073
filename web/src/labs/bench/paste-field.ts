// Where an export comes in: pasted, dropped or opened as a file; and what was recognised.
import { css, html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Format, Summary } from '../../engine/types/intake.ts';
import { dropping } from '../../parts/file.ts';
import { names } from './systems.ts';
import type { BenchText } from './texts.ts';

export const pasteStyles = css`
  .paste {
    display: grid;
    gap: 0.4rem 0.75rem;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: end;
    padding: 0.75rem 1rem;
    border: 2px dashed var(--hand);
  }
  .paste p {
    margin: 0;
  }
  .paste.over {
    outline: 3px dashed var(--hand);
    outline-offset: 3px;
  }
  .paste .field span {
    font-weight: 700;
    color: var(--hand);
  }
  .paste textarea {
    min-height: 44px;
    font-family: var(--mono);
    font-size: 0.85rem;
  }
  .paste [role='status'] {
    grid-column: 1 / -1;
  }
  .paste .opens {
    position: relative;
    display: inline-flex;
    align-items: center;
    box-sizing: border-box;
    min-height: 44px;
    padding: 0.35rem 0.9rem;
    border: 1.5px solid var(--line-strong);
    border-radius: 10px;
    cursor: pointer;
  }
  .paste .opens:hover {
    border-color: var(--ink);
  }
  .paste .opens:focus-within {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
  .paste .opens input {
    position: absolute;
    inset: 0;
    width: 100%;
    opacity: 0;
    cursor: pointer;
  }
  /* Who is about to paste reads it; the first view has no room for it. */
  .paste:not(:focus-within) #before {
    display: none;
  }
  #before {
    grid-column: 1 / -1;
    order: 1;
    margin: 0;
  }
  @container (width < 860px) {
    .paste {
      grid-template-columns: minmax(0, 1fr);
      padding: 0.6rem 0.75rem;
    }
  }
`;

interface Pasting {
  pasted: string;
  wanted: Format | null;
  isReading: boolean;
  isTooLarge: boolean;
  /** Of one's own export. */
  summary: Summary | undefined;
}

interface Callbacks {
  type(pasted: string): void;
  read(from: Blob | Uint8Array, wanted: Format | null): void;
  sample(): void;
  crowd(): void;
  cancel(): void;
}

export function pasteField({ pasted, wanted, isReading, isTooLarge, summary }: Pasting, on: Callbacks, words: BenchText): TemplateResult {
  const encoded = (text: string) => new TextEncoder().encode(text);
  const open = (file: File) => on.read(file, wanted);
  const place = dropping(open);
  const typed = (event: Event) => on.type((event.target as HTMLTextAreaElement).value);
  /** What is pasted into an empty field is read at once. */
  const paste = (event: ClipboardEvent) => {
    const text = event.clipboardData?.getData('text/plain');
    if (pasted.trim() || !text?.trim()) return;
    event.preventDefault();
    on.type(text);
    on.read(encoded(text), wanted);
  };
  const { guide } = words;
  return html`<section class="card paste" aria-label=${words.paste} @dragover=${place.over} @dragleave=${place.leave} @drop=${place.drop}>
    <label class="field">
      <span>${words.paste}</span>
      <textarea rows="1" aria-describedby="before" autocomplete="off" autocapitalize="off" spellcheck="false" .value=${live(pasted)} @input=${typed} @paste=${paste}></textarea>
    </label>
    <p class="note" id="before">${words.beforeLooking}</p>
    <div class="buttons">
      <button class="move" aria-disabled=${isReading ? 'true' : 'false'} @click=${() => !isReading && on.read(encoded(pasted), wanted)}>${words.read}</button>
      ${isReading ? html`<button @click=${on.cancel}>${words.cancel}</button>` : nothing}
      <label class="opens"><span>${words.file}</span><input type="file" @change=${(event: Event) => {
        const file = (event.target as HTMLInputElement).files?.[0];
        if (file) open(file);
      }} /></label>
      <button @click=${on.sample}>${guide.sample}</button>
      <button @click=${on.crowd}>${guide.many}</button>
    </div>
    <div role="status" aria-label=${words.paste}>${isReading ? words.reading : isTooLarge ? words.tooLarge : told(summary, words)}</div>
  </section>`;
}

function told(summary: Summary | undefined, words: BenchText): TemplateResult | typeof nothing {
  if (!summary) return html`<span class="note">${words.guide.stays}</span>`;
  const { refusal, recognition, records } = summary;
  if (refusal) {
    return html`<p class="problem">${withCode(words.codes.refusal[refusal.code])} ${refusal.offset > 0 ? words.refusedAt(refusal.offset) : ''}</p>`;
  }
  return recognition ? html`<p>${words.recognised(names[recognition.format], recognition.because.path)} · ${words.records(records)}</p>` : nothing;
}

/** A sentence whose parts between backticks are to be typed: they are shown as code. */
function withCode(sentence: string): (TemplateResult | string)[] {
  return sentence.split('`').map((part, index) => (index % 2 === 1 ? html`<code>${part}</code>` : part));
}
