// The drill's layout: two columns, or one pane at a time on a narrow screen.
import { type CSSResult, css } from 'lit';
import { dialogStyles } from '../../ui/dialog.ts';
import { segmentStyles } from '../../ui/segments.ts';
import { shellStyles } from '../../ui/shell-styles.ts';
import { actionDockStyles } from './action-dock.ts';
import { decisionDialogStyles } from './dialogs.ts';
import { footerStyles } from './footer.ts';
import { gateStyles } from './gates.ts';
import { groupTableStyles } from './group-table.ts';
import { drillHeadingStyles } from './heading.ts';
import { selectionBarStyles } from './selection-bar.ts';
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
  .briefing {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4rem 0.75rem;
    align-items: center;
  }
  .workspace {
    display: grid;
    grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
    gap: 0.5rem 0.75rem;
    align-items: start;
  }
  .workspace .card,
  .final .card {
    padding: 0.5rem 0.75rem;
  }
  .workspace .card.groups {
    padding-block-end: 0;
  }
  [tabindex='-1'] {
    outline: none;
    scroll-margin-block: 0.5rem 5rem;
  }
  .workspace [tabindex='-1']:focus-visible {
    outline: 3px solid var(--focus);
  }
  button.primary {
    font-weight: 600;
    color: var(--on-strong);
    background: var(--strong);
    border-color: var(--strong);
  }
  .task {
    scroll-margin-block-start: 0.4rem;
  }
  .ending {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.5rem 0.75rem;
    align-items: start;
  }
  .compact .scrolls {
    max-height: 24rem;
    overflow-y: auto;
  }
  .compact.closed .scrolls {
    max-height: 32rem;
  }
  @container (width >= 860px) {
    /* The evidence and the gates stay beside a long table. */
    .detail,
    .final {
      position: sticky;
      top: 0.5rem;
    }
    .ending {
      grid-template-columns: minmax(0, 1fr) minmax(0, 2fr);
    }
    .briefing .drill-choice {
      order: 1;
      margin-inline-start: auto;
    }
  }
  @container (width < 860px) {
    .drill-choice {
      flex: 1 1 100%;
    }
    .workspace {
      grid-template-columns: minmax(0, 1fr);
    }
    /* Tall enough that the dock stays at the bottom of a phone, whichever pane is shown. */
    .drill:not(.compact) .workspace {
      min-height: min(100svh - 12rem, 40rem);
    }
    .selection-bar {
      display: flex;
    }
    .workspace[data-pane='groups'] .detail,
    .workspace:not([data-pane='groups']) .overview,
    .workspace[data-pane='gates'] .evidence,
    .workspace[data-pane='evidence'] :is(.gates, .no-gates) {
      display: none;
    }
  }
`;

export const incidentStyles: CSSResult[] = [
  ...shellStyles,
  dialogStyles,
  segmentStyles,
  drillHeadingStyles,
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
