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
import { termStyles } from './terms.ts';

const layout = css`
  .lab,
  .drill,
  .column {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
    align-content: start;
  }
  .workspace {
    display: grid;
    grid-template-columns: minmax(0, 1fr) max(19.5rem, 35%);
    gap: var(--space-2) var(--space-3);
    align-items: start;
  }
  .reference {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 24rem), 1fr));
    gap: var(--space-2) var(--space-3);
  }
  :is(.workspace, .reference) .card {
    padding: var(--space-2) var(--space-3);
  }
  .workspace .card.groups {
    padding: 0 var(--space-1) var(--space-1);
  }
  .workspace .card:is(.stage, .evidence) {
    padding: var(--space-2);
  }
  .below {
    order: 3;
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
  .workspace > .dock {
    order: 1;
  }
  /* A long pane scrolls by itself, so that the dock stays near. A shadow shows that there is more. */
  .embedded .card:is(.groups, .evidence) {
    box-sizing: border-box;
    max-height: var(--pane-height, 28rem);
    overflow-y: auto;
    background:
      linear-gradient(transparent, var(--card) 50%) bottom / 100% 2rem no-repeat local,
      linear-gradient(transparent, var(--line-strong) 350%) bottom / 100% 1rem no-repeat,
      var(--card);
  }
  .embedded .groups {
    --pane-height: 22rem;
  }
  /* In a text column, a compact drill's pane takes the height that the rest leaves. */
  @container (36rem <= width < 50rem) {
    .compact .workspace .card {
      --pane-height: 17.75rem;
    }
    .compact .rules[open] ~ .workspace {
      & .card {
        --pane-height: 14.5rem;
      }
      & .messages {
        min-height: 0;
      }
      & dlq-incident-channel {
        display: none;
      }
    }
    /* During a redrive the diagram takes the pane's place and height, so that the buttons do not move. */
    .compact .rules:not([open]) ~ .workspace .card {
      box-sizing: border-box;
      height: var(--pane-height);
    }
    .compact .workspace .card.stage {
      order: 0;
      align-content: center;
    }
    .compact .workspace:not([data-subject='status']:has(.playback)) .stage,
    .compact [data-subject='status']:has(.playback) .card:is(.groups, .evidence) {
      display: none;
    }
  }
  .drill.compact {
    gap: var(--space-1);
  }
  /* The picker has the title too. */
  .compact .lab-heading:has(.picker) h2 {
    position: absolute;
    clip-path: inset(50%);
  }
  /* The task folds with the rules. */
  .compact .rules:not([open]) ~ .workspace .drill-task {
    display: none;
  }
  .workspace [data-action='switch-pane'] {
    display: var(--pane-switch, block);
  }
  .compact > .note {
    font-size: var(--text-xs);
  }
  /* A compact drill has room for the diagram only while that is what changes. */
  .compact .workspace:not([data-subject='status'], :has(.playback)) .stage {
    display: none;
  }
  @container (width >= 50rem) {
    /* The clock comes into view with it. */
    .detail dlq-incident-channel {
      --sticky-top: 3rem;
    }
    .embedded .workspace {
      --pane-switch: none;
      grid-template-rows: repeat(4, auto) 1fr;
      & .overview {
        display: contents;
      }
      & .detail {
        grid-area: 1 / 2 / -1;
      }
    }
    /* The groups come first where both may not fit. The order ignores their number, so that it holds for a whole run. */
    .embedded .stage {
      order: 2;
    }
    @media (height < 60rem) {
      .on-site .workspace:not([data-fits-laptop]) .stage {
        order: 2;
      }
    }
    @media (height < 40rem) {
      .on-site .stage {
        order: 2;
      }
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
  @container (width < 50rem) {
    .workspace {
      display: flex;
      flex-direction: column;
      align-items: stretch;
      gap: var(--space-1);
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
      padding: var(--space-1);
    }
    .groups,
    .evidence {
      order: 1;
    }
    /* The groups and the diagram do not fit together. */
    .workspace :is(.stage, dlq-incident-channel) {
      order: 2;
    }
    .embedded .evidence {
      --pane-height: 24rem;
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
  termStyles,
  groupTableStyles,
  selectionBarStyles,
  gateStyles,
  actionDockStyles,
  decisionDialogStyles,
  footerStyles,
  layout,
];
