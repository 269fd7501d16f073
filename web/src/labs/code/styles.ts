// The layout of the code lab: the task and the editor beside the instructions or the result, or all in one column.
import { type CSSResult, css } from 'lit';
import { foldStyles } from '../../ui/fold.ts';
import { playerStyles } from '../../ui/picture/player.ts';
import { sequenceStyles } from '../../ui/picture/sequence/styles.ts';
import { labLinkStyles } from '../../ui/shell/lab-link.ts';
import { segmentStyles } from '../../ui/shell/segments.ts';
import { shellStyles } from '../../ui/shell/shell-styles.ts';
import { verdictStyles } from './dock.ts';
import { foldedPanelStyles } from './folds.ts';

const layout = css`
  .lab,
  .workspace {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.5rem 0.75rem;
  }
  .work,
  .side {
    display: flex;
    flex-direction: column;
    gap: 0.4rem;
    font-size: 0.92rem;
  }
  p {
    margin: 0;
  }
  .code-choices {
    display: flex;
    flex-wrap: wrap;
    gap: 0.4rem;
    align-items: center;
    min-width: 0;
  }
  .compact-heading {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-3);
    align-items: center;
    justify-content: space-between;
    & h2 {
      font-size: var(--text-lg);
    }
    &:has(.picker) h2 {
      position: absolute;
      clip-path: inset(50%);
    }
    &:has(.picker) .code-choices {
      flex: 1;
    }
  }
  .lab-heading .code-choices {
    flex: 1 1 38rem;
  }
  .code-choices .picker {
    flex: 1 1 16rem;
  }
  .code-choices .segments {
    flex-wrap: nowrap;
  }
  .code-choices .segments label {
    flex: none;
  }
  .code-choices > button {
    margin-inline-start: auto;
    font-size: 0.85rem;
  }
  .code-notice:not(:has(p)) {
    position: absolute;
  }
  .gate-progress {
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr);
    gap: 0.1rem 0.6rem;
    margin: 0;
    font-size: 0.82rem;
  }
  .gate-progress dd {
    margin: 0;
  }
  .panel .gate-progress ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.6rem;
    padding: 0;
    list-style: none;
  }
  [data-gate] > b {
    color: var(--held);
  }
  [data-gate='works'] > b {
    color: var(--pass);
  }
  a {
    color: var(--focus);
  }
  code,
  .sequence small {
    font-size: max(0.75rem, 0.84em);
  }
  .editor {
    font-size: 0.82rem;
    isolation: isolate;
    /* Scrolling back to the code also shows as much of the task as fits. */
    scroll-margin-top: 100vh;
  }
  .bounded .editor {
    height: 16rem;
  }
  #editor-help {
    font-size: 0.8rem;
  }
  .compact #editor-help {
    display: none;
  }
  @container (width < 480px) {
    #editor-help {
      display: none;
    }
  }
  @media (pointer: coarse) {
    /* iOS zooms in on a field with smaller text. */
    .editor {
      font-size: 16px;
    }
    #editor-help {
      display: none;
    }
  }
  /* Handlers of 44 columns fit a phone. Unlike a smaller font size, this does not make iOS zoom in. */
  @container (width < 480px) {
    .editor {
      font-size: 16px;
      font-size-adjust: ch-width 0.45;
    }
    .editor .cm-editor .cm-scroller {
      line-height: 1.35;
    }
  }
  .task-title {
    display: none;
    font-size: var(--text-lg);
    font-weight: 700;
  }
  [data-action='use-solution'] {
    margin-block-end: var(--space-2);
  }
  .shared,
  .code-notice p,
  .lesson {
    padding: 0.3rem 0.7rem;
    overflow-wrap: anywhere;
    background: var(--aside-soft);
    border-radius: 8px;
  }
  .lesson {
    font-size: 1rem;
    background: var(--pass-soft);
  }
  .played-run {
    --row-height: 2rem;
    display: flex;
    flex-direction: column;
    max-height: max(20rem, var(--stage-height, 40rem) - 5rem);
    outline: none;
    &[data-whole] {
      max-height: none;
    }
  }
  .run-buttons {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
  }
  .sequence small {
    color: var(--ink-soft);
    white-space: nowrap;
  }
  .wording svg {
    vertical-align: middle;
  }
  .wording {
    padding-inline: var(--space-2);
    background: var(--aside-soft);
    border-radius: var(--radius-control);
  }
  .fault {
    color: color-mix(in srgb, var(--aside) 70%, var(--ink));
  }
  .money,
  .repeated {
    font-weight: 700;
  }
  .card.side {
    padding: 0.6rem 0.75rem;
  }
  .segments label {
    flex: 1;
  }
  .panel,
  .instructions,
  .hint-panel,
  .failing-run {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: max-content;
    gap: 0.5rem;
    overflow-wrap: anywhere;
  }
  .bounded .panel {
    padding-inline: 5px;
    /* A shadow shows that there is more to scroll to. The first layer covers it at the end. */
    background:
      linear-gradient(transparent, var(--card) 50%) bottom / 100% 2.5rem no-repeat local,
      linear-gradient(transparent, var(--line)) bottom / 100% 1rem no-repeat;
  }
  .panel :is(ol:not([role]), ul) {
    margin: 0;
    padding-inline-start: 1.4rem;
  }
  .panel pre {
    margin: 0;
    white-space: pre-wrap;
  }
  .reference {
    display: grid;
    margin: 0;
  }
  .reference dt {
    font-weight: 700;
    border-block-start: 1px solid var(--line);
  }
  .reference dd {
    margin: 0 0 0.25rem;
  }
  .panel .invariants {
    padding: 0;
  }
  .invariants li,
  .difference {
    display: flex;
    gap: 0.5rem;
    align-items: center;
    padding-block: 0.2rem;
    border-block-start: 1px solid var(--line);
  }
  :is(.invariants li, .difference) > span {
    flex: 1;
  }
  .unit-tests li {
    overflow-wrap: anywhere;
  }
  .invariants b {
    width: 1em;
  }
  [data-status='holds'] > b {
    color: var(--pass);
  }
  [data-status='broken'] > b {
    color: var(--held);
  }
  button[aria-current='true'] {
    color: var(--hand);
    border-color: var(--hand);
  }
  @container (width >= 560px) {
    .reference {
      grid-template-columns: 11.5rem minmax(0, 1fr);
    }
    .reference dd {
      padding-inline-start: 0.5rem;
      border-block-start: 1px solid var(--line);
    }
  }
  /* The code and the panel share one height, and the one in use has most of it. */
  @container (width < 960px) {
    .bounded.compact {
      --shared-height: 23.5rem;
      --editor-height: 15rem;
      &[data-task='state-machine'] {
        --shared-height: 26.5rem;
        --editor-height: 21rem;
      }
      &[data-reading] {
        --editor-height: 9rem;
      }
      & .editor {
        height: var(--editor-height);
      }
      & .panel {
        max-height: calc(var(--shared-height) - var(--editor-height));
        overflow-y: auto;
      }
    }
  }
  @container (width >= 960px) {
    .workspace:not(.folded) {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
    .bounded {
      grid-template-rows: clamp(24rem, 100vh - 18.5rem, 60rem);
    }
    .workspace.compact:not(.folded) {
      grid-template-rows: 40rem;
    }
    .bounded :is(.editor, .panel) {
      flex: 1;
      min-height: 0;
    }
    .bounded .panel {
      overflow-y: auto;
    }
    .task-title {
      display: block;
    }
    /* A handler's failing run scrolls by itself, so that the title, the code and the explanation stay in view. */
    @media screen and (height >= 520px) {
      .growing .side:has(.failing-run .played-run:not([data-whole])) {
        position: sticky;
        top: 0;
        box-sizing: border-box;
        height: 100cqh;
        & :is(.panel, .failing-run) {
          display: flex;
          flex: 1;
          flex-direction: column;
          gap: var(--space-1);
          min-height: 0;
        }
        & .runs {
          grid-template-columns: auto minmax(0, 1fr);
          gap: var(--space-2);
          align-items: center;
        }
        & .played-run {
          min-height: 12rem;
        }
      }
    }
  }
`;

export const styles: CSSResult[] = [
  ...shellStyles,
  segmentStyles,
  labLinkStyles,
  foldStyles,
  verdictStyles,
  layout,
  foldedPanelStyles,
  sequenceStyles,
  playerStyles,
];
