// How the bench looks: the styles of its parts, and what is its own.
import { css } from 'lit';
import { cardStyles } from '../../parts/cards.ts';
import { factStyles } from '../../parts/facts.ts';
import { questionStyles } from '../../parts/question.ts';
import { rowStyles } from '../../parts/rows.ts';
import { shellStyles } from '../../shell/styles.ts';
import { compactToolStyles } from '../../shell/tool-styles.ts';
import { caseStyles } from './case-stage.ts';
import { casesStyles } from './cases.ts';
import { lineStyles } from './gate-line.ts';
import { groupStyles } from './groups.ts';
import { textStyles } from './letter-text.ts';
import { pasteStyles } from './paste-field.ts';
import { brokenStyles } from './paste-panel.ts';
import { cardStyles as questionCardStyles } from './question-card.ts';
import { drawingStyles } from './drawings.ts';

const own = css`
  .triage,
  .lab > details,
  .fields {
    display: grid;
    gap: 1rem;
    grid-template-columns: minmax(0, 1fr);
  }
  .desk {
    display: grid;
    gap: 1rem;
    align-items: start;
    grid-template-columns: minmax(0, 1.15fr) minmax(0, 1fr);
  }
  .compact :is(.triage, .desk) {
    gap: 0.4rem;
  }
  .compact .scene {
    min-height: 0;
  }
  .all {
    justify-self: start;
  }
  @container (width < 860px) {
    .desk {
      grid-template-columns: minmax(0, 1fr);
    }
    /* The question comes before the text that it is about. */
    .desk .ask {
      order: -1;
    }
  }
  :is(pre, .broken):focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
  h3 {
    font-size: 1rem;
    margin: 0.5rem 0 0;
  }
  .grid {
    display: grid;
    gap: 0.6rem;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 16rem), 1fr));
    align-items: end;
  }
  .list {
    display: grid;
    gap: 0.3rem;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 14rem), 1fr));
    list-style: none;
    margin: 0;
    padding: 0;
  }
  .list button {
    width: 100%;
    text-align: start;
  }
  .records [aria-pressed='true'],
  .list [aria-current='true'] {
    border-color: var(--strong);
    border-width: 2px;
    font-weight: 700;
  }
  .records .held {
    border-color: var(--held);
  }
  .records .good {
    border-color: var(--pass);
  }
  .standing {
    position: sticky;
    inset-block-start: 0;
    z-index: 1;
    margin: 0;
    box-shadow: 0 0 0.7rem rgb(0 0 0 / 0.25);
  }
  .standing .note {
    white-space: nowrap;
  }
  /* What has the focus does not lie under it. */
  .fields :is(input, select, textarea, button, summary, pre) {
    scroll-margin-block: 6rem;
  }
  .situation h2:focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
  .view,
  .sides {
    display: grid;
    gap: 1rem;
    align-content: start;
    grid-template-columns: minmax(0, 1fr);
  }
  .decision .row {
    align-items: start;
  }
  .from,
  .hash {
    overflow-wrap: anywhere;
    color: var(--ink-soft);
  }
  .evidence ul {
    margin: 0;
    padding-inline-start: 1.1rem;
  }
  .evidence .warnings {
    padding: 0.5rem 0.5rem 0.5rem 2rem;
    border-inline-start: 5px solid var(--aside);
    background: var(--aside-soft);
    border-radius: 8px;
  }
  pre {
    margin: 0;
    padding: 0.6rem;
    max-height: 20rem;
    overflow: auto;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    background: var(--page);
    border: 1px solid var(--line);
    border-radius: 8px;
    font: 0.85rem/1.5 var(--mono);
  }
  .take textarea {
    padding: 0.6rem;
    color: inherit;
    background: var(--page);
    border: 1px solid var(--line);
    border-radius: 8px;
    font-family: var(--mono);
    font-size: 0.82rem;
  }
  @container (min-width: 960px) {
    .view {
      grid-template-columns: minmax(0, 1.1fr) minmax(0, 1fr);
      align-items: start;
    }
  }
`;

export const styles = [shellStyles, cardStyles, factStyles, rowStyles, questionStyles, drawingStyles, caseStyles, casesStyles, lineStyles, groupStyles, textStyles, pasteStyles, brokenStyles, questionCardStyles, own, compactToolStyles];
