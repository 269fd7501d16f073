// How the levels look: the styles of their parts, and what is their own.
import { css } from 'lit';
import { base } from '../../ui/base.ts';
import { controlStyles } from '../../ui/controls.ts';
import { levelStyles } from '../../ui/level-styles.ts';
import { noteFormStyles } from './note-form.ts';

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
    .switches fieldset {
      flex-basis: auto;
    }
  }
`;

export const styles = [base, controlStyles, levelStyles, noteFormStyles, own];
