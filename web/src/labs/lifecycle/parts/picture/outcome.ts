// The number above the picture: what the customer has paid, or how often the side effect ran.
import { css, html, type TemplateResult } from 'lit';
import { BAHT } from '../../../../ui/text/money.ts';
import type { LabWords } from '../../words.en.ts';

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
    &.doubtful b {
      color: var(--aside);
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

interface Total {
  /** Null while it is unknown, or must not be shown. */
  count: number | null;
  isHarm: boolean;
  /** The side effect ran although an input that nothing checked had failed. */
  isDoubtful: boolean;
  /** The only call so far has had no reply. */
  isUnrecorded: boolean;
}

export function outcome({ count, isHarm, isDoubtful, isUnrecorded }: Total, { bank }: LabWords): TemplateResult {
  const value = count === null ? '?' : count * Number(bank.amount || 1);
  const tone = count === null ? '' : isHarm || count > 1 ? 'bad' : isDoubtful ? 'doubtful' : count === 1 ? 'good' : '';
  return html`<p class="outcome ${tone}"><b>${bank.amount && BAHT}${value}</b> <span>${isUnrecorded ? bank.unrecorded : bank.total}</span></p>`;
}
