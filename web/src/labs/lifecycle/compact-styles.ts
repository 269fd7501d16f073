// The compact lifecycle lab in a text column, where it must fit one screen.
import { css } from 'lit';

export const compactStyles = css`
  .compact select.picker {
    flex: none;
  }
  .tiled .control-bar [data-forward] {
    min-width: 7rem;
  }
  @container (600px <= width < 800px) {
    .compact .below {
      display: none;
    }
    .compact .board {
      gap: var(--space-1);
    }
    .compact .gate {
      padding-block: 1px;
    }
    .compact .narrow-stage .scene:has(.figure) {
      max-width: 22.5rem;
    }
    /* An exercise or a replay has less height, so its gates are beside the diagram. */
    .paired .board.columns {
      grid-template-columns: minmax(0, 1fr) 42%;
      column-gap: 0.4rem;
    }
    .paired .columns :is(.stage, .dock) {
      padding-inline: 0.4rem;
    }
    .paired .columns .gate:has(input) {
      grid-template-columns: minmax(0, 1fr);
    }
    .paired .columns :is(.stage, .dock) {
      gap: 0.25rem;
      padding-block: 0.3rem;
    }
  }
`;
