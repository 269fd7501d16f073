// Keeps the focus and the scroll position useful when the drill replaces a control, switches panes or ends.
import type { LitElement, ReactiveController } from 'lit';
import { layoutOf } from '../../ui/stop-layout.ts';
import type { Pane } from './context.ts';

/** What to scroll to, least important first: a later part displaces an earlier one if both do not fit. Only a host page has `.dock`. */
const PARTS = {
  status: ['.stage', '.detail dlq-incident-channel', '.embedded .status', '.dock'],
  groups: ['.detail dlq-incident-channel', '.dock', '.group-table', '.groups thead', '.counts', '.group.open'],
  evidence: ['.dock', '.evidence', '.evidence-title'],
};

/** After a warning, Stop is the forward button. */
const REFOCUS = '[data-refocus], [data-action=stop]';

export class DrillFocus implements ReactiveController {
  readonly #host: LitElement;
  #focused: Element | null | undefined;
  /** Runs after the next update. */
  #pending: (() => void) | undefined;
  #frame = 0;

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

  /** Scrolls in the next frame, when the panel has its new height. Unlike `keepInView`, it follows a press in the picture or a dialog too. */
  reveal(part: keyof typeof PARTS): void {
    cancelAnimationFrame(this.#frame);
    this.#frame = requestAnimationFrame(() => {
      const answer = part === 'evidence' && this.#find('dlq-incident-evidence')?.shadowRoot?.querySelector('[data-in-view]');
      for (const element of [...PARTS[part].map((selector) => this.#find(selector)), answer || undefined])
        element?.scrollIntoView({ block: 'nearest' });
    });
  }

  /** Scrolls the table to its open group, and leaves the host page where it is. */
  scrollTable(): void {
    cancelAnimationFrame(this.#frame);
    this.#frame = requestAnimationFrame(() => {
      const [table, row] = [this.#find('.groups'), this.#find('.group.open')];
      if (table && row) table.scrollTop += row.getBoundingClientRect().bottom - table.getBoundingClientRect().bottom;
    });
  }

  /** Where both panes are in view, the focus stays, unless its button is used up. */
  showPane(pane: Pane): void {
    this.reveal(pane);
    this.#afterUpdate(() => {
      const isSinglePane = !this.#find('.groups') || !this.#find('.evidence');
      if (isSinglePane)
        (this.#find(pane === 'groups' ? '.group.open .summary' : '.evidence') ?? this.#find('.groups'))?.focus({ preventScroll: true });
      else if (this.#focused && !this.#focused.isConnected) this.#recover();
    });
  }

  /** Starts at the title, so that a repeated key press confirms nothing. */
  showDialog(): void {
    this.#afterUpdate(() => {
      this.#host.renderRoot.querySelector<HTMLDialogElement>('dialog.decide')?.showModal();
      this.#find('dialog h2')?.focus();
    });
  }

  /** Goes to the top of a debrief, or of another run. */
  showStart(): void {
    cancelAnimationFrame(this.#frame);
    this.#afterUpdate(() => {
      this.#find('dlq-incident-debrief, .workspace .groups, .brief')?.focus({ preventScroll: true });
      if (layoutOf(this.#host)) this.#find('.drill')?.scrollIntoView({ block: 'start' });
      else this.#find('.lab-heading')?.scrollIntoView({ block: 'nearest' });
    });
  }

  #afterUpdate(run: () => void): void {
    this.#pending = run;
    this.#host.requestUpdate();
  }

  #recover(): void {
    layoutOf(this.#host)?.focusPanel(REFOCUS);
    this.#find(REFOCUS)?.focus({ preventScroll: true });
  }

  /** The first visible match. */
  #find(selector: string): HTMLElement | undefined {
    return [...this.#host.renderRoot.querySelectorAll<HTMLElement>(selector)].find((element) => element.checkVisibility());
  }
}
