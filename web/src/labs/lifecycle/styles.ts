// The layout of the lifecycle lab: the diagram beside the gates or above them. In a host page, the dock follows the diagram.
import { type CSSResult, css } from 'lit';
import { diagramStyles } from '../../ui/diagram/diagram.ts';
import { segmentStyles } from '../../ui/segments.ts';
import { shellStyles } from '../../ui/shell-styles.ts';
import { compactStyles } from './compact-styles.ts';
import { counterStyles } from './counters.ts';
import { gateListStyles } from './gate-list.ts';
import { providerStyles } from './provider.ts';
import { taskStyles } from './task-line.ts';
import { viewLinkStyles } from './views.ts';

const layout = css`
  .run,
  .board,
  .below,
  .stage {
    display: flex;
    flex-direction: column;
    gap: 0.5rem;
  }
  .below {
    contain: layout;
  }
  .on-site .below {
    gap: 0;
    margin-block-start: -0.5rem;
  }
  .card.stage {
    padding: 0.6rem clamp(0.5rem, 2cqi, 0.75rem) 0.3rem;
  }
  .card.side {
    padding: 0;
  }
  .experiment > .lab {
    gap: 0.5rem;
    margin-block-end: 0.5rem;
  }
  .full .scene {
    margin-block: auto;
  }
  .scene.harmless {
    --held: var(--strong);
    --held-ink: var(--ink);
  }
  /* Room for the result and the task, so that the buttons of an embedded lab do not move. */
  .dock .messages:has(.task) {
    min-height: 6.4em;
  }
  @container (width < 590px) {
    /* An exercise's few controls come first. */
    .run:not(.full, .tiled) .gates ol {
      display: flex;
      flex-direction: column;
      & .gate:has(.inputs > *) {
        order: -1;
      }
    }
  }
  .board.columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr) clamp(24rem, 40cqi, 31rem);
    column-gap: 0.75rem;
  }
  .columns .side {
    grid-area: 1 / 2;
  }
  .columns .dock {
    grid-column: 1 / -1;
  }
  /* The evidence and the five final gates take as much room as the eight, so that nothing moves. */
  .full .columns .stage {
    box-sizing: border-box;
    min-height: 27.5rem;
  }
  .full.on-site .columns .stage {
    min-height: clamp(27.5rem, 100dvh - 17rem, 33rem);
    /* Too low for all eight gates: the provider stays with the diagram. */
    @media (height < 640px) {
      align-self: start;
      min-height: 0;
    }
  }
  .run:not(.compact) {
    & .gates,
    & .columns .gates ol {
      display: flex;
      flex: 1 0 auto;
      flex-direction: column;
    }
    & :is(.gate, .gates > div) {
      min-height: 0;
      padding-block: 1px;
    }
    & .gate {
      flex-grow: 1;
    }
    & .gate:is([data-gate='quarantined'], [data-gate='redrive_budget']) small {
      display: inline;
    }
  }
  .on-site .narrow-stage.card {
    padding: 0.25rem 0.4rem;
  }
  @media (height < 740px) {
    .on-site .board:not(.columns) .figure.narrow {
      max-width: 21.5rem;
    }
  }
  .tight .board:has(> .gates) {
    gap: 0;
    & .stage {
      gap: 2px;
      padding-block-end: 0;
      border-block-end: 0;
      border-radius: 14px 14px 0 0;
    }
    & .gates {
      border-block-start: 0;
      border-radius: 0 0 14px 14px;
    }
    & :is(.gate, .gates > div) {
      column-gap: 0.35rem;
      padding-inline: 0.5rem;
    }
    & :is(.gates h3, .gate b) {
      font-size: 0.875rem;
    }
    & .gate :is(small, .segments) {
      font-size: 0.78rem;
    }
    & .segments label {
      padding-inline: 0.3rem;
    }
    & .lamp {
      padding: 3px;
    }
  }
  .folded .gate {
    border-radius: 0 0 13px 13px;
  }
`;

export const styles: CSSResult[] = [
  ...shellStyles,
  segmentStyles,
  viewLinkStyles,
  diagramStyles,
  counterStyles,
  gateListStyles,
  providerStyles,
  taskStyles,
  layout,
  compactStyles,
];
