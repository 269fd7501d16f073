// How the clocks look: the styles of their parts, and what is their own.
import { css } from 'lit';
import { headlineStyles } from '../../ui/decision/headline.ts';
import { decisionStyles } from '../../ui/decision/styles.ts';
import { foldStyles } from '../../ui/fold.ts';
import { matrixStyles } from '../../ui/matrix.ts';
import { timelineStyles } from '../../ui/timeline.ts';
import { shellStyles } from '../../ui/shell-styles.ts';
import { besideStyles } from './beside-panel.ts';
import { durationStyles } from './durations-panel.ts';
import { editStyles } from './edits.ts';
import { ownMatrixStyles } from './matrix-panel.ts';
import { moveStyles } from './moves-panel.ts';
import { pictureStyles } from './picture-panel.ts';
import { policyStyles } from './policies-panel.ts';
import { queuesStyles } from './queues-panel.ts';
import { rulerStyles } from './rulers.ts';
import { storedRowStyles } from './stored-rows.ts';

const own = css`
  .stage,
  .figure,
  .lead {
    display: grid;
    gap: 0.6rem;
    grid-template-columns: minmax(0, 1fr);
  }
  .watch {
    margin: 0;
  }
  .durations table {
    max-width: 46rem;
  }
  .figure .picture {
    gap: 0.2rem;
    padding-block: 0.5rem;
  }
  .card.scene {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
    padding: 0.5em 0.7em;
    font-size: clamp(0.8rem, 2cqi, 0.95rem);
  }
  .scene label {
    display: flex;
    gap: 0.75em;
    align-items: center;
    justify-content: center;
    white-space: nowrap;
  }
  .scene label small {
    font-size: inherit;
    color: var(--hand);
  }
  .scene input {
    flex: 0 1 14em;
    min-width: 0;
    height: 44px;
    margin: 0 0 -0.5em;
    accent-color: var(--hand);
  }
  @container (width < 620px) {
    .lanes {
      --row: 1.5rem;
    }
    .picture > .note {
      font-size: 0.75rem;
    }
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

export const styles = [shellStyles, decisionStyles, headlineStyles, foldStyles, timelineStyles, rulerStyles, storedRowStyles, editStyles, besideStyles, pictureStyles, moveStyles, policyStyles, matrixStyles, ownMatrixStyles, durationStyles, queuesStyles, own];
