// The styles of the refund's diagram and experiments.
import { css } from 'lit';
import { headlineStyles } from '../../ui/decision/headline.ts';
import { decisionStyles } from '../../ui/decision/styles.ts';
import { sequenceStyles } from '../../ui/picture/sequence/styles.ts';
import { segmentStyles } from '../../ui/shell/segments.ts';
import { shellStyles } from '../../ui/shell/shell-styles.ts';

const own = css`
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
