// The learner's result beside three strategies, by measures that delay cannot improve.
import { html, type TemplateResult } from 'lit';
import type { Debrief, Entry, Score } from '../../../core/types/incident.ts';
import { fold } from '../../../ui/fold.ts';
import type { Language } from '../../../ui/text/language.ts';
import { describeEvent } from './timeline.ts';
import { debriefTexts } from './words.en.ts';

const measures = ['minutes_to_stop', 'minutes_waited', 'harmed', 'still_waiting', 'elapsed'] as const;

export function comparisonPanel({ score: own, comparisons }: Debrief, language: Language): TemplateResult {
  const words = debriefTexts[language].comparison;
  // Some incidents start after the outage, with nothing to stop.
  const columns = measures.filter((measure) => measure !== 'minutes_to_stop' || own.minutes_to_stop !== 0);
  const cell = (score: Score, measure: (typeof measures)[number]) => {
    const value = score[measure];
    const isCount = measure === 'harmed' || measure === 'still_waiting';
    const missing = measure === 'minutes_to_stop' ? words.notStopped : words.noneRecovered;
    const minutes = value === null ? missing : words.minutes(value);
    const isBad = isCount ? value !== 0 : value === null;
    return html`<td class=${isBad ? 'changed' : ''}>${isCount ? value : minutes}</td>`;
  };
  const row = (name: string, score: Score) =>
    html`<tr class=${score === own ? 'own' : ''}><th scope="row">${name}</th>${columns.map((measure) => cell(score, measure))}</tr>`;
  const step = ({ time, event }: Entry) => html`<li><time>${time}</time> ${describeEvent(event, language)}</li>`;
  const steps = comparisons.find(({ strategy }) => strategy === 'reference')?.timeline ?? [];
  return html`<section class="card comparison">
    <h3 id="comparison">${words.title}</h3>
    <table aria-labelledby="comparison">
      <thead>
        <tr><th scope="col">${words.strategy}</th>${columns.map((measure) => html`<th scope="col">${words.columns[measure]}</th>`)}</tr>
      </thead>
      <tbody>${row(words.you, own)}${comparisons.map(({ strategy, score }) => row(words.strategies[strategy], score))}</tbody>
    </table>
    <p class="note">${words.caveat}</p>
    ${fold(words.legendTitle, html`<p class="note">${words.legend}</p>`)}
    ${fold(words.steps, html`<ol class="steps">${steps.map(step)}</ol>`)}
  </section>`;
}
