// Where a crontab comes in: typed, pasted, dropped or opened.
import { css, html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Refusal as CrontabRefusal } from '../../engine/types/crontab.ts';
import { checkbox } from '../../parts/controls.ts';
import { dropping, fileField } from '../../parts/file.ts';
import type { CrontabText } from './texts.ts';

export const textStyles = css`
  .paste.over {
    outline: 3px dashed var(--strong);
  }
  .paste textarea {
    min-height: 8.5rem;
    white-space: pre;
    overflow: auto;
  }
  .paste input[type='file'] {
    min-height: 44px;
    max-width: 100%;
  }
`;

interface Actions {
  type(text: string): void;
  open(file: File): void;
  user(hasUser: boolean): void;
}

export function textPanel(
  { text, hasUser, refusal, judgement }: { text: string; hasUser: boolean; refusal: CrontabRefusal | undefined; judgement: TemplateResult | typeof nothing },
  doing: Actions,
  words: CrontabText,
): TemplateResult {
  const place = dropping(doing.open);
  return html`<section
    class="card paste"
    aria-label=${words.title}
    @dragover=${place.over}
    @dragleave=${place.leave}
    @drop=${place.drop}
  >
    <h2>${words.title}</h2>
    <p class="note">${words.lead}</p>
    <label class="field">
      <span>${words.paste}</span>
      <textarea
        rows="5"
        wrap="off"
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        aria-invalid=${refusal ? 'true' : 'false'}
        .value=${live(text)}
        @input=${(event: Event) => doing.type((event.target as HTMLTextAreaElement).value)}
      ></textarea>
    </label>
    ${refusal ? html`<p class="problem" role="alert">${words.refusals[refusal]} ${words.kept}</p>` : nothing}
    ${judgement}
    <p class="note">${words.private}</p>
    <div class="buttons">
      ${checkbox(words.hasUser, hasUser, doing.user, '/etc/crontab')}
      ${fileField(words.file, doing.open)}
    </div>
  </section>`;
}
