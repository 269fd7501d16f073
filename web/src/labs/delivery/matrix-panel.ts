// Every strategy and every crash point: what each comes to at worst, and the shortest run to it, played when pressed.
import { html, type TemplateResult } from 'lit';
import type { Cell, Step, StrategyName } from '../../engine/types/delivery.ts';
import { cell } from '../../parts/matrix.ts';
import type { DeliveryText } from './texts.ts';
import { faultWords, signs, tones } from './wording.ts';

/** A strategy's row: its name, its steps, what each fault comes to. */
export interface Row {
  strategy: StrategyName;
  steps: Step[];
  cells: Cell[];
}

export function matrixPanel(rows: Row[], play: (link: string) => void, words: DeliveryText): TemplateResult {
  return html`<section class="card matrix" aria-label=${words.matrix}>
    <h2>${words.matrix}</h2>
    <p class="note">${words.matrixLead}</p>
    <dl>
      ${rows.map(
        ({ strategy, steps, cells }) => html`<div class="row">
          <dt>${words.strategies[strategy]}</dt>
          <dd>${cellButtons(cells, steps, play, words)}</dd>
        </div>`,
      )}
    </dl>
    <blockquote>${words.sentence}</blockquote>
    <p class="note">${words.scope}</p>
  </section>`;
}

export function cellButtons(cells: Cell[], steps: Step[], play: (link: string) => void, words: DeliveryText): TemplateResult[] {
  return cells.map(({ turn, runs }) => {
    const [worst] = runs;
    const name = `${typeof turn === 'string' ? '' : '✕ '}${faultWords(turn, steps, words)}`;
    if (!worst) return html`<span class="cell never">${name}: ${words.never}</span>`;
    const { verdict, length, link } = worst;
    return cell({ name, end: words.short[verdict], sign: signs[verdict], tone: tones[verdict], says: words.cell(name, words.short[verdict], length) }, () => play(link));
  });
}
