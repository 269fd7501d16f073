// The layout of the lifecycle lab: the diagram above the gates. In a host page, the dock follows the diagram.
import { type CSSResult, css } from 'lit';
import { diagramStyles } from '../../../ui/diagram/styles.ts';
import { labLinkStyles } from '../../../ui/shell/lab-link.ts';
import { shellStyles } from '../../../ui/shell/shell-styles.ts';
import { gateStyles } from '../parts/gates/gate-styles.ts';
import { bankStyles } from '../parts/picture/bank.ts';
import { counterStyles } from '../parts/picture/counters.ts';
import { outcomeStyles } from '../parts/picture/outcome.ts';
import { taskStyles } from '../parts/story/styles.ts';
import { openingStyles } from '../views/cases/opening-card.ts';
import { barStyles } from './bar.ts';
import { embeddedStyles } from './embedded-styles.ts';

const layout = css`
  .run,
  .board,
  .below,
  .stage {
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
  }
  .run:not(.framed) > .frame {
    display: contents;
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
  .scene .top {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-4);
    align-items: baseline;
    margin-block-end: 2px;
  }
  .narrow-stage .scene:has(.figure) {
    width: min(100%, 26rem);
    margin-inline: auto;
  }
  .narrow-stage .exhibit-place:empty {
    display: none;
  }
  .card.wide-stage {
    --controls-height: 11rem;
    gap: 0;
    padding: var(--space-3) var(--space-4) var(--space-1);
    @media (pointer: fine) {
      --controls-height: 7.25rem;
    }
  }
  /* The diagram takes the height that its controls leave, as long as its labels have 12 px. */
  .on-site .wide-stage > :is(.scene, .gates, .exhibit-place) {
    width: min(100%, max(48rem, (100cqh - var(--around, 4rem) - var(--controls-height)) * 2.25));
    margin-inline: auto;
  }
  /* An exercise has its message below the picture. */
  .on-site:not(.full) {
    --around: 8.5rem;
  }
  .stage > .decision {
    border: 0;
    box-shadow: none;
  }
  .experiment .link-button {
    width: fit-content;
  }
  /* Room for the result and the task, so that the buttons of an embedded lab do not move. */
  .dock .messages:has(.task) {
    min-height: 6.4em;
  }
  .dock .messages:has(.task.story) {
    min-height: 4.8em;
  }
  .board.columns {
    --dock-column: 1 / -1;
    display: grid;
    grid-template: auto 1fr / minmax(0, 1fr) clamp(24rem, 40cqi, 31rem);
    & .side {
      grid-area: 1 / 2 / 3;
    }
    & .message-card {
      grid-template-columns: minmax(0, 1fr) auto;
      align-self: start;
    }
    & .body-fields {
      grid-area: 2 / 1 / 3 / -1;
    }
    & .dock {
      grid-column: 1 / -1;
    }
  }
  /* What follows the board starts below the first screen, so that the window's edge does not cut it. */
  .full.on-site .board {
    min-height: min(100cqh, 50rem);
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
  bankStyles,
  outcomeStyles,
  taskStyles,
  layout,
  openingStyles,
  barStyles,
  embeddedStyles,
];
