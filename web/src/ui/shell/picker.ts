// The picker for a page's cases, scenarios, topics or exercises.
import { css, html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Text } from '../text/en.ts';

export const pickerStyles = css`
  select.picker {
    flex: 1 1 16rem;
    width: 100%;
    min-width: 0;
    font-size: var(--text-md);
    font-weight: 600;
    text-overflow: ellipsis;
  }
  @container (width >= 760px) {
    select.picker {
      flex: 0 1 23rem;
    }
  }
`;

export interface MenuEntry {
  /** Also its address on the site: `PAGE.html#ID`. */
  id: string;
  title: string;
  /** The heading that it is listed under. The entries of one group are adjacent. */
  group?: string | undefined;
  /** Follows the title in the list, such as a tick. */
  status?: string | undefined;
}

export interface Menu {
  kind: keyof Text['picker']['kinds'];
  entries: readonly MenuEntry[];
  /** Undefined if the lab shows none of the entries. */
  current: string | undefined;
  open(id: string): void;
}

/** Whether a host page chose one exercise for its learners to stay on. A SCORM package always offers its whole set. */
export const isPinned = ({ compact, level, learner }: { compact: boolean; level?: string; learner?: string | undefined }): boolean =>
  compact && Boolean(level) && learner === undefined;

export function picker({ kind, entries, current, open }: Menu, text: Text): TemplateResult {
  const option = ({ id, title, status }: MenuEntry) =>
    html`<option value=${id} .selected=${live(id === current)}>${status ? `${title} ${status}` : title}</option>`;
  const group = (name: string | undefined) => {
    const options = entries.filter((entry) => entry.group === name).map(option);
    return name ? html`<optgroup label=${name}>${options}</optgroup>` : options;
  };
  return html`<select class="picker" aria-label=${text.picker.kinds[kind]} @change=${({ target }: Event) => open((target as HTMLSelectElement).value)}>
    ${entries.some(({ id }) => id === current) ? nothing : html`<option value="" disabled .selected=${live(true)}>${text.picker.custom}</option>`}
    ${[...new Set(entries.map((entry) => entry.group))].map(group)}
  </select>`;
}
