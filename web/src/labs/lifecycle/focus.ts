// Moves the focus after an action of the main lab.
import { FocusReturn } from '../../ui/focus-return.ts';
import type { LabShell } from '../../ui/shell/lab-shell.ts';

/** The next action. */
export const NEXT_ACTION =
  '[data-refocus], [data-forward], .control-bar .primary, .control-bar:not(:has(.primary)) [data-action=redrive][aria-disabled=false]';

export const NOTE = '.decision h3';

export const NOTE_IN_PICTURE = `.stage ${NOTE}`;

export class LabFocus {
  readonly #lab: LabShell;
  readonly #return: FocusReturn;

  constructor(lab: LabShell) {
    this.#lab = lab;
    this.#return = new FocusReturn(lab, NEXT_ACTION);
  }

  /** After the next update, focuses the first of these that is on screen. */
  on(...selectors: string[]): void {
    const lab = this.#lab;
    // On the site, Share is in the bar.
    const roots = lab.layout ? [lab.renderRoot, document] : [lab.renderRoot];
    this.#return.rememberOpener();
    void lab.updateComplete.then(() => {
      const target = selectors.flatMap((selector) => roots.map((root) => root.querySelector<HTMLElement>(selector))).find(Boolean);
      target?.focus({ preventScroll: true });
      target?.scrollIntoView({ block: 'nearest' });
    });
  }

  /** Focuses the task, so that a repeated key press cannot answer a new case. */
  onTask(): void {
    const { layout, updateComplete } = this.#lab;
    if (layout) void updateComplete.then(() => layout.focusPanel('.task'));
    else this.on('.task');
  }

  /** A panel that closes no longer returns the focus to what opened it. */
  forgetOpener(): void {
    this.#return.opener = undefined;
  }
}
