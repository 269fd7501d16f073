// The layout of the code lab: the task and the editor beside the instructions or the result, or all in one column.
import { type CSSResult, css } from 'lit';
import { foldStyles } from '../../ui/fold.ts';
import { segmentStyles } from '../../ui/segments.ts';
import { sequenceStyles } from '../../ui/sequence-styles.ts';
import { shellStyles } from '../../ui/shell-styles.ts';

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
    flex: 1 1 38rem;
    flex-wrap: wrap;
    gap: 0.4rem;
    align-items: center;
    min-width: 0;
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
  .hint-panel {
    display: contents;
  }
  .pass-note p {
    flex: 1 1 16rem;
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
  .editor {
    height: 16rem;
    font-size: 0.82rem;
    isolation: isolate;
  }
  #editor-help {
    font-size: 0.8rem;
  }
  .compact #editor-help {
    display: none;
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
  .shared,
  .code-notice p,
  .pass-note,
  .verdict {
    padding: 0.3rem 0.7rem;
    overflow-wrap: anywhere;
    background: var(--page);
    border-radius: 8px;
  }
  .verdict {
    min-height: 3.2em;
    font-size: clamp(0.85rem, 2.2cqi, 0.92rem);
    align-content: center;
  }
  .verdict > b {
    margin-inline-end: 0.3rem;
  }
  [data-verdict='passed'] {
    background: var(--pass-soft);
  }
  [data-verdict='failed'] {
    background: var(--held-soft);
  }
  .shared,
  .code-notice p,
  [data-verdict='could_not_check'] {
    background: var(--aside-soft);
  }
  .verdict.stale {
    background: var(--page);
  }
  .seq-actors {
    position: sticky;
    top: 0;
    z-index: 1;
  }
  .sequence small {
    color: var(--ink-soft);
    white-space: nowrap;
  }
  .money {
    font-weight: 700;
  }
  .money::before {
    content: '';
    display: inline-block;
    width: 0.7em;
    height: 0.7em;
    margin-inline-end: 0.3rem;
    background: var(--coin);
    border: 1px solid var(--coin-edge);
    border-radius: 50%;
  }
  .dock progress {
    position: absolute;
    inset: 0.35rem 0.75rem auto;
    width: calc(100% - 1.5rem);
    height: 0.7rem;
    accent-color: var(--strong);
  }
  .card.side {
    padding: 0.6rem 0.75rem;
  }
  .segments label {
    flex: 1;
  }
  .panel {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: max-content;
    gap: 0.5rem;
    padding-inline: 5px;
    overflow-wrap: anywhere;
    /* A shadow shows that there is more to scroll to. The first layer covers it at the end. */
    background:
      linear-gradient(transparent, var(--card) 50%) bottom / 100% 2.5rem no-repeat local,
      linear-gradient(transparent, var(--line)) bottom / 100% 1rem no-repeat;
  }
  .panel :is(ol, ul) {
    margin: 0;
    padding-inline-start: 1.4rem;
  }
  .panel > button {
    justify-self: start;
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
  @container (width < 960px) {
    .compact .editor {
      height: 11rem;
    }
    .compact .panel {
      max-height: 14rem;
      overflow-y: auto;
    }
  }
  @container (width >= 960px) {
    .workspace {
      grid-template: clamp(24rem, 100vh - 18.5rem, 60rem) / repeat(2, minmax(0, 1fr));
    }
    .workspace.compact {
      grid-template-rows: 40rem;
    }
    .editor,
    .panel {
      flex: 1;
      min-height: 0;
    }
    .panel {
      overflow-y: auto;
    }
  }
`;

export const styles: CSSResult[] = [...shellStyles, segmentStyles, foldStyles, layout, sequenceStyles];
