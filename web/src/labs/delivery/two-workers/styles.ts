// The styles of the two-worker view.
import { css } from 'lit';

export const workerStyles = css`
  .card.workers {
    display: grid;
    gap: 0.4rem 1.25rem;
    padding: 0.5rem clamp(0.5rem, 1.5cqi, 1rem);
  }
  .workers table {
    width: 100%;
    table-layout: fixed;
    border-collapse: collapse;
    font-size: clamp(0.8rem, 2cqi, 0.92rem);
  }
  .workers :is(th, td) {
    padding: 0.2rem 0.3rem;
    text-align: start;
    border-block-end: 1px solid var(--line);
  }
  .workers thead th + th {
    width: clamp(5.9rem, 16cqi, 9rem);
  }
  .workers :is(td, thead th + th) {
    border-inline-start: 1px solid var(--line);
  }
  .workers thead small {
    font-size: 0.85em;
    font-weight: 400;
    color: var(--ink-soft);
  }
  .workers pre {
    margin: 0;
    font: 0.75rem/1.4 var(--mono);
    color: var(--ink-soft);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .workers td > span {
    display: inline-block;
    margin-inline-end: 0.2rem;
  }
  .workers td b {
    display: inline-block;
    min-width: 1.6em;
    line-height: 1.6;
    text-align: center;
    color: var(--on-strong);
    background: var(--strong);
    border-radius: 0.8em;
  }
  .workers .cursor {
    padding-inline: 0.5rem;
    font-weight: 700;
    color: var(--held-ink);
    border: 1.5px dashed;
    border-radius: 8px;
    cursor: pointer;
  }
  .workers .cursor.ready {
    color: var(--hand);
  }
  .workers dl {
    display: grid;
    grid-template-columns: auto auto 1fr;
    gap: 0.4rem;
    margin: 0;
  }
  .workers dl > div {
    display: grid;
    grid-template-rows: auto 1fr;
    padding: 0.1rem 0.5rem;
    border: 2px solid var(--strong);
    border-radius: 12px;
  }
  .workers dt {
    font-size: 0.82rem;
    color: var(--ink-soft);
  }
  .workers dd {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.6rem;
    align-items: center;
    justify-content: center;
    margin: 0;
    font-size: 0.82rem;
  }
  .workers .ids {
    flex-wrap: wrap;
  }
  .workers .sum {
    font-size: clamp(1.2rem, 3cqi, 2.3rem);
  }
  .workers .item:not(.missing) {
    animation: none;
  }
  .workers:is(.lost, .doubled, .unapproved) .balance {
    background: var(--held-soft);
    border-color: var(--held);
  }
  .assumes code {
    overflow-wrap: anywhere;
  }
  @container (width < 700px) {
    .workers .wide {
      display: none;
    }
    .workers .narrow pre {
      padding: 0.1rem 0.4rem;
      margin-block-end: 0.2rem;
      border-inline-start: 3px solid var(--hand);
    }
    .workers dd > :is(.items, .post) {
      zoom: 0.65;
    }
  }
  @container (width >= 700px) {
    .workers .narrow {
      display: none;
    }
  }
  @container (width >= 900px) {
    .card.workers {
      grid-template-columns: minmax(0, 1fr) 13rem;
      align-items: start;
    }
    .workers dl {
      order: 1;
      grid-template-columns: 1fr;
      margin-block: 0.3rem;
    }
  }
`;
