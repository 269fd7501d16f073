// The bar above the lab in a host page: the title, the picker of cases, Undo, and a menu with the rest.
import { css, html, nothing, type TemplateResult } from 'lit';
import { type Controls, standardButtons } from '../../../ui/shell/control-bar.ts';
import { icon } from '../../../ui/shell/icon.ts';
import type { RunContext } from '../context.ts';
import type { Navigation } from '../navigation/navigation.ts';

export const barStyles = css`
  .lab-bar {
    display: flex;
    gap: var(--space-1);
    align-items: center;
    padding-inline: var(--inset) var(--space-1);
    font-size: 0.875rem;
    color: var(--ink-soft);
    border-block-end: 1px solid var(--line);
    & .title {
      flex: 1;
      min-width: 0;
      line-height: 1.35;
      align-content: center;
    }
    & h2 {
      display: inline;
      margin-inline-end: var(--space-1);
      font-size: clamp(0.875rem, 2.4cqi, 1rem);
      color: var(--ink);
    }
    & .title small {
      font-size: var(--text-xs);
      white-space: nowrap;
    }
    & button {
      display: flex;
      gap: var(--space-2);
      align-items: center;
      justify-content: center;
      padding: 0 var(--space-2);
      background: none;
      border: 0;
    }
    & button:hover {
      color: var(--ink);
    }
    & > [data-action='undo'] svg,
    & .cases:not(:has(select)) {
      display: none;
    }
    /* The list lies over its short label. */
    & .cases {
      position: relative;
      display: flex;
      flex: none;
      align-items: center;
      min-height: 44px;
      padding-inline: var(--space-1);
      border-radius: var(--radius-control);
    }
    & .cases select {
      position: absolute;
      inset: 0;
      opacity: 0;
      cursor: pointer;
    }
    & .cases:has(:focus-visible) {
      outline: 3px solid var(--focus);
    }
  }
  .lab-bar [popover] {
    position: absolute;
    inset: auto;
    width: max-content;
    margin: 0;
    padding: var(--space-1);
    color: var(--ink);
    background: var(--card);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-control);
    box-shadow: var(--shadow);
    & button {
      justify-content: start;
      width: 100%;
    }
  }
`;

const ICONS = { more: 'M4 12h1M11.5 12h1M19 12h1', open: 'm7 10 5 5 5-5' };

/** A popover is placed in the page, and not in the lab, so this puts it below its button. */
function place({ currentTarget }: Event): void {
  const menu = currentTarget as HTMLElement;
  const { right = 0, bottom = 0 } = menu.previousElementSibling?.getBoundingClientRect() ?? {};
  Object.assign(menu.style, { top: `${bottom + scrollY}px`, right: `${document.documentElement.clientWidth - right - scrollX}px` });
}

/** Closing comes first, so that the focus is back on the menu's button before a dialog opens. */
const closeOnPress = {
  capture: true,
  handleEvent: ({ target, currentTarget }: Event): void => {
    if (!(target as Element).closest('button')) return;
    const menu = currentTarget as HTMLElement;
    menu.hidePopover();
    (menu.previousElementSibling as HTMLElement).focus();
  },
};

interface Bar {
  navigation: Navigation | undefined;
  isOpening: boolean;
  controls: Controls;
}

/** A wide bar has Undo beside its menu, and a narrow one in it. The element around the lab puts its language and theme into the slot. */
export function bar({ text, words }: RunContext, { navigation, isOpening, controls }: Bar, size: 'wide' | 'narrow'): TemplateResult {
  const { undo, reset, share } = controls;
  const title = (!isOpening && navigation?.title) || words.title;
  const isWide = size === 'wide';
  return html`<div class="lab-bar">
    <div class="title"><h2>${title}</h2> ${isOpening ? nothing : html`<small>${words.simulationLabel}</small>`}</div>
    <span class="cases"><span aria-hidden="true">${navigation?.caseNumber ?? words.modes.cases}</span>${icon(ICONS.open)}${navigation?.picker}</span>
    ${isWide && !isOpening ? standardButtons({ undo }, text) : nothing}
    <button data-action="more" popovertarget="more" aria-label=${words.more}>${icon(ICONS.more)}</button>
    <div id="more" popover role="group" aria-label=${words.more} @beforetoggle=${place} @click=${closeOnPress}>
      ${standardButtons({ undo: isWide ? undefined : undo, reset, share }, text)}<slot name="choices"></slot>
    </div>
  </div>`;
}
