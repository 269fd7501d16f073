// The forward button of the stops that have no lab to offer it: the lesson and the review.

import type { NextPage } from '../ui/lab.ts';
import type { LabAction } from '../ui/shell/control-bar.ts';
import type { Dock } from '../ui/shell/dock.ts';
import { languageFor, texts } from '../ui/text/language.ts';
import { stopWindow } from './stop-window.ts';

let onward: LabAction | undefined;
let content: Partial<Dock> | undefined;
let leadsOn = true;

function draw(): void {
  const text = texts[languageFor([document.documentElement.lang])];
  const given = content?.controls;
  const controls = leadsOn ? { ...given, forward: given?.forward ?? onward } : given;
  stopWindow.dock.offer(draw, { result: undefined, count: 0, text, ...content, controls });
}

/** Fills the panel. Unless `isAsking`, a dock without a forward button gets the one to the next stop. */
export function setPanel(dock: Partial<Dock> | undefined, { isAsking }: { isAsking: boolean }): void {
  content = dock;
  leadsOn = !isAsking;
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
