// The forward button of the stops that have no lab to offer it: the lesson and the review.

import type { NextPage } from '../ui/lab.ts';
import type { LabAction } from '../ui/shell/control-bar.ts';
import type { Dock } from '../ui/shell/dock.ts';
import { languageFor, texts } from '../ui/text/language.ts';
import { stopWindow } from './stop-window.ts';

let own: LabAction | undefined;
let onward: LabAction | undefined;
let content: Partial<Dock> | undefined;
let task: string | undefined;

function draw(): void {
  const text = texts[languageFor([document.documentElement.lang])];
  const given = content?.controls;
  // A highlighted action, such as Reset after a mistake, already says what to do.
  const isAsked = given?.forward || given?.due || given?.actions?.some(({ isPrimary }) => isPrimary);
  const controls = task ? { ...given, due: isAsked ? given?.due : task } : { ...given, forward: own ?? onward, due: undefined };
  stopWindow.dock.offer(draw, { result: undefined, count: 0, text, ...content, controls });
}

/**
 * The page's own next action. Without one, the button leads to the next stop.
 * `dock` is the rest of the panel, and `due` asks for an exercise's solution in place of the button.
 */
export function setForward(action: LabAction | undefined, dock?: Partial<Dock>, due?: string): void {
  [own, content, task] = [action, dock, due];
  draw();
}

/** Undefined where no stop follows. */
export const nextPageAction = (): LabAction | undefined => onward;

export function setNextPage(next: NextPage | undefined): void {
  onward = next && { name: 'next-page', label: next.label, run: () => location.assign(next.href) };
  draw();
}

/** Calls the listener just before the page's forward button, here or in a lab, runs this action. */
export function onForward(action: 'next-page' | 'next-entry', listener: () => void): void {
  const isButton = (target: EventTarget) => target instanceof Element && target.matches(`[data-forward][data-action=${action}]`);
  addEventListener('click', (event) => event.composedPath().some(isButton) && listener(), { capture: true });
}
