// The pasted text itself, with what was read of it marked where it stands. The core says where; all of it stays text.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Piece } from '../../engine/types/intake.ts';
import type { Gate } from '../../engine/view.ts';
import type { BenchText } from './texts.ts';

export const textStyles = css`
  .pasted {
    margin: 0;
    max-height: clamp(16rem, 100svh - 17rem, 44rem);
    overflow: auto;
    background: var(--card);
    border: 1px solid var(--line);
    border-radius: 14px;
    padding: 0.75rem 1rem;
    font: 0.84rem/1.9 var(--mono);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    tab-size: 2;
  }
  .pasted mark {
    color: inherit;
    background: none;
    border-block-end: 2px dotted var(--line-strong);
  }
  .pasted mark.proves {
    background: var(--pass-soft);
    border-block-end: 2px solid var(--pass);
  }
  .pasted mark.fails {
    background: var(--held-soft);
    border-block-end: 2px solid var(--held);
  }
  .pasted mark.asks {
    border-block-end: 3px solid var(--hand);
  }
  .pasted .tag {
    margin-inline: 0.4rem;
    font: 700 0.76rem/1 var(--font);
    white-space: nowrap;
    user-select: none;
    color: var(--ink-soft);
  }
  .pasted .tag.proves {
    color: var(--pass);
  }
  .pasted .tag.fails {
    color: var(--held-ink);
  }
  .pasted .tag.asks {
    color: var(--hand);
  }
  .pasted .cut {
    color: var(--ink-soft);
    font-family: var(--font);
    user-select: none;
  }
`;

/** What a piece is to the decision: `asked` is the gate that the next question is about. */
function tone({ gate, holds }: Piece, asked: Gate | null): string {
  if (holds === true) return 'proves';
  if (holds === false) return 'fails';
  return gate !== null && gate === asked ? 'asks' : '';
}

export function letterText(pieces: Piece[], asked: Gate | null, words: BenchText): TemplateResult {
  const { guide } = words;
  const cut = ({ left_out: count }: Piece) => (count > 0 ? html`<span class="cut">${guide.leftOut(count)}</span>` : nothing);
  const signs: { [tone: string]: string } = { proves: '✓ ', fails: '✕ ', asks: '? ' };
  // A text keeps its white space: nothing of the template may stand between the pieces.
  return html`<div class="pasted" tabindex="0" role="region" aria-label=${guide.pasted} dir="ltr">${pieces.map((piece) => {
    if (!piece.path) return html`${piece.text}${cut(piece)}`;
    const how = tone(piece, asked);
    return html`<mark class=${how} title=${piece.path}>${piece.text}</mark>${cut(piece)}${piece.gate && how ? html`<span class="tag ${how}">${signs[how]}${guide.marks[piece.gate]}</span>` : nothing}`;
  })}</div>`;
}
