// The hold note of an exercise: the record's facts, and the two answers that the learner chooses.
import { css, html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { NoteView } from '../../core/view.ts';
import { checkbox } from '../../ui/controls.ts';
import { numberedName } from '../../ui/picture/gate-number.ts';
import { keepInView } from '../../ui/shell/stop-layout.ts';
import type { Text } from '../../ui/text/en.ts';
import type { LevelsText } from '../../ui/text/levels.ts';
import type { NoteDraft, Reason } from './draft.ts';
import { REASON_GATES } from './reasons.ts';

export const noteFormStyles = css`
  .card.note-form {
    display: grid;
    gap: 0.4rem 1.5rem;
    align-items: start;
    padding: 0.5rem 0.75rem;
    font-size: clamp(0.82rem, 2cqi, 0.95rem);
  }
  .note-form :is(dl, dd, p, fieldset) {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
    overflow-wrap: anywhere;
  }
  .note-form dl {
    display: grid;
    grid-template-columns: auto 1fr;
    column-gap: 0.75rem;
  }
  .note-form dt {
    color: var(--ink-soft);
    white-space: nowrap;
  }
  .note-form .reason {
    display: flex;
    gap: 0.75rem;
    align-items: center;
  }
  .note-form select {
    flex: 1 1 60%;
    width: 0;
  }
  .note-form :is(.reason span, legend) {
    padding: 0;
    font-weight: 700;
  }
  .note-form fieldset {
    display: grid;
  }
  @container (width >= 700px) {
    .card.note-form {
      grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
      padding: 1rem;
    }
    .note-form dl {
      row-gap: 0.6rem;
    }
  }
`;

const HASH_DIGITS = 12;

function reasonLabel(code: Reason, text: Text): string {
  return `${numberedName(REASON_GATES[code], text.gates.names)} (${code})`;
}

/** The side effect is left out: the learner infers it from the story. */
function factList(note: NoteView, text: Text, { facts }: LevelsText): TemplateResult {
  const { names } = text.gates;
  const rows = [
    [html`<dlq-term name="operationId">${facts.operation}</dlq-term>`, note.original_operation_id],
    [facts.body, `SHA-256 ${note.original_body_hash.slice(0, HASH_DIGITS)}…, v${note.schema ?? '?'}`],
    [names.approval, facts.left(note.approved ? facts.approved : facts.none, note.remaining.redrives)],
    [names.remediation, note.remediation_fixed ? facts.fixed(note.supported.map((version) => `v${version}`).join(', ')) : facts.none],
    [facts.receives, facts.counts(note.receives.length, note.effect_known)],
    [names.age, facts.age(note.age, note.policy.ttl)],
  ];
  return html`<dl>${rows.map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>`;
}

/** `onChange` is called after the draft has changed. */
export function noteForm(note: NoteView, draft: NoteDraft, onChange: () => void, text: Text, words: LevelsText): TemplateResult {
  const { options, reason, evidence, typed } = draft;
  return html`<section class="card note-form" aria-label=${words.note} @change=${onChange}>
    ${factList(note, text, words)}
    <div ${keepInView()}>
      <label class="reason">
        <span>${words.reason}</span>
        <select @change=${({ target }: Event) => draft.setReason((target as HTMLSelectElement).value)}>
          ${(['', ...options] as const).map((code) => html`<option value=${code} .selected=${live(code === reason)}>${code ? reasonLabel(code, text) : words.choose}</option>`)}
        </select>
      </label>
      <fieldset>
        <legend>${words.evidence}</legend>
        ${options.map((code) => checkbox(text.answer.next[code], evidence.includes(code), (isOn) => draft.setEvidence(code, isOn)))}
      </fieldset>
    </div>
    ${typed.length > 0 ? html`<p class="note">${words.earlierDraft} <bdi>${typed.join(' · ')}</bdi></p>` : nothing}
  </section>`;
}
