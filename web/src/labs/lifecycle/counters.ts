// The operation ID and the counters.
import { css, html, type TemplateResult } from 'lit';
import type { LabScreen } from '../../core/view.ts';
import type { Text } from '../../ui/text/en.ts';
import { coinsOf } from './provider.ts';
import type { LabWords } from './words.en.ts';

export const counterStyles = css`
  .counters {
    display: flex;
    justify-content: space-between;
    gap: 0.6rem;
    margin: 0;
    padding-block-start: 0.3rem;
    border-block-start: 1px solid var(--line);
    font-size: 0.9rem;
  }
  .provider + .counters {
    padding: 0 0.9rem;
    border: 0;
  }
  .counters div {
    display: grid;
    align-content: space-between;
  }
  .counters dt {
    font-size: 0.78rem;
    line-height: 1.3;
    color: var(--ink-soft);
  }
  .counters dd {
    max-width: 11rem;
    margin: 0;
    overflow: hidden;
    font-weight: 700;
    white-space: nowrap;
    text-overflow: ellipsis;
  }
  .duplicated div:last-child dd {
    color: var(--held-ink);
  }
  .narrow-stage .counters div:first-child {
    display: none;
  }
`;

/** With `words`, the side effect is counted here too, for a layout without room for the provider. */
export function counters(screen: LabScreen, { counters: names }: Text, words: LabWords | undefined): TemplateResult {
  const { record, policy } = screen.view;
  const coins = words ? coinsOf(screen).map((kind) => html`<span class="coin ${kind}"></span>`) : [];
  const all: [string, unknown][] = [
    [names.operation, record.operation_id],
    [names.cycle, names.of(record.receives_this_cycle, policy.receive_budget)],
    [names.total, String(record.total_receives)],
    [names.redrives, names.of(record.redrives, policy.redrive_budget)],
  ];
  if (words) all.push([words.charged, [words.times(screen.charged), coins]]);
  return html`<dl class="counters ${coins.length > 1 ? 'duplicated' : ''}" aria-label=${names.title}>
    ${all.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}
  </dl>`;
}
