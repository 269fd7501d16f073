// The lab in a host page: one frame around the bar, the picture and the story. In a text column, all of it fits one window.
import { css } from 'lit';
import { COLUMN_SIZES } from '../../../ui/diagram/column.ts';

export const embeddedStyles = css`
  .framed {
    --inset: var(--space-2);
    & .frame {
      background: var(--card);
      border: 1px solid var(--line);
      border-radius: var(--radius-card);
    }
    & .board {
      gap: 0;
    }
    & .board > :is(.card, .gates) {
      border: 0;
      box-shadow: none;
    }
    & :is(.board > .message-card, .frame > .problem) {
      margin: 0 var(--inset) var(--space-1);
    }
    & .board > .dock {
      padding: var(--space-2) var(--inset);
      background: var(--page);
      border-width: 1px 0 0;
      border-radius: 0;
    }
    & .board > .dock:not(:has(~ .side)) {
      border-radius: 0 0 var(--radius-card) var(--radius-card);
    }
    & .dock .messages {
      align-content: start;
    }
    & .dock .messages > .banner {
      padding: 0;
      background: none;
    }
    & .dock:has(.task.story) .control-bar [data-forward] {
      flex: 1;
    }
    & .dock:has(.task.story) .control-bar [data-forward] + .own {
      flex: none;
    }
    & .control-bar .own:not(:has(button)) {
      display: none;
    }
    & .dock:has(.task.story) .control-bar .own:has(.option) {
      flex-direction: row;
    }
    & .dock:has(.task.story) .control-bar .own:has(.option) .option {
      flex: 1 1 0;
      justify-content: center;
      min-width: 0;
      padding-block: 0;
      line-height: 1.3;
      text-align: center;
    }
  }
  .run.column {
    --inset: 15px;
    & .card.wide-stage {
      --controls-height: 0;
      padding: var(--space-1) var(--inset) 0;
    }
    &.framed .card.wide-stage {
      --controls-height: 7rem;
    }
    & .wide-stage:not(:has(.gates, .exhibit-place)) .scene {
      margin-block-end: var(--space-2);
    }
    & .wide-stage > :is(.scene, .gates) {
      width: min(100%, 896px);
      margin-inline: auto;
    }
    & .outcome {
      font-size: 0.875rem;
    }
    & .outcome b {
      font-size: 1.375rem;
    }
    & .counters {
      gap: var(--space-2);
      font-size: var(--text-xs);
    }
    & .wide-stage .gates ol {
      padding: 3px 4px calc(1.5em + 3px);
      font-size: var(--text-xs);
    }
    & .wide-stage .gate {
      padding: 0 2px;
    }
    & .wide-stage .gate :is(.reading, .status):lang(en) {
      letter-spacing: -0.02em;
    }
    & .wide-stage .gate:not(:has(input)) {
      padding: 0;
    }
    & .exhibit-place > :is(.exhibit, .message-card) {
      width: fit-content;
      margin-inline: auto;
      font-size: var(--text-sm);
      line-height: 1.45;
    }
    & .board > .message-card {
      padding-block: 0;
    }
    & .dock .messages:has(.task) {
      min-height: 4.5rem;
      font-size: var(--text-md);
    }
    /* There is room for a verdict, its code and its sentences to follow each other. */
    & .dock .messages:has(.task) > .banner {
      display: flex;
      flex-wrap: wrap;
      column-gap: var(--space-2);
      align-items: baseline;
    }
    & .dock .banner code {
      margin: 0;
    }
    & .task.story:not(.opening) span {
      display: inline;
    }
    /* Free play has two rows of buttons, which must end within the window. */
    @media (pointer: fine) {
      &.framed .dock:has(.messages > .control-bar) button {
        min-height: 2rem;
        padding-block: 0;
      }
    }
    & .decision-options {
      grid-auto-columns: 1fr;
      grid-auto-flow: column;
    }
    & .decision-options button {
      justify-content: center;
      padding-inline: var(--space-2);
      text-align: center;
    }
  }
  /* With a mouse, the compact lab fits 593 px, which a laptop has below a site's header. A long verdict takes the room of the controls. */
  @media (pointer: fine) {
    .run.compact.column.framed {
      & :is(.lab-bar > *, .lab-bar select, .dock button) {
        min-height: 2rem;
      }
      & .board:has(.task.story) {
        min-height: 34.8rem;
      }
      & .card.wide-stage {
        justify-content: start;
        padding-block-start: 0;
      }
      & .board:has(.task.story) :is(.card.wide-stage, .exhibit-place) {
        --controls-height: 0;
        flex-grow: 1;
      }
      & .top {
        margin: 0;
      }
      & .dock {
        gap: var(--space-1);
        padding-block: var(--space-1);
      }
      & .dock button {
        padding-block: 0;
      }
    }
  }
  /* On a second line, they would move the picture after each answer. */
  @container (width < 680px) {
    .run.column:has(.task.story) .counters {
      display: none;
    }
  }
  /* A compact lab must fit one window there, so it has no history. */
  .compact:is(.column, :has(.columns)) {
    & .below {
      display: none;
    }
    &:not(.framed) .board {
      gap: var(--space-1);
    }
  }
  /* A compact exercise shares its window with its story. The dock explains a refusal, so the gates have no line for that. */
  .run.compact.column:not(.tiled) {
    --column-height: ${COLUMN_SIZES.low.height}px;
    & .board {
      gap: 0;
    }
    & .board > .message-card {
      background: none;
      border: 0;
    }
    & .card.wide-stage {
      padding-block: 0;
    }
    & .outcome b {
      font-size: 1.125rem;
    }
    & .top {
      margin: 0;
      line-height: 1.35;
    }
    & .wide-stage .gates ol {
      padding-block: 3px;
    }
    & .wide-stage .gates :is(.reading, .status, .caption),
    & .message-card {
      line-height: 1.25;
    }
    & .wide-stage .gate:has(.versions) .status,
    & .wide-stage .explained .status {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
    /* The counters take the place of a bank that the exercise does not have. */
    & .top:not(:has(.outcome)) {
      position: absolute;
      inset: var(--space-1) var(--inset) auto auto;
      & .counters {
        flex-direction: column;
        gap: 0;
        align-items: end;
      }
    }
    & .scene {
      position: relative;
      --inset: 0px;
    }
  }
  @media (pointer: coarse) {
    .run.compact {
      --column-height: ${COLUMN_SIZES.low.height}px;
    }
    .compact:is(.column, :has(.columns)) .gate {
      padding-block: 1px;
    }
  }
  /* A compact replay has its slot beside the diagram, and so has an exercise its gates for a finger. */
  @container (600px <= width < 800px) {
    .compact .narrow-stage .scene:has(.figure) {
      max-width: 22.5rem;
    }
    .compact .board.columns {
      grid-template-columns: minmax(0, 1fr) 42%;
      column-gap: 0.4rem;
    }
    .compact .columns .gate {
      line-height: 1.3;
      &:has(input) {
        grid-template-columns: minmax(0, 1fr);
      }
      & .caption {
        inset: 1px var(--space-1) auto auto;
      }
    }
    .compact .columns :is(.stage, .dock) {
      gap: 0.25rem;
      padding: 0.3rem 0.4rem;
    }
  }
  .tiled .control-bar [data-forward] {
    min-width: 7rem;
  }
`;
