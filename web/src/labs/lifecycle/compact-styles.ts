// The compact lifecycle lab in a text column, where it must fit one screen.
import { css } from 'lit';

export const compactStyles = css`
  .compact select.picker {
    flex: none;
  }
  .tiled .control-bar [data-forward] {
    min-width: 7rem;
  }
  @container (600px <= width < 730px) {
    .compact :is(.below, .columns .gate-notes) {
      display: none;
    }
    .compact :is(.board, .gates, .gates ol) {
      gap: var(--space-1);
    }
    .compact .board .gates .gate {
      gap: 0 var(--space-1);
      padding: var(--space-1) 0.375rem;
      border-radius: var(--radius-control);
    }
    .compact .gate p {
      line-height: 1.4;
    }
    /* The note takes the last place of the grid. */
    .tiled .board .gates .gate-notes {
      grid-column: auto;
      padding-inline: var(--space-2);
      & .note {
        font-size: var(--text-xs);
      }
    }
    .tiled .board .gates.final .gate-notes {
      grid-column: 1 / -1;
    }
    /* A case's picker and task take the room of the gates' descriptions. */
    .tiled:has(.task) .gate:has(input) small {
      display: none;
    }
    .tiled:has(.task) {
      --figure-width: 36rem;
    }
    /* An exercise or a replay has less height, so its gates are beside the diagram. */
    .compact .board.columns {
      grid-template-columns: minmax(0, 1fr) 43%;
      column-gap: 0.4rem;
    }
    .compact .columns :is(.stage, .dock) {
      padding-inline: 0.4rem;
    }
    .compact .columns .gates ol {
      gap: 2px;
    }
    .compact .board.columns .gates .gate {
      padding-block: 0;
    }
    .compact .columns .gate p {
      flex-basis: 7rem;
    }
    .compact .columns :is(.stage, .dock) {
      gap: 0.25rem;
      padding-block: 0.3rem;
    }
    /* A prediction takes the place of the diagram until it is answered, and the decision note that of the gates. */
    .compact .stage:has(.question) .scene {
      display: none;
    }
    .compact .question {
      gap: 0.2rem;
      padding: 0.4rem;
      font-size: 0.8rem;
      line-height: 1.4;
    }
    .compact .question .buttons {
      display: flex;
      gap: 0.2rem;
      align-items: stretch;
    }
    .compact .question button {
      flex: 1 1 auto;
      padding: 0.1rem 0.3rem;
    }
    .compact .option code {
      display: block;
      font-size: 0.75rem;
    }
    .compact .tally {
      font-size: 0.75rem;
      line-height: 1.2;
    }
    @media screen {
      .tiled .card.decision {
        box-sizing: border-box;
        height: 17.5rem;
        overflow: auto;
        scroll-padding-block: 2rem;
      }
    }
  }
`;
