// What the export says of a record: times, counts, the failure, the source; each with the field that states it.
import { html, nothing, type TemplateResult } from 'lit';
import { names } from './systems.ts';
import type { Found, Record, Time } from '../../engine/types/intake.ts';
import type { BenchText } from './texts.ts';

const timeWords = ({ micros_since_epoch }: Time): string => moment(micros_since_epoch);

/** A moment in microseconds since 1970 as text, to the microsecond; integers only. */
export function moment(micros: number): string {
  const seconds = Math.floor(micros / 1_000_000);
  const fraction = String(micros - seconds * 1_000_000).padStart(6, '0').replace(/0+$/, '');
  const whole = new Date(seconds * 1000).toISOString().replace('.000Z', '');
  return `${whole}${fraction ? `.${fraction}` : ''}Z`;
}

export function evidencePanel(record: Record, words: BenchText): TemplateResult {
  const { codes } = words;
  const row = (name: string, value: unknown) => html`<div><dt>${name}</dt><dd dir="auto">${value}</dd></div>`;
  const from = (path: string) => html` <code class="from" dir="auto">${path}</code>`;
  const found = (name: string, value: Found | null) => (value ? row(name, html`${value.value}${from(value.path)}`) : nothing);
  const time = (name: string, value: Time | null) =>
    row(name, value ? html`${timeWords(value)}${from(value.source)} ${value.trap ? html`<span class="note">${codes.trap[value.trap]}</span>` : nothing}` : words.notKnown);
  const many = (values: TemplateResult[]) => (values.length > 0 ? html`<ul>${values.map((value) => html`<li>${value}</li>`)}</ul>` : words.notKnown);
  const { clocks, failure } = record;
  const told = [failure.class, failure.condition, failure.message].filter((it) => it !== null);
  return html`<section class="card evidence" aria-label=${words.evidence}>
    <h2>${words.evidence}</h2>
    <p class="note">${names[record.format]} · <code>${record.variant}</code></p>
    ${record.warnings.length > 0
      ? html`<ul class="warnings" aria-label=${words.warnings}>
          ${record.warnings.map(({ code, path }) => html`<li>${codes.caution[code]}${from(path)}</li>`)}
        </ul>`
      : nothing}
    <dl class="facts">
      ${(Object.keys(words.clocks) as (keyof typeof clocks)[]).map((name) => time(words.clocks[name], clocks[name]))}
      ${record.expires_at ? time(words.expires, record.expires_at) : nothing}
      ${row(
        words.attempts,
        many(record.attempts.map(({ value, meaning, of, path }) => html`${codes.meaning[meaning]}${of ? ` (${of})` : ''}: <strong>${value}</strong>${from(path)}`)),
      )}
      ${record.redrives.evidence.length > 0
        ? row(words.signs, many(record.redrives.evidence.map(({ sign, path }) => html`${codes.sign[sign]}${from(path)}`)))
        : nothing}
      ${row(
        words.candidates,
        many(
          record.operations.map(
            ({ value, path, warning }) => html`${value}${from(path)} ${warning ? html`<span class="changed">${codes.doubt[warning]}</span>` : nothing}`,
          ),
        ),
      )}
      ${found(words.broker, record.broker_id)} ${row(words.schemas, many(record.schemas.map(({ value, path }) => html`${value}${from(path)}`)))}
      ${row(words.failure, many(told.map(({ value, path }) => html`${value}${from(path)}`)))}
      ${row(words.origin, many(record.source.map(({ part, value, path }) => html`${codes.part[part]}: ${value}${from(path)}`)))}
      ${found(words.ordering, record.ordering_key)} ${found(words.trace, record.trace_id)}
    </dl>
  </section>`;
}
