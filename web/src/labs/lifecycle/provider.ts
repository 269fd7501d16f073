// The payment provider in the picture: one coin for each time that the side effect ran, dashed if it may have.
import { type CSSResult, css, html, type TemplateResult } from 'lit';
import type { LabScreen } from '../../core/view.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import type { LabWords } from './words.en.ts';

export const providerStyles: CSSResult = css`
  .provider {
    display: flex;
    gap: clamp(0.5rem, 2cqi, 1.5rem);
    align-items: center;
    box-sizing: border-box;
    min-height: 4.2em;
    padding: 0.15em 0.8em;
    font-size: clamp(0.9rem, 1.6cqi, 1.2rem);
    background: var(--page);
    border: 1px solid var(--line);
    border-radius: 12px;
    contain: content;
  }
  .provider p {
    flex: 1;
    margin: 0;
    overflow-wrap: anywhere;
  }
  .provider:lang(en) {
    line-height: 1.3;
  }
  .provider small {
    display: block;
    font-size: max(0.75rem, 0.68em);
    color: var(--ink-soft);
  }
  .provider > span {
    display: grid;
    justify-items: center;
  }
  /* The bottom margin takes the counters' place, so that the diagram does not move. */
  .provider.concealed {
    margin-block-end: 3rem;
    color: var(--ink-soft);
    background: none;
    border-style: dashed;
  }
  .provider.harmed {
    color: var(--held-ink);
    background: var(--held-soft);
    border-color: var(--held);
  }
  .coin {
    display: inline-grid;
    place-content: center;
    width: 2.7em;
    height: 2.7em;
    font-size: max(0.75rem, 0.78em);
    font-weight: 700;
    color: #1b2740;
    background: var(--coin);
    border: 2px solid var(--coin-edge);
    border-radius: 50%;
  }
  .coin.unknown {
    color: var(--ink);
    background: none;
    border: 2px dashed var(--aside);
  }
  .tight .provider {
    min-height: 0;
    padding: 2px 0.35rem;
    font-size: 0.85rem;
    border-radius: 8px;
  }
  .tight .provider p:only-child small {
    display: inline;
  }
  .tight .provider > span {
    line-height: 1.3;
  }
  .tight .coin {
    width: 2.1em;
    height: 2.1em;
  }
  .counters .coin {
    width: 1em;
    height: 1em;
    margin-inline-start: 0.3em;
    vertical-align: middle;
  }
`;

type Coin = keyof LabWords['provider']['coins'];

/** The earlier attempt's coin comes first. The core has no total while that one is unknown. */
export function coinsOf({ effect, charged, task, view }: LabScreen): Coin[] {
  const earlier = effect === 'none' ? [] : [effect];
  const processed = charged === null ? Number(task === 'done') : charged - earlier.length;
  return [...earlier, ...Array<Coin>(processed).fill('delivery').fill('redrive', 0, view.record.redrives)];
}

/** While a case is being decided. */
export const concealedProvider = ({ provider: { name, concealed } }: LabWords): TemplateResult =>
  html`<div class="provider concealed"><p><small>${name}</small> ${concealed}</p></div>`;

/** In the provider's place, while the picture shows a wrong option. */
export const copyOutcome = ({ title, harm }: { title: string; harm: string }): TemplateResult =>
  html`<div class="provider harmed" ${keepInView()}><p><small>${title}</small> <b>${harm}</b></p></div>`;

/** `isUnwanted`: even one charge is wrong. */
export function provider(screen: LabScreen, isUnwanted: boolean, words: LabWords, isInView: boolean): TemplateResult {
  const { name, amount, total, unwanted, coins: labels } = words.provider;
  const coins = coinsOf(screen);
  const money = isUnwanted && screen.charged === 1 ? unwanted : total(screen.charged);
  const coin = (kind: Coin) =>
    html`<span><span class="coin ${kind}">${kind === 'unknown' ? '?' : amount}</span><small>${labels[kind]}</small></span>`;
  return html`<div class="provider ${coins.length > (isUnwanted ? 0 : 1) ? 'harmed' : ''}" ${keepInView(isInView)}>
    <p><small>${name}</small> <b>${amount ? money : `${words.charged}: ${words.times(screen.charged)}`}</b></p>
    ${coins.map(coin)}
  </div>`;
}
