// The decision's picture: two rounds in which both servers edit the price, and what the database keeps of each.
import { css, html, type TemplateResult } from 'lit';
import type { ClocksView, ScreenView, WriteView } from '../../core/types/clocks.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import { LAST_WRITE_WINS } from './clocks-client.ts';
import { clockIcon } from './rulers.ts';
import { isLost, letterOf, priceOf, pricesOf, secondsOf, shortTime, skewWords, stampWords } from './wording.ts';
import type { ClocksText, Edits } from './words.en.ts';

export const editStyles = css`
  .card.edits {
    display: grid;
    grid-template-columns: minmax(0, 58rem);
    gap: 0.3em;
    justify-content: center;
    padding: 0.5rem 0.6rem;
    font-size: clamp(0.78rem, 1.9cqi, 1rem);
    line-height: 1.35;
  }
  .edits :is(h4, p) {
    margin: 0;
    font-size: 1em;
  }
  .edits .servers,
  .round {
    --arrow: clamp(0.8rem, 6cqi - 0.6rem, 4rem);
    display: grid;
    grid-template-columns: minmax(0, 1fr) clamp(4.6em, 14cqi, 9em) minmax(0, 1fr);
    gap: 0.2em var(--arrow);
    align-items: center;
  }
  .edits .servers {
    display: flex;
    justify-content: space-between;
  }
  .edits .server {
    padding: 0;
  }
  .edits .server svg {
    width: 2.5em;
  }
  .round h4 {
    grid-column: 1 / -1;
    padding-top: 0.2em;
    color: var(--ink-soft);
    text-align: center;
    border-top: 1px solid var(--line);
  }
  .edit {
    --tone: var(--pass);
    position: relative;
    display: grid;
    grid-area: 2 / 1;
    align-content: center;
    align-self: stretch;
    padding: 0.25em;
    text-align: center;
    border: 2px solid var(--tone);
    border-radius: 8px;
  }
  .edit + .edit {
    grid-column: 3;
  }
  .edit::after {
    content: '';
    position: absolute;
    inset: calc(50% - 7px) auto auto calc(100% + 2px);
    width: calc(var(--arrow) - 1px);
    height: 14px;
    background: var(--tone);
    clip-path: polygon(0 40%, calc(100% - 9px) 40%, calc(100% - 9px) 0, 100% 50%, calc(100% - 9px) 100%, calc(100% - 9px) 60%, 0 60%);
  }
  .edit + .edit::after {
    inset-inline: auto calc(100% + 2px);
    scale: -1 1;
  }
  .edit strong {
    color: var(--tone);
  }
  .edit.lost {
    --tone: var(--held-ink);
    background: var(--held-soft);
  }
  .edit.refused {
    --tone: var(--ink);
    border-style: dashed;
  }
  .round .database {
    grid-area: 2 / 2;
    margin: 0;
  }
  .round .database b {
    display: block;
    font-size: 1.35em;
  }
  @container (width >= 860px) {
    .card.edits,
    .round {
      row-gap: 0.6em;
    }
    .edit {
      padding-block: 0.8em;
    }
  }
`;

export const editsOf = ({ writes, writers }: ClocksView): Edits => ({
  lost: writes.filter(({ fate }) => isLost(fate)).length,
  rejected: writes.filter(({ fate }) => fate === 'refused').length,
  skew: secondsOf(Math.max(...writers.map(({ offset }) => Math.abs(offset)))),
});

function edit({ writer, stamp, fate }: WriteView, number: number, record: number[], words: ClocksText): TemplateResult {
  const text = words.edits;
  const cause = 'wall_clock' in stamp ? text.looksOlder : text.overwritten(pricesOf(record, words));
  const accepted = fate === 'refused' ? text.rejected : `✓ ${text.saved}`;
  return html`<p class="edit ${isLost(fate) ? 'lost' : fate}">
    <b>${words.rulers.writes(letterOf(writer), priceOf(number, words))}</b>
    <span>${'wall_clock' in stamp ? words.stamp.wall_clock(shortTime(stamp.wall_clock)) : stampWords(stamp, words).long}</span>
    <strong>${isLost(fate) ? `✕ ${text.lost(cause)}` : accepted}</strong>
  </p>`;
}

/** The last two writes of `view`, which are A's and B's. */
function round({ writes, record }: ClocksView, words: ClocksText): TemplateResult {
  const first = writes.length - 2;
  const [a, b] = writes.slice(first) as [WriteView, WriteView];
  return html`<div class="round" ${keepInView()}>
    <h4>${a.at === b.at ? words.edits.together : words.edits.inTurn(words.seconds(secondsOf(b.at - a.at)))}</h4>
    ${edit(a, first, record, words)} ${edit(b, first + 1, record, words)}
    <p class="database">${words.edits.keeps} <b>${pricesOf(record, words)}</b></p>
  </div>`;
}

export function editsPicture({ view, path }: ScreenView, words: ClocksText): TemplateResult {
  const servers = view.writers.map(
    ({ offset }, server) => html`<p class="server ${offset !== 0 && view.policy === LAST_WRITE_WINS ? 'off' : ''}">
      ${clockIcon(offset)} <span><b>${words.writer(letterOf(server))}</b> ${words.set.name(skewWords(offset, words))}</span>
    </p>`,
  );
  return html`<div class="servers">${servers}</div>
    ${path.filter(({ action }) => action === 'a1').map((step) => round(step.view, words))}`;
}
