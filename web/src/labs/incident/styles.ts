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
    --status-height: 2.4rem;
    display: grid;
    grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
    gap: 0.5rem 0.75rem;
    align-items: start;
  }
  .workspace[data-channel] {
    --status-height: 8.4rem;
  }
  .workspace .card {
    padding: 0.5rem 0.75rem;
  }
  .workspace .card.groups {
    padding: 0 0.25rem 0.25rem;
  }
  .below {
    contain: layout;
  }
  .stage,
  .status {
    top: 0;
    z-index: 1;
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
  .compact .scrolls {
    max-height: 32rem;
    overflow-y: auto;
  }
  @container (width >= 860px) {
    .overview {
      align-self: stretch;
    }
    .detail {
      position: sticky;
      top: 0;
    }
    @media (height >= 520px) {
      :is(.drill:not(.compact), [data-watching]) .stage {
        position: sticky;
        & ~ * {
          --sticky-top: 25cqi;
        }
      }
    }
  }
  @container (width < 860px) {
    .workspace {
      --sticky-top: var(--status-height);
      display: flex;
      flex-direction: column;
      align-items: stretch;
      gap: 0.3rem;
    }
    .workspace[data-channel] {
      --status-height: 6.3rem;
    }
    .overview,
    .detail {
      display: contents;
    }
    :is(.overview, .detail) > * {
      flex: none;
    }
    .status {
      z-index: 2;
      order: -3;
    }
    .stage {
      top: var(--status-height);
      order: -2;
    }
    .workspace .stage {
      padding-block: 0.2rem;
    }
    .task {
      order: -1;
      scroll-margin-block-start: calc(var(--sticky-top) + 0.25rem);
    }
    .workspace .evidence {
      scroll-margin-block: var(--sticky-top) 0;
    }
    .below {
      order: 1;
    }
    .selection-bar {
      display: grid;
    }
    [data-pane='groups'] .evidence,
    [data-pane='evidence'] .groups {
      display: none;
    }
    @media (height >= 520px) {
      .status,
      [data-watching] .stage {
        position: sticky;
      }
    }
    /* A tablet has room for the diagram at all times. */
    @media (width >= 640px) and (height >= 900px) {
      .drill:not(.compact) .workspace {
        --sticky-top: calc(var(--status-height) + 39cqi);
        & .stage {
          position: sticky;
        }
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
