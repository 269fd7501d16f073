// The number above the picture: what the customer has paid, or how often the side effect ran.
import { css, html, type TemplateResult } from 'lit';
import type { LabScreen } from '../../core/view.ts';
import { BAHT } from '../../ui/text/money.ts';
import type { LabWords } from './words.en.ts';

export const outcomeStyles = css`
  .outcome {
    display: flex;
    gap: var(--space-2);
    align-items: baseline;
    margin: 0;
    font-size: var(--text-sm);
    color: var(--ink-soft);
    overflow-wrap: anywhere;
    & b {
      flex: none;
      font-size: 1.375rem;
      font-variant-numeric: tabular-nums;
      line-height: 1.2;
      color: var(--ink);
    }
    &.bad b {
      color: var(--held);
    }
    &.good b {
      color: var(--pass);
    }
  }
  .wide-stage .outcome {
    font-size: var(--text-md);
    & b {
      font-size: var(--text-figure);
    }
  }
`;

export type Coin = keyof LabWords['bank']['coins'];

/** One for each time that the side effect ran or may have, the earlier attempt's first. The core has no total while that one is unknown. */
export function coinsOf({ effect, charged, task, view }: LabScreen): Coin[] {
  const earlier = effect === 'none' ? [] : [effect];
  const processed = charged === null ? Number(task === 'done') : charged - earlier.length;
  return [...earlier, ...Array<Coin>(processed).fill('delivery').fill('redrive', 0, view.record.redrives)];
}

/** `count` is null while it is unknown, or must not be shown. */
export function outcome(count: number | null, isHarm: boolean, isTimeout: boolean, { bank }: LabWords): TemplateResult {
  const value = count === null ? '?' : count * Number(bank.amount || 1);
  const tone = count === null ? '' : isHarm || count > 1 ? 'bad' : count === 1 ? 'good' : '';
  return html`<p class="outcome ${tone}"><b>${bank.amount && BAHT}${value}</b> <span>${isTimeout ? bank.unrecorded : bank.total}</span></p>`;
}
