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
    /* In a tall window, the forward button stays level with the picture's end. */
    max-height: 45rem;
    padding: 0 0 var(--space-4);
    & .unsaved {
      margin-inline: var(--gutter);
    }
    & .messages {
      position: relative;
      order: -2;
      display: flex;
      flex-direction: column;
      gap: var(--space-3);
      padding: var(--space-4) var(--gutter) var(--space-1);
      scroll-padding-block: var(--space-1);
    }
    & .messages:lang(en) {
      line-height: 1.5;
    }
    & .messages > * {
      flex: none;
    }
    & .story-title {
      min-height: 1lh;
      font-size: var(--text-title);
      text-wrap: balance;
    }
    /* An empty live region must stay in the page, but takes no room. */
    & :is(:is(.answers, .hint-list):not(:has(*)), .banner[data-empty]) {
      position: absolute;
    }
    & .messages > :is(.held, .good, .partial, .takeaway),
    & :is(.goals, .hints) {
      font-size: var(--text-md);
    }
    /* The verdict is below the options, so that they do not move. */
    & .messages:has([data-option][aria-current='true']) > .banner,
    &:has([data-forward]) .messages:has([data-decision]) > .banner,
    & .takeaway {
      order: 1;
    }
    & .takeaway h3 {
      display: none;
    }
    & .takeaway dl {
      display: block;
    }
    & .takeaway dt {
      border-block-start: 1px solid var(--line);
    }
    & .takeaway dt a {
      width: fit-content;
      align-content: center;
    }
    & .takeaway dt small {
      display: inline;
    }
    & .takeaway dd {
      margin-block-end: var(--space-2);
    }
    & .goals {
      flex-direction: column;
      gap: var(--space-1);
      font-weight: 400;
    }
    &:has(> .control-bar .option) .messages {
      flex-grow: 0;
    }
    & > .control-bar {
      flex-wrap: wrap;
      gap: var(--space-2);
      padding-inline: var(--gutter);
    }
    /* An exercise's moves keep their places. */
    & .own:first-child button[aria-disabled='true'] {
      display: inline-flex;
    }
    & .standard {
      margin-inline-start: auto;
    }
    & [data-forward] {
      min-height: 3rem;
      font-size: 1rem;
    }
  }
`;
