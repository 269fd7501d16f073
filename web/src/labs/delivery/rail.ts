// The bolt above a lane: a slider that chooses the crash point, and crashes there when it is pressed.
import { css, html, type TemplateResult } from 'lit';
import { bolt as boltSign } from '../../ui/signs.ts';

export const railStyles = css`
  .rail {
    position: relative;
    height: 44px;
    cursor: pointer;
    touch-action: pan-y;
    user-select: none;
    background: linear-gradient(var(--hand) 0 0) center / calc(100% - 2 * var(--column)) 2px no-repeat;
    & > * {
      position: absolute;
      inset: 50% auto auto calc(var(--at) * var(--column));
      box-sizing: border-box;
      border-radius: 22px;
      translate: -50% -50%;
    }
    & > span {
      width: 20px;
      height: 20px;
      background: var(--hand-soft);
      border: 2px solid var(--hand);
    }
    & [role='slider'] {
      left: var(--dragged, calc(var(--at) * var(--column)));
      display: flex;
      gap: var(--space-1);
      align-items: center;
      height: 44px;
      padding-inline: 11px;
      font-size: 0.875rem;
      font-weight: 700;
      color: var(--card);
      white-space: nowrap;
      cursor: grab;
      touch-action: none;
      background: var(--hand);
    }
    & :focus-visible {
      outline: 3px solid var(--focus);
      outline-offset: 2px;
    }
  }
`;

export interface Bolt {
  /** The column before which the crash happens, counted from 0. */
  before: number;
  move(before: number): void;
  crash(): void;
}

/** A shorter movement is a press. */
const MIN_DRAG_PIXELS = 5;

export function rail({ before, move, crash }: Bolt, columns: number, label: string, position: string): TemplateResult {
  const last = columns - 1;
  let current = before;
  const moveTo = (column: number): void => {
    const next = Math.min(Math.max(column, 1), last);
    if (next !== current) move(next);
    current = next;
  };
  const onKey = (event: KeyboardEvent): void => {
    const to = { ArrowLeft: before - 1, ArrowDown: before - 1, ArrowRight: before + 1, ArrowUp: before + 1, Home: 1, End: last }[event.key];
    if ((to === undefined && event.key !== 'Enter' && event.key !== ' ') || event.ctrlKey || event.altKey || event.metaKey) return;
    event.preventDefault();
    if (to === undefined) crash();
    else moveTo(to);
  };
  const onClick = (event: MouseEvent): void => {
    // A click that reached the picture would skip the run that it has just started.
    event.stopPropagation();
    const element = event.currentTarget as HTMLElement;
    if (!(event.target as Element).closest('[role=slider]')) moveTo(Math.round(fractionAt(event, element) * columns));
    else if (event.detail === 0 || !element.hasAttribute('data-dragged')) crash();
  };
  return html`<div class="rail" @click=${onClick}>
    ${Array.from({ length: last }, (_, index) => html`<span .style=${`--at: ${index + 1}`}></span>`)}
    <div role="slider" tabindex="0" aria-label=${label} aria-valuemin="1" aria-valuemax=${last} aria-valuenow=${before}
      aria-valuetext=${position} .style=${`--at: ${before}`}
      @keydown=${onKey} @pointerdown=${(event: PointerEvent) => drag(event, (fraction) => moveTo(Math.round(fraction * columns)))}>
      ${boltSign(22)}
    </div>
  </div>`;
}

function fractionAt({ clientX }: MouseEvent, element: HTMLElement): number {
  const { left, width } = element.getBoundingClientRect();
  return Math.min(Math.max((clientX - left) / width, 0), 1);
}

function drag(down: PointerEvent, onMove: (fraction: number) => void): void {
  const handle = down.currentTarget as HTMLElement;
  const element = handle.parentElement as HTMLElement;
  const listeners = new AbortController();
  const follow = (event: PointerEvent): void => {
    if (Math.abs(event.clientX - down.clientX) > MIN_DRAG_PIXELS) element.toggleAttribute('data-dragged', true);
    if (!element.hasAttribute('data-dragged')) return;
    element.style.setProperty('--dragged', `${fractionAt(event, element) * 100}%`);
    onMove(fractionAt(event, element));
  };
  const release = (): void => {
    listeners.abort();
    element.style.removeProperty('--dragged');
  };
  element.removeAttribute('data-dragged');
  handle.setPointerCapture(down.pointerId);
  handle.addEventListener('pointermove', follow, { signal: listeners.signal });
  for (const type of ['pointerup', 'pointercancel']) handle.addEventListener(type, release, { signal: listeners.signal });
}
