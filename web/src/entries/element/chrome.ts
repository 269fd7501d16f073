// The styles of the element around a lab: its header, its choices, and its error messages.
import { css } from 'lit';
import { selectStyles } from '../../ui/base.ts';

export const chromeStyles = css`
  ${selectStyles}
  :host {
    display: block;
    color: var(--ink);
    font-family: var(--font);
    font-size: 1rem;
    line-height: 1.65;
    letter-spacing: normal;
  }
  header {
    display: flex;
    justify-content: space-between;
    margin-block-end: 0.5rem;
  }
  header:has(~ [has-bar]) {
    position: absolute;
    width: 1px;
    height: 1px;
    overflow: hidden;
    clip-path: inset(50%);
    & .choices {
      display: none;
    }
  }
  h1 {
    font-size: 1.25rem;
    line-height: 44px;
    margin: 0;
  }
  .choices {
    display: flex;
    gap: 0.25rem;
  }
  .choices select {
    background: none;
    border-color: transparent;
  }
  .choices select:hover {
    border-color: var(--line-strong);
  }
  /* A half disc; the list itself lies over it. */
  .theme {
    position: relative;
    display: grid;
    place-items: center;
    width: 44px;
    border-radius: 10px;
  }
  .theme::before {
    content: '';
    width: 14px;
    height: 14px;
    border: 2px solid;
    border-radius: 50%;
    background: linear-gradient(90deg, transparent 50%, currentColor 50%);
  }
  .theme select {
    position: absolute;
    inset: 0;
    width: 44px;
    opacity: 0;
  }
  .theme:focus-within {
    outline: 3px solid var(--focus);
  }
  select:focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
  @media print {
    .choices {
      display: none;
    }
  }
  .trouble {
    overflow-wrap: anywhere;
    padding: 1rem;
    background: var(--held-soft);
    border-inline-start: 6px solid var(--held);
    border-radius: 10px;
  }
  /* The lab below it may be usable, and scrolls. */
  .trouble.site-file {
    position: sticky;
    top: 0;
    z-index: 3;
    padding-block: 0.5rem 0;
  }
  .trouble:has(button) p {
    margin: 0 0 0.5rem;
  }
  .trouble button {
    min-height: 44px;
    padding-inline: 1.25rem;
    font: inherit;
    font-weight: 600;
    color: var(--on-strong);
    background: var(--strong);
    border: 0;
    border-radius: var(--radius-control);
    cursor: pointer;
  }
  .trouble summary {
    min-height: 44px;
    font-size: var(--text-sm);
    cursor: pointer;
    align-content: center;
  }
  .trouble :focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
`;
