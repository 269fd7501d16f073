// The drill's layout: two columns, or one pane at a time on a narrow screen.
import { type CSSResult, css } from 'lit';
import { dialogStyles } from '../../ui/dialog.ts';
import { segmentStyles } from '../../ui/segments.ts';
import { shellStyles } from '../../ui/shell-styles.ts';
import { actionDockStyles } from './action-dock.ts';
import { decisionDialogStyles } from './dialog-parts.ts';
import { footerStyles } from './footer.ts';
import { gateStyles } from './gates.ts';
import { groupTableStyles } from './group-table-styles.ts';
import { drillHeadingStyles } from './heading.ts';
import { selectionBarStyles } from './selection-bar.ts';
import { statusStyles } from './status.ts';
import { taskStyles } from './task-line.ts';
import { termStyles } from './terms.ts';

const layout = css`
  .lab,
  .drill,
  .column {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.5rem;
    align-content: start;
  }
  .workspace {
    display: grid;
    grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
    gap: 0.5rem 0.75rem;
    align-items: start;
  }
  .reference {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 24rem), 1fr));
    gap: 0.5rem 0.75rem;
  }
  :is(.workspace, .reference) .card {
    padding: 0.4rem 0.75rem;
  }
  .workspace .card.groups {
    padding: 0 0.25rem 0.25rem;
  }
  .below {
    contain: layout;
  }
  .workspace :is(.card, tr, button, input, [data-in-view], dlq-incident-channel, .selection-bar) {
    scroll-margin-block-start: var(--sticky-top);
  }
  [tabindex='-1'] {
    outline: none;
  }
  .workspace [tabindex='-1']:focus-visible {
    outline: 3px solid var(--focus);
    outline-offset: -3px;
  }
  button.primary {
    font-weight: 600;
    color: var(--on-strong);
    background: var(--strong);
    border-color: var(--strong);
  }
  .compact .scrolls {
    max-height: 28rem;
    overflow-y: auto;
  }
  @container (width >= 860px) {
    .detail {
      gap: 0.3rem;
    }
    /* The evidence stays beside a long table. */
    @media screen and (height >= 340px) {
      .on-site .detail {
        position: sticky;
        top: 0;
        grid-auto-rows: max-content;
        max-height: 100cqh;
        overflow-y: auto;
      }
    }
  }
  @container (width < 860px) {
    .workspace {
      display: flex;
      flex-direction: column;
      align-items: stretch;
      gap: 0.3rem;
    }
    .overview,
    .detail {
      display: contents;
    }
    :is(.overview, .detail) > * {
      flex: none;
    }
    .clock {
      order: -1;
    }
    .workspace .card.stage {
      padding: 0.2rem;
    }
    .workspace .card.evidence {
      padding-inline: 0.5rem;
    }
    .groups,
    .evidence {
      order: 1;
    }
    .below {
      order: 2;
    }
    [data-pane='groups'] .evidence,
    [data-pane='evidence'] .groups {
      display: none;
    }
    @media (height >= 520px) {
      .on-site .workspace {
        --sticky-top: 2.4rem;
      }
      /* It covers the picture's padding too. */
      .on-site .clock {
        position: sticky;
        top: -0.5rem;
        z-index: 1;
      }
    }
  }
`;

export const incidentStyles: CSSResult[] = [
  ...shellStyles,
  dialogStyles,
  segmentStyles,
  drillHeadingStyles,
  statusStyles,
  taskStyles,
  termStyles,
  groupTableStyles,
  selectionBarStyles,
  gateStyles,
  actionDockStyles,
  decisionDialogStyles,
  footerStyles,
  layout,
];
