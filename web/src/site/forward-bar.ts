// The forward button of the stops that have no lab to offer it: the lesson, the recaps and the checklist.
import type { LabAction } from '../ui/control-bar.ts';
import type { NextPage } from '../ui/lab.ts';
import { languageFor, texts } from '../ui/text/language.ts';
import { stopWindow } from './stop-window.ts';

let own: LabAction | undefined;
let onward: LabAction | undefined;

function draw(): void {
  const text = texts[languageFor([document.documentElement.lang])];
  stopWindow.dock.offer(draw, { result: undefined, count: 0, controls: { forward: own ?? onward }, text });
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
