// The forward button of the pages that have no lab to draw it: the lesson, the recaps and the checklist.
import { html, nothing, render } from 'lit';
import type { LabAction } from '../ui/control-bar.ts';
import type { NextPage } from '../ui/lab.ts';

let own: LabAction | undefined;
let onward: LabAction | undefined;

function draw(): void {
  const slot = document.querySelector<HTMLElement>('.forward-slot');
  const action = own ?? onward;
  const button = ({ name, label, run, isEnabled = true }: LabAction) =>
    html`<div class="forward-bar"><button data-forward data-action=${name} aria-disabled=${!isEnabled} @click=${() => isEnabled && run()}>${label}</button></div>`;
  if (slot) render(action ? button(action) : nothing, slot);
}

/** The page's own next action. Without one, the button leads to the next stop. */
export function setForward(action: LabAction | undefined): void {
  own = action;
  draw();
}

export function setNextPage(next: NextPage | undefined): void {
  onward = next && { name: 'next-page', label: next.label, run: () => location.assign(next.href) };
  draw();
}

/** Calls the listener just before the page's forward button, here or in a lab, runs this action. */
export function onForward(action: 'next-page' | 'next-entry', listener: () => void): void {
  const isButton = (target: EventTarget) => target instanceof Element && target.matches(`[data-forward][data-action=${action}]`);
  addEventListener('click', (event) => event.composedPath().some(isButton) && listener(), { capture: true });
}
