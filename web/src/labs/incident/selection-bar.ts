// On a narrow screen, stands in for the open group's row above its evidence, and steps to the other groups.
import { css, html, nothing } from 'lit';
import { icon } from '../../ui/icon.ts';
import type { DrillContext } from './context.ts';
import { groupCheckbox } from './group-table.ts';
import { describeGroup } from './group-text.ts';

export const selectionBarStyles = css`
  .selection-bar {
    display: none;
    grid-template-columns: 44px 1fr 44px 44px;
    align-items: start;
    font-size: 0.8rem;
    background: color-mix(in srgb, var(--hand) 12%, var(--card));
    border-radius: 10px;
  }
  .selection-bar p {
    min-height: 3lh;
    margin: 0.2rem 0;
    align-content: center;
    overflow-wrap: anywhere;
  }
  @container (width < 350px) {
    .selection-bar p {
      min-height: 5lh;
    }
  }
  .selection-bar .check {
    height: 4rem;
  }
  .selection-bar button {
    display: grid;
    place-items: center;
    height: 4rem;
    padding: 0;
    color: var(--hand);
    background: none;
    border: 0;
  }
`;

export function selectionBar(context: DrillContext): unknown {
  const { screen, query, words, look } = context;
  const { groups } = screen;
  const index = groups.findIndex(({ key }) => query.groups.includes(key));
  const group = groups[index];
  if (!group) return nothing;
  const step = (by: number) => () => {
    const next = groups.at((index + by) % groups.length);
    if (next) look({ groups: [next.key], position: 0 });
  };
  return html`<div class="selection-bar">
    <span class="select">${groupCheckbox(group, context)}</span>
    <p aria-live=${screen.progress?.is_running ? 'off' : 'polite'}>
      <b>${words.table.position(index + 1, groups.length)}</b> ${describeGroup(group, context)}
    </p>
    <button aria-label=${words.table.previous} @click=${step(-1)}>${icon('M5 15l7-7 7 7')}</button>
    <button aria-label=${words.table.next} @click=${step(1)}>${icon('M5 9l7 7 7-7')}</button>
  </div>`;
}
