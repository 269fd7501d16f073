// The styles of the scenario form.
import { css } from 'lit';

export const formStyles = css`
  dialog.scenario {
    width: 44rem;
    padding-block-end: 0;
  }
  .scenario .segments {
    margin-block-start: 0.5rem;
  }
  .scenario .fields {
    display: grid;
    grid-template-columns: repeat(4, minmax(0, 1fr));
    gap: 0.6rem 0.75rem;
    margin-block: 0.75rem 0.25rem;
  }
  .scenario .fields > div {
    display: grid;
    gap: 0.15rem;
    align-content: start;
  }
  .scenario :is(.operation_id, .side_effect) {
    grid-column: span 2;
  }
  .scenario .fields > .body {
    grid-column: 1 / -1;
  }
  .scenario .field span {
    font-size: 0.9rem;
    font-weight: 600;
  }
  .scenario .fields .note {
    font-size: 0.8rem;
  }
  .scenario .fix {
    justify-self: start;
  }
  .scenario .outlook {
    display: grid;
    gap: 0.4rem;
    padding: 0.5rem 0.75rem;
    font-size: 0.92rem;
    background: var(--aside-soft);
    border-radius: 10px;
  }
  .scenario .outlook.good {
    background: var(--pass-soft);
  }
  .scenario .outlook p {
    margin: 0;
  }
  .scenario .primary {
    font-weight: 700;
    color: var(--on-strong);
    background: var(--strong);
  }
  .scenario .ending {
    display: flow-root;
    padding-block-start: 0.5rem;
    background: var(--card);
  }
  /* The outlook stays in view with Start, unless it would cover the fields. */
  @media (height >= 600px) {
    dialog.scenario {
      scroll-padding-block-end: 15rem;
    }
    .scenario .ending {
      position: sticky;
      inset-block-end: 0;
    }
  }
  @media (max-width: 40rem) {
    .scenario .fields {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }
`;
