// The table of groups: what is known about each, its decision, and which are selected.
import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { live } from 'lit/directives/live.js';
import { repeat } from 'lit/directives/repeat.js';
import type { Group } from '../../core/types/incident.ts';
import { checkbox } from '../../ui/controls.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import { type DrillContext, isFullDrill } from './context.ts';
import { typeMarker } from './diagram/marker.ts';
import { type Column, columns, decision, describeGroup, timeToLive } from './group-text.ts';
import { withMeaning } from './meaning.ts';

/** Adds a group to the selection or removes it, and opens its evidence. A HELD group can only be read. */
export function groupCheckbox(group: Group, context: DrillContext): unknown {
  const { checked, look } = context;
  const { key } = group;
  if (group.has_failed_again) return nothing;
  const isChecked = checked.includes(key);
  const toggle = () => look({ groups: [key], position: 0 }, isChecked ? checked.filter((other) => other !== key) : [...checked, key]);
  return html`<label class="check">
    <input type="checkbox" aria-label=${describeGroup(group, context)} .checked=${live(isChecked)} @change=${toggle} />
  </label>`;
}

export function selectAll({ screen, checked, isNarrow, words, look }: DrillContext): TemplateResult {
  const keys = screen.groups.filter(({ undecided }) => undecided > 0).map(({ key }) => key);
  const isAll = checked.length > 0 && keys.every((key) => checked.includes(key));
  const label = words.table.selectAll;
  return html`<label class="check" title=${label}>
    <input type="checkbox" .checked=${live(isAll)} .indeterminate=${live(checked.length > 0 && !isAll)} @change=${() => look({}, isAll ? [] : keys)} />
    <span class=${isNarrow ? '' : 'unseen'}>${label}</span>
  </label>`;
}

const isFollowed = ({ subject, pane }: DrillContext): boolean => subject === 'pane' && pane === 'groups';

function row(group: Group, shown: Column[], context: DrillContext): TemplateResult {
  const { screen, query, language, words, look, goTo } = context;
  const { key, kind, error, messages, undecided } = group;
  const isOpen = query.groups.includes(key);
  const open = ({ target }: Event) => {
    if ((target as Element).closest('.check')) return;
    look({ groups: [key], position: 0 });
    goTo('evidence');
  };
  const ttl = timeToLive(group, words);
  return html`<tr class="group ${screen.selection?.groups.includes(key) ? 'selected' : ''} ${isOpen ? 'open' : ''}" data-key=${key} @click=${open} ${keepInView(isOpen && isFollowed(context))}>
    <td class="select">${groupCheckbox(group, context)}</td>
    <th scope="row" class="type"><button aria-current=${isOpen} title=${words.table.open}>${typeMarker(kind)} ${withMeaning(screen.types[kind] ?? '', language)}</button></th>
    <td class="error">${error}</td>
    ${shown.map(({ value }) => html`<td class="fact">${withMeaning(value(group), language)}</td>`)}
    <td class="count">${messages}</td>
    <td class="decision ${undecided > 0 ? 'undecided' : ''}">${decision(group, words)}${ttl ? html`<span class="ttl">${ttl}</span>` : nothing}</td>
  </tr>`;
}

export const grouping = ({ screen, query: { split }, words: { table }, look }: DrillContext): TemplateResult =>
  html`<div class="table-options">
    ${checkbox(table.bySegment(screen.segment_field), split.segment, (segment) => look({ split: { ...split, segment } }))}
    ${checkbox(table.byRepeat, split.repeat, (repeat) => look({ split: { ...split, repeat } }))}
  </div>`;

export function groupTable(context: DrillContext): TemplateResult {
  const { screen, query, checked, words } = context;
  const { table } = words;
  const shown = columns(context);
  const shared = [words, screen.drill, shown.length, query.groups[0], checked.join(), isFollowed(context)];
  const rows = (groups: Group[]) =>
    repeat(
      groups,
      ({ key }) => key,
      (group) => guard([...shared, ...Object.values(group)], () => row(group, shown, context)),
    );
  const isAtStart = context.hasColumn && context.subject === 'task';
  const failed = screen.groups.filter((group) => group.has_failed_again);
  const failedRows = html`<tbody>
    <tr class="failed-again"><th scope="rowgroup" colspan=${shown.length + 5}>${table.failedAgain}</th></tr>
    ${rows(failed)}
  </tbody>`;
  return html`<section class="card groups group-table" aria-label=${table.title} tabindex="-1" @change=${() => context.workIn('groups')}>
    <h3 class="unseen">${table.title}</h3>
    <table data-facts=${shown.length}>
      <thead ${keepInView(isAtStart || (isFollowed(context) && query.groups.length === 0))}>
        <tr>
          <th scope="col" class="select select-all">${selectAll(context)}</th>
          <th scope="col" class="type">${table.type}</th>
          <th scope="col" class="error">${table.error}</th>
          ${shown.map(({ title }) => html`<th scope="col" class="fact">${title}</th>`)}
          <th scope="col" class="count">${table.messages}</th>
          <th scope="col">${table.decision}</th>
        </tr>
      </thead>
      <tbody>${rows(screen.groups.filter((group) => !group.has_failed_again))}</tbody>
      ${failed.length > 0 ? failedRows : nothing}
    </table>
    ${isFullDrill(screen) ? guard([words, screen.drill, query.split], () => grouping(context)) : nothing}
  </section>`;
}
