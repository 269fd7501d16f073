// The panel as the story column: it is read from the top, and its forward button is at the bottom.
import { css } from 'lit';

export const columnStyles = css`
  :host([column]) {
    --option-gap: var(--space-2);
    --verdict-padding: var(--space-2) var(--space-3);
    box-shadow: 1px 0 var(--line);
  }
  :host([column]) .dock {
    gap: var(--space-2);
    padding: 0 0 var(--space-4);
    & .messages {
      position: relative;
      display: flex;
      flex-direction: column;
      gap: var(--space-3);
      padding: var(--space-4) var(--gutter) var(--space-2);
    }
    & .messages:lang(en) {
      line-height: 1.5;
    }
    & .messages > * {
      flex: none;
    }
    & .story-title {
      font-size: var(--text-title);
    }
    /* An empty live region must stay in the page, but takes no room. */
    & :is(.answers:not(:has(*)), .banner[data-empty]) {
      position: absolute;
    }
    & .messages:has([data-option][aria-current='true']) > .banner {
      order: 1;
    }
    & > .control-bar {
      flex-wrap: wrap;
      gap: var(--space-2);
      padding-inline: var(--gutter);
    }
    & [data-forward] {
      min-height: 3rem;
      font-size: 1rem;
    }
  }
`;
