// How the crontab looks: the styles of its parts, and where they stand.
import { css } from 'lit';
import { cardStyles } from '../../parts/cards.ts';
import { shellStyles } from '../../shell/styles.ts';
import { compactToolStyles } from '../../shell/tool-styles.ts';
import { judgementStyles } from './judgement-panel.ts';
import { jobsStyles } from './jobs-panel.ts';
import { pictureStyles } from './picture-panel.ts';
import { spreadStyles } from './spread-panel.ts';
import { stripStyles } from './strip.ts';
import { textStyles } from './text-panel.ts';
import { weekStyles } from './week-panel.ts';

const own = css`
  .panels {
    display: grid;
    gap: 1rem;
    grid-template-columns: minmax(0, 1fr);
  }
  .card .dock {
    padding-inline: 0;
    border: 0;
    border-radius: 0;
    box-shadow: none;
  }
  .card ul {
    margin: 0;
    overflow-wrap: anywhere;
  }
  /* What was pasted turns no letter of the page around. */
  .command {
    unicode-bidi: isolate;
    overflow-wrap: anywhere;
  }
  pre:focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: 2px;
  }
  summary {
    cursor: pointer;
    min-height: 44px;
    display: inline-flex;
    align-items: center;
  }
  pre {
    margin: 0;
    padding: 0.6rem;
    max-height: 16rem;
    overflow: auto;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    background: var(--page);
    border: 1px solid var(--line);
    border-radius: 8px;
    font: 0.85rem/1.5 var(--mono);
  }
  table {
    border-collapse: collapse;
    font-variant-numeric: tabular-nums;
  }
  :is(th, td) {
    padding: 0.2rem 1rem 0.2rem 0;
    border-block-end: 1px solid var(--line);
    text-align: end;
  }
  th {
    font-weight: 400;
  }
  th:first-child {
    text-align: start;
  }
  @container (min-width: 960px) {
    .panels.shown {
      grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
      grid-template-areas: 'picture paste' 'week jobs';
    }
    .panels.spread {
      grid-template-areas: 'picture paste' 'picture result' 'week result' 'week jobs';
      grid-template-rows: auto auto auto 1fr;
    }
    .spread > .card {
      align-self: start;
    }
    .shown > .paste {
      grid-area: paste;
    }
    .shown > .picture {
      grid-area: picture;
      /* The picture is the first view; what follows begins below it. */
      min-height: 46rem;
      box-sizing: border-box;
    }
    .shown > .result {
      grid-area: result;
    }
    .shown > .week {
      grid-area: week;
      align-self: start;
    }
    .shown > .jobs {
      grid-area: jobs;
      align-self: start;
    }
  }
`;

export const styles = [shellStyles, cardStyles, stripStyles, textStyles, judgementStyles, pictureStyles, spreadStyles, weekStyles, jobsStyles, own, compactToolStyles];
