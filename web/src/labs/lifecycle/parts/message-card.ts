// The message: its operation ID, short hash and body, with the field that fails or changed marked.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { BodyField, LabScreen } from '../../../core/view.ts';
import type { RunContext } from '../context.ts';

export const messageCardStyles = css`
  .message-card {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0 var(--space-2);
    align-items: center;
    padding: var(--verdict-padding, var(--space-1) var(--space-3));
    font-size: 0.875rem;
    line-height: 1.5;
    overflow-wrap: anywhere;
    background: var(--paper);
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
  }
  .message-card code {
    font-size: var(--text-xs);
  }
  .message-card .short-hash {
    color: var(--ink-soft);
  }
  .message-card .body-fields {
    grid-column: 1 / -1;
  }
  .message-card .candidate {
    grid-column: 1 / -1;
    margin: 0;
    border-block-start: 1px solid var(--line);
  }
  .message-card code > span {
    display: inline-block;
  }
  .message-card mark {
    font-weight: 700;
    color: var(--held-ink);
    background: var(--held-soft);
    border-radius: 3px;
  }
  @container (width >= 600px) {
    .message-card {
      grid-template-columns: fit-content(40%) minmax(0, 1fr) auto;
    }
    .message-card .body-fields {
      grid-area: 1 / 2;
    }
  }
`;

/** The Details panel has the whole body and hash. */
const LIMITS = { fields: 4, characters: 48, hashDigits: 6 };

function shortened(text: string): string {
  const start = [...text.slice(0, 2 * LIMITS.characters)].slice(0, LIMITS.characters).join('');
  return start === text ? text : `${start}…`;
}

const marked = (text: string, isMarked: boolean): unknown => (isMarked ? html`<mark>${text}</mark>` : text);

/** An agent's call is written as `tool(arguments)`. */
function bodyOf(all: BodyField[], isMarked: (field: BodyField) => boolean, isAgent: boolean): unknown {
  const tool = all.find(({ name, value }) => isAgent && name === '"tool"' && value.startsWith('"'));
  const fields = all.filter((it) => it !== tool);
  const kept = fields.toSorted((a, b) => Number(isMarked(b)) - Number(isMarked(a))).slice(0, LIMITS.fields);
  const shown = fields.filter((it) => kept.includes(it)).map((it) => marked(shortened(`${it.name}: ${it.value}`), isMarked(it)));
  if (shown.length < fields.length) shown.push('…');
  const [open, close] = tool ? ['(', ')'] : ['{', '}'];
  const field = (content: unknown, index: number) => html`<span>${content}${index < shown.length - 1 ? ',' : close}</span> `;
  return html`${tool ? html`<b>${marked(shortened(tool.value.slice(1, -1)), isMarked(tool))}</b>` : nothing}${open}${shown.length > 0 ? shown.map(field) : close}`;
}

/** `mayGiveHint` is false while a mark would give an answer away. Only a refusal is then marked. */
export function messageCard(screen: LabScreen, { run, words }: RunContext, mayGiveHint: boolean): TemplateResult {
  const { view, gates, path, fields, candidate_fields: candidate } = screen;
  const hasMarks = mayGiveHint || (view.record.hold !== null && !run.predictions.question);
  const { operation_id, operation_id_same, body } = view.record;
  const isAgent = run.isToolCall;
  const isUnreadable = gates.some(
    ({ fact }) =>
      ('schema' in fact && !fact.schema.covered) || ('remediation' in fact && !fact.remediation.covered && !fact.remediation.of_candidate),
  );
  const isChanged = ({ is_changed }: BodyField) => hasMarks && is_changed;
  const isMarked = (field: BodyField) =>
    isChanged(field) || (hasMarks && field.name === '"schema_version"' && isUnreadable && path.length > 0);
  return html`<div class="message-card" role="group" aria-label=${words.message}>
    <b><bdi>${marked(shortened(operation_id), hasMarks && !operation_id_same)}</bdi></b>
    <code class="short-hash">hash ${marked(body.hash.slice(0, LIMITS.hashDigits), hasMarks && !body.same_as_original)}</code>
    <code class="body-fields">${bodyOf(fields, isMarked, isAgent)}</code>
    ${candidate ? html`<p class="candidate"><b>${words.candidate}</b> <code>${bodyOf(candidate, isChanged, isAgent)}</code> ${screen.checkpoint === 'consume' ? words.candidateUnused : nothing}</p>` : nothing}
  </div>`;
}
