// A list of facts, each with its name.
import { css } from 'lit';

export const factStyles = css`
  .facts {
    margin: 0.5rem 0 0;
    container-type: inline-size;
  }
  .facts > div {
    display: grid;
    grid-template-columns: minmax(7.5rem, 11rem) minmax(0, 1fr);
    gap: var(--space-1) var(--space-4);
    padding-block: 0.2rem;
  }
  .facts dt {
    color: var(--ink-soft);
  }
  .facts dd {
    margin: 0;
    overflow-wrap: anywhere;
  }
  @container (max-width: 470px) {
    .facts > div {
      grid-template-columns: minmax(0, 1fr);
      gap: 0;
    }
  }
`;
