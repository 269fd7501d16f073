// The terms that apply to all messages. Those that answer an open question are marked.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import type { TriageScreen } from '../../core/types/triage.ts';
import { checkbox } from '../../ui/controls.ts';
import type { Context } from './context.ts';
import type { Selector } from './session.ts';
import type { BenchText } from './words.en.ts';

export type Term = keyof BenchText['terms'];

const mainTerms: Term[] = ['operation', 'ttl', 'supports', 'redrives', 'budget', 'now', 'by'];
/** Shown with the main terms when they are asked for or set. */
const otherTerms: Term[] = [
  'dead',
  'schema-supported',
  'unedited',
  'encoding',
  'created',
  'wanted-after-expiry',
  'original',
  'independent-queues',
  'idempotent-consumer',
  'expect-unmatched',
  'id-column',
  'dedupe',
  'retention',
];
/** Shown only when a terms file sets them. */
const fileTerms: Term[] = ['fixed', 'effect', 'effect-known', 'message'];

const yesNo = ['yes', 'no'] as const;
const choices: Partial<Record<Term, readonly (keyof BenchText['answers'])[]>> = {
  dead: yesNo,
  'schema-supported': yesNo,
  unedited: yesNo,
  'independent-queues': yesNo,
  'idempotent-consumer': yesNo,
  'wanted-after-expiry': yesNo,
  fixed: yesNo,
  'effect-known': yesNo,
  effect: ['none', 'happened', 'unknown'],
  encoding: ['text', 'base64'],
};

/** The ID of each term's list of suggested values. */
const suggestions: Partial<Record<Term, string>> = { operation: 'operation-paths', created: 'creation-times' };

const isOpen = ({ overview }: TriageScreen, term: Term) => overview.questions.some((question) => question.term === term);

export function termField({ session, words }: Context, term: Term, selector: Selector = null): TemplateResult {
  const value = session.value(term, selector);
  const error = session.draft(term, selector)?.error;
  const set = (event: Event) => session.set(term, (event.target as HTMLInputElement).value.trim(), selector);
  const examples: Partial<Record<Term, string>> = words.examples;
  const options = choices[term]?.map(
    (choice) => html`<option value=${choice} .selected=${live(choice === value)}>${words.answers[choice]}</option>`,
  );
  const control = options
    ? html`<select @change=${set}><option value="" .selected=${live(!value)}>${words.unanswered}</option>${options}</select>`
    : html`<input .value=${value} list=${suggestions[term] ?? nothing} placeholder=${examples[term] ?? nothing}
        aria-invalid=${Boolean(error)} autocomplete="off" autocapitalize="off" spellcheck="false" @change=${set} />`;
  return html`<label class="field"><span>${words.terms[term]}</span>${control}</label>${error ? html`<p class="problem" role="alert">${error}</p>` : nothing}`;
}

function checkboxes({ session }: Context, term: Term, offered: string[], byDefault: string[] = [], omitted: string[] = []): unknown {
  const value = session.value(term);
  const isKept = (item: string) => !omitted.includes(item);
  const selected = (value ? value.split(',').map((item) => item.trim()) : byDefault).filter(isKept);
  const toggle = (item: string, isOn: boolean) =>
    session.set(term, (isOn ? [...selected, item] : selected.filter((other) => other !== item)).join());
  const items = [...new Set([...offered.filter(isKept), ...selected])].sort();
  return repeat(items, String, (item) => checkbox(item, selected.includes(item), (isOn) => toggle(item, isOn)));
}

function setting(context: Context, { overview }: TriageScreen, term: Term): TemplateResult {
  const label = context.words.terms[term];
  if (term === 'supports') {
    const schemas = overview.schemas.map(([schema]) => schema);
    return html`<fieldset><legend>${label}</legend><div class="options">${checkboxes(context, term, schemas)}</div></fieldset>`;
  }
  if (term === 'by') {
    // An outcome column splits the groups in any case.
    const outcomes = overview.joins.map((join) => join.outcome_path);
    return html`<fieldset><legend>${label}</legend><details>
      <summary class="button"><code>${overview.by.join(', ') || context.words.groups.all}</code></summary>
      <div class="options">${checkboxes(context, term, overview.paths, overview.by, outcomes)}</div>
    </details></fieldset>`;
  }
  return termField(context, term);
}

function fields(context: Context, screen: TriageScreen, terms: Term[]): TemplateResult {
  const field = (term: Term) =>
    html`<div data-term=${term} class=${isOpen(screen, term) ? 'open' : ''}>${setting(context, screen, term)}</div>`;
  return html`<div class="settings">${repeat(terms, String, field)}</div>`;
}

/** Whether a term is a way past a hold or a notice, although no question asks for it. */
function isWayForward({ overview }: TriageScreen, term: Term): boolean {
  if (term === 'id-column') return overview.notices.some(({ code }) => code === 'ambiguous_id_column');
  if (term !== 'idempotent-consumer') return false;
  const lacksId = overview.outcomes.some(({ reason }) => reason === 'id_not_there' || reason === 'id_changes_on_redrive');
  return lacksId || (!overview.operation_path && !overview.likely_operation_path);
}

const isPromoted = (screen: TriageScreen, term: Term) =>
  term in screen.terms || (otherTerms.includes(term) && isOpen(screen, term)) || isWayForward(screen, term);

export function settingsPanel(context: Context, screen: TriageScreen): TemplateResult {
  const { session, words } = context;
  const { schemas, operation_paths, likely_operation_path: likely } = screen.overview;
  const main = mainTerms.filter((term) => term !== 'supports' || schemas.length > 0);
  const suggestion = screen.suggests_key ? words.useOperation : words.useOperationIf;
  const acceptLikely = () => {
    session.set('operation', likely ?? '');
    context.focus('[data-term=ttl] input');
  };
  return html`<section class="card" aria-label=${words.settings}>
    ${fields(context, screen, [...main, ...[...otherTerms, ...fileTerms].filter((term) => isPromoted(screen, term))])}
    <datalist id="operation-paths">${operation_paths.map(([path]) => html`<option value=${path}></option>`)}</datalist>
    <datalist id="creation-times"><option value="dead_letter_time">${words.deadLetterTime}</option></datalist>
    ${likely && !session.value('operation') ? html`<div><button class="link" @click=${acceptLikely}>${suggestion(likely)}</button></div>` : nothing}
  </section>`;
}

export function otherSettings(context: Context, screen: TriageScreen): TemplateResult {
  const terms = otherTerms.filter((term) => !isPromoted(screen, term));
  return fields(context, screen, terms);
}
