// The layout of a scene inside the lesson: it has the panel, and moves the picture, only while it is the current step.
import { DockSlot } from '../../ui/shell/dock.ts';
import type { StopLayout } from '../../ui/shell/stop-layout.ts';
import { stopWindow } from '../stop-window.ts';

export class SceneLayout implements StopLayout {
  readonly dock = new DockSlot();
  readonly #followed = new Set<Element>();
  #isCurrent = false;

  get hasColumn(): boolean {
    return stopWindow.hasColumn;
  }

  setCurrent(isCurrent: boolean): void {
    this.#isCurrent = isCurrent;
    for (const element of this.#followed) stopWindow.follow(element, isCurrent);
  }

  follow(element: Element, isFollowed: boolean): void {
    if (isFollowed) this.#followed.add(element);
    else this.#followed.delete(element);
    stopWindow.follow(element, isFollowed && this.#isCurrent);
  }

  /** A run can end after the learner has left its scene. */
  focusPanel(selector?: string): void {
    if (this.#isCurrent) stopWindow.focusPanel(selector);
  }
}
