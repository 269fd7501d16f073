// The counters of receives and redrives.
import { css, html, type TemplateResult } from 'lit';
import type { LabScreen } from '../../core/view.ts';
import { coin } from '../../ui/cast.ts';
import type { Text } from '../../ui/text/en.ts';
import { coinsOf } from './customer.ts';
import type { LabWords } from './words.en.ts';

export const counterStyles = css`
  .counters {
    --coin-size: 1em;
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-4);
    justify-content: center;
    margin: 0;
    font-size: var(--text-xs);
  }
  .counters :is(div, dd) {
    display: flex;
    gap: var(--space-1);
    align-items: center;
    margin: 0;
  }
  .counters dt {
    color: var(--ink-soft);
    overflow-wrap: anywhere;
  }
  .counters dd {
    flex: none;
    font-weight: 700;
  }
  .duplicated div:last-child dd {
    color: var(--held-ink);
  }
`;

/** With `words`, the side effect is counted here too, for a layout without room for the customer. */
export function counters(screen: LabScreen, { counters: names }: Text, words: LabWords | undefined): TemplateResult {
  const { record, policy } = screen.view;
  const coins = words ? coinsOf(screen).map((kind) => coin('', kind === 'unknown' ? kind : '')) : [];
  const all: [string, unknown][] = [
    [names.cycle, names.of(record.receives_this_cycle, policy.receive_budget)],
    [names.total, String(record.total_receives)],
    [names.redrives, names.of(record.redrives, policy.redrive_budget)],
  ];
  if (words) all.push([words.charged, [words.times(screen.charged), coins]]);
  return html`<dl class="counters ${coins.length > 1 ? 'duplicated' : ''}" aria-label=${names.title}>
    ${all.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}
  </dl>`;
}
