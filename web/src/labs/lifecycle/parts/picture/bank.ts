// What is to the right of the consumer: its remark or its call, and the bank with one coin for each side effect.

import { css, nothing, type SVGTemplateResult, svg } from 'lit';
import type { LabScreen } from '../../../../core/view.ts';
import type { Geometry, Point } from '../../../../ui/diagram/geometry.ts';
import type { Coin } from '../../../../ui/diagram/marks.ts';
import { reachesConsumer } from '../../../../ui/diagram/routes.ts';
import { arrow, box, centred, label } from '../../../../ui/diagram/shapes.ts';
import type { LabWords } from '../../words.en.ts';

export const bankStyles = css`
  .remark {
    fill: var(--page);
  }
  .money {
    font-size: 12px;
    font-weight: 700;
    fill: #4a2f00;
    & circle {
      fill: var(--coin);
      stroke: var(--coin-edge);
      stroke-width: 2;
    }
    &.extra circle {
      stroke: var(--held);
      stroke-width: 3.5;
    }
    &.unknown {
      fill: var(--ink);
    }
    &.unknown circle {
      fill: none;
      stroke: var(--aside);
      stroke-dasharray: 4 3;
    }
  }
  .wide .money {
    font-size: 1em;
  }
  .request {
    --distance: 108px;
    fill: var(--ink);
  }
  .wide .request {
    --distance: 235px;
  }
  .column .request {
    --distance: calc(37cqi - 80px);
  }
  .narrow .downstream > .actor {
    text-anchor: end;
  }
  @media (prefers-reduced-motion: no-preference) {
    .money:not(.unknown) {
      animation: drop 0.45s;
    }
    .request {
      animation: fly 0.5s ease-in forwards;
    }
  }
  @keyframes drop {
    from {
      opacity: 0;
      translate: 0 -24px;
    }
  }
  @keyframes fly {
    to {
      translate: var(--distance);
    }
  }
`;

/** The last thing that happened at the consumer. `calling` and `repeating` have no reply yet. */
export type Exchange = 'none' | 'unreadable' | 'readable' | 'timeout' | 'lookup' | 'calling' | 'repeating' | 'accepted' | 'repeated';

const canRead = ({ view }: LabScreen): boolean => view.final_gates.some(({ gate, passes_now }) => gate === 'schema' && passes_now);

export function exchangeOf(screen: LabScreen, coins: Coin[]): Exchange {
  if (screen.accepted.length && (screen.task === 'done' || screen.effect !== 'none')) return coins.length > 1 ? 'repeated' : 'accepted';
  if (screen.effect !== 'none') return screen.effect === 'unknown' ? 'timeout' : 'lookup';
  if (!screen.path.some(reachesConsumer)) return 'none';
  return canRead(screen) ? 'readable' : 'unreadable';
}

function remark(words: string, tone: string, { name, scale, consumer: [[x, y], size] }: Geometry): SVGTemplateResult {
  const [left, width] = [x + size / 2 + 10, name === 'wide' ? Math.round(170 * scale) : 120];
  return svg`<path class="remark" d="M${left - 8} ${y}l9-6v12z" />${box([left, y - 15, width, 30], 8, 'remark')}${label([left + width / 2, y + 4.5], words, tone)}`;
}

function call(exchange: Exchange, { name, scale, consumer, bank: [[bankX], bankSize] }: Geometry, { bank }: LabWords): unknown {
  const [[x, y], size] = consumer;
  const [left, right] = [x + size / 2 + 8, bankX - bankSize / 2 - 6];
  const [middle, up, down] = [(left + right) / 2, y - (name === 'wide' ? 14 * scale : 9), y + (name === 'wide' ? 20 : 18)];
  if (exchange === 'none') return arrow(`M${left} ${y}H${right}`, 'idle');
  const isRepeat = exchange === 'repeating' || exchange === 'repeated';
  const request = exchange === 'lookup' ? bank.lookup : isRepeat ? bank.again : bank.request;
  const sent = [
    arrow(`M${left} ${up}H${right}`, isRepeat ? 'harm' : 'taken'),
    label([middle, up - (name === 'wide' ? 7 : 4)], request, isRepeat ? 'bad' : ''),
  ];
  if (exchange === 'calling' || exchange === 'repeating') return [sent, svg`<circle class="request" cx=${left} cy=${up} r="5" />`];
  if (exchange === 'timeout') return [sent, label([middle, down - 3], bank.noReply, 'bad')];
  return [sent, arrow(`M${right} ${down}H${left}`, 'taken'), label([middle, down - 7], exchange === 'lookup' ? bank.found : 'OK', 'good')];
}

/** There is room for two, and the number above the picture counts them all. */
function money(coins: Coin[], isHarm: boolean, { name, scale, bank: [[x, y]] }: Geometry, { bank }: LabWords): unknown[] {
  const shown = coins.slice(-2);
  const radius = name === 'wide' ? Math.max(16, 18 * scale) : 13;
  return shown.map(({ cause, isUnknown }, index) => {
    const at: Point = name === 'wide' ? [x + (72 + index * 68) * scale, y + 4] : [x + (index - (shown.length - 1) / 2) * 29, y + 36];
    const isExtra = isHarm && index === shown.length - 1;
    const isEarlier = cause === 'earlier' || (cause === 'timeout' && !isUnknown);
    const caption = name === 'wide' && (coins.length > 1 || isEarlier) ? bank.coins[cause] : '';
    return svg`<g data-coin=${cause} transform="translate(${at.join(' ')})"><g class="money ${isUnknown ? 'unknown' : isExtra ? 'extra' : ''}">
      <circle r=${radius} />${label([0, 4.5], isUnknown ? '?' : bank.amount)}
    </g>${label([0, radius * 2], caption)}</g>`;
  });
}

export interface Downstream {
  exchange: Exchange;
  /** Undefined where the bank plays no part. */
  coins: Coin[] | undefined;
  /** The last coin should not be there. */
  isHarm: boolean;
}

export function downstream({ exchange, coins, isHarm }: Downstream, { view }: LabScreen, geometry: Geometry, words: LabWords): unknown {
  const { bank, remarks } = words;
  const [[x, y], size] = geometry.bank;
  const remarked =
    (exchange === 'unreadable' && remark(remarks.unreadable(view.record.body.schema), 'bad', geometry)) ||
    (exchange === 'readable' && remark(remarks.readable(view.record.body.schema ?? ''), 'good', geometry));
  if (!coins) return remarked || nothing;
  const [[, top], height] = geometry.consumer;
  // The narrow picture ends right after the bank.
  const name: Point = [geometry.name === 'wide' ? x : x + size / 2, top - height / 2 - 4];
  return svg`<g class="downstream" data-exchange=${exchange}>
    ${remarked || call(exchange, geometry, words)}${label(name, bank.name, 'actor')}
    ${centred(bank.amount ? 'bank' : 'database', [x, y], size)}${money(coins, isHarm, geometry, words)}
  </g>`;
}
