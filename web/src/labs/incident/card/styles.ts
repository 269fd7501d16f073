// The styles of a group's card. It is one column on a phone, and its parts are side by side where there is room.
import { type CSSResult, css } from 'lit';
import { sequenceStyles } from '../../../ui/picture/sequence/styles.ts';

const card = css`
  .group-card {
    display: grid;
    gap: var(--space-1) var(--space-6);
    align-content: start;
    align-items: start;
    font-size: var(--text-sm);
    line-height: 1.4;
    & p {
      margin: 0;
    }
    & mark {
      color: inherit;
      background: color-mix(in srgb, var(--coin) 45%, var(--card));
      border-radius: 3px;
      /* Inside its own line, because the lines of a log have no room between them. */
      box-shadow: inset 0 -2px var(--aside);
      box-decoration-break: clone;
    }
    & .attempt.marked {
      border-radius: var(--radius-small);
      outline: 2px solid var(--aside);
      outline-offset: -1px;
    }
    & .sources {
      display: grid;
      gap: var(--space-1);
    }
    & .sources:not(:has(*)) {
      display: none;
    }
    & .source {
      flex: none;
      color: var(--ink-soft);
    }
  }
  .attempt {
    --row-height: 1.9rem;
    & .sequence > * {
      --seq-label-size: clamp(var(--text-sm), 3.4cqi, var(--text-md));
      --seq-thing: clamp(1.375rem, 6cqi, 2rem);
    }
    & .seq-actor {
      flex-flow: row-reverse;
      gap: var(--space-1);
      justify-content: center;
    }
    & .seq-actor > svg {
      width: var(--face, 1.625rem);
      height: var(--face, 1.625rem);
    }
    & .seq-scroll {
      margin: 0;
      overflow: visible;
    }
    & .seq-thing[data-kind='note'] {
      justify-content: center;
      min-width: 1rem;
    }
    /* A write that was not reached is no harm. */
    & .seq-thing[data-state='missing'] {
      --ink: var(--line-strong);
      --ink-soft: inherit;
    }
  }
  .report > .time-bar {
    margin-block-start: 3px;
  }
  .excerpt,
  .fact {
    display: flex;
    gap: 0 var(--space-2);
    align-items: center;
  }
  .excerpt {
    padding: 2px var(--space-2);
    background: var(--page);
    border-radius: var(--radius-small);
    & > div {
      flex: 1;
      min-width: 0;
      font-family: var(--mono);
      font-size: var(--text-xs);
      font-variant-ligatures: none;
      overflow-wrap: anywhere;
    }
    & p {
      line-height: 1rem;
    }
  }
  .unread small {
    font-size: inherit;
    font-weight: 400;
    white-space: nowrap;
  }
  .fact small {
    font-size: var(--text-xs);
    color: var(--ink-soft);
  }
  .group-card .problem {
    font-size: inherit;
  }
  .group-card button.opener {
    flex: none;
    padding: 0;
    font-size: inherit;
    text-align: start;
    &::after {
      content: ' ›' / '';
    }
  }
  .fact > .opener + .opener {
    margin-inline-start: var(--space-3);
  }
  .facts {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-1);
    & > p {
      flex-basis: 100%;
    }
  }
  .facts .unread {
    flex: 1 1 7.5rem;
    margin-block: 2px;
    line-height: 1.3;
    padding: 0 var(--space-2);
    font-size: inherit;
    font-weight: 600;
    color: var(--hand);
    text-align: start;
    border-color: color-mix(in srgb, var(--hand) 55%, transparent);
  }
  @container (width >= 30rem) {
    .group-card {
      grid-template: auto 1fr / minmax(0, 1fr) minmax(0, 1.2fr);
      & > .sources {
        grid-area: 1 / 2 / 3;
      }
    }
  }
  .wide .evidence .group-card {
    grid-template-columns: minmax(0, 1.1fr) minmax(0, 1.45fr) minmax(0, 1.15fr);
    & > .facts {
      grid-area: 1 / 3;
    }
  }
`;

export const cardStyles: CSSResult[] = [sequenceStyles, card];
