// How a question to a class looks: the QR code beside the chat, and the answers as letters in piles.
import { css } from 'lit';
import { base } from '../../parts/base.ts';
import { cardStyles } from '../../parts/cards.ts';
import { controlStyles } from '../../parts/controls.ts';
import { headingStyles } from '../../shell/heading.ts';

const own = css`
  button.on {
    color: var(--on-strong);
    background: var(--strong);
    border-color: var(--strong);
  }
  .lab {
    gap: 0.6rem;
  }
  .steps,
  .steps > li,
  .sharing > div,
  .answer {
    display: grid;
    gap: 0.5rem;
    grid-template-columns: minmax(0, 1fr);
    align-content: start;
  }
  .steps {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .steps > li {
    padding: 0.6rem 0.9rem;
  }
  @container (min-width: 900px) {
    .steps {
      grid-template-columns: minmax(0, 1fr) minmax(0, 1.4fr) minmax(0, 1fr);
    }
  }
  .sharing {
    display: grid;
    grid-template-columns: min(48%, 13rem) minmax(0, 1fr);
    gap: 0.75rem;
  }
  .qr {
    display: block;
    width: 100%;
    border-radius: 8px;
  }
  .preview {
    padding-block-start: 0.5rem;
    border-block-start: 2px dashed var(--line-strong);
  }
  .buttons h3 {
    flex: 1;
  }
  .answer p {
    margin: 0;
  }
  .piles {
    display: grid;
    gap: 0.5rem;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .piles > li {
    padding: 0.4rem 0.75rem;
    border-inline-start: 6px solid var(--line-strong);
    border-radius: 10px;
    background: var(--page);
  }
  .piles > .right {
    border-color: var(--pass);
  }
  /* Each answer is a letter with its name on it. */
  .names {
    display: flex;
    flex-wrap: wrap;
    gap: 0.35rem;
    margin: 0.25rem 0 0;
    padding: 0;
    list-style: none;
  }
  .names li {
    max-width: 100%;
    padding: 0.1rem 0.6rem;
    overflow-wrap: anywhere;
    background: var(--paper);
    border: 1.5px solid var(--ink);
    border-radius: 4px;
  }
  .code {
    font-family: var(--mono);
    font-size: clamp(1.4rem, 6vw, 2.4rem);
    user-select: all;
  }
`;

export const styles = [base, controlStyles, cardStyles, headingStyles, own];
