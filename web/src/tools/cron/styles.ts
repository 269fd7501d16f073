// The cron analyzer's layout: the input beside the result, or both in one column.
import { css } from 'lit';
import { cardStyles } from '../../ui/cards.ts';
import { segmentStyles } from '../../ui/shell/segments.ts';
import { shellStyles } from '../../ui/shell/shell-styles.ts';
import { compactToolStyles, stickyDockStyles } from '../../ui/shell/tool-styles.ts';
import { chartStyles } from './chart.ts';
import { diagnosticStyles } from './diagnostics.ts';
import { inputStyles } from './input-panel.ts';
import { jobsStyles } from './jobs-panel.ts';
import { optionsStyles } from './options-panel.ts';
import { proposalStyles } from './proposal-panel.ts';
import { stripStyles } from './strip.ts';
import { summaryStyles } from './summary.ts';
import { weekStyles } from './week-panel.ts';

const layout = css`
  .lab,
  .panels {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: clamp(0.5rem, 1cqi, 0.75rem);
  }
  .card {
    gap: clamp(0.3rem, 1cqi, 0.5rem);
    padding: clamp(0.5rem, 1cqi, 0.75rem) clamp(0.75rem, 2cqi, 1rem);
  }
  .card header {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1rem;
    align-items: baseline;
    justify-content: space-between;
  }
  .card.outcome {
    display: flex;
    flex-direction: column;
  }
  .card.outcome .dock {
    margin-block-start: auto;
    padding-inline: 0;
    border: 0;
    border-radius: 0;
    box-shadow: none;
  }
  .plain {
    margin: 0;
    padding: 0;
    overflow-wrap: anywhere;
    list-style: none;
  }
  .bullets {
    margin: 0 0 0.5rem;
    padding-inline-start: 1.2rem;
    font-size: 0.9rem;
    overflow-wrap: anywhere;
  }
  .buttons {
    align-items: center;
  }
  .fields {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 10rem), 1fr));
    gap: 0.5rem 0.75rem;
    align-items: end;
  }
  .field > span {
    font-size: 0.85rem;
    color: var(--ink-soft);
  }
  button,
  select,
  summary,
  .check {
    font-size: 0.92rem;
  }
  /* Right-to-left characters in the input must not reorder the text around it. */
  .command {
    overflow-wrap: anywhere;
    unicode-bidi: isolate;
  }
  :is(strong, .command) + .command {
    margin-inline-start: 0.3rem;
  }
  .location {
    flex: none;
    max-width: 40%;
    padding-inline: 0.3rem;
    font-size: 0.85rem;
    color: var(--hand);
    text-decoration: underline;
    background: none;
    border-color: transparent;
  }
  @container (width >= 960px) {
    .panels {
      grid-template: auto 1fr / minmax(0, 5fr) minmax(0, 7fr);
    }
    .panels > * {
      grid-column: 1 / -1;
    }
    .panels > .paste {
      grid-area: 1 / 1;
    }
    .panels > .options {
      grid-area: 2 / 1;
    }
    .panels > .outcome {
      grid-area: 1 / 2 / 3;
    }
  }
`;

export const styles = [
  shellStyles,
  cardStyles,
  segmentStyles,
  layout,
  inputStyles,
  diagnosticStyles,
  optionsStyles,
  summaryStyles,
  stripStyles,
  chartStyles,
  proposalStyles,
  jobsStyles,
  weekStyles,
  stickyDockStyles,
  compactToolStyles,
];
