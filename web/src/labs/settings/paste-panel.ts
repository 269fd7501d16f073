// Where settings come in: typed, pasted, dropped or opened; and at once what was read of them.
import { css, html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Hearing, Refusal, Setting } from '../../engine/types/settings.ts';
import { dropping, fileField } from '../../parts/file.ts';
import type { Format } from './format.ts';
import type { SettingsText } from './texts.ts';

export const pasteStyles = css`
  .paste.over {
    outline: 3px dashed var(--strong);
  }
  .paste textarea {
    height: 6rem;
    white-space: pre;
    overflow: auto;
  }
  .paste input[type='file'] {
    min-height: 44px;
    max-width: 100%;
  }
  .read {
    display: flex;
    flex-wrap: wrap;
    gap: 0.1rem 0.9rem;
    list-style: none;
    margin: 0;
    padding: 0;
    font-size: 0.9rem;
    overflow-wrap: anywhere;
  }
  .read .default {
    color: var(--ink-soft);
  }
  .read .elsewhere strong {
    border-block-end: 2px dotted var(--held);
  }
  .bad-line {
    font-family: var(--mono);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  @container (min-width: 900px) {
    .panels .paste textarea {
      height: clamp(14rem, 100dvh - 23rem, 40rem);
    }
  }
`;

interface Actions {
  type(text: string): void;
  open(file: File): void;
  toLine(line: number): void;
}

/** What is worth a place in the first view: what the file itself says. The rest is a press away. */
const FIRST = 3;

function setting({ name, value, source }: Setting, words: SettingsText, say: Format): TemplateResult {
  const isElsewhere = typeof source === 'object' && 'elsewhere' in source;
  const told = isElsewhere ? source.elsewhere : say.value({ name, value, source });
  const from = isElsewhere ? words.elsewhere : source === 'default' ? words.isDefault : typeof source === 'object' ? words.line(say.count(source.line)) : '';
  return html`<li class=${isElsewhere ? 'elsewhere' : source === 'default' ? 'default' : ''} title=${from}>${words.names[name]} <strong>${told}</strong>${from && source !== 'default' && !isElsewhere ? nothing : html`<span class="unseen"> ${from}</span>`}</li>`;
}

export function pastePanel(
  { text, refusal, hearing }: { text: string; refusal: Refusal | undefined; hearing: Hearing | undefined },
  doing: Actions,
  words: SettingsText,
  say: Format,
): TemplateResult {
  const place = dropping(doing.open);
  const all = hearing?.settings ?? [];
  const settings = [...all.filter(({ source }) => source !== 'default'), ...all.filter(({ source }) => source === 'default')];
  return html`<section class="card paste" aria-label=${words.title} @dragover=${place.over} @dragleave=${place.leave} @drop=${place.drop}>
    <h2>${words.title}</h2>
    <label class="field">
      <span class="note">${words.lead}</span>
      <textarea
        wrap="off"
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        aria-invalid=${refusal ? 'true' : 'false'}
        .value=${live(text)}
        @input=${(event: Event) => doing.type((event.target as HTMLTextAreaElement).value)}
      ></textarea>
    </label>
    ${refusal
      ? html`<div role="alert">
          <p class="problem">${words.refusals[refusal.code]} ${words.kept}</p>
          ${refusal.excerpt ? html`<button @click=${() => doing.toLine(refusal.line)}>${words.line(say.count(refusal.line))}: <span class="bad-line">${refusal.excerpt}</span></button>` : nothing}
        </div>`
      : nothing}
    ${settings.length > 0
      ? html`<ul class="read" aria-label=${words.read}>
          ${settings.slice(0, FIRST).map((it) => setting(it, words, say))}
        </ul>`
      : nothing}
    <details>
      <summary>${words.more}</summary>
      <ul class="read">
        ${settings.slice(FIRST).map((it) => setting(it, words, say))}
      </ul>
      <p class="note">${words.readLegend}</p>
      <p class="note">${words.formats}</p>
      <div class="buttons">${fileField(words.file, doing.open)}</div>
    </details>
  </section>`;
}
