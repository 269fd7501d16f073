// The record: identity, age, body and hash beside the original's.
import { css, html, type TemplateResult } from 'lit';
import type { Piece, View } from '../../../../core/view.ts';
import type { ToolsText } from '../../../../ui/text/tools.ts';

export const recordStyles = css`
  del {
    background: var(--held-soft);
    color: var(--held-ink);
  }
  ins {
    background: var(--pass-soft);
    color: var(--pass);
    text-decoration: none;
    border-block-end: 2px solid;
  }
`;

export function recordPanel(view: View, effect: string, text: ToolsText): TemplateResult {
  const { record } = view;
  const words = text.record;
  const same = (is: boolean) =>
    html`<span class=${is ? 'same' : 'changed'}>${is ? '=' : '≠'} ${is ? words.same : words.changed}</span>`;
  const rows: [string, unknown][] = [
    [words.state, html`<code>${record.state}</code>`],
    [words.operationId, html`<bdi>${record.operation_id}</bdi> ${same(record.operation_id_same)}`],
    [words.original, html`<bdi>${record.original_operation_id}</bdi>`],
    [words.traceId, html`<bdi>${record.trace_id}</bdi>`],
    [words.depth, view.quarantine_depth],
    [words.born, record.created_at],
    [words.now, view.now],
    [words.age, words.ageOf(record.age, view.policy.ttl)],
    [words.left, text.note.lefts(record.left)],
    [words.effect, effect],
    [words.schema, record.body.schema ?? words.noSchema],
    [words.supported, words.supportedSet(view.supported)],
    [words.body, html`<code class="body" dir="auto">${record.body.canonical}</code>`],
    [words.hash, html`<code class="hash">${record.body.hash}</code> ${same(record.body.same_as_original)}`],
    ...(record.difference ? [[words.difference, html`<code class="body" dir="auto">${record.difference.map((piece) => run(piece, text))}</code>`] as [string, unknown]] : []),
    [words.originalHash, html`<code class="hash">${record.original_hash}</code>`],
  ];
  return html`<dl class="facts">${rows.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>`;
}

/** A run of characters: a removed and an added one are told apart without colour too. */
function run(piece: Piece, { record: words }: ToolsText): TemplateResult | string {
  if ('same' in piece) return piece.same;
  if ('cut' in piece) return words.cut(piece.cut);
  return 'removed' in piece
    ? html`<del><span class="unseen">${words.removed} </span>${piece.removed}</del>`
    : html`<ins><span class="unseen">${words.added} </span>${piece.added}</ins>`;
}
