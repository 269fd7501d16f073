// The main lab's styles in the dock.
import { type CSSResult, css } from 'lit';
import { castStyles } from '../../../../ui/picture/cast.ts';
import { segmentStyles } from '../../../../ui/shell/segments.ts';
import { messageCardStyles } from '../message-card.ts';

export const taskStyles: CSSResult = css`
  ${castStyles}
  ${segmentStyles}
  ${messageCardStyles}
  .dock .messages > .message-card {
    padding: var(--verdict-padding, var(--space-1) var(--space-3));
    background: var(--paper);
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
  }
  /* A phone has room only for the new call, whose changes are marked. */
  :host(:not([column])) .dock .message-card:has(.candidate) {
    & > :not(.candidate) {
      display: none;
    }
    & .candidate {
      border: 0;
    }
  }
  .opening-title {
    font-size: var(--text-lg);
    font-weight: 700;
    &:lang(en) {
      line-height: 1.25;
    }
  }
  .small-print {
    margin: 0;
    font-size: var(--text-sm);
    color: var(--ink-soft);
  }
  .outlook a {
    /* A finger's height, without making the panel scroll. */
    padding-block-start: 1.5rem;
    color: var(--hand);
    white-space: nowrap;
  }
  .modes {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-6);
    justify-content: center;
    & button {
      padding: 0;
      font-size: 0.875rem;
      font-weight: 600;
      color: var(--hand);
      background: none;
      border: 0;
    }
  }
  /* In the story column, the button is directly beneath its sentences. */
  :host([column]) .dock:has(.lab-header) {
    max-height: none;
    padding-block-end: var(--space-1);
    & .messages {
      flex-grow: 0;
    }
    & .hero {
      font-size: var(--text-figure);
      white-space: pre-line;
      text-wrap: wrap;
    }
    & :is(.small-print, .modes) {
      justify-content: start;
      margin: auto var(--gutter) 0;
    }
    & .small-print {
      margin-block-start: var(--space-1);
    }
  }
  .dock:has(.task.story) .control-bar .own:has(.option) {
    flex-direction: column;
    align-items: stretch;
    & .option {
      flex: none;
      justify-content: start;
      padding-inline: var(--space-3);
    }
  }
  .dock:has(.task.story) .banner b:lang(th),
  .task.story span:lang(th) {
    display: block;
  }
  /* Screen readers still hear these. */
  .dock .messages:has(.task.story) > .banner:not(:has(b)),
  .dock .messages:has(.task.story:not(.coded)) > .banner code,
  .dock .guide:not(:has(.task > p:not(.unseen))) {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
  /* Free play's moves come first, so that no sentence moves them. */
  .dock .messages:has(> .control-bar) {
    align-content: start;
  }
  :host(:not([column])) .dock .messages > .control-bar {
    margin-block-end: var(--space-2);
  }
  .dock .messages:lang(en) {
    line-height: 1.45;
  }
  .task {
    position: relative;
    outline: none;
  }
  .dock:not(:has(.lab-header)) .banner:is(.good, .held) + .guide .task {
    margin-block-start: var(--space-1);
  }
  .dock .messages:has(.task.coded) > .banner > p {
    display: grid;
    & code {
      order: 1;
      font-size: var(--text-sm);
      font-weight: 400;
    }
  }
  .task p {
    margin: 0;
  }
  /* On a phone, the forward button, Hold in DLQ and Redrive share one row. */
  @container (width < 560px) {
    .dock .control-bar [data-forward] + .own {
      flex: 0 1 auto;
      align-items: stretch;
      align-self: stretch;
      order: 0;
    }
    .dock .control-bar [data-forward] + .own button {
      padding-inline: var(--space-2);
      font-size: 0.85rem;
    }
    /* Free play's five moves keep their places, with or without a forward button. */
    .dock .control-bar .own:has(> :nth-child(5)) {
      flex: 1 0 100%;
      & button {
        display: inline-flex;
        flex: 1 0 44px;
        min-width: min-content;
        padding: 0 var(--space-1);
        font-size: var(--text-sm);
        line-height: 1.4;
      }
    }
    .dock:has(.lab-header) .control-bar .own:has(> :nth-child(5)) button {
      flex-basis: 30%;
      &:nth-child(-n + 2) {
        flex-basis: 45%;
      }
    }
  }
`;
