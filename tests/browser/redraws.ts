// Counts how often a lab is redrawn.
import type { Locator } from '@playwright/test';
import type { ReactiveElement } from 'lit';

/** Returns a reader of two counts since the call: updates of the lab's elements, and animation frames that followed one. */
export async function countRedraws(lab: Locator): Promise<() => Promise<{ updates: number; frames: number }>> {
  const counts = await lab.evaluateHandle((root) => {
    const counts = { updates: 0, frames: 0 };
    let isFrameDue = false;
    const hostUpdated = (): void => {
      counts.updates += 1;
      if (isFrameDue) return;
      isFrameDue = true;
      requestAnimationFrame(() => {
        isFrameDue = false;
        counts.frames += 1;
      });
    };
    const watch = (element: Element): void => {
      (element as Partial<ReactiveElement>).addController?.({ hostUpdated });
      element.shadowRoot?.querySelectorAll('*').forEach(watch);
    };
    watch(root);
    return counts;
  });
  return () => counts.jsonValue();
}
