// The styles of the reference panels, the decision note and the editor.
import { type CSSResult, css } from 'lit';

export const panelStyles: CSSResult = css`
  .toolbar {
    gap: 0.25rem 0.5rem;
    font-size: 0.9rem;
    font-weight: 600;
  }
  .toolbar :is(button, a) {
    padding-inline: 0.5rem;
    background: none;
    border-color: transparent;
  }
  .toolbar a {
    text-decoration: underline;
  }
  .toolbar [aria-expanded='true'] {
    background: var(--card);
    border-color: var(--strong);
  }
  .card.decision {
    padding: 0.5rem 0.75rem 0.75rem;
    font-size: 0.9rem;
  }
  .decision > .buttons {
    justify-content: space-between;
  }
  .decision h3:focus {
    outline: none;
    /* The missing evidence comes into view with the heading. */
    scroll-margin-block: 1.25rem 24rem;
  }
  .decision dd {
    white-space: pre-line;
  }
  .decision .facts > div {
    grid-template-columns: 7.5rem minmax(0, 1fr);
    gap: 0 0.5rem;
  }
  .decision .facts > :nth-child(2) {
    display: block;
    padding: 0.4rem 0.6rem;
    background: var(--aside-soft);
    border-radius: 8px;
  }
  .editor {
    width: 36rem;
  }
  @container (width >= 584px) {
    /* The decision note takes the place of the gates. */
    .compact .tally {
      font-size: 0.75rem;
      line-height: 1.2;
    }
    @media screen {
      .tiled .card.decision {
        box-sizing: border-box;
        height: 10.5rem;
        overflow: auto;
        scroll-padding-block: 2rem;
      }
    }
  }
  @media (hover: none) {
    [aria-keyshortcuts='?'] {
      display: none;
    }
  }
  @media print {
    :host([printing]) :is(.lab-heading, .lab-bar, .stage:not(:has(.decision)), .stage > :not(.decision), .message-card, .modes, .dock, .below, .decision > .buttons button) {
      display: none;
    }
    :host([printing]) .board {
      display: block;
    }
  }
`;
