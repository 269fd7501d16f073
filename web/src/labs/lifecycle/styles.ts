// The layout of the lifecycle lab: the diagram above the gates. In a host page, the dock follows the diagram.
import { type CSSResult, css } from 'lit';
import { diagramStyles } from '../../ui/diagram/diagram.ts';
import { labLinkStyles } from '../../ui/lab-link.ts';
import { shellStyles } from '../../ui/shell-styles.ts';
import { compactStyles } from './compact-styles.ts';
import { counterStyles } from './counters.ts';
import { customerStyles } from './customer.ts';
import { gateStyles } from './gate-styles.ts';
import { taskStyles } from './task-line.ts';

const layout = css`
  .run,
  .board,
  .below,
  .stage {
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
  }
  .below {
    contain: layout;
  }
  .on-site .below {
    gap: 0;
  }
  .card.stage {
    gap: var(--space-1);
    justify-content: center;
    padding: var(--space-2);
  }
  .experiment > .lab {
    gap: 0.5rem;
    margin-block-end: 0.5rem;
  }
  .narrow-stage .scene:has(.figure) {
    width: min(100%, 26rem);
    margin-inline: auto;
  }
  .run > .link-button {
    width: fit-content;
    margin-block-start: var(--space-2);
  }
  .switches-row {
    display: flex;
    gap: var(--space-2);
    justify-content: center;
    &:not(:has(*)) {
      display: none;
    }
    & .segments {
      flex: 0 1 24rem;
    }
  }
  /* The gate in question directly follows the picture, and in the lab itself the message. */
  .run:not(.full) .board:has(> .folded) .message-card,
  .board:has(> .folded) .switches-row,
  .run:not(.tight) .switches-row:has(.segments) {
    order: 1;
  }
  .scene.harmless {
    --held: var(--strong);
    --held-ink: var(--ink);
  }
  /* Room for the result and the task, so that the buttons of an embedded lab do not move. */
  .dock .messages:has(.task) {
    min-height: 6.4em;
  }
  .board.columns {
    --dock-column: 1 / -1;
    display: grid;
    grid-template: auto 1fr / minmax(0, 1fr) clamp(24rem, 40cqi, 31rem);
    & .side {
      grid-area: 1 / 2 / 3;
    }
    & .message-card {
      grid-template-columns: auto minmax(0, 1fr) auto;
      align-self: start;
    }
    & .body-fields {
      grid-area: 2 / 1 / 3 / -1;
    }
    & .dock {
      grid-column: 1 / -1;
    }
  }
  @container (width >= 800px) {
    .board:not(.columns) .scene {
      display: flex;
      gap: var(--space-2);
    }
    .board:not(.columns) .card.stage {
      padding: var(--space-3);
    }
    /* The wide diagram leaves its bottom right corner free. */
    .run:not(.compact) .board:not(.columns) .scene:has(.figure) + .counters {
      justify-content: end;
      margin-block-start: calc(-1lh - var(--space-1));
    }
  }
  /* The diagram takes the height that two rows of gate cards leave, as long as its labels have 12 px. */
  .on-site:not(.compact) .wide-stage {
    --figure-width: max(37rem, (100cqh - 16.75rem) * 2.35);
  }
  /* Without the story column's help, the picture also has the message, and an exercise's prompt. */
  .on-site:not(.compact, .full.in-column) .wide-stage {
    --figure-width: max(36.5rem, (100cqh - 22rem) * 2.35);
  }
  /* What follows the board starts below the first screen, so that the window's edge does not cut it. */
  .full:is(.in-column, .tight) .board {
    min-height: min(100cqh, 50rem);
  }
  @container picture (height < 23rem) {
    .board:has(> .folded) .switches-row {
      margin-block-start: 3rem;
    }
  }
  @container picture (height < 26.5rem) {
    .board:has(> .folded [data-in-view]) .switches-row {
      margin-block-start: 3rem;
    }
  }
  .opening-title {
    margin: 0;
    font-size: var(--text-lg);
    font-weight: 700;
    &:lang(en) {
      line-height: 1.25;
    }
  }
  .tight .board:has(> .evidence) .switches-row {
    margin-block-start: 3rem;
  }
  .lab-heading:not(:has(*)) {
    display: none;
  }
  .tight .narrow-stage.card {
    padding: 0.375rem;
  }
  @media (height < 740px) {
    .on-site .board:not(.columns) .narrow-stage .scene {
      max-width: 21.5rem;
    }
  }
`;

export const styles: CSSResult[] = [
  ...shellStyles,
  labLinkStyles,
  diagramStyles,
  counterStyles,
  gateStyles,
  customerStyles,
  taskStyles,
  layout,
  compactStyles,
];
