// How a question to a class looks: the QR code beside the chat, and the answers as letters in piles.
import { css } from 'lit';
import { base } from '../../parts/base.ts';
import { cardStyles } from '../../parts/cards.ts';
import { controlStyles } from '../../parts/controls.ts';
import { foldStyles } from '../../parts/fold.ts';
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
  @container (560px <= width < 900px) {
    .compact .steps {
      grid-template-columns: minmax(0, 1.5fr) minmax(0, 1fr);
    }
    .compact .steps > :last-child {
      grid-area: 1 / 2 / 3;
    }
  }
  .compact .card {
    padding: 0.5rem 0.75rem;
  }
  .compact .results {
    max-height: 14rem;
    font-size: 0.85rem;
    overflow: auto;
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
  .buttons :is(h2, h3) {
    align-self: center;
    flex: 1 1 10rem;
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
  .results {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 16rem), 1fr));
    gap: 0.5rem 1rem;
    align-items: start;
  }
  .votes {
    display: block;
    width: 100%;
    height: 0.9rem;
    margin-block: 0.2rem;
    fill: var(--ink-soft);
  }
  .right .votes {
    fill: var(--pass);
  }
  .solution p {
    margin: 0 0 0.5rem;
  }
  .solution ol {
    display: flex;
    flex-wrap: wrap;
    gap: 0.3rem;
    margin: 0;
    padding: 0;
    list-style: none;
  }
  .solution li {
    padding: 0.1em 0.5em;
    color: var(--ink-soft);
    border: 1px solid var(--line-strong);
    border-radius: 8px;
  }
  .solution .stopped {
    font-weight: 700;
    color: var(--held-ink);
    background: var(--held-soft);
    border-color: var(--held);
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

export const styles = [base, controlStyles, cardStyles, foldStyles, headingStyles, own];
