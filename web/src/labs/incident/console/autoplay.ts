// Plays a running redrive, one minute at a time, and pauses it at its first failure and at a complaint.
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import type { Screen } from '../../../core/types/incident.ts';
import { complaints } from './redrive-offer.ts';

const MINUTE_MS = 2000;
/** A minute with a new post in the channel lasts long enough to read it and press Stop. */
const READING_MS = 8000;

export class Autoplay implements ReactiveController {
  readonly #host: ReactiveControllerHost;
  readonly #tick: () => void;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(host: ReactiveControllerHost, tick: () => void) {
    this.#host = host;
    this.#tick = tick;
    host.addController(this);
  }

  get isPlaying(): boolean {
    return this.#timer !== undefined;
  }

  hostDisconnected(): void {
    this.pause();
  }

  readonly play = (delay: number = MINUTE_MS): void => {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(this.#tick, delay);
    this.#host.requestUpdate();
  };

  readonly pause = (): void => {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#host.requestUpdate();
  };

  /** Call it after each action, with the screen before and after. */
  follow(before: Screen, after: Screen): void {
    const { progress, channel } = after;
    const hasStarted = !before.progress?.is_running;
    const hasFirstFailure = !hasStarted && !before.progress?.failed && Boolean(progress?.failed);
    const hasComplaint = complaints(after).length > complaints(before).length;
    if (!progress?.is_running || hasFirstFailure || hasComplaint) this.pause();
    else if (hasStarted || this.isPlaying) this.play(channel.length > before.channel.length ? READING_MS : MINUTE_MS);
  }
}
