// The compact lifecycle lab in a text column, where it must fit one screen.
import { css } from 'lit';

export const compactStyles = css`
  .own-message {
    margin: 0;
    overflow-wrap: anywhere;
  }
  .compact select.picker {
    flex: none;
  }
  .tiled .control-bar [data-forward] {
    min-width: 7rem;
  }
  @container (590px <= width < 730px) {
    .compact :is(.below, .gates > ol + div) {
      display: none;
    }
    .compact .figure {
      max-width: 37.5rem;
    }
    .compact .gate {
      gap: 0.15rem 0.35rem;
      min-height: 0;
      padding: 0.25rem 0.4rem;
    }
    .compact :is(.gate b, .gates h3) {
      font-size: 0.875rem;
    }
    .compact .gates :is(small, .note) {
      font-size: 0.75rem;
    }
    .compact .gate p {
      font-size: 0.875rem;
      line-height: 1.4;
    }
    .compact .lamp {
      padding: 1px;
    }
    .compact .inputs:not(:has(*)) {
      display: none;
    }
    .compact .segments {
      font-size: 0.8rem;
    }
    .compact .segments label {
      padding-inline: 0.35rem;
    }
    .compact .gates {
      overflow: clip;
    }
    /* Below the diagram, the title and the eight gates make a grid of three by three. */
    .tiled .gates {
      display: grid;
      grid-template: repeat(3, minmax(6.4rem, auto)) / 1.1fr 1.15fr 1fr;
      gap: 1px;
      background: var(--line);
    }
    /* A case's picker and task take the room of the gates' descriptions. */
    .tiled:has(.task) .gates {
      grid-template-rows: repeat(3, minmax(4.7rem, auto));
    }
    .tiled:has(.task) .gates .gate {
      padding-block: 0.15rem;
    }
    .tiled:has(.task) .gates .gate:has(input) small {
      display: none;
    }
    .tiled:has(.task) .figure {
      max-width: 35rem;
    }
    .tiled .gates ol {
      display: contents;
    }
    .tiled :is(.gates > div, .gate:not(.decides)) {
      background: var(--card);
    }
    .tiled .gates > div {
      display: block;
      padding-block: 0.4rem;
    }
    .tiled .gates h3 {
      font-size: 1rem;
    }
    .tiled .gate {
      align-content: space-between;
      align-items: start;
      padding: 0.4rem 0.5rem;
      border: 0;
    }
    .tiled .gate small {
      margin-block-start: 2px;
      margin-inline-start: calc(-20px - 0.35rem);
    }
    .tiled .inputs {
      flex-wrap: wrap;
      flex-basis: 100%;
    }
    .tiled .inputs [type='range'] {
      flex: 1;
    }
    /* The five final gates leave the last row to their explanation. */
    .tiled .gates > ol:not(:has(li:nth-child(6))) + div {
      display: flex;
      grid-column: 1 / -1;
      border: 0;
    }
    .tiled .gates > ol + div .note {
      font-size: 0.875rem;
    }
    /* An exercise or a replay has less height, so its gates are beside the diagram. */
    .compact .board.columns {
      grid-template-columns: minmax(0, 1fr) 43%;
      column-gap: 0.4rem;
    }
    .compact .columns :is(.stage, .dock, .gates > div) {
      padding-inline: 0.4rem;
    }
    .compact .columns .gate {
      padding-block: 0.1rem;
    }
    .compact .columns .gate p {
      flex-basis: 5rem;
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
        height: calc(3 * 6.4rem + 4px);
        overflow: auto;
        scroll-padding-block: 2rem;
      }
    }
  }
`;
