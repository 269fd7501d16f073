// The decision on a record: the eight gates in order, each with why, the field or the person it stands on.
import { html, nothing, type TemplateResult } from 'lit';
import type { Decision, Record } from '../../engine/types/intake.ts';
import type { BenchText } from './texts.ts';
import type { Text } from '../../text/en.ts';
import { moment } from './evidence-panel.ts';

/** An age in days, hours and minutes; with a sign when the creation lies ahead. */
function ageWords(seconds: number, words: BenchText): string {
  const minutes = Math.floor(Math.abs(seconds) / 60);
  return `${seconds < 0 ? '−' : ''}${words.days(Math.floor(minutes / 1440), Math.floor((minutes % 1440) / 60), minutes % 60)}`;
}

/** The decision in a line that stays in sight while what it depends on is changed. */
export function standing({ gates, reason, stopped, age_seconds }: Decision, { gates: { names } }: Text, words: BenchText): TemplateResult {
  const stop = gates.find(({ gate }) => gate === stopped);
  return html`<p class="banner standing ${reason ? 'held' : 'good'}" role="status" aria-label=${words.decision}>
    <strong>${reason ? words.hold(reason) : words.redrive}</strong>
    ${stop ? html`${gates.indexOf(stop) + 1}. ${names[stop.gate]}: ${words.codes.why[stop.why]}` : nothing}
    ${age_seconds === null ? nothing : html`<span class="note">${words.age(ageWords(age_seconds, words))}</span>`}
  </p>`;
}

export function decisionPanel({ place }: Record, decision: Decision, { gates: { names, verdicts } }: Text, words: BenchText): TemplateResult {
  const { gates, operation, deletion, waiting } = decision;
  return html`<section class="card decision" aria-label=${words.decision}>
    <h2>${words.decision}</h2>
    <p class="note">${words.record(place.number, place.line)}${operation ? html` · ${words.operationId}: <code dir="auto">${operation}</code>` : nothing}</p>
    ${deletion ? html`<p>${(deletion.is_past ? words.deleted : words.deletes)(moment(deletion.at))} <code class="from" dir="auto">${deletion.path}</code></p>` : nothing}
    ${waiting > 0 ? html`<p>${words.waiting(waiting)}</p>` : nothing}
    <ol class="rows">
      ${gates.map(
        ({ gate, verdict, basis, why, path, said }, index) => html`<li class="row ${verdict}">
          <span class="number" aria-hidden="true">${index + 1}</span>
          <div>
            <strong>${names[gate]}</strong>
            <p>${words.codes.why[why]}</p>
            <p class="note">
              ${words.basis[basis]}${path ? html` · <code dir="auto">${path}</code>` : nothing}${said ? html` · ${words.saidBy(said.who, said.source)}` : nothing}
            </p>
          </div>
          <span class="verdict">${verdicts[verdict]}</span>
        </li>`,
      )}
    </ol>
  </section>`;
}
