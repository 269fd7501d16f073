// The counters of receives and redrives.
import { css, html, type TemplateResult } from 'lit';
import type { LabScreen } from '../../../../core/view.ts';
import type { Text } from '../../../../ui/text/en.ts';

export const counterStyles = css`
  .counters {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-3);
    justify-content: center;
    margin: 0;
    font-size: var(--text-xs);
    color: var(--ink-soft);
    & div {
      display: flex;
      gap: var(--space-1);
    }
    & dd {
      flex: none;
      margin: 0;
      font-weight: 600;
    }
  }
  .wide-stage .counters {
    margin-inline-start: auto;
    font-size: var(--text-sm);
  }
`;

/** `ahead` is the number of receives that the picture has yet to show. */
export function counters({ view: { record, policy } }: LabScreen, { counters: names }: Text, ahead = 0): TemplateResult {
  const all = [
    [names.cycle, names.of(record.receives_this_cycle - ahead, policy.receive_budget)],
    [names.total, names.times(record.total_receives - ahead)],
    [names.redrives, names.of(record.redrives, policy.redrive_budget)],
  ];
  return html`<dl class="counters" aria-label=${names.title}>${all.map(([name, value]) => html`<div><dt>${name}</dt><dd>${value}</dd></div>`)}</dl>`;
}
