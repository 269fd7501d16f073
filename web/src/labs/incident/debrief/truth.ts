// What was hidden: the true state of each group, and this variant's complications.
import { html, type TemplateResult } from 'lit';
import type { Complication, Debrief, Screen, Truth } from '../../../core/types/incident.ts';
import type { Language } from '../../../ui/text/language.ts';
import { meaningsOf } from '../meaning.ts';
import { debriefTexts } from './words.en.ts';

export function truthPanel({ brief }: Screen, { truth, complications }: Debrief, language: Language): TemplateResult {
  const text = debriefTexts[language];
  const words = text.truth;
  const columns = (['executed', 'unwanted', 'outstanding'] as const).filter((column) => truth.some((group) => group[column] > 0));
  const row = (group: Truth) => html`<tr>
    <th scope="row">${meaningsOf([group.message_type], language)} <code>${group.error}</code></th>
    ${columns.map((column) => html`<td>${group[column]}</td>`)}
  </tr>`;
  const item = (complication: Complication) => {
    const [name, fact] = text.complications[complication];
    return html`<li data-complication=${complication}><b>${name}:</b> ${fact}</li>`;
  };
  return html`<ul class="complications">${complications.map(item)}</ul>
    <table class="truth">
      <caption class="label">${brief.can_resume ? words.lastWrites : words.table}</caption>
      <thead>
        <tr><th scope="col">${words.group}</th>${columns.map((column) => html`<th scope="col">${words[column]}</th>`)}</tr>
      </thead>
      <tbody>${truth.map(row)}</tbody>
    </table>
    <p class="note">${words.invented}</p>`;
}
