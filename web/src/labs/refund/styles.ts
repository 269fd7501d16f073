// The styles of the refund's keys, coins and question.
import { css } from 'lit';
import { sequenceStyles } from '../../ui/sequence-styles.ts';
import { shellStyles } from '../../ui/shell-styles.ts';

const own = css`
  .runs {
    --sequence-gap: clamp(0.8rem, 1.6cqi, 1.2rem);
  }
  .call {
    display: grid;
    align-content: end;
    min-height: 1.8lh;
  }
  .key {
    padding-inline: 0.2rem;
    font-weight: 700;
    color: var(--pass);
    background: var(--pass-soft);
    border-radius: 4px;
  }
  .key.random {
    color: var(--ink);
    background: var(--aside-soft);
  }
  .ledger {
    flex: 1;
  }
  .coin {
    width: 1.8rem;
    font-size: 0.75rem;
    line-height: 1.8rem;
    text-align: center;
    color: var(--ink);
    background: var(--card);
    border: 4px solid var(--coin);
    border-radius: 50%;
  }
  .card.question {
    gap: 0.5rem;
  }
  .question p {
    margin: 0;
  }
  .question [aria-pressed='true'] {
    color: var(--on-strong);
    background: var(--strong);
  }
  .question a {
    align-content: center;
    min-height: 44px;
    margin-inline-end: 1rem;
    color: var(--hand);
  }
`;

export const styles = [shellStyles, sequenceStyles, own];
