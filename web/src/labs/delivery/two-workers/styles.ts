// The styles of the two-worker view.
import { css } from 'lit';

export const workerStyles = css`
  .card.workers {
    --sequence-gap: clamp(0.25rem, 1cqi, 0.75rem);
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    padding: clamp(var(--space-2), 1.5cqi, var(--space-4));
  }
  /* Room for the longest attempt, so that the buttons stay under the finger. */
  @media (height >= 520px) {
    .workers:has(.worker-steps) .seq-lifelines {
      min-height: calc(7 * (1lh + 2px + var(--sequence-gap)) + 0.6rem);
    }
  }
  /* A compact embed also needs room for the SQL of the fix. */
  @container (width < 760px) {
    .card.workers {
      --sequence-gap: 0.25rem;
    }
    .workers .sequence li[data-minor] {
      position: absolute;
      clip-path: inset(50%);
    }
  }
  @container (width < 560px) {
    .workers .seq-state {
      --coin-size: 1.125rem;
      column-gap: var(--space-1);
    }
  }
  /* An experiment can have any length. A reversed column stays scrolled to its latest step. */
  .worker-trace {
    display: flex;
    flex-direction: column-reverse;
    max-height: 20rem;
    overflow: hidden auto;
    & .seq-actors {
      top: 0;
    }
  }
  .worker-steps {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, max(33.3%, 10.5rem)));
    gap: var(--space-2);
    justify-content: space-between;
  }
  .worker-steps button.cause {
    justify-content: center;
    justify-self: center;
    width: min(100%, 15rem);
    padding-inline: var(--space-2);
    &[aria-disabled='true'] {
      color: var(--ink-soft);
      background: var(--page);
      border-color: var(--line);
    }
  }
  .assumes code {
    overflow-wrap: anywhere;
  }
`;
