// The styles of the delivery lab's decisions.
import { css } from 'lit';
import type { Scene } from '../../../core/types/delivery.ts';
import { headlineStyles } from '../../../ui/decision/headline.ts';
import { decisionStyles } from '../../../ui/decision/styles.ts';
import { sequenceStyles } from '../../../ui/sequence-styles.ts';
import { money } from '../wording.ts';
import type { Balance } from './words.en.ts';

const own = css`
  .card.decision {
    display: grid;
    grid-template-columns: minmax(0, 62rem);
    gap: 0.3rem;
    justify-content: center;
  }
  .decision .stage {
    padding: 0;
    border: 0;
  }
  .decision .lane h3 {
    display: none;
  }
  p.cause {
    display: block;
    margin: 0;
    padding: 0 0.3rem;
    text-align: center;
    background: var(--page);
    border: 1px solid;
    border-radius: 8px;
  }
  .decision :is(.cause, td > span).held {
    font-weight: 700;
    color: var(--held-ink);
    background: var(--held-soft);
  }
  .decision :is(.cause, td > span).good {
    font-weight: 700;
    color: var(--pass);
    background: var(--pass-soft);
  }
`;

export const decisionPictureStyles = [decisionStyles, headlineStyles, sequenceStyles, own];

export const balanceOf = ({ balance, expected_balance }: Scene): Balance => ({
  balance: money(balance),
  expected: money(expected_balance),
});
