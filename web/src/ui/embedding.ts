// What an author pastes to have this moment in a page of their own, beside how it looks there.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { ToolsText } from './text/tools.ts';
import { type Copied, toldCopied } from './clipboard.ts';
import { checkbox } from './controls.ts';
import { embedWarnings, hostingNotes } from './embed/notes.ts';
import { type Embed, embedSnippet, linkSnippet } from './embed/snippet.ts';
import { pageAddress, snippetFolder } from './shell/published.ts';
import { segmentStyles } from './shell/segments.ts';

export const embeddingStyles = css`
  ${segmentStyles}
  .embedding {
    display: grid;
    gap: var(--space-2);
    margin-block-start: 1rem;
  }
  .embedding h3 {
    font-size: 1.05rem;
    margin: 0;
  }
  .embedding .note {
    margin: 0;
  }
  .embedding .segments {
    justify-self: start;
  }
  .embedding textarea {
    font-family: var(--mono);
    font-size: 0.85rem;
  }
  .embedding .preview {
    padding: var(--space-3);
    border: 2px dashed var(--line-strong);
    border-radius: var(--radius-card);
  }
  .embedding dlq-lab {
    margin: 0;
  }
`;

export const kinds = ['element', 'frame', 'link'] as const;

export type Kind = (typeof kinds)[number];

/** What was chosen of the embedding, and what can be done. */
export interface Embedding {
  kind: Kind;
  isCompact: boolean;
  isPreviewed: boolean;
  copied: Copied;
  choose(choice: Partial<Pick<Embedding, 'kind' | 'isCompact' | 'isPreviewed'>>): void;
  copy(field: HTMLTextAreaElement): void;
}

/** What is done in the preview is not done in the lab around it. */
const keepWithin = (event: Event) => event.stopPropagation();

const DRILLS = ['incident', 'incident-v2'];

/** A learner's first answer decides the mark in these labs, so their preview can neither use it up nor try the answers. */
const FIRST_ANSWER_COUNTS = [...DRILLS, 'cases'];

export function embeddingPanel(embedding: Embedding, shared: Omit<Embed, 'isCompact' | 'selfStudy'>, text: ToolsText): TemplateResult {
  const { kind, isCompact, isPreviewed, copied } = embedding;
  const { embed: words, share } = text;
  const { lab, language, level = '', start = '' } = shared;
  const folder = snippetFolder();
  if (!folder) return html`<p class="note">${words.unpublished}</p>`;
  const code = kind === 'link' ? linkSnippet(pageAddress(lab, start || level, language), 'DLQ Lab') : embedSnippet(kind, { ...shared, isCompact, python: lab === 'code' }, folder);
  const isInert = FIRST_ANSWER_COUNTS.includes(lab);
  // A drill stores its run when it opens. For a learner without an ID, it neither reads nor writes storage.
  const learner = DRILLS.includes(lab) ? '' : undefined;
  const press = (event: Event) => {
    const field = (event.currentTarget as HTMLElement).closest('.embedding')?.querySelector('textarea');
    if (field) embedding.copy(field);
  };
  return html`<section class="embedding" aria-label=${words.title}>
    <h3>${words.title}</h3>
    <p class="note">${start ? words.lead : words.leadAtStart}</p>
    <div class="segments" role="group" aria-label=${words.form}>
      ${kinds.map(
        (it) => html`<button aria-pressed=${it === kind ? 'true' : 'false'} @click=${() => embedding.choose({ kind: it })}>${words.kinds[it]}</button>`,
      )}
    </div>
    ${kind === 'link' ? nothing : [hostingNotes(kind, shared, language), embedWarnings(lab, folder, language)]}
    ${kind === 'link' ? nothing : checkbox(level ? words.onlyThis : words.compact, isCompact, (isCompact) => embedding.choose({ isCompact }), 'compact')}
    <label class="field"><span>HTML</span><textarea rows="4" readonly spellcheck="false" .value=${code}></textarea></label>
    <div class="buttons">
      <button @click=${press}>${words.copy}</button>
      ${kind === 'link'
        ? nothing
        : html`<button aria-expanded=${isPreviewed ? 'true' : 'false'} @click=${() => embedding.choose({ isPreviewed: !isPreviewed })}>${words.preview}</button>`}
      <span role="status">${toldCopied(copied, words.copied, share.notCopied)}</span>
    </div>
    ${isPreviewed && kind !== 'link'
      ? html`<div
          class="preview"
          @keydown=${keepWithin}
          @dlq-lab-step=${keepWithin}
          @dlq-lab-link=${keepWithin}
          @dlq-lab-ready=${keepWithin}
          @dlq-lab-height=${keepWithin}
          @dlq-lab-progress=${keepWithin}
          @dlq-lab-level-passed=${keepWithin}
          @dlq-lab-play=${keepWithin}
          @dlq-lab-error=${keepWithin}
        >
          ${isInert ? html`<p class="note">${words.inertPreview}</p>` : nothing}
          <dlq-lab lab=${lab} lang=${language} bare ?compact=${isCompact} level=${level} start=${start} ?inert=${isInert} .learner=${learner}></dlq-lab>
        </div>`
      : nothing}
  </section>`;
}
