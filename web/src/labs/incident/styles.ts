// The drill's styles, and its layout: the workspace has a fixed height, and its panes scroll inside it.
import { type CSSResult, css } from 'lit';
import { dialogStyles } from '../../ui/dialog.ts';
import { handInStyles } from '../../ui/exercise/hand-in.ts';
import { foldStyles } from '../../ui/fold.ts';
import { segmentStyles } from '../../ui/shell/segments.ts';
import { shellStyles } from '../../ui/shell/shell-styles.ts';
import { cardStyles } from './card/styles.ts';
import { decisionDialogStyles } from './console/dialog-parts.ts';
import { drillDockStyles } from './console/dock.ts';
import { gateStyles } from './console/gates.ts';
import { sheetStyles } from './console/sheets.ts';
import { statusStyles } from './console/status.ts';
import { summaryStyles } from './debrief/summary.ts';
import { recordStyles } from './evidence/styles.ts';
import { quizStyles } from './quiz/styles.ts';
import { sceneStyles } from './scene/styles.ts';
import { timeBarStyles } from './time-bar.ts';

const layout = css`
  .lab,
  .drill {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
    align-content: start;
  }
  .drill-choice {
    display: flex;
    flex: 1 1 20rem;
    gap: var(--space-2);
    min-width: 0;
    & select.picker {
      flex: 1;
      width: 0;
    }
  }
  /* The picker has the title too. */
  .lab-heading:has(.picker) h2,
  .embedded .brief-title {
    position: absolute;
    clip-path: inset(50%);
  }
  .lab-heading:has(.picker) hgroup {
    display: contents;
  }
  .workspace {
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
    height: max(17rem, 100cqh);
    & > .card {
      flex: 1 1 0;
      min-height: 0;
    }
    & > :not(.card) {
      flex: none;
    }
    & > .latest-post:not(:has(p)) {
      position: absolute;
    }
    & > .close-failed {
      margin-block-start: calc(-1 * var(--space-2));
    }
    & > .links {
      margin-block: calc(-1 * var(--space-2));
    }
  }
  .embedded .workspace {
    height: 29rem;
  }
  .wide .workspace > .scene {
    flex: 0 0 54%;
  }
  .wide .workspace.full > .scene {
    flex-basis: 60%;
  }
  /* In a low window the open lane stays whole, and the notes below it scroll. */
  .narrow .workspace > .scene:not(:has(.progress)) {
    min-height: 16rem;
  }
  .narrow .workspace:has(.close-failed) > .evidence {
    min-height: 12rem;
  }
  .card.scene {
    box-sizing: border-box;
    padding: var(--space-1) var(--space-2) var(--space-2);
  }
  .card.scene:has(.more-lanes) {
    padding-block-end: 0;
  }
  .wide .card.scene {
    padding: var(--space-2) var(--space-4) var(--space-3);
  }
  .card:is(.evidence, .opening) {
    display: flex;
    flex-direction: column;
    overflow-y: auto;
    scrollbar-width: thin;
  }
  .card.evidence {
    padding: 0 var(--space-2);
    & > * {
      flex: none;
    }
    & > .group-card {
      flex: 1 0 auto;
      padding-block-end: var(--space-1);
    }
  }
  .wide .card.evidence {
    padding: var(--space-1) var(--space-4) 0;
  }
  .introduction {
    margin: 0;
    color: var(--ink-soft);
    white-space: pre-line;
    .wide & {
      position: absolute;
      width: 60%;
    }
  }
  .brief-title {
    margin: 0 0 var(--space-3);
    font-size: var(--text-title);
    font-weight: 700;
  }
  .open-group,
  .selection-tools {
    display: flex;
    align-items: center;
    justify-content: space-between;
    & > p {
      flex: 1;
      margin: var(--space-1);
    }
  }
  /* The group's name stays in view with its decisions. */
  .evidence:has(> .selection-decisions) {
    & > .open-group {
      position: sticky;
      top: 0;
      z-index: 5;
      background: var(--card);
    }
  }
  :is(.group, .open-group) > .check {
    justify-content: center;
  }
  .select-all {
    padding-inline-start: 13px;
  }
  .group-steps {
    display: grid;
    grid-template-columns: 44px 44px;
    font-size: var(--text-xs);
    color: var(--ink-soft);
    text-align: center;
    & > span {
      grid-column: 1 / -1;
      margin-block: var(--space-1) -0.5rem;
    }
  }
  .selection-decisions {
    box-sizing: border-box;
    width: 100%;
    padding: 0 var(--space-1) var(--space-1);
    & > p {
      margin: 0;
      font-size: var(--text-sm);
      font-weight: 600;
    }
  }
  :is(.groups, .evidence) > .selection-decisions {
    position: sticky;
    bottom: 0;
    padding: var(--space-1) 0 var(--space-2);
    background: var(--card);
  }
  /* Its line shows that the card goes on beneath it. */
  .evidence > .selection-decisions {
    z-index: 5;
    box-shadow: 0 -4px 6px -4px var(--line-strong);
  }
  .result {
    margin: 0;
    padding: var(--space-1) var(--space-3);
    font-size: var(--text-sm);
    white-space: pre-line;
    background: color-mix(in srgb, var(--focus) 10%, var(--card));
    border-radius: var(--radius-control);
    &.held {
      background: var(--held-soft);
    }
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
`;

export const incidentStyles: CSSResult[] = [
  ...shellStyles,
  dialogStyles,
  foldStyles,
  handInStyles,
  segmentStyles,
  statusStyles,
  ...sceneStyles,
  gateStyles,
  drillDockStyles,
  decisionDialogStyles,
  sheetStyles,
  summaryStyles,
  ...cardStyles,
  timeBarStyles,
  recordStyles,
  quizStyles,
  layout,
];
