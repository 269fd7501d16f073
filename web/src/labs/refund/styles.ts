// The styles of the refund's diagram and experiments.
import { css } from 'lit';
import { headlineStyles } from '../../ui/decision/headline.ts';
import { decisionStyles } from '../../ui/decision/styles.ts';
import { segmentStyles } from '../../ui/segments.ts';
import { sequenceStyles } from '../../ui/sequence-styles.ts';
import { shellStyles } from '../../ui/shell-styles.ts';

const own = css`
  .run {
    --sequence-gap: clamp(0.5rem, 1.8cqi, 1.4rem);
    display: grid;
    grid-template-columns: minmax(0, 52rem);
    gap: 0.4rem;
    justify-content: center;
  }
  .key {
    display: block;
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
