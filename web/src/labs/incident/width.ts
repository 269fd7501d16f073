// Whether the drill is too narrow for the picture and the evidence together.
import type { LitElement, ReactiveController } from 'lit';

const WIDE_FROM_PIXELS = 800;
/** Without this margin, a scrollbar that only one layout has would switch between them forever. */
const SCROLLBAR_PIXELS = 20;

export class DrillWidth implements ReactiveController {
  isNarrow = true;

  readonly #host: LitElement;
  // A new layout changes the height, which must not happen while sizes are being reported.
  readonly #observer = new ResizeObserver(() => requestAnimationFrame(() => this.measure()));

  constructor(host: LitElement) {
    this.#host = host;
    host.addController(this);
  }

  hostConnected(): void {
    this.#observer.observe(this.#host);
  }

  hostDisconnected(): void {
    this.#observer.disconnect();
  }

  /** A hidden drill has no width, and keeps its layout. */
  measure(): void {
    const width = this.#host.clientWidth;
    const isNarrow = width < WIDE_FROM_PIXELS - (this.isNarrow ? 0 : SCROLLBAR_PIXELS);
    if (width === 0 || isNarrow === this.isNarrow) return;
    this.isNarrow = isNarrow;
    this.#host.requestUpdate();
  }
}
