// Fits the element into a host page's layout, and isolates it from the styles that it would inherit.
import { css } from 'lit';

export const guestStyles = css`
  :host {
    writing-mode: horizontal-tb;
    box-sizing: border-box;
    /* Unlike 100%, these leave room for the page's own margins. */
    max-width: -moz-available;
    max-width: -webkit-fill-available;
    max-width: stretch;
    /* A host page's background may be any colour, whatever its color-scheme says, so the element paints its own. */
    background: var(--page);
    /* A margin in the same colour that takes no room from a narrow column. */
    box-shadow: 0 0 0 0.5rem var(--page);
  }
  @media print {
    :host {
      background: none;
      box-shadow: none;
      /* A snippet's link is the paragraph before the element. */
      break-before: avoid;
    }
  }
  :host([hidden]) {
    display: none;
  }
  /* Inside the shadow tree, because a page's rule that matches the element overrides :host. Custom properties are not reset. */
  :host > div {
    all: initial;
    direction: ltr;
    /* Chromium and WebKit store the lang attribute in this property. */
    -webkit-locale: revert-layer;
    color-scheme: inherit;
    print-color-adjust: inherit;
    -webkit-print-color-adjust: inherit;
    visibility: inherit;
    interactivity: inherit;
    pointer-events: inherit;
    cursor: inherit;
    color: var(--ink);
    font-family: var(--font);
    font-size: 1rem;
    line-height: 1.65;
    /* An ancestor's underline cannot be reset, but it skips floats. */
    float: left;
    box-sizing: border-box;
    width: 100%;
    /* A lab adapts to its width, so its content must not set a minimum. */
    contain: inline-size;
  }
  /* A parent that sizes the element by its content gets one that can be as wide as the window, or as narrow as it needs. */
  :host::after {
    content: '';
    display: grid;
    grid-template-columns: minmax(0, 100vw);
    clear: both;
    /* The reader's text size is measured here. */
    font: medium system-ui !important;
  }
  /* Fitted to a slide. As a scroll container, it also keeps the sticky bars from following the window. */
  :host > div.fitted {
    --bar: 0px;
    padding: 6px;
    overflow: hidden auto;
    transform-origin: top;
  }
`;

/** Any rule of the page overrides this. The element's shadow covers a third of it. */
export const marginStyles = css`
  :host {
    margin-block-end: 1.5rem;
  }
`;
