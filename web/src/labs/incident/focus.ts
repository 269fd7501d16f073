// Keeps the focus and the scroll position useful when the drill replaces a control, switches panes or ends.
import type { LitElement, ReactiveController } from 'lit';
import type { Pane } from './context.ts';

/** Points out a pane where all of them are already in view. */
const HIGHLIGHT = [{ boxShadow: '0 0 0 4px var(--focus)' }, { boxShadow: '0 0 0 4px transparent' }];
const HIGHLIGHT_MS = 1500;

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
    else if (this.#focused && !this.#isKept(this.#focused)) this.#recover();
  }

  showPane(pane: Pane): void {
    this.#afterUpdate(() => {
      const element = this.#find(`.workspace .${pane}`);
      const isNarrow = Boolean(this.#find('.panes'));
      // The evidence element focuses its own next control, once it shows the new tab.
      const evidence = element?.querySelector<LitElement>('dlq-incident-evidence');
      if (evidence) void evidence.updateComplete.then(() => evidence.focus({ preventScroll: true }));
      else element?.focus({ preventScroll: true });
      // With one pane at a time, the task, the pane and the dock fill the screen.
      if (isNarrow && !this.#find('.compact')) this.#find('.task')?.scrollIntoView({ block: 'start' });
      if (!isNarrow || pane === 'groups') element?.scrollIntoView({ block: 'nearest' });
      if (!isNarrow) element?.animate(HIGHLIGHT, HIGHLIGHT_MS);
      if (pane === 'gates') this.#find('.decisions [data-action=redrive][aria-disabled=false]')?.animate(HIGHLIGHT, HIGHLIGHT_MS);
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

  /** Only a decision's button is checked for visibility, since that forces a layout. */
  #isKept(element: Element): boolean {
    return element.isConnected && (!element.closest('.decisions, .no-gates') || element.checkVisibility());
  }

  #recover(): void {
    (this.#find('.playback button') ?? this.#find('.group input:checked') ?? this.#find('.dock button'))?.focus({ preventScroll: true });
  }

  /** The first visible match. */
  #find(selector: string): HTMLElement | undefined {
    return [...this.#host.renderRoot.querySelectorAll<HTMLElement>(selector)].find((element) => element.checkVisibility());
  }
}
