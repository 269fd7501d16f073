// The styles of the card around a decision's picture.
import { css } from 'lit';

export const styles = css`
  :host {
    display: block;
    container-type: inline-size;
  }
  .outcome {
    margin-block-start: var(--space-1);
  }
`;
