// The layout of an exercise inside the lesson: it has the panel, and moves the picture, only while it is the current step.
import { DockSlot } from '../../ui/shell/dock.ts';
import type { StopLayout } from '../../ui/shell/stop-layout.ts';
import { stopWindow } from '../stop-window.ts';

export class ExerciseLayout implements StopLayout {
  readonly dock = new DockSlot();
  title = '';
  readonly #followed = new Set<Element>();
  #isCurrent = false;

  get hasColumn(): boolean {
    return stopWindow.hasColumn;
  }

  setHeading(title: string): void {
    this.title = title;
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

  focusPanel(selector?: string): void {
    stopWindow.focusPanel(selector);
  }
}
