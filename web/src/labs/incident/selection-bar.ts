// The evidence's heading. On a narrow screen it also stands in for the open group's row, and steps to the other groups.
import { css, html } from 'lit';
import { icon } from '../../ui/icon.ts';
import type { DrillContext } from './context.ts';
import { groupCheckbox } from './group-table.ts';
import { describeGroup } from './group-text.ts';

export const selectionBarStyles = css`
  .selection-bar :is(h3, p) {
    display: inline;
    margin: 0 var(--space-1) 0 0;
    font-size: inherit;
  }
  @container (width >= 50rem) {
    .selection-bar :is(.select, p, button.step) {
      display: none;
    }
  }
  @container (width < 50rem) {
    .selection-bar {
      display: grid;
      grid-template-columns: 44px 1fr 44px 44px;
      align-items: start;
      font-size: var(--text-sm);
      background: var(--hand-soft);
      border-radius: var(--radius-control);
    }
    .selection-bar div {
      grid-column: 2;
      min-height: 3lh;
      align-content: center;
      overflow-wrap: anywhere;
    }
  }
  @container (width < 350px) {
    .selection-bar div {
      min-height: 5lh;
    }
  }
  .selection-bar .check {
    height: 3.75rem;
  }
  .selection-bar button {
    display: grid;
    place-items: center;
    height: 3.75rem;
    padding: 0;
    color: var(--hand);
    background: none;
    border: 0;
  }
`;

export function selectionBar(context: DrillContext): unknown {
  const { screen, query, pane, words, look } = context;
  const { groups } = screen;
  const index = groups.findIndex(({ key }) => query.groups.includes(key));
  const group = groups[index];
  const heading = html`<h3>${words.panes.evidence}</h3>`;
  if (!group || pane !== 'evidence') return html`<div>${heading}</div>`;
  const step = (by: number) => () => {
    const next = groups.at((index + by) % groups.length);
    if (next) look({ groups: [next.key], position: 0 });
  };
  return html`<span class="select">${groupCheckbox(group, context)}</span>
    <div>
      ${heading}
      <p aria-live=${screen.progress?.is_running ? 'off' : 'polite'}>
        <b>${words.table.position(index + 1, groups.length)}</b> ${describeGroup(group, context)}
      </p>
    </div>
    <button class="step" aria-label=${words.table.previous} @click=${step(-1)}>${icon('M5 15l7-7 7 7')}</button>
    <button class="step" aria-label=${words.table.next} @click=${step(1)}>${icon('M5 9l7 7 7-7')}</button>`;
}
