// Keeps the focus and the scroll positions useful when the drill replaces a control, switches panes or ends.
import type { LitElement, ReactiveController } from 'lit';
import { layoutOf } from '../../ui/shell/stop-layout.ts';
import type { Pane } from './console/context.ts';

const REFOCUS = '[data-refocus]';

export class DrillFocus implements ReactiveController {
  readonly #host: LitElement;
  #focused: Element | null | undefined;
  #wasOnCard = false;
  /** Runs after the next update. */
  #pending: (() => void) | undefined;
  #frame = 0;

  constructor(host: LitElement) {
    this.#host = host;
    host.addController(this);
  }

  hostUpdate(): void {
    this.#focused = this.#host.shadowRoot?.activeElement;
    this.#wasOnCard = Boolean(this.#focused?.closest('.group-card'));
  }

  hostUpdated(): void {
    const pending = this.#pending;
    this.#pending = undefined;
    pending?.();
    if (this.#focused && !this.#focused.isConnected && !this.#host.shadowRoot?.activeElement) this.#recover();
  }

  /** Scrolls the pane to the open lane or the answer, and leaves a host page where it is. In the next frame, the panel has its new height. */
  reveal(): void {
    cancelAnimationFrame(this.#frame);
    this.#frame = requestAnimationFrame(() => {
      this.#revealAnswer();
      const [list, lane] = [this.#find('.groups'), this.#find('.group.open')];
      if (!list || !lane) return;
      const room = list.clientHeight - (this.#find('.groups > .selection-decisions')?.offsetHeight ?? 0);
      list.scrollTop = Math.max(Math.min(list.scrollTop, lane.offsetTop), lane.offsetTop + lane.offsetHeight - room);
    });
  }

  /** On a narrow screen, scrolls the card to the buttons that name a fix, or else back to the group's name. */
  #revealAnswer(): void {
    const card = this.#find('.narrow .evidence');
    const answer = card?.querySelector('.named-fix');
    if (!answer) card?.scrollTo(0, 0);
    if (!card || !answer) return;
    const edge = card.querySelector('.selection-decisions')?.getBoundingClientRect().top ?? card.getBoundingClientRect().bottom;
    card.scrollTop += Math.max(0, answer.getBoundingClientRect().bottom - edge);
  }

  /** Where both panes are in view, the focus stays. */
  showPane(pane: Pane): void {
    this.reveal();
    this.#afterUpdate(() => {
      if (this.#find('.groups') && this.#find('.evidence')) return;
      (this.#find(pane === 'groups' ? '.group.open .lane' : '.evidence') ?? this.#find('.groups'))?.focus({ preventScroll: true });
    });
  }

  /** Starts at a quiz's card, which a screen reader then reads, and so that a repeated key press answers nothing. */
  showQuestion(): void {
    this.#afterUpdate(() => this.#find('.quiz-card, .verdict')?.focus({ preventScroll: true }));
  }

  /** Starts at the dialog itself, which a screen reader then reads, and so that a repeated key press confirms nothing. */
  showDialog(): void {
    this.#afterUpdate(() => {
      this.#host.renderRoot.querySelector<HTMLDialogElement>('dialog.decide')?.showModal();
      this.#find('dialog')?.focus();
    });
  }

  /** Goes to the top of a debrief, or of another run. */
  showStart(): void {
    this.#afterUpdate(() => {
      this.#find('.verdict, .groups, .brief')?.focus({ preventScroll: true });
      if (layoutOf(this.#host)) this.#find('.drill')?.scrollIntoView({ block: 'start' });
      else this.#find('.lab-heading')?.scrollIntoView({ block: 'nearest' });
    });
  }

  /** Scrolls to a part of the debrief, and focuses it. */
  showPart(selector: string): void {
    this.#afterUpdate(() => {
      const part = this.#find(selector);
      part?.focus({ preventScroll: true });
      // It has its height once it has rendered.
      requestAnimationFrame(() => part?.scrollIntoView({ block: 'start' }));
    });
  }

  #afterUpdate(run: () => void): void {
    this.#pending = run;
    this.#host.requestUpdate();
  }

  /** A source's button is replaced by what it obtained, so the focus stays on its card. */
  #recover(): void {
    const card = this.#wasOnCard ? this.#find('.evidence') : undefined;
    if (card) {
      card.focus({ preventScroll: true });
      return;
    }
    layoutOf(this.#host)?.focusPanel(REFOCUS);
    (this.#find(REFOCUS) ?? this.#find('.dock button'))?.focus({ preventScroll: true });
  }

  #find(selector: string): HTMLElement | undefined {
    return this.#host.renderRoot.querySelector<HTMLElement>(selector) ?? undefined;
  }
}
