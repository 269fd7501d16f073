// Shows a term's definition beside it. It is in the top layer, so it moves nothing.
import { html, nothing, render } from 'lit';
import { languages } from '../text/language.ts';
import { glossaryTexts, type Term } from './words.en.ts';

/** In pixels, from the term and from the window's edges. */
const MARGIN = 8;

const STYLE = `inset: auto; box-sizing: border-box; width: min(22rem, 100vw - ${2 * MARGIN}px); max-height: calc(100vh - ${2 * MARGIN}px);
  margin: 0; padding: 8px 12px; font: 400 0.9375rem / 1.6 var(--font); color: var(--ink); white-space: normal; background: var(--card);
  border: 1px solid var(--line-strong); border-radius: var(--radius-control); box-shadow: 0 4px 16px rgb(0 0 0 / 0.25); outline: none`;

let open: { term: HTMLElement; close(): void } | undefined;

/** Above the term if there is room, where it covers no button of the panel. */
function place(box: HTMLElement, term: HTMLElement): void {
  const [{ top, bottom, left }, { offsetWidth, offsetHeight }] = [term.getBoundingClientRect(), box];
  const within = (start: number, length: number, room: number) => `${Math.max(MARGIN, Math.min(start, room - length - MARGIN))}px`;
  const above = top - offsetHeight - MARGIN;
  box.style.top = within(above < MARGIN ? bottom + MARGIN : above, offsetHeight, innerHeight);
  box.style.left = within(left - 2 * MARGIN, offsetWidth, document.documentElement.clientWidth);
}

export function toggleDefinition(term: HTMLElement, id: string): void {
  const wasOpen = open?.term === term;
  open?.close();
  if (wasOpen) return;
  const language = languages.find((it) => term.matches(`:lang(${it})`)) ?? 'en';
  const [{ name }, own] = [glossaryTexts.en[id as Term], glossaryTexts[language][id as Term]];
  const box = Object.assign(document.createElement('div'), { className: 'definition', popover: 'manual', lang: language, tabIndex: -1 });
  Object.assign(box, { role: 'dialog', ariaLabel: name, ariaDescription: own.definition });
  box.style.cssText = STYLE;
  render(html`<b lang="en">${name}</b> ${own.name === name ? nothing : own.name}<br />${own.definition}`, box);
  const listening = new AbortController();
  const close = (): void => {
    open = undefined;
    listening.abort();
    if (box.matches(':focus')) term.focus({ preventScroll: true });
    box.remove();
  };
  open = { term, close };
  // Outside the sentence's live region, which would speak again. A modal dialog makes everything else inert.
  const root = term.getRootNode();
  (term.closest('dialog') ?? (root instanceof ShadowRoot ? root : document.body)).appendChild(box);
  box.showPopover();
  place(box, term);
  box.focus({ preventScroll: true });
  const options = { signal: listening.signal, capture: true };
  addEventListener('pointerdown', (event) => event.composedPath().some((it) => it === box || it === term) || close(), options);
  for (const type of ['resize', 'wheel', 'hashchange']) addEventListener(type, close, options);
  box.addEventListener('click', close);
  box.addEventListener('keydown', (event) => {
    event.stopPropagation();
    if (['Escape', 'Enter', ' '].includes(event.key)) event.preventDefault();
    if (event.defaultPrevented || event.key === 'Tab') close();
  });
}
