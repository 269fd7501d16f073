// The question whether messages with equal payloads are one operation.
import { html, nothing, type TemplateResult } from 'lit';
import type { CopySet, TriageScreen } from '../../core/types/triage.ts';
import { segments } from '../../ui/shell/segments.ts';
import type { Context } from './context.ts';
import { count } from './format.ts';
import type { BenchText } from './words.en.ts';

/** The value of the term `hold-copies` for each answer. */
const values = { unknown: '', same: 'yes', different: 'no' } as const;
const answers = ['same', 'different', 'unknown'] as const;

function setItem({ messages, count: total, redriven_as }: CopySet, { copies }: BenchText): TemplateResult {
  const members: unknown[] = messages.map(([number, id]) => html`<code>#${number} ${id}</code>`);
  if (total > messages.length) members.push(copies.moreMessages(count(total - messages.length)));
  if (redriven_as) members.push(copies.redriven(redriven_as));
  return html`<li>${members.map((member, index) => [index > 0 ? ' = ' : nothing, member])}</li>`;
}

export function copiesPanel({ session, words }: Context, { copies, copy_set_count }: TriageScreen): unknown {
  if (copies.length === 0) return nothing;
  const current = answers.find((answer) => values[answer] === session.value('hold-copies')) ?? 'unknown';
  const options = answers.map((answer) => ({
    label: words.copies.answers[answer],
    isOn: answer === current,
    select: () => session.set('hold-copies', values[answer]),
  }));
  return html`<section class="card copies ${current === 'unknown' ? 'open' : ''}" aria-label=${words.copies.title}>
    <p>${words.copies.found}</p>
    <ul class="scrolls" tabindex="0" aria-label=${words.copies.title}>
      ${copies.map((set) => setItem(set, words))}
      ${copy_set_count > copies.length ? html`<li>${words.copies.moreSets(count(copy_set_count - copies.length))}</li>` : nothing}
    </ul>
    <b>${words.copies.question}</b>
    ${segments('radio', words.copies.question, options)}
    <p class="note" role="status">${words.copies.results[current]}</p>
  </section>`;
}
