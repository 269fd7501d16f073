// The steps of an order of one's own, moved in the picture: dragged, or taken along by the arrow keys.
import { css, html, type TemplateResult } from 'lit';

export const movedStyles = css`
  .columns .moved {
    display: grid;
    place-content: center;
    width: 100%;
    min-width: 0;
    min-height: 44px;
    padding: 0;
    border: 0;
    font: inherit;
    text-align: center;
    color: var(--hand);
    background: var(--hand-soft);
    cursor: grab;
    touch-action: none;
  }
  .columns .moved:focus-visible {
    outline-offset: -4px;
  }
  .columns .moved[aria-pressed='true'] {
    text-decoration: underline 3px;
    text-underline-offset: 4px;
  }
  .columns li:has(.moved) {
    justify-self: stretch;
    margin: 2px 1px;
  }
  [data-crowded] .columns .moved {
    background: none;
  }
`;

/** How steps are moved. Places are counted from 0, where the message is fetched; that step stays. */
export interface Arranging {
  /** Steps that have a place here; those of giving up stand behind them and stay. */
  count: number;
  /** The place of the step that is in hand. */
  picked: number;
  pick(at: number): void;
  move(from: number, to: number): void;
  remove(at: number): void;
}

export function stepButton(name: string, at: number, { count, picked, pick, move, remove }: Arranging): TemplateResult {
  const keyed = (event: KeyboardEvent) => {
    const to = { ArrowLeft: at - 1, ArrowRight: at + 1 }[event.key];
    if (to === undefined && event.key !== 'Delete') return;
    event.preventDefault();
    if (to === undefined) remove(at);
    else if (to > 0 && to < count) move(at, to);
  };
  return html`<button class="moved" aria-pressed=${at === picked ? 'true' : 'false'} @click=${() => pick(at)} @keydown=${keyed}>${name}</button>`;
}

/** Takes a step along with a finger, place by place. */
export function dragStep(down: PointerEvent, columns: number, { count, pick, move }: Arranging): void {
  const row = down.currentTarget as HTMLElement;
  if (!(down.target as Element).closest('.moved')) return;
  const { left, width } = row.getBoundingClientRect();
  const placeAt = ({ clientX }: PointerEvent) => Math.min(Math.max(Math.floor(((clientX - left) / width) * columns), 1), count - 1);
  const held = new AbortController();
  let at = placeAt(down);
  pick(at);
  row.setPointerCapture(down.pointerId);
  const follow = (event: PointerEvent) => {
    const to = placeAt(event);
    if (to === at) return;
    move(at, to);
    at = to;
  };
  row.addEventListener('pointermove', follow, { signal: held.signal });
  for (const end of ['pointerup', 'pointercancel'] as const) row.addEventListener(end, () => held.abort(), { signal: held.signal });
}
