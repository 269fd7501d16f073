// Every strategy and every crash point: what each comes to at worst, and the shortest run to it, played when pressed.
import { html, type TemplateResult } from 'lit';
import type { Cell, Step, StrategyName } from '../../engine/types/delivery.ts';
import { fold } from '../../parts/fold.ts';
import { groupOf } from './groups.ts';
import { cell } from '../../parts/matrix.ts';
import type { DeliveryText } from './texts.ts';
import { faultTold, signs, tones } from './wording.ts';

/** A strategy's row: its name, its steps, what each fault comes to. */
export interface Row {
  strategy: StrategyName;
  steps: Step[];
  cells: Cell[];
}

export function matrixPanel(rows: Row[], play: (row: Row, at: number) => void, words: DeliveryText): TemplateResult {
  const groups = [...new Set(rows.map(({ strategy }) => groupOf[strategy]))];
  const line = (row: Row) => html`<div class="row">
    <dt>${words.strategies[row.strategy]}</dt>
    <dd>${cellButtons(row.cells, row.steps, (_, at) => play(row, at), words)}</dd>
  </div>`;
  return fold(
    words.otherWays(rows.length),
    html`<div class="card matrix">
      <p class="note">${words.matrixLead}</p>
      ${groups.map((group) => html`<h3>${words.groups[group]}</h3><dl>${rows.filter(({ strategy }) => groupOf[strategy] === group).map(line)}</dl>`)}
      <p class="note">${words.scope}</p>
    </div>`,
  );
}

export function cellButtons(cells: Cell[], steps: Step[], play: (link: string, at: number) => void, words: DeliveryText): TemplateResult[] {
  return cells.map(({ turn, runs }, at) => {
    const [worst] = runs;
    const name = faultTold(turn, steps, words);
    if (!worst) return html`<span class="cell never">${name}: ${words.never}</span>`;
    const { verdict, length, link } = worst;
    return cell({ name, end: words.short[verdict], sign: signs[verdict], tone: tones[verdict], says: words.cell(name, words.short[verdict], length) }, () => play(link, at));
  });
}
