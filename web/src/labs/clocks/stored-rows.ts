// The writes going into the database, or blocked. Under another policy, the result of last write wins stays for comparison.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { BesideView, Fate, ScreenView, Stamp } from '../../core/types/clocks.ts';
import { LAST_WRITE_WINS } from './clocks-client.ts';
import type { Write } from './rulers.ts';
import { isLost, letterOf, priceOf, pricesOf, stampWords, timeOf, timestampOf, writeOf } from './wording.ts';
import type { ClocksText } from './words.en.ts';

export const storedRowStyles = css`
  .baseline {
    margin: 0.4em 0 0;
    text-align: center;
  }
  .baseline.broken {
    color: var(--held-ink);
  }
  .outcome :is(h3, p) {
    margin: 0;
    font-size: 1em;
  }
  .arrival {
    display: grid;
    grid-template-rows: 1fr auto;
    justify-items: center;
    text-align: center;
    color: var(--pass);
  }
  .arrival.failed {
    color: var(--held-ink);
  }
  .arrival.sent {
    color: var(--ink-soft);
    stroke-dasharray: 3 4;
  }
  .arrival b {
    padding-inline: 0.4em;
    border: 2px solid;
    border-radius: 8px;
  }
  .arrival svg {
    height: 36px;
    fill: none;
    stroke: currentColor;
    stroke-width: 4;
  }
  .database {
    margin-inline-start: clamp(0px, 100% - 24em, 24%);
    padding: 0 0.4em 0.3em;
    line-height: 1.35;
    text-align: center;
    border: 2px solid var(--rim, var(--line-strong));
    border-radius: 50% / 0.45em;
    background: var(--fill, var(--page));
  }
  .database::before {
    content: '';
    display: block;
    height: 0.6em;
    margin: -2px calc(-0.4em - 2px) 0.1em;
    border: inherit;
    border-radius: 50%;
    background: var(--card);
  }
  .database.broken {
    --rim: var(--held);
    --fill: var(--held-soft);
  }
  .database.safe {
    --rim: var(--pass);
    --fill: var(--pass-soft);
  }
  .stored b {
    margin-inline: 0.2em;
    font-size: 1.35em;
    line-height: 1.1;
  }
`;

/** A write carries the version that it read; storing it increments that. */
const storedStamp = (stamp: Stamp, words: ClocksText): string =>
  'version' in stamp ? words.row.version(stamp.version + 1) : stampWords(stamp, words).long;

/** What the database compared when a write arrived. */
function comparison(server: string, arriving: Stamp, stored: Stamp, { row }: ClocksText): string {
  if ('version' in arriving && 'version' in stored) return row.versions(server, arriving.version, stored.version + 1);
  if (!('wall_clock' in arriving && 'wall_clock' in stored)) return '';
  if (arriving.wall_clock === stored.wall_clock) return row.tie;
  return row[arriving.wall_clock < stored.wall_clock ? 'older' : 'newer'](server, timeOf(arriving.wall_clock));
}

const arrows = { sent: 'M20 0V18', entered: 'M20 0V25M11 15l9 10 9-10', blocked: 'M20 0V5M12 6l16 15M28 6 12 21M0 26H40' };

/** `isLate`: the row that the database keeps arrived before this write. */
function arrival(write: number, fate: Fate | undefined, isLate: boolean, words: ClocksText): TemplateResult {
  const hasFailed = isLost(fate) || fate === 'refused';
  const arrived = fate === 'refused' || (isLate && fate !== 'current' && fate !== 'conflict') ? 'blocked' : 'entered';
  const arrow = !fate || fate === 'sent' ? 'sent' : arrived;
  return html`<div class="arrival ${arrow} ${hasFailed ? 'failed' : ''}">
    <b>${priceOf(write, words)} ${isLost(fate) ? words.row.discarded : fate && words.fates[fate]}</b>
    <svg viewBox="0 0 40 28" aria-hidden="true"><path d=${arrows[arrow]} /></svg>
  </div>`;
}

function database({ policy, fates, record }: BesideView, { view, path }: ScreenView, writes: Write[], words: ClocksText): TemplateResult {
  const stampOf = (write: number): Stamp =>
    (policy === view.policy && view.writes[write]?.stamp) || { wall_clock: timestampOf(write, path) };
  const arrivals = path.filter(({ action }) => action.startsWith('a')).map(writeOf);
  const [first = 0, second, third] = arrivals;
  const isLate = (write: number) => record.some((kept) => arrivals.indexOf(kept) < arrivals.indexOf(write));
  const compared =
    second === undefined || third !== undefined
      ? ''
      : comparison(letterOf(view.writes[second]?.writer ?? 0), stampOf(second), stampOf(first), words);
  const tone = fates.some(isLost) ? 'broken' : 'safe';
  const row = (write: number) =>
    html`<p class="stored"><span>${words.row.keeps} <b>${priceOf(write, words)}</b></span> <span>${storedStamp(stampOf(write), words)}</span></p>`;
  return html`<div class="outcome">
    <div class="columns">
      <h3>${words.policyShort[policy]}</h3>
      ${writes.map(({ number }) => arrival(number, fates[number], isLate(number), words))}
    </div>
    <div class="database ${second === undefined ? '' : tone}">
      ${record.length > 0 ? record.map(row) : html`<p class="stored">${words.holds}: ${words.empty}</p>`}
      <p>${compared || words.policyRule[policy]}</p>
    </div>
  </div>`;
}

export function storedRows(screen: ScreenView, writes: Write[], words: ClocksText): TemplateResult {
  const [selected, before] = [screen.view.policy, LAST_WRITE_WINS].map((name) => screen.beside.find(({ policy }) => policy === name));
  const baseline = ({ fates, record }: BesideView) =>
    html`<p class="baseline ${fates.some(isLost) ? 'broken' : ''}">${words.row.baseline(pricesOf(record, words), fates.some(isLost))}</p>`;
  return html`${selected ? database(selected, screen, writes, words) : nothing}
    ${before?.record.length && before !== selected ? baseline(before) : nothing}`;
}
