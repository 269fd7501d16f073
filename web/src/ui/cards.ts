// How a lab looks that is many cards with settings, figures and tables.
import { css } from 'lit';

export const cardStyles = css`
  .card {
    display: grid;
    gap: 0.6rem;
    align-content: start;
    grid-template-columns: minmax(0, 1fr);
  }
  .card p {
    margin: 0;
    overflow-wrap: anywhere;
  }
  .buttons {
    align-items: end;
  }
  button:disabled {
    color: var(--ink-soft);
    cursor: default;
    border-style: dashed;
  }
  .group {
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    min-width: 0;
    margin: 0.6rem 0 0;
  }
  .group legend {
    font-weight: 700;
  }
  .with-unit {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--space-2);
    align-items: center;
  }
  summary {
    cursor: pointer;
    min-height: 44px;
    display: flex;
    align-items: center;
  }
  table {
    border-collapse: collapse;
    width: 100%;
    font-variant-numeric: tabular-nums;
  }
`;
