// The layout of the lifecycle lab: the diagram and the dock beside the gates, or all three in one column.
import { type CSSResult, css } from 'lit';
import { diagramStyles } from '../../ui/diagram/diagram.ts';
import { segmentStyles } from '../../ui/segments.ts';
import { shellStyles } from '../../ui/shell-styles.ts';
import { compactStyles } from './compact-styles.ts';
import { counterStyles } from './counters.ts';
import { gateListStyles } from './gate-list.ts';
import { providerStyles } from './provider.ts';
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
  .card.stage {
    padding: 0.6rem clamp(0.5rem, 2cqi, 0.75rem) 0.3rem;
  }
  .card.side {
    padding: 0;
  }
  .dock {
    order: 1;
  }
  .scene {
    margin-block: auto;
  }
  .scene.harmless {
    --held: var(--strong);
    --held-ink: var(--ink);
  }
  .task {
    display: grid;
    align-items: center;
    min-height: 3.3em;
    padding: 0.25rem 0.75rem;
    font-size: clamp(0.85rem, 1.5cqi, 0.95rem);
    background: color-mix(in srgb, var(--focus) 10%, var(--card));
    border-radius: 10px;
  }
  .task p {
    margin: 0;
  }
  .task svg {
    margin-inline-end: 0.3rem;
    vertical-align: -3px;
    color: var(--focus);
  }
  .task p:lang(en) {
    line-height: 1.45;
  }
  /* In one column the diagram stays in view while the gates scroll below it. */
  .full .board:not(.columns) {
    gap: 0.35rem;
    & .stage {
      display: contents;
    }
    & .scene {
      padding: 0.25rem 0.4rem;
      background: var(--card);
      border: 1px solid var(--line);
      border-radius: 14px;
    }
    & .provider:not(.harmed) {
      background: var(--card);
    }
    /* The five final gates take as much room as the eight, so that an embedded dock stays under the finger. */
    & .gates {
      --sticky-top: 18rem;
      min-height: 34rem;
    }
  }
  @media screen and (height >= 640px) {
    .full .board:not(.columns):has(> .gates) .scene:has(> .figure) {
      position: sticky;
      top: 0;
      z-index: 2;
    }
  }
  @container (width < 590px) {
    /* An exercise's few controls come directly after the diagram. */
    .run:not(.full, .tiled) .gates ol {
      display: flex;
      flex-direction: column;
      & .gate:has(.inputs > *) {
        order: -1;
      }
    }
    .later hgroup p {
      display: none;
    }
  }
  .board.columns {
    display: grid;
    grid-template: 1fr auto / minmax(0, 1fr) clamp(24rem, 40cqi, 31rem);
    gap: 0 0.75rem;
  }
  /* The five final gates take as much room as the eight, so that Consume does not move. */
  @container (width >= 730px) {
    .columns .gates {
      min-height: 35.25rem;
    }
  }
  .full .columns .gates {
    min-height: 32.75rem;
  }
  .full .gates,
  .full .gates ol {
    display: flex;
    flex: 1 0 auto;
    flex-direction: column;
  }
  .full .gates :is(.gate, ol + div) {
    padding-block: 0.15rem;
  }
  .full .gate {
    flex: 1 0 auto;
  }
  /* Before a decision there is nothing to undo, and the two choices need the room. */
  @container (560px <= width < 900px) {
    .own:has([data-action='unchecked']) + .standard button:not([data-action='share']) {
      display: none;
    }
  }
  /* Hold in DLQ and Redrive share one row on a phone. */
  @container (width < 420px) {
    .control-bar .own :is([data-action='hold'], [data-action='hold'] + button) {
      padding-inline: 0.25rem;
      font-size: 0.85rem;
    }
  }
  .columns .side {
    grid-area: 1 / 2 / 3;
  }
  .run:not(.has-forward) .columns .stage {
    border-block-end: 0;
    border-radius: 14px 14px 0 0;
  }
  .run:not(.has-forward) .columns .dock {
    border-block-start: 0;
    border-radius: 0 0 14px 14px;
    box-shadow: none;
  }
  .has-forward .columns .side {
    grid-row: 1;
  }
  .has-forward .columns .dock {
    grid-column: 1 / -1;
    margin-block-start: 0.5rem;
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
  layout,
  compactStyles,
];
