// Saves the results: the decision note of a record, and all decisions as a table.
//
// Of a body they contain only the operation's name. Personal data and secrets are hidden unless a person wants them.
import { html, type TemplateResult } from 'lit';
import { names } from './systems.ts';
import type { Row } from './bench-worker.ts';
import type { Decision, Record } from '../../engine/types/intake.ts';
import { type Copied, toldCopied } from '../../parts/clipboard.ts';
import { checkbox } from '../../parts/controls.ts';
import { download } from '../../parts/download.ts';
import type { BenchText } from './texts.ts';
import type { Text } from '../../text/en.ts';
import { ageWords } from './decision-panel.ts';
import { moment, timeWords } from './evidence-panel.ts';
import { masked, shortened } from './mask.ts';

interface Taken {
  record: Record;
  decision: Decision;
  /** Microseconds since 1970. */
  decidedAt: number;
  copied: Copied;
  isMasked: boolean;
}

/** How a value of the export is written. */
const writing = (isMasked: boolean, words: BenchText) => (value: string) => (isMasked ? masked(value, (kind) => words.hidden[kind]) : shortened(value));

export function takePanel(taken: Taken, doing: { copy(note: string): void; mask(isMasked: boolean): void; saveAll(): void }, text: Text, words: BenchText): TemplateResult {
  const note = markdown(taken, text, words);
  const name = `dlq-lab-decision-${taken.record.place.number}`;
  return html`<section class="card take" aria-label=${words.take}>
    <h2>${words.take}</h2>
    <p class="note">${words.takeLead}</p>
    ${checkbox(words.mask, taken.isMasked, doing.mask)}
    <textarea rows="10" readonly aria-label=${words.take} .value=${note}></textarea>
    <div class="buttons">
      <button @click=${() => doing.copy(note)}>${words.copy}</button>
      <button @click=${() => download(`${name}.md`, 'text/markdown', note)}>${words.markdown}</button>
      <button @click=${() => download(`${name}.json`, 'application/json', json(taken, words))}>${words.json}</button>
      <button @click=${doing.saveAll}>${words.csv}</button>
      <span role="status">${toldCopied(taken.copied, words.copied, words.notCopied)}</span>
    </div>
  </section>`;
}

/** A line of a note; nothing in a value begins another. */
const line = (name: string, value: string) => `- **${name}**: ${value.replace(/\s+/g, ' ')}`;

const code = (value: string) => `\`${value.replaceAll('`', 'ˋ')}\``;

function markdown({ record, decision, decidedAt, isMasked }: Taken, { gates: { names: gates, verdicts } }: Text, words: BenchText): string {
  const body = 'body' in record.body ? record.body.body : undefined;
  const { created } = record.clocks;
  const write = writing(isMasked, words);
  const { failure } = record;
  const told = [failure.class, failure.condition, failure.message].filter((it) => it !== null);
  return [
    `# ${decision.reason ? words.hold(decision.reason) : words.redrive}`,
    '',
    line(words.system, `${names[record.format]}, ${words.record(record.place.number, record.place.line)}`),
    line(words.now, moment(decidedAt)),
    line(words.operationId, decision.operation === null ? words.notKnown : code(write(decision.operation))),
    line(words.bytesHash, body?.sha256 ? code(body.sha256) : words.notKnown),
    line(words.clocks.created, created ? `${timeWords(created)} (${code(write(created.source))})` : words.notKnown),
    ...(decision.age_seconds === null ? [] : [line(words.age(''), ageWords(decision.age_seconds, words)).replace(': **', '**')]),
    line(words.redrives, words.redrivesOf(decision.redrives, decision.redrive_budget, decision.redrives_after)),
    ...(decision.deletion ? [`- ${(decision.deletion.is_past ? words.deleted : words.deletes)(moment(decision.deletion.at))}`] : []),
    ...(decision.waiting > 0 ? [`- ${words.waiting(decision.waiting)}`] : []),
    line(words.attempts, record.attempts.map(({ value, meaning }) => `${value} ${meaning}`).join(', ') || words.notKnown),
    line(words.failure, told.map(({ value }) => code(write(value))).join(', ') || words.notKnown),
    line(words.origin, record.source.map(({ part, value }) => `${part} ${code(write(value))}`).join(', ') || words.notKnown),
    '',
    ...decision.gates.map(({ gate, verdict, basis, why, path, said }, index) => {
      const stands = [words.basis[basis], path && code(write(path)), said && words.saidBy(said.who, said.source)].filter(Boolean).join(', ');
      return `${index + 1}. **${gates[gate]}** (${gate}), ${verdicts[verdict]}: ${words.codes.why[why]} (${stands.replace(/\s+/g, ' ')})`;
    }),
    '',
  ].join('\n');
}

function json({ record, decision, decidedAt, isMasked }: Taken, words: BenchText): string {
  const { place, format, variant, clocks, attempts, redrives, failure, source, warnings } = record;
  const write = writing(isMasked, words);
  const body = 'body' in record.body ? record.body.body : record.body;
  const note = { decided_at: decidedAt, decision, record: { place, format, variant, body, clocks, attempts, redrives, failure, source, warnings } };
  return `${JSON.stringify(note, (_, value: unknown) => (typeof value === 'string' ? write(value) : value), 2)}\n`;
}

/** All decisions as comma-separated values. No cell can be taken for a formula by whoever opens it. */
export function csv(rows: Row[], isMasked: boolean, { gates: { names: gates } }: Text, words: BenchText): string {
  const quoted = (cell: string) => `"${(/^[=+\-@\t\r]/.test(cell) ? `'${cell}` : cell).replaceAll('"', '""')}"`;
  const write = writing(isMasked, words);
  const head = ['number', 'line', 'format', 'operation_id', 'decision', 'gate', 'why', 'sha256', 'redrives'];
  const cells = rows.map(({ place, format, sha256, decision }) => {
    const stopped = decision.gates.find(({ verdict }) => verdict === 'stopped');
    return [
      String(place.number),
      String(place.line),
      format,
      write(decision.operation ?? ''),
      decision.reason ? `HOLD:${decision.reason}` : 'REDRIVE',
      stopped ? gates[stopped.gate] : '',
      stopped ? words.codes.why[stopped.why] : '',
      sha256 ?? '',
      String(decision.redrives ?? ''),
    ];
  });
  // The mark in front lets spreadsheets read the text as UTF-8.
  return `\ufeff${[head, ...cells].map((row) => row.map(quoted).join(',')).join('\r\n')}\r\n`;
}
