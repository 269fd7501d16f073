// The bounds of a decision: time, budgets, schemas, where the operation id stands, and the ledger. What is empty is unknown.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Sorted, Summary, Terms } from '../../engine/types/intake.ts';
import { ledgerStatus } from './ledger-status.ts';
import type { BenchText } from './texts.ts';

/** What was typed. */
export interface Typed {
  now: string;
  ttl: string;
  budget: string;
  supported: string;
  dedupe: string;
  retention: string;
  operation: string;
  ledger: string;
}

/** Before anything was typed; the time is that at which the page is asked. */
export const noTerms: Typed = { now: '', ttl: '', budget: '', supported: '', dedupe: '', retention: '', operation: '', ledger: '' };

const whole = (text: string): number | undefined => (/^\d{1,9}$/.test(text.trim()) ? Number(text.trim()) : undefined);

/** Hours in seconds, not more than the core takes. */
function hours(text: string): number | undefined {
  const count = whole(text);
  return count === undefined ? undefined : Math.min(count * 3600, 4_294_967_295);
}

/** A moment in microseconds since 1970; the present one where nothing is typed. */
export function momentOf(text: string): number | undefined {
  if (!text.trim()) return Date.now() * 1000;
  const isMoment = /^\d{4}-\d\d-\d\dT\d\d:\d\d(:\d\d)?Z$/.test(text.trim());
  const milliseconds = isMoment ? Date.parse(text.trim()) : Number.NaN;
  return Number.isNaN(milliseconds) ? undefined : milliseconds * 1000;
}

export function termsOf({ now, ttl, budget, supported, dedupe, retention, operation, ledger }: Typed): Pick<Terms, 'policy' | 'ledger'> {
  const optional = {
    ttl_seconds: hours(ttl),
    redrive_budget: whole(budget),
    dedupe_seconds: whole(dedupe),
    retention_seconds: hours(retention),
    operation: operation || undefined,
  };
  const known = Object.fromEntries(Object.entries(optional).filter(([, value]) => value !== undefined));
  const schemas = supported.split(',').map((one) => one.trim()).filter(Boolean);
  return { policy: { now: momentOf(now) ?? Date.now() * 1000, supported: schemas, ...known }, ledger };
}

export function termsPanel(typed: Typed, operations: Summary['operations'], sorted: Sorted | undefined, change: (typed: Typed) => void, words: BenchText): TemplateResult {
  const set = (name: keyof Typed) => (event: Event) => change({ ...typed, [name]: (event.target as HTMLInputElement).value });
  const line = (name: keyof Typed, label: string, mode = 'text') => html`<label class="field">
    <span>${label}</span>
    <input type="text" inputmode=${mode} placeholder=${name === 'now' ? '2026-03-14T12:00:00Z' : nothing} autocomplete="off" spellcheck="false" .value=${typed[name]} @change=${set(name)} />
  </label>`;
  return html`<section class="card terms" aria-label=${words.terms}>
    <h2>${words.terms}</h2>
    <p class="note">${words.termsLead}</p>
    <div class="grid">
      ${line('now', words.now)} ${line('ttl', words.ttl, 'numeric')} ${line('budget', words.budget, 'numeric')} ${line('supported', words.supported)}
      ${line('dedupe', words.dedupe, 'numeric')} ${line('retention', words.retention, 'numeric')}
      <label class="field">
        <span>${words.operation}</span>
        <select @change=${set('operation')}>
          <option value="" .selected=${live(typed.operation === '')}>${words.notChosen}</option>
          ${operations.map(([path, count]) => html`<option value=${path} .selected=${live(typed.operation === path)}>${path} (${count})</option>`)}
        </select>
      </label>
      ${line('operation', words.otherPath)}
    </div>
    ${(['ttl', 'budget', 'dedupe', 'retention'] as const)
      .filter((name) => typed[name].trim() && whole(typed[name]) === undefined)
      .map((name) => html`<p class="problem" role="alert">${words[name]}: ${words.notACount}</p>`)}
    ${momentOf(typed.now) === undefined ? html`<p class="problem" role="alert">${words.now}: ${words.notATime} ${words.undecided}</p>` : nothing}
    <label class="field">
      <span>${words.ledger}</span>
      <textarea rows="2" autocomplete="off" spellcheck="false" .value=${typed.ledger} @change=${set('ledger')}></textarea>
    </label>
    ${ledgerStatus(sorted, words)}
  </section>`;
}
