// How the flows' levels look: the styles of their parts, and what is their own.
import { css } from 'lit';
import { base } from '../../ui/base.ts';
import { controlStyles } from '../../ui/controls.ts';
import { headlineStyles } from '../../ui/decision/headline.ts';
import { experimentStyles } from '../../ui/shell/experiment.ts';
import { levelStyles } from '../../ui/exercise/level-styles.ts';
import { redrivePictureStyles } from './redrive-picture.ts';

const own = css`
  .grid {
    display: grid;
    gap: 0.6rem 1rem;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 20rem), 1fr));
  }
  fieldset {
    border: 1px solid var(--line-strong);
    border-radius: 10px;
    margin: 0;
    padding: 0.25rem 0.75rem;
    min-width: 0;
    display: flex;
    flex-wrap: wrap;
    column-gap: 1rem;
  }
  legend {
    font-weight: 700;
  }
  .experiment .lab {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
  }
  .experiment .lab > p {
    margin: 0;
  }
  .experiment .lab > button {
    justify-self: start;
  }
  .compact .grid {
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 17rem), 1fr));
    font-size: 0.875rem;
  }
`;

export const styles = [base, controlStyles, levelStyles, experimentStyles, headlineStyles, redrivePictureStyles, own];
