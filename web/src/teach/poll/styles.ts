// The styles of the class poll: the teacher's steps and results, and the student's question.
import { css } from 'lit';
import { base } from '../../ui/base.ts';
import { cardStyles } from '../../ui/cards.ts';
import { controlStyles } from '../../ui/controls.ts';
import { foldStyles } from '../../ui/fold.ts';
import { headingStyles } from '../../ui/shell/heading.ts';

const own = css`
  button.on,
  .submit [aria-disabled='false'] {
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
    border-radius: var(--radius-control);
  }
  .preview {
    padding-block-start: 0.5rem;
    border-block-start: 2px dashed var(--line-strong);
  }
  .buttons :is(h2, h3) {
    align-self: center;
    flex: 1 1 10rem;
  }
  .caveat {
    display: block;
  }
  .listed-answers {
    max-height: 16rem;
    overflow: auto;
    overflow-wrap: anywhere;
  }
  .listed-answers .check {
    display: flex;
    /* The list would cut off a focus ring at its edge. */
    padding: 0.3rem 0.4rem;
  }
  .listed-answers code {
    display: block;
    color: var(--ink-soft);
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
    border-radius: var(--radius-control);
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
    border-radius: var(--radius-control);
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
  .teacher-note {
    margin: 0;
    padding-inline-start: 0.75rem;
    overflow-wrap: anywhere;
    border-inline-start: 4px solid var(--strong);
  }
  .question {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 21rem), 1fr));
    gap: 0.5rem 0.75rem;
    align-items: start;
  }
  .question .card {
    gap: 0.4rem;
    padding: 0.5rem 0.75rem;
  }
  .message,
  .inputs {
    margin: 0;
    font-size: clamp(0.85rem, 2cqi, 1rem);
    overflow-wrap: anywhere;
  }
  .message summary {
    display: list-item;
    align-content: center;
  }
  .inputs > div {
    display: grid;
    grid-template-columns: minmax(7.5rem, 1fr) minmax(0, 2fr);
    gap: 0.5rem;
    padding-block: clamp(0.05rem, 0.4cqi, 0.3rem);
    border-block-start: 1px solid var(--line);
  }
  .inputs dt {
    font-weight: 700;
  }
  .inputs dd {
    margin: 0;
  }
  .outcomes {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(max(9.5rem, 40%), 1fr));
    gap: 0.3rem;
  }
  .outcomes label {
    display: flex;
    gap: 0.35rem;
    align-items: center;
    box-sizing: border-box;
    min-height: 44px;
    padding-inline: 0.4rem;
  }
  .outcomes input {
    flex: none;
    margin: 0;
    accent-color: var(--hand);
  }
  .outcomes code {
    min-width: 0;
    font-size: clamp(0.72rem, 1.6cqi, 0.9rem);
    line-height: 1.3;
    overflow-wrap: anywhere;
  }
  .buttons.submit {
    align-items: center;
  }
  .code {
    font-family: var(--mono);
    font-size: clamp(1.4rem, 6vw, 2.4rem);
    user-select: all;
  }
`;

export const styles = [base, controlStyles, cardStyles, foldStyles, headingStyles, own];
