// Moves a job's bar by pointer or keyboard, with at most one preview request in flight.
import type { Preview } from '../../core/types/cron.ts';

/** The pointer's step in minutes, when a minute is narrower than `MIN_MINUTE_PIXELS`. */
const SNAP = 5;
const MIN_MINUTE_PIXELS = 4;

/** Minutes per key press; with Shift, one. */
const KEY_STEPS: Record<string, number> = { ArrowLeft: -5, ArrowDown: -5, ArrowRight: 5, ArrowUp: 5, PageDown: -60, PageUp: 60 };

export interface Handle {
  key: number;
  /** The job's current shift in minutes. */
  by: number;
  /** The width of the chart in minutes. */
  span: number;
}

interface Host {
  /** Computes and shows the week with one job moved. */
  preview(key: number, by: number): Promise<Preview | undefined>;
  drop(preview: Preview, hasMoved: boolean): void;
}

interface Gesture {
  handle: Handle;
  target: number;
  preview?: Preview | undefined;
  isPending?: boolean;
  heldBy: 'pointer' | 'key' | undefined;
}

export class Drag {
  readonly #host: Host;
  #gesture: Gesture | undefined;

  constructor(host: Host) {
    this.#host = host;
  }

  get isActive(): boolean {
    return this.#gesture !== undefined;
  }

  cancel(): void {
    this.#gesture = undefined;
  }

  pointerDown(event: PointerEvent, handle: Handle): void {
    if (event.button !== 0 || this.#gesture) return;
    const element = event.currentTarget as HTMLElement;
    const minutePixels = (element.parentElement?.getBoundingClientRect().width ?? 1) / handle.span;
    const snap = minutePixels < MIN_MINUTE_PIXELS ? SNAP : 1;
    element.setPointerCapture(event.pointerId);
    const gesture: Gesture = { handle, target: handle.by, heldBy: 'pointer' };
    this.#gesture = gesture;
    const move = ({ clientX }: PointerEvent) =>
      void this.#moveTo(gesture, handle.by + Math.round((clientX - event.clientX) / minutePixels / snap) * snap);
    const listeners = new AbortController();
    const end = (last: PointerEvent) => {
      listeners.abort();
      gesture.heldBy = undefined;
      // The browser cancels the pointer when it scrolls instead.
      move(last.type === 'pointercancel' ? event : last);
    };
    // On the window, because a render may replace the bar.
    addEventListener('pointermove', move, { signal: listeners.signal });
    addEventListener('pointerup', end, { signal: listeners.signal });
    addEventListener('pointercancel', end, { signal: listeners.signal });
    // A job that cannot move reports why on the first press.
    move(event);
  }

  keyDown(event: KeyboardEvent, handle: Handle): void {
    const step = KEY_STEPS[event.key];
    if (event.ctrlKey || event.metaKey || event.altKey || (step === undefined && event.key !== 'Home')) return;
    event.preventDefault();
    this.#gesture ??= { handle, target: handle.by, heldBy: 'key' };
    const gesture = this.#gesture;
    if (gesture.handle.key !== handle.key) return;
    const current = gesture.isPending ? gesture.target : (gesture.preview?.held.by ?? handle.by);
    void this.#moveTo(gesture, step === undefined ? 0 : current + (event.shiftKey ? Math.sign(step) : step));
  }

  readonly keyUp = (): void => {
    const gesture = this.#gesture;
    if (gesture?.heldBy !== 'key') return;
    gesture.heldBy = undefined;
    this.#finish(gesture);
  };

  async #moveTo(gesture: Gesture, target: number): Promise<void> {
    gesture.target = target;
    if (gesture.isPending) return;
    gesture.isPending = true;
    let requested: number | undefined;
    while (gesture === this.#gesture && requested !== gesture.target) {
      requested = gesture.target;
      gesture.preview = await this.#host.preview(gesture.handle.key, requested);
    }
    gesture.isPending = false;
    this.#finish(gesture);
  }

  #finish(gesture: Gesture): void {
    const { heldBy, isPending, preview, handle } = gesture;
    if (gesture !== this.#gesture || heldBy || isPending) return;
    this.#gesture = undefined;
    if (preview) this.#host.drop(preview, preview.held.by !== handle.by);
  }
}
