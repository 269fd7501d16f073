// Keeps the focus and the scroll position useful when the drill replaces a control, switches panes or ends.
import type { LitElement, ReactiveController } from 'lit';
import type { Pane } from './context.ts';

export class DrillFocus implements ReactiveController {
  readonly #host: LitElement;
  #focused: Element | null | undefined;
  /** Runs after the next update. */
  #pending: (() => void) | undefined;

  constructor(host: LitElement) {
    this.#host = host;
    host.addController(this);
  }

  hostUpdate(): void {
    this.#focused = this.#host.shadowRoot?.activeElement;
  }

  hostUpdated(): void {
    const pending = this.#pending;
    this.#pending = undefined;
    if (pending) pending();
    else if (this.#focused && !this.#focused.isConnected) this.#recover();
  }

  /** Where both panes are in view, nothing moves. */
  showPane(pane: Pane): void {
    this.#afterUpdate(() => {
      if (!this.#find('[data-action=switch-pane]')) return;
      const target = this.#find(pane === 'groups' ? '.group.open button' : '.evidence');
      target?.focus({ preventScroll: true });
      // A compact lab scrolls inside itself, and leaves the host page where it is.
      const isCompact = Boolean(this.#find('.compact'));
      if (!isCompact) this.#find('.task')?.scrollIntoView({ block: 'start' });
      if (isCompact || pane === 'groups') target?.scrollIntoView({ block: 'nearest' });
    });
  }

  /** Starts at the title, so that a repeated key press confirms nothing. */
  showDialog(): void {
    this.#afterUpdate(() => {
      this.#host.renderRoot.querySelector<HTMLDialogElement>('dialog.decide')?.showModal();
      this.#find('dialog h2')?.focus();
    });
  }

  showDebrief(): void {
    this.#showTop('dlq-incident-debrief');
  }

  showStart(): void {
    this.#showTop('dlq-incident-debrief, .workspace .groups');
  }

  #showTop(selector: string): void {
    this.#afterUpdate(() => {
      this.#find(selector)?.focus({ preventScroll: true });
      this.#find('.lab-heading')?.scrollIntoView({ block: 'nearest' });
    });
  }

  #afterUpdate(run: () => void): void {
    this.#pending = run;
    this.#host.requestUpdate();
  }

  /** Not to the forward button: a key press that was meant for Stop must not send the rest. */
  #recover(): void {
    this.#find('[data-action=stop], [data-action=redrive]')?.focus({ preventScroll: true });
  }

  /** The first visible match. */
  #find(selector: string): HTMLElement | undefined {
    return [...this.#host.renderRoot.querySelectorAll<HTMLElement>(selector)].find((element) => element.checkVisibility());
  }
}
