// Returns the focus to the control that opened a panel, when the panel closes; where that is gone too, to what leads on.
import type { LitElement, ReactiveController } from 'lit';

export class FocusReturn implements ReactiveController {
  /** Where the focus goes back to. */
  opener: HTMLElement | undefined;
  readonly #host: LitElement;
  readonly #next: string;
  #focused: Element | null = null;

  /** `next` finds what leads on. Without a match, the host takes the focus. */
  constructor(host: LitElement, next: string) {
    this.#host = host;
    this.#next = next;
    host.addController(this);
  }

  /** The focused control may be outside the host, in the site's panel. */
  rememberOpener(): void {
    let focused = document.activeElement;
    while (focused?.shadowRoot?.activeElement) focused = focused.shadowRoot.activeElement;
    this.opener = focused === document.body ? undefined : (focused as HTMLElement);
  }

  hostUpdate(): void {
    this.#focused = this.#host.shadowRoot?.activeElement ?? null;
  }

  hostUpdated(): void {
    const root = this.#host.shadowRoot;
    if (!this.#focused || this.#focused.isConnected || root?.activeElement) return;
    (this.opener?.isConnected ? this.opener : (root?.querySelector<HTMLElement>(this.#next) ?? this.#host)).focus();
  }
}
