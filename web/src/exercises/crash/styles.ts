// How the crash points' levels look: the styles of their parts, and what is their own.
import { css } from 'lit';
import { base } from '../../ui/base.ts';
import { controlStyles } from '../../ui/controls.ts';
import { levelStyles } from '../../ui/exercise/level-styles.ts';

const own = css`
  .choosing {
    display: grid;
    gap: 0.3rem 1.5rem;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 24rem), 1fr));
    font-size: clamp(0.85rem, 2cqi, 1rem);
  }
  .choosing label {
    display: grid;
    grid-template-columns: 4.5em minmax(0, 1fr);
    align-items: center;
  }
  .choosing select {
    text-overflow: ellipsis;
  }
`;

export const styles = [base, controlStyles, levelStyles, own];
