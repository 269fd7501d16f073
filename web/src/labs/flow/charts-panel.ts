// One series of every world over time as a chart, as a sentence and as a table; the time that was chosen stands across it.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Run } from './flow-answers.ts';
import { type FlowView, type Series, series } from '../../core/types/flow.ts';
import '../../ui/chart.ts';
import type { Line } from '../../ui/chart.ts';
import { download } from '../../ui/download.ts';
import type { FlowText } from './words.en.ts';
import { csvOf } from './csv.ts';
import { areTimes } from './figures.ts';
import { differences, worldNames } from './figures-panel.ts';
import type { Units } from './units.ts';

export type Chart = Series | 'partitions';

/** Lines of partitions that a chart shows; more could not be told apart. */
const MOST_PARTITIONS = 8;

/** Rows of a chart's table. */
const TABLE_ROWS = 24;

export function linesOf(chart: Chart, view: FlowView, runs: Run[], words: FlowText): Line[] {
  if (chart === 'partitions') {
    const unread = runs[0]?.partitions ?? [];
    return unread.slice(0, MOST_PARTITIONS).map((values, at) => ({ label: words.partition(at), values }));
  }
  const place = series.indexOf(chart);
  const names = worldNames(view, words);
  return runs.map((run, at) => ({ label: names[at] ?? '', values: run.series[place] ?? new Uint32Array(), colour: colourOf(at, view) }));
}

/** The colours of the main chart: red for a failing system and green for the healthy one. Other variants use neither. */
function colourOf(world: number, { compared }: FlowView): NonNullable<Line['colour']> {
  const place = compared.findIndex(([one]) => one === world);
  if (place < 0 || compared.length === 1) return world > 1 ? 'aside' : 'strong';
  return place === compared.length - 1 ? 'pass' : 'held';
}

/** The end of each column in milliseconds. */
export function endsOf(runs: Run[]): number[] {
  const figures = runs[0]?.figures;
  const columns = Math.max(0, ...runs.map((run) => run.series[0]?.length ?? 0));
  if (!figures) return [];
  return Array.from({ length: columns }, (_, at) => Math.min((at + 1) * figures.column, figures.length) / 1000);
}

/** The place of the greatest value, the first of several. */
const greatest = (values: Uint32Array): number => values.reduce((best, value, place) => (value > (values[best] ?? 0) ? place : best), 0);

/** When the chart's highest line is highest, in milliseconds; half of the run when that is at one of its ends, where there is nothing to do. */
export function tellingMoment(chart: Chart, view: FlowView, runs: Run[], words: FlowText): number {
  const ends = endsOf(runs);
  const peaks = linesOf(chart, view, runs, words).map(({ values }) => ({ place: greatest(values), value: values[greatest(values)] ?? 0 }));
  const { place } = peaks.reduce((best, peak) => (peak.value > best.value ? peak : best), { place: 0, value: 0 });
  const isInside = place > ends.length / 50 && place < ends.length * 0.95;
  return Math.round(isInside ? (ends[place] ?? 0) : (ends.at(-1) ?? 0) / 2);
}

/** Counts of a whole column; the others are of its end. */
const ofColumns = new Set<Chart>(['produced', 'done', 'tries', 'failures', 'late']);

export function chartsPanel(
  showing: { chart: Chart; view: FlowView; runs: Run[]; isWhole: boolean; at: number; threshold: number | undefined; alert: TemplateResult | typeof nothing; choose(chart: Chart): void },
  words: FlowText,
  units: Units,
): TemplateResult {
  const { chart, view, runs, isWhole, at, threshold, alert, choose } = showing;
  const lines = linesOf(chart, view, runs, words);
  const ends = endsOf(runs);
  const isOfTimes = chart !== 'partitions' && areTimes.has(chart);
  const say = isOfTimes ? units.time : units.count;
  const sentences = lines.map(({ label, values }) => {
    const most = greatest(values);
    return words.says(label, say(values[most] ?? 0), units.time(ends[most] ?? 0), say(values[values.length - 1] ?? 0));
  });
  const isPerPartition = (runs[0]?.partitions.length ?? 0) > 0;
  const step = Math.max(1, Math.ceil(ends.length / TABLE_ROWS));
  const places = ends.map((_, place) => place).filter((place) => (place + 1) % step === 0 || place === ends.length - 1);
  return html`<section class="card charts" aria-label=${words.charts}>
    <h2>${words.charts}</h2>
    ${isWhole ? nothing : html`<p class="problem">${words.stopped}</p>`}
    ${differences(view, runs, words, units)}
    <label class="field chart-choice">
      <span>${words.chart}</span>
      <select @change=${(event: Event) => choose((event.target as HTMLSelectElement).value as Chart)}>
        ${series.map((one) => html`<option value=${one} .selected=${live(one === chart)}>${words.series[one]}</option>`)}
        ${isPerPartition ? html`<option value="partitions" .selected=${live(chart === 'partitions')}>${words.perPartition}</option>` : nothing}
      </select>
    </label>
    <dlq-lab-chart
      .lines=${lines}
      .ends=${ends}
      .marked=${at}
      .threshold=${threshold}
      .isOfColumns=${ofColumns.has(chart)}
      .areEndsTimes=${true}
      .areValuesTimes=${isOfTimes}
      .says=${sentences.join(' ')}
      .atTime=${units.time}
      .ofValue=${say}
    ></dlq-lab-chart>
    <p class="note">${sentences.join(' ')} ${ofColumns.has(chart) ? words.column(units.time((runs[0]?.figures.column ?? 0) / 1000)) : nothing}</p>
    ${alert}
    <details>
      <summary class="button">${words.asTable}</summary>
      <p class="note">${words.column(units.time((runs[0]?.figures.column ?? 0) / 1000))}</p>
      <div class="scroll" tabindex="0" role="region" aria-label=${words.asTable}>
        <table>
          <thead>
            <tr>
              <th scope="col">${words.until}</th>
              ${lines.map(({ label }) => html`<th scope="col">${label}</th>`)}
            </tr>
          </thead>
          <tbody>
            ${places.map(
              (place) => html`<tr>
                <th scope="row">${units.time(ends[place] ?? 0)}</th>
                ${lines.map(({ values }) => html`<td>${place < values.length ? say(values[place] ?? 0) : ''}</td>`)}
              </tr>`,
            )}
          </tbody>
        </table>
      </div>
    </details>
    <div class="buttons">
      <button @click=${() => download(`dlq-lab-${view.scene}-${chart}.csv`, 'text/csv', csvOf(lines, ends, 'until_ms'))}>${words.csv}</button>
    </div>
  </section>`;
}
