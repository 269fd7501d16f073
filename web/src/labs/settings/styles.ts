// How the settings lab looks: the styles of its parts, and where they stand.
import { css } from 'lit';
import { cardStyles } from '../../parts/cards.ts';
import { shellStyles } from '../../shell/styles.ts';
import { compactToolStyles } from '../../shell/tool-styles.ts';
import { findingStyles } from './finding-panel.ts';
import { marginsStyles } from './margins-panel.ts';
import { pasteStyles } from './paste-panel.ts';
import { askStyles } from './question-panel.ts';
import { pictureStyles } from './run-picture.ts';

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
  a {
    color: inherit;
  }
  .take pre {
    margin: 0;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
    font: 0.85rem/1.5 var(--mono);
  }
  .take .check {
    display: flex;
    align-items: center;
    gap: 0.5rem;
    min-height: 44px;
  }
  .links a {
    display: inline-flex;
    align-items: center;
    min-height: 44px;
  }
  @container (min-width: 900px) {
    .panels {
      grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
      align-items: start;
    }
  }
`;

export const styles = [shellStyles, cardStyles, pictureStyles, findingStyles, pasteStyles, askStyles, marginsStyles, own, compactToolStyles];
