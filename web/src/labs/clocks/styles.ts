// How the clocks look: the styles of their parts, and what is their own.
import { css } from 'lit';
import { headlineStyles } from '../../ui/decision/headline.ts';
import { decisionStyles } from '../../ui/decision/styles.ts';
import { foldStyles } from '../../ui/fold.ts';
import { matrixStyles } from '../../ui/matrix.ts';
import { sequenceStyles } from '../../ui/picture/sequence-styles.ts';
import { shellStyles } from '../../ui/shell/shell-styles.ts';
import { timelineStyles } from '../../ui/timeline.ts';
import { besideStyles } from './beside-panel.ts';
import { clockFaceStyles } from './clock-face.ts';
import { durationStyles } from './durations-panel.ts';
import { ownMatrixStyles } from './matrix-panel.ts';
import { moveStyles } from './moves-panel.ts';
import { policyStyles } from './policies-panel.ts';
import { queuesStyles } from './queues-panel.ts';

const own = css`
  .stage,
  .figure,
  .lead {
    display: grid;
    gap: 0.6rem;
    grid-template-columns: minmax(0, 1fr);
  }
  .durations table {
    max-width: 46rem;
  }
  .card.picture {
    --sequence-gap: clamp(0.7rem, 2cqi, 1.25rem);
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-1);
    align-content: start;
    padding: clamp(var(--space-2), 1.5cqi, var(--space-4));
  }
  .card.stepwise {
    --sequence-gap: 0.3rem;
  }
  .stepwise .seq-lifelines {
    min-height: 11rem;
  }
  .picture > p {
    margin: 0;
    font-size: var(--text-sm);
  }
  .picture > .cause-row {
    text-align: center;
  }
  .picture .seq-state {
    column-gap: clamp(2px, 2cqi - 6px, 10px);
  }
  .picture .seq-actor:not(:has(.cast)) {
    font-size: clamp(var(--text-xs), 1.7cqi, 0.875rem);
  }
  .reading b,
  .picture .seq-record {
    display: block;
    font-size: 1.2em;
    font-variant-numeric: tabular-nums;
  }
  .reading[data-skewed],
  .lost-writes {
    color: var(--held-ink);
  }
  .seq-label small {
    font-size: max(var(--text-xs), 0.9em);
    font-weight: 400;
  }
  .write-result {
    display: block;
    padding: 2px 6px;
    font-size: max(var(--text-xs), 0.9em);
    font-weight: 600;
    color: var(--pass);
    background: var(--pass-soft);
    border-radius: var(--radius-small);
  }
  .write-result[data-fate$='lost'] {
    color: var(--held-ink);
    background: var(--held-soft);
  }
  .write-result[data-fate='refused'] {
    color: var(--ink);
    background: var(--aside-soft);
  }
  /* With two servers, a write's result is beyond the tip of its arrow. */
  [data-actors='3'] .seq-detail {
    z-index: 1;
    grid-area: 1 / 1 / 3;
    margin: 0 0 0 51%;
    translate: 0 4px;
  }
  [data-actors='3'] [data-leftward] + .seq-detail {
    justify-content: end;
    margin: 0 51% 0 0;
  }
  [data-actors='3'] .seq-detail::before,
  [data-actors='3'] .seq-detail::after {
    content: none;
  }
  @container (width < 560px) {
    /* A label that is longer than its arrow grows away from the result. */
    [data-actors='3'] .seq-label:has(~ .seq-detail) {
      justify-content: end;
      margin-inline: 0 52%;
      &:has(+ [data-leftward]) {
        justify-content: start;
        margin-inline: 52% 0;
      }
      &::before,
      &::after {
        content: none;
      }
    }
  }
  .picture .seq-transaction::before {
    inset-inline: -4px;
    color: var(--line-strong);
  }
  .picture label {
    font-size: var(--text-sm);
    display: flex;
    gap: 0.75em;
    align-items: center;
    justify-content: center;
    white-space: nowrap;
  }
  .picture label small {
    font-size: inherit;
    color: var(--hand);
  }
  .picture input {
    flex: 0 1 14em;
    min-width: 0;
    height: 44px;
    margin: 0 0 -0.5em;
    accent-color: var(--hand);
  }
  @container (width < 860px) {
    .exercise .beside {
      order: -1;
    }
  }
  @container (width >= 860px) {
    .figure:has(.beside) {
      grid-template-columns: minmax(0, 5fr) minmax(0, 3fr);
    }
  }
`;

export const styles = [
  shellStyles,
  decisionStyles,
  headlineStyles,
  foldStyles,
  timelineStyles,
  sequenceStyles,
  clockFaceStyles,
  besideStyles,
  moveStyles,
  policyStyles,
  matrixStyles,
  ownMatrixStyles,
  durationStyles,
  queuesStyles,
  own,
];
