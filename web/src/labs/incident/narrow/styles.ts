// The styles of a narrow drill's picture.
import { css } from 'lit';

export const narrowStyles = css`
  .narrow,
  .narrow .groups,
  .narrow .groups ul {
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
  }
  .narrow > *,
  .narrow .groups > * {
    flex: none;
  }
  .narrow :is(.counts, .groups ul) {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .narrow .card.brief {
    display: grid;
    gap: var(--space-3);
    padding: var(--space-4);
    & > * {
      margin: 0;
      white-space: pre-line;
    }
    & ul {
      padding-inline-start: var(--space-4);
      white-space: normal;
    }
  }
  .brief-title {
    font-size: var(--text-title);
    font-weight: 700;
  }
  /* A host page has the title in the heading. */
  .embedded .brief-title {
    display: none;
  }
  .status {
    background: var(--page);
  }
  .status .unseen:focus-within {
    all: unset;
  }
  .counts {
    display: grid;
    grid-template-columns: repeat(3, 1fr);
    gap: var(--space-2);
    font-size: var(--text-xs);
    text-align: center;
    & li {
      padding: var(--space-1);
      background: var(--card);
      border-radius: var(--radius-control);
    }
    & b {
      display: block;
      font-size: var(--text-lg);
      line-height: 1.2;
    }
    & [data-count='dlq'] {
      background: var(--aside-soft);
    }
    & [data-count='succeeded'] {
      background: var(--pass-soft);
    }
  }
  .narrow .result {
    margin: 0 0 var(--space-2);
    padding: var(--space-1) var(--space-3);
    font-size: var(--text-sm);
    white-space: pre-line;
    background: color-mix(in srgb, var(--focus) 10%, var(--card));
    border-radius: var(--radius-control);
    &.held {
      background: var(--held-soft);
    }
  }
  .narrow .group > .card,
  .open-group {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
  }
  .narrow .group > .card {
    padding: 0;
    &:has(:checked) {
      background: var(--hand-soft);
    }
    & .check {
      align-self: stretch;
      justify-content: end;
    }
  }
  .narrow .group.open > .card {
    border-color: var(--hand);
    box-shadow: inset 0 0 0 1px var(--hand);
  }
  .narrow .summary {
    display: grid;
    flex: 1;
    min-width: 0;
    margin: 0;
    padding: var(--space-2) 0 var(--space-2) var(--space-3);
    font-size: var(--text-sm);
    text-align: start;
    overflow-wrap: anywhere;
    background: none;
    border: 0;
    & .type {
      font-size: var(--text-md);
      font-weight: 600;
    }
    & code,
    & .error {
      font-weight: 400;
      color: var(--ink-soft);
    }
    & code {
      font-size: var(--text-xs);
      white-space: nowrap;
    }
    & :is(.decision, .ttl) {
      font-weight: 600;
      color: var(--held-ink);
    }
  }
  .to-evidence,
  .group-steps button {
    display: flex;
    align-items: center;
    justify-content: center;
    padding: 0;
    font-weight: 700;
    color: var(--hand);
    background: none;
    border: 0;
  }
  .to-evidence {
    padding-inline: var(--space-2);
  }
  .open-group .summary {
    padding: 0 var(--space-1);
  }
  .group-steps {
    display: grid;
    grid-template-columns: 44px 44px;
    & .position {
      grid-column: 1 / -1;
      margin-block-end: -0.5rem;
      font-size: var(--text-xs);
      color: var(--ink-soft);
      text-align: center;
    }
  }
  .selection-decisions {
    box-sizing: border-box;
    width: 100%;
    padding: 0 var(--space-2) var(--space-2);
    & p {
      margin: 0;
      font-size: var(--text-sm);
      font-weight: 600;
    }
    & button {
      color: var(--hand);
      border-color: var(--hand);
    }
  }
  :is(.groups, .evidence) > .selection-decisions {
    padding: var(--space-2) 0;
    background: var(--card);
  }
  .groups > .selection-decisions {
    padding-inline: var(--space-2);
    border-radius: var(--radius-control);
    box-shadow: var(--shadow);
    position: sticky;
    bottom: calc(-1 * var(--space-2));
  }
  .groups:has(> .selection-decisions) .group {
    scroll-margin-block-end: 5rem;
  }
  .group-options {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-4);
    margin-block: calc(-1 * var(--space-2));
    font-size: var(--text-sm);
  }
  .narrow .table-options {
    padding: 0;
    border: 0;
  }
  .narrow .link {
    box-sizing: border-box;
    width: fit-content;
    min-height: 44px;
    padding: 0 var(--space-1);
    font-size: var(--text-sm);
    font-weight: 600;
    color: var(--hand);
    background: none;
    border: 0;
    cursor: pointer;
    align-content: center;
  }
  .running .progress {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-3);
    height: 2lh;
    margin: 0;
    font-size: var(--text-sm);
    align-content: center;
    & :first-child {
      font-weight: 700;
    }
  }
  .narrow .card.stage {
    padding: var(--space-1);
  }
  .narrow .running .stage {
    scroll-margin-block-start: calc(var(--sticky-top, 0px) + 3rem);
  }
  .narrow :is(.group, .other) {
    scroll-margin-block-start: calc(var(--sticky-top, 0px) + 0.5rem);
  }
  @media (height >= 520px) {
    .on-site .narrow {
      --sticky-top: 2.4rem;
      &.with-post {
        --sticky-top: 6.4rem;
      }
    }
    /* It covers the picture's padding too. */
    .on-site .status {
      position: sticky;
      top: -0.5rem;
      z-index: 1;
    }
  }
  /* In a low window, the latest post is pinned beside the time while a redrive runs. */
  @media (340px <= height < 520px) {
    .on-site .narrow.with-post:has(.running) {
      --sticky-top: 0.9rem;
      & .status {
        position: sticky;
        top: -0.5rem;
        z-index: 1;
        display: grid;
        grid-template-columns: 4.5rem minmax(0, 1fr);
        align-items: center;
      }
      & .clock span {
        display: none;
      }
    }
  }
  .embedded .narrow .groups {
    background: none;
  }
  .embedded .narrow .evidence {
    --pane-height: 24rem;
  }
  /* During a redrive, the dock follows the diagram. It has room for a warning, so that Stop does not move. */
  .embedded .narrow:has(.running) {
    & > :is(.groups, .evidence, .other) {
      order: 1;
    }
    & > .dock {
      top: 0;
    }
    & .messages {
      min-height: 4.5lh;
    }
  }
  .compact .narrow:has(.running) > :is(.groups, .evidence) {
    --pane-height: 10rem;
  }
`;
