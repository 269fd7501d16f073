// How the levels look: the styles of their parts, and what is their own.
import { css } from 'lit';
import { base } from '../../ui/base.ts';
import { controlStyles } from '../../ui/controls.ts';
import { levelStyles } from '../../ui/exercise/level-styles.ts';
import { foldStyles } from '../../ui/fold.ts';
import { noteFormStyles } from './note-form.ts';
import { ownWordsStyles } from './own-words/own-words.ts';

const own = css`
  .prompt {
    display: flex;
    flex-wrap: wrap;
    gap: 0.35rem;
    align-items: center;
    padding: 0.4rem 0.6rem;
    font-size: 0.9rem;
    background: color-mix(in srgb, var(--focus) 10%, var(--card));
    border-radius: 10px;
  }
  .ask {
    flex-basis: 100%;
    outline: none;
    margin: 0;
  }
  .say {
    padding-inline: 0.5rem;
  }
  .switches fieldset {
    display: flex;
    flex: 1 1 8rem;
    flex-wrap: wrap;
    column-gap: 0.75rem;
    margin: 0;
    padding: 0;
    border: 0;
  }
  .switches legend {
    padding: 0;
    font-weight: 700;
  }
  .counterexamples {
    box-sizing: border-box;
    height: 100%;
  }
  .counterexamples p {
    margin-block: 0.25rem;
  }
  .broken {
    display: grid;
    gap: 0.5rem;
    padding-inline-start: 1.25rem;
  }
  .compact .prompt {
    padding-block: 0.25rem;
    font-size: 0.8rem;
  }
  .compact .counterexamples {
    font-size: 0.85rem;
  }
  @container (width >= 590px) {
    @media (pointer: fine) {
      .compact .dock .control-bar button {
        min-height: 1.75rem;
        padding-block: 0;
        & svg {
          display: none;
        }
      }
    }
    /* The picker is beside the title, which leaves a row more for the picture. */
    .brief .lab-heading:has(select) {
      display: grid;
      grid-template-columns: minmax(0, 1fr) 16rem;
      row-gap: 0;
      & hgroup {
        display: contents;
      }
      & p {
        grid-area: 2 / 1 / 3 / -1;
      }
    }
    .switches fieldset {
      flex-basis: auto;
    }
  }
`;

export const styles = [base, controlStyles, levelStyles, foldStyles, noteFormStyles, ownWordsStyles, own];
