// The learner's result beside three strategies, and the reference solution's steps.
import { html, type TemplateResult } from 'lit';
import type { Debrief, Entry, Tally } from '../../../core/types/incident.ts';
import { fold } from '../../../ui/fold.ts';
import type { Language } from '../../../ui/text/language.ts';
import { describeEvent } from './timeline.ts';
import { outcomes } from './verdict.ts';
import { debriefTexts } from './words.en.ts';

const harms: (keyof Tally)[] = ['duplicated', 'unwanted', 'lost'];

export function comparisonPanel({ tally, comparisons }: Debrief, elapsed: number, language: Language): TemplateResult {
  const words = debriefTexts[language].comparison;
  const cell = (counts: Tally, outcome: keyof Tally) =>
    html`<td class=${harms.includes(outcome) && counts[outcome] > 0 ? 'changed' : ''} data-label=${words.columns[outcome]}>${counts[outcome]}</td>`;
  const row = (name: string, counts: Tally, minutes: number) =>
    html`<tr class=${counts === tally ? 'own' : ''}><th scope="row">${name}</th><td data-label=${words.minutes}>${minutes}</td>${outcomes.map((outcome) => cell(counts, outcome))}</tr>`;
  const step = ({ time, event }: Entry) => html`<li><time>${time}</time> ${describeEvent(event, language)}</li>`;
  const steps = comparisons.find(({ strategy }) => strategy === 'reference')?.timeline ?? [];
  return html`<section class="card comparison">
    <h3 id="comparison">${words.title}</h3>
    <table aria-labelledby="comparison">
      <thead>
        <tr><th scope="col">${words.strategy}</th><th scope="col">${words.minutes}</th>${outcomes.map((outcome) => html`<th scope="col">${words.columns[outcome]}</th>`)}</tr>
      </thead>
      <tbody>${row(words.you, tally, elapsed)}${comparisons.map((other) => row(words.strategies[other.strategy], other.tally, other.elapsed))}</tbody>
    </table>
    <p class="note">${words.legend}</p>
    ${fold(words.steps, html`<ol class="steps">${steps.map(step)}</ol>`)}
  </section>`;
}
