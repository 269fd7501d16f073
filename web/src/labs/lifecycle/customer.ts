// The customer in the picture: one coin for each time that the side effect ran, dashed if it may have.

import { css, html, nothing, type TemplateResult } from 'lit';
import type { LabScreen } from '../../core/view.ts';
import { cast, coin } from '../../ui/cast.ts';
import { BAHT } from '../../ui/text/money.ts';
import type { LabWords } from './words.en.ts';

export const customerStyles = css`
  .customer {
    --coin-size: 1.875rem;
    position: relative;
    display: flex;
    gap: var(--space-2);
    align-items: center;
    justify-content: center;
    box-sizing: border-box;
    min-height: 3rem;
    padding: 0 var(--space-1) 2px;
    font-size: var(--text-xs);
    line-height: 1.35;
    color: var(--ink-soft);
    border-radius: var(--radius-control);
  }
  .customer p {
    display: grid;
    margin: 0;
    overflow-wrap: anywhere;
  }
  .customer .cast {
    width: 2rem;
    height: auto;
  }
  .customer .total {
    font-size: var(--text-lg);
    line-height: 1.2;
    color: var(--ink);
  }
  .customer.harmed {
    color: var(--held-ink);
    background: var(--held-soft);
    & .total {
      color: inherit;
    }
  }
  .coins {
    display: flex;
    gap: var(--space-2);
    font-size: var(--text-xs);
    & > span {
      display: grid;
      gap: 2px;
      justify-items: center;
      padding-block-start: var(--space-1);
    }
  }
  /* The narrow diagram leaves its bottom right corner free. */
  .figure.narrow + .customer {
    margin: -2.875rem 0 0 42.5%;
    &:has(.coins > * + *) .cast {
      display: none;
    }
  }
  @container (width >= 800px) {
    .board:not(.columns) .figure.wide + .customer {
      --coin-size: 2.25rem;
      flex: 0 0 8rem;
      flex-direction: column;
      align-self: start;
      padding: var(--space-4) var(--space-2);
      font-size: var(--text-sm);
      line-height: 1.6;
      text-align: center;
      & .cast {
        width: 3.75rem;
      }
      & .total {
        font-size: var(--text-figure);
      }
    }
  }
`;

type Coin = keyof LabWords['customer']['coins'];

/** The earlier attempt's coin comes first. The core has no total while that one is unknown. */
export function coinsOf({ effect, charged, task, view }: LabScreen): Coin[] {
  const earlier = effect === 'none' ? [] : [effect];
  const processed = charged === null ? Number(task === 'done') : charged - earlier.length;
  return [...earlier, ...Array<Coin>(processed).fill('delivery').fill('redrive', 0, view.record.redrives)];
}

const figure = ({ customer }: LabWords): TemplateResult => cast(customer.amount ? 'customer' : 'database', 48);

/** While a case is being decided. */
export const concealedCustomer = (words: LabWords): TemplateResult =>
  html`<div class="customer">${figure(words)}<p>${words.customer.concealed}</p></div>`;

/** In the customer's place, while the picture shows a wrong option. */
export const copyOutcome = ({ title, harm }: { title: string; harm: string }): TemplateResult =>
  html`<div class="customer harmed"><p>${title} <b>${harm}</b></p></div>`;

/** `isUnwanted`: even one charge is wrong. */
export function customer(screen: LabScreen, isUnwanted: boolean, words: LabWords): TemplateResult {
  const { amount, total, twice, unwanted, coins: labels } = words.customer;
  const { charged } = screen;
  const coins = coinsOf(screen);
  const isHarmed = coins.length > (isUnwanted ? 0 : 1);
  const harm = charged === 1 ? unwanted : twice;
  const label = isHarmed && charged !== null ? harm : total;
  const value = amount && charged !== null ? `${BAHT}${charged * Number(amount)}` : words.times(charged);
  const labelled = (kind: Coin, index: number) => {
    const isExtra = isHarmed && index === coins.length - 1;
    return html`<span>${coin(amount, kind === 'unknown' ? kind : isExtra ? 'extra' : '')}${labels[kind]}</span>`;
  };
  return html`<div class="customer ${isHarmed ? 'harmed' : ''}">
    ${figure(words)}
    <p>${amount ? label : words.charged} <b class=${charged === null ? '' : 'total'}>${value}</b></p>
    ${coins.length > 0 ? html`<div class="coins">${coins.map(labelled)}</div>` : nothing}
  </div>`;
}
