// Everything that can be set, in groups, each with its unit and bounds; the core says what is wrong with a number.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { FlowView, Parameter, ParameterView, SettingFaultView } from '../../core/types/flow.ts';
import { plainDigits } from '../../ui/shell/typed-number.ts';
import { fromDuration, toDuration } from './duration.ts';
import { fromPercent, toPercent } from './percent.ts';
import type { FlowText } from './words.en.ts';
import type { Units } from './units.ts';

const groups: Record<keyof FlowText['groups'], Parameter[]> = {
  world: ['length', 'rate', 'arrivals', 'burst_from', 'burst_until', 'burst', 'day', 'keys', 'spread', 'hot_share', 'promise'],
  broker: ['broker', 'visibility', 'partitions', 'retention', 'retention_count', 'rebalance', 'commit_every'],
  workers: ['workers', 'service', 'service_shape', 'ack', 'idempotent'],
  failure: ['fail', 'poison', 'late', 'crash', 'restart', 'outage_from', 'outage_until', 'limit'],
  retry: ['budget', 'wait', 'growth', 'cap', 'jitter', 'place'],
  dead: ['letters', 'mended', 'doubtful', 'gates', 'letter_age', 'alert', 'response', 'hours_from', 'hours_until'],
  kinds: ['code_share', 'notice_share', 'money_share', 'code_age', 'notice_age', 'money_age'],
};

/** What was entered and not applied: it was refused, or an exercise has not been checked yet. */
export interface Draft {
  text: string;
  number: string;
  fault?: SettingFaultView;
}

/** `number` is in the core's unit; `typed` is the field's text. */
type Setter = (parameter: Parameter, number: string, typed: string) => void;

/** `only` names those that may be changed, where not all may, and their largest numbers. */
export function settingsPanel(
  view: FlowView,
  parameters: ParameterView[],
  drafts: ReadonlyMap<Parameter, Draft>,
  set: Setter,
  words: FlowText,
  units: Units,
  only?: ReadonlyMap<Parameter, number>,
): TemplateResult {
  const value = new Map(view.settings.map(({ code, value }) => [code, value]));
  const one = (code: Parameter) => {
    const parameter = parameters.find((it) => it.code === code);
    return parameter ? setting({ ...parameter, max: only?.get(code) ?? parameter.max }, value.get(code) ?? parameter.usual, drafts.get(code), set, words, units, only !== undefined) : nothing;
  };
  if (only) {
    return html`<section class="settings" aria-label=${words.settings}>
      <div class="grid">${[...only.keys()].map(one)}</div>
      ${parameters.some(({ code, unit }) => only.has(code) && unit === 'millis') ? html`<p class="note">${words.durationHint}</p>` : nothing}
    </section>`;
  }
  return html`<section class="card settings" aria-label=${words.settings}>
    <details>
      <summary><h2>${words.settings}</h2></summary>
      <p class="note">${words.settingsLead}</p>
      ${(Object.keys(groups) as (keyof typeof groups)[]).map(
        (group) => html`<fieldset class="group">
          <legend>${words.groups[group]}</legend>
          <div class="grid">${groups[group].map(one)}</div>
        </fieldset>`,
      )}
    </details>
  </section>`;
}

function setting(
  { code, unit, min, max, usual }: ParameterView,
  value: number,
  draft: Draft | undefined,
  set: Setter,
  words: FlowText,
  units: Units,
  isBounded: boolean,
): TemplateResult {
  const shown = unit === 'share' ? toPercent : (number: number) => number;
  const isDuration = unit === 'millis';
  const bound = (number: number) => (isDuration ? toDuration(number, words) : units.count(shown(number)));
  const fault = draft?.fault;
  const changed = (event: Event) => {
    const typed = (event.target as HTMLInputElement | HTMLSelectElement).value;
    set(code, unit === 'share' ? fromPercent(typed) : isDuration ? fromDuration(typed, words) : plainDigits(typed), typed);
  };
  const label = html`<span>${words.parameters[code]}${isBounded ? nothing : html` <code>${code}</code>`}${isBounded && typeof unit === 'string' && unit !== 'millis' ? html` ${words.upTo(units.count(max))}` : nothing}${isBounded || value === usual ? nothing : html` <span class="changed">≠</span>`}</span>`;
  if (typeof unit !== 'string') {
    return html`<label class="field">
      ${label}
      <select name=${code} @change=${changed}>
        ${unit.choice.map((choice, at) => html`<option value=${at} .selected=${live(at === Number(draft?.number ?? value))}>${words.choices[choice]}</option>`)}
      </select>
    </label>`;
  }
  return html`<label class="field">
    ${label}
    <span class="with-unit">
      <input
        name=${code}
        type="text"
        inputmode=${unit === 'share' ? 'decimal' : isDuration ? 'text' : 'numeric'}
        autocomplete="off"
        aria-invalid=${fault ? 'true' : 'false'}
        aria-describedby=${fault ? `${code}-fault` : nothing}
        .value=${draft?.text ?? (isDuration ? toDuration(value, words) : String(shown(value)))}
        @change=${changed}
      />
      ${words.units[unit]}
    </span>
    ${fault
      ? html`<span class="problem" id=${`${code}-fault`} role="alert">
          ${words.problems[fault.code]} ${isDuration && !draft.number ? words.durationHint : words.bounds(bound(min), bound(max))} ${words.stays}
        </span>`
      : nothing}
  </label>`;
}
