// The drill's styles, and its layout in two columns.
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
import { narrowDockStyles } from './narrow/dock.ts';
import { narrowStyles } from './narrow/styles.ts';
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
  .workspace.wide {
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
  .workspace .card.group-table {
    padding: 0 var(--space-1) var(--space-1);
  }
  .workspace .card:is(.stage, .evidence) {
    padding: var(--space-2);
  }
  .evidence-title {
    font-size: inherit;
  }
  .workspace :is(.card, tr, button, input, [data-in-view], dlq-incident-channel, .evidence-title) {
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
  /* A long pane scrolls by itself, so that the dock stays near. A shadow shows that there is more. */
  .embedded :is(.groups, .card.evidence) {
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
  .compact > .note {
    font-size: var(--text-xs);
  }
  /* A compact drill has room for the diagram only while that is what changes. */
  .compact .wide:not([data-subject='status'], :has(.playback)) .stage {
    display: none;
  }
  /* The clock comes into view with it. */
  .detail dlq-incident-channel {
    --sticky-top: 3rem;
  }
  /* The table's headings, the evidence and the incident's actions stay in view while a long table scrolls. */
  @media screen and (height >= 340px) {
    .on-site .detail {
      position: sticky;
      top: 0;
      grid-auto-rows: max-content;
      max-height: 100cqh;
      overflow-y: auto;
    }
  }
  @media screen and (height >= 520px) {
    .on-site .overview {
      --pinned-inset: var(--space-3);
      & :is(.group, .stage) {
        scroll-margin-block: 3rem 4rem;
      }
      & .incident-actions {
        position: sticky;
        bottom: calc(-1 * var(--pinned-inset));
        padding-block: var(--space-1) var(--pinned-inset);
        background: var(--page);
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
  gateStyles,
  actionDockStyles,
  decisionDialogStyles,
  footerStyles,
  layout,
  narrowDockStyles,
  narrowStyles,
];
