// The playhead beside the steps: it stands at a moment of the run, is dragged or moved by keys to another, and pulls the plug there.
import { css, html, type TemplateResult } from 'lit';
import type { Move, SceneView } from '../../core/types/workflow.ts';
import { scaleOf } from '../../ui/picture/scale.ts';
import { bolt } from '../../ui/signs.ts';
import type { WorkflowText } from './words.en.ts';

export const playheadStyles = css`
  /* Beside the steps, as high as they are. */
  .rail {
    position: absolute;
    inset-block: 0;
    inset-inline-start: 0;
    width: var(--rail);
    touch-action: pan-y;
    cursor: pointer;
  }
  .rail::before {
    content: '';
    position: absolute;
    inset-block: 0.4rem;
    inset-inline-start: calc(50% - 2px);
    border-inline-start: 4px solid var(--line);
    border-radius: 2px;
  }
  .playhead {
    position: absolute;
    inset-block-start: var(--at, 0);
    inset-inline-start: calc(50% - 22px);
    translate: 0 -50%;
    display: grid;
    place-items: center;
    width: 44px;
    height: 44px;
    border-radius: 50%;
    color: var(--on-strong);
    background: var(--hand);
    cursor: grab;
    touch-action: none;
    transition: inset-block-start 220ms;
  }
  .playhead:focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
  .held .playhead {
    cursor: grabbing;
    transition: none;
  }
`;

/** How far down its row a moment lies, by what the worker does next. */
const PARTS: Record<Move, number> = { mark: 0.2, act: 0.35, write: 0.7 };

/** The row at which a moment lies, and how far down it. */
export function spotOf({ workers, place }: SceneView): { row: string; part: number } {
  const worker = workers[0] ?? workers[1];
  if (worker) return { row: worker.task, part: PARTS[worker.next] };
  return typeof place === 'string' ? { row: place, part: 0.5 } : { row: place.next, part: 0 };
}

/** Where each moment lies on the rail, in screen pixels from its top. */
function heights(rail: HTMLElement, scenes: SceneView[]): number[] {
  const { top } = rail.getBoundingClientRect();
  const rows = rail.parentElement as HTMLElement;
  return scenes.map((scene) => {
    const { row, part } = spotOf(scene);
    const box = rows.querySelector(`[data-spot=${row}]`)?.getBoundingClientRect();
    return box ? box.top - top + part * box.height : 0;
  });
}

/** Puts the playhead where its moment lies; the rows are as high as what stands in them. */
export function place(rail: HTMLElement | null, scene: SceneView | undefined): void {
  if (rail && scene) rail.style.setProperty('--at', `${(heights(rail, [scene])[0] ?? 0) / scaleOf(rail.parentElement ?? rail)}px`);
}

export interface Playing {
  scenes: SceneView[];
  /** The moment that is shown, by its place among them. */
  at: number;
  isHeld: boolean;
  /** Shows another moment, while a finger is on the playhead. */
  hold(at: number): void;
  /** Goes to another moment. */
  go(at: number): void;
  pull(): void;
}

/** A moment in words. */
export function momentTold({ workers, place }: SceneView, words: WorkflowText): string {
  const worker = workers[0] ?? workers[1];
  if (worker) return `${words.task[worker.task]}: ${worker.is_replaying ? words.replays : words.does[worker.next]}`;
  return typeof place === 'string' ? words.ends[place] : `${words.task[place.next]}: ${words.nobody}`;
}

export function playhead(playing: Playing, words: WorkflowText): TemplateResult {
  const { scenes, at, isHeld, go, pull } = playing;
  const last = scenes.length - 1;
  const scene = scenes[at];
  const keyed = (event: KeyboardEvent) => {
    const moves: Record<string, () => void> = {
      ArrowUp: () => go(Math.max(at - 1, 0)),
      ArrowLeft: () => go(Math.max(at - 1, 0)),
      ArrowDown: () => go(Math.min(at + 1, last)),
      ArrowRight: () => go(Math.min(at + 1, last)),
      Home: () => go(0),
      End: () => go(last),
      Enter: pull,
      ' ': pull,
    };
    const act = moves[event.key];
    if (!act || event.ctrlKey || event.altKey || event.metaKey) return;
    event.preventDefault();
    act();
  };
  return html`<div class="rail ${isHeld ? 'held' : ''}" @pointerdown=${(event: PointerEvent) => drag(event, playing)}>
    <div
      class="playhead"
      role="slider"
      tabindex="0"
      aria-orientation="vertical"
      aria-label=${words.playhead}
      aria-valuemin="0"
      aria-valuemax=${last}
      aria-valuenow=${at}
      aria-valuetext=${scene ? momentTold(scene, words) : ''}
      @keydown=${keyed}
    >
      ${bolt(24)}
    </div>
  </div>`;
}

/** Less than this is a press, not a drag, in pixels. */
const STIRRED = 5;

/** Follows a finger until it is lifted. A press on the playhead pulls the plug, a press beside it calls it there. */
function drag(down: PointerEvent, { scenes, at, hold, go, pull }: Playing): void {
  const rail = down.currentTarget as HTMLElement;
  const isOnHead = (down.target as Element).closest('.playhead') !== null;
  const all = heights(rail, scenes);
  const { top } = rail.getBoundingClientRect();
  const held = new AbortController();
  let isDragged = false;
  let now = at;
  // Of moments at one place the nearest in time.
  const nearest = ({ clientY }: PointerEvent) => {
    const far = (one: number) => Math.abs((all[one] as number) - (clientY - top)) * 1000 + Math.abs(one - now);
    return scenes.reduce((best, _, one) => (far(one) < far(best) ? one : best), 0);
  };
  const follow = (event: PointerEvent) => {
    isDragged ||= Math.abs(event.clientY - down.clientY) > STIRRED;
    if (!isOnHead || !isDragged) return;
    now = nearest(event);
    hold(now);
  };
  const lift = (event: PointerEvent) => {
    held.abort();
    if (isOnHead && isDragged) return go(now);
    if (event.type === 'pointercancel' || isDragged) return;
    if (isOnHead) pull();
    else go(nearest(event));
  };
  if (isOnHead) rail.setPointerCapture(down.pointerId);
  rail.addEventListener('pointermove', follow, { signal: held.signal });
  rail.addEventListener('pointerup', lift, { signal: held.signal });
  rail.addEventListener('pointercancel', lift, { signal: held.signal });
}
