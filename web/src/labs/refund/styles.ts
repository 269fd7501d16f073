// The styles of the refund's diagram and experiments.
import { css } from 'lit';
import { headlineStyles } from '../../ui/decision/headline.ts';
import { decisionStyles } from '../../ui/decision/styles.ts';
import { sequenceStyles } from '../../ui/picture/sequence-styles.ts';
import { segmentStyles } from '../../ui/shell/segments.ts';
import { shellStyles } from '../../ui/shell/shell-styles.ts';

const own = css`
  .run {
    --sequence-gap: clamp(0.25rem, 1.3cqi, 1.25rem);
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    padding: clamp(var(--space-2), 1.5cqi, var(--space-4));
  }
  .run:not(:has(.seq-transaction)) {
    --sequence-gap: clamp(0.5rem, 2cqi, 1.5rem);
  }
  .key {
    font-weight: 700;
  }
  .card.steps,
  .card.question {
    gap: 0.5rem;
  }
  .question p {
    margin: 0;
  }
  .question a {
    align-content: center;
    min-height: 44px;
    margin-inline-end: 1rem;
    color: var(--hand);
  }
`;

export const styles = [shellStyles, decisionStyles, headlineStyles, segmentStyles, sequenceStyles, own];
