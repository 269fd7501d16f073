// The result area above the control bar. Both stay in view while the rest of the lab scrolls.
import { css, html, nothing, type TemplateResult } from 'lit';
import { type Announcement, answerLine } from './answer.ts';
import { type Controls, controlBar } from './control-bar.ts';
import type { Text } from './text/en.ts';

export const dockStyles = css`
  .dock {
    position: sticky;
    bottom: var(--bar, 0px);
    z-index: 2;
    display: grid;
    gap: 0.5rem;
    padding: 0.5rem 0.75rem;
    container-type: inline-size;
    background: var(--card);
    border: 1px solid var(--line);
    border-radius: 14px;
    box-shadow: 0 0 0 0.4rem var(--page);
  }
  /* Room for two lines, so that the buttons do not move. */
  .dock .banner {
    min-height: calc(3.2em + 0.6rem);
    padding: 0.3rem 0.7rem;
    font-size: clamp(0.85rem, 2.2cqi, 0.95rem);
    line-height: 1.6;
    overflow-wrap: anywhere;
    align-content: center;
  }
  .dock .banner code {
    margin-inline-end: 0.2rem;
    font-size: 0.95em;
  }
  /* The dock must not cover what has the focus. */
  :is(input, select, button, summary):not(.dock *) {
    scroll-margin-block: var(--sticky-top, 0) calc(11rem + var(--bar, 0px));
  }
  /* These are in view even within the page's scroll padding, so focusing one must not scroll. */
  .dock button {
    scroll-margin-block: var(--dock-clearance, 0) calc(-1 * var(--dock-clearance, 0px));
  }
  .dock:not(:has(.control-bar)) {
    position: static;
  }
  /* The site pins it to the window, so that the forward button has one place on every page. */
  .dock:has([data-forward]) {
    position: var(--dock-position, sticky);
    inset-inline: var(--dock-inset, auto);
    bottom: var(--dock-bottom, var(--bar, 0px));
    z-index: 3;
  }
  @media (height < 520px), print {
    .dock,
    .dock:has([data-forward]) {
      position: static;
    }
  }
  :host([dense]) .dock {
    gap: 0.25rem;
    padding-block: 0.25rem;
  }
`;

/** For a lab with few controls: in a compact exercise they are beside the result. */
export const denseDockStyles = css`
  @container (width >= 590px) {
    :host([dense]) .dock:has(.banner) {
      grid-template-columns: minmax(0, 1fr) auto;
      align-items: center;
      padding: 0.3rem 0.5rem;
    }
  }
`;

/** A new `count` makes screen readers announce the result again, even in the same words. */
export const dock = (result: Announcement | undefined, count: number, controls: Controls | undefined, text: Text): TemplateResult =>
  html`<div class="dock">${answerLine(result, count, text.answer.title)}${controls ? controlBar(controls, text) : nothing}</div>`;
