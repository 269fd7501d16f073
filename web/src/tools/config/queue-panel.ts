// What the check of the selected queue is based on: its settings, thresholds, assumptions and rules.
import { html, nothing, type TemplateResult } from 'lit';
import type { ConfigValue, Margins, QueueReport } from '../../core/types/config.ts';
import { fold } from '../../ui/fold.ts';
import { plainDigits } from '../../ui/shell/typed-number.ts';
import type { Project } from './project.ts';
import type { View } from './view.ts';

export function settingsTable({ words: { settings: words }, format }: View, { system, settings }: QueueReport): TemplateResult {
  const source = ({ origin }: ConfigValue) => {
    if (typeof origin === 'string') return words.origin[origin];
    return 'file' in origin ? format.position(origin.file) : words.unknown(origin.unknown);
  };
  const row = (setting: ConfigValue) =>
    html`<tr>
      <th scope="row"><code>${format.name(system, setting.id)}</code></th>
      <td>${setting.value === null ? '–' : format.value(setting.id, setting.value)}</td>
      <td class="note">${source(setting)}</td>
    </tr>`;
  return html`<table class="values" aria-label=${words.title}>${settings.map(row)}</table>`;
}

function assumption({ session, words }: View, name: keyof Project['hours']): TemplateResult {
  const { hours } = session.project;
  const change = (event: Event) => {
    const input = event.target as HTMLInputElement;
    input.value = plainDigits(input.value);
    if (input.reportValidity()) session.update({ hours: { ...hours, [name]: Number(input.value) } });
  };
  return html`<label class="field">
    <span>${words.assumptions.hours[name]}</span>
    <input inputmode="numeric" required pattern="[0-9]{1,4}" title="0–9999" .value=${String(hours[name])} @change=${change} />
  </label>`;
}

export function queuePanel(view: View, queue: QueueReport): TemplateResult {
  const { words, format, messages } = view;
  const thresholds = Object.entries(words.thresholds.names).flatMap(([name, label]) => {
    const value = queue.margins[name as keyof Margins];
    return value === null ? [] : html`<tr><th scope="row">${label}</th><td>${format.duration(value)}</td></tr>`;
  });
  const assumptions = (['outage', 'review', 'throttling'] as const).map((name) => assumption(view, name));
  return html`<section class="card" aria-label=${words.basis}>
    <h2>${words.basis}</h2>
    ${queue.status.kind === 'clean' ? nothing : settingsTable(view, queue)}
    <div>
      ${thresholds.length > 0 ? fold(words.thresholds.title, html`<table class="values">${thresholds}</table>`) : nothing}
      ${fold(words.assumptions.title, html`<p class="note">${words.assumptions.lead}</p>${assumptions}`)}
      ${fold(words.rules, html`<ul>${messages?.rules.map(({ id, title }) => html`<li>${title} <code>${id}</code></li>`)}</ul>`)}
    </div>
  </section>`;
}
