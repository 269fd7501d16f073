// Repartitioning: each partition's backlog, with one key's numbered messages in it.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { KeyFrame, KeyPartition } from '../../../core/types/flow.ts';
import { type Picture, percent } from './picture.ts';

/** More would cover the backlog behind them. */
const MAX_CHIPS = 3;

export const keyStyles = css`
  .moved {
    --row: clamp(20px, 5cqi, 28px);
  }
  .partitions {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) 10em;
    gap: 2px 0.4rem;
    margin-block: 0.15rem;
    font-size: 0.85em;
    line-height: var(--row);
    white-space: nowrap;
  }
  .consumer {
    display: flex;
    gap: 2px;
    align-items: center;
  }
  .consumer::before {
    content: '';
    flex: none;
    width: 0.6em;
    height: 0.8em;
    margin-inline-end: 0.2em;
    background: currentColor;
    clip-path: polygon(0 0, 100% 50%, 0 100%);
  }
  .partition {
    position: relative;
    overflow: hidden;
    background: color-mix(in srgb, var(--line) 55%, var(--card));
    border-radius: 4px;
  }
  .partition > * {
    position: absolute;
    inset: 0 0 0 auto;
  }
  .backlog {
    background: repeating-linear-gradient(to left, var(--mark, color-mix(in srgb, var(--line-strong) 60%, var(--card))) 0 5px, transparent 0 7px);
  }
  .chip {
    box-sizing: border-box;
    width: var(--chip);
    font-weight: 700;
    line-height: var(--row);
    color: var(--on-strong);
    text-align: center;
    background: var(--mark, var(--strong));
    border-radius: 1em;
    outline: 1px solid var(--card);
  }
  .processed {
    display: flex;
    flex-wrap: wrap;
    gap: 0 3px;
    align-items: center;
    margin-block: 0.2rem 0;
    font-size: 0.85em;
  }
`;

/** The longest backlog that any partition of the failing system has. */
const scaleOf = ({ failing }: Picture): number =>
  Math.max(...Array.from({ length: failing.lanes }, (_, lane) => failing.peakBacklog(lane)));

const processedChips = (processed: KeyFrame['processed']): TemplateResult[] =>
  processed.map(([number, overtook]) => html`<span class="chip ${overtook ? 'bad' : ''}">#${number}</span> `);

function row({ number, is_new, is_idle, pending }: KeyPartition, { processed }: KeyFrame, scale: number, picture: Picture): TemplateResult {
  const { frames, at, words, units } = picture;
  const { waits } = frames.lane(number, at);
  // The consumer is on the right. A chip is at its place in the backlog, unless its neighbours need that room.
  let least = '0px';
  const chips = pending.slice(0, MAX_CHIPS).map(([sequence, ahead], index, all) => {
    const right = `clamp(${least}, ${percent(ahead, scale)} - var(--chip), 100% - ${all.length - index} * var(--chip))`;
    least = `${right} + var(--chip)`;
    return html`<span class="chip" .style=${`right: ${right}`}>#${sequence}</span> `;
  });
  const state = waits > 0 ? words.keys.waiting(units.count(waits)) : words.keys[is_idle ? 'idle' : 'busy'];
  const done = processed.filter(([, , partition]) => partition === number).slice(-MAX_CHIPS);
  return html`<span>P${number} ${is_new ? words.keys.added : nothing}</span>
    <div class="partition"><span class="backlog" .style=${`width: ${percent(waits, scale)}`}></span>${chips}</div>
    <span class="consumer">${done.length > 0 ? html`${processedChips(done)}✓` : state}</span>`;
}

function caption({ partitions }: KeyFrame, picture: Picture): string {
  const { keys } = picture.words;
  const added = partitions.find(({ is_new }) => is_new);
  return added ? keys.moved(added.number) : keys.account;
}

export function keysPicture(frame: KeyFrame, picture: Picture): TemplateResult {
  const { partitions, processed, overtaking } = frame;
  const { keys } = picture.words;
  const scale = scaleOf(picture);
  const digits = String(picture.frames.mechanism?.keys.at(-1)?.processed.at(-1)?.[0] ?? 0).length;
  return html`<div class="moved" .style=${`--chip: ${Math.max(2, digits) + 2}ch`}>
    <p>${caption(frame, picture)}</p>
    <div class="partitions">${partitions.map((partition) => row(partition, frame, scale, picture))}</div>
    <p class="processed">${keys.processed} ${processedChips(processed)}</p>
    <p class=${overtaking ? 'bad' : ''}>${overtaking ? keys.overtook(...overtaking) : keys.inOrder}</p>
  </div>`;
}
