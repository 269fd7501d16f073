// A narrow drill's groups: a card for each, and the heading of the open one's evidence.
import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { Group } from '../../../core/types/incident.ts';
import { icon } from '../../../ui/icon.ts';
import { keepInView } from '../../../ui/stop-layout.ts';
import { type DrillContext, isFullDrill } from '../context.ts';
import { typeMarker } from '../diagram/marker.ts';
import { decisions } from '../group-actions.ts';
import { groupCheckbox, grouping, selectAll } from '../group-table.ts';
import { columns, decision, timeToLive } from '../group-text.ts';
import { withMeaning } from '../meaning.ts';
import { runningRedrive } from '../playback.ts';
import type { NarrowView } from './view.ts';

const CHEVRONS = { previous: 'M15 5l-7 7 7 7', next: 'M9 5l7 7-7 7' };

function summary(group: Group, context: DrillContext): TemplateResult {
  const { screen, language, words } = context;
  const decided = decision(group, words);
  const ttl = timeToLive(group, words);
  return html`<span class="type">${typeMarker(group.kind)} ${withMeaning(screen.types[group.kind] ?? '', language)}</span>
    <span class="error" lang="en">${group.error}</span>
    ${columns(context).map(({ title, value }) => html`<span class="known">${title}: <b>${withMeaning(value(group), language)}</b></span>`)}
    ${decided === words.table.noneYet ? nothing : html`<span class="decision">${decided}</span>`}
    ${ttl ? html`<span class="ttl">${ttl}</span>` : nothing}`;
}

/** A running redrive allows no other decision. */
export function selectionDecisions(context: DrillContext): unknown {
  const { screen, checked, words } = context;
  if (!screen.selection?.quarantined || runningRedrive(context)) return nothing;
  return html`<div class="selection-decisions">
    ${checked.length > 0 ? html`<p>${words.table.selected(checked.length)}</p>` : nothing}${decisions(context)}
  </div>`;
}

function card(group: Group, view: NarrowView, context: DrillContext): TemplateResult {
  const { screen, query, checked, subject, words, look, goTo } = context;
  const isCurrent = query.groups.includes(group.key);
  const isOpen = isCurrent && (view.hasOpenedGroup || screen.has_logs);
  const open = () => {
    view.set({ hasOpenedGroup: true });
    look({ groups: [group.key], position: 0 });
  };
  const showEvidence = () => {
    open();
    goTo('evidence');
  };
  return html`<li data-key=${group.key} class="group ${isOpen ? 'open' : ''}" ${keepInView(isCurrent && subject === 'pane')}>
    ${isCurrent ? view.note : nothing}
    <div class="card">
      ${view.isSelecting ? groupCheckbox(group, context) : nothing}
      <button class="summary" aria-current=${isOpen} @click=${open}>${summary(group, context)}</button>
      <button class="to-evidence" aria-label="${words.table.messages} ${group.messages}: ${words.table.open}" @click=${showEvidence}>${group.messages}${icon(CHEVRONS.next)}</button>
      ${isOpen && checked.length === 0 ? selectionDecisions(context) : nothing}
    </div>
  </li>`;
}

/** Selecting starts with the open group. */
export function selectionOptions(view: NarrowView, context: DrillContext): unknown {
  const { screen, query, words, look } = context;
  const selectable = screen.groups.filter((group) => !group.has_failed_again).map(({ key }) => key);
  if (!view.isSelecting && (selectable.length < 2 || !(view.hasOpenedGroup || screen.has_logs))) return nothing;
  const toggle = () => {
    view.set({ isSelecting: !view.isSelecting });
    look({}, view.isSelecting ? [] : query.groups.filter((key) => selectable.includes(key)));
  };
  return html`<div class="group-options">
    <button class="link" data-action="select-several" @click=${toggle}>${view.isSelecting ? words.table.selectOne : words.table.selectSeveral}</button>
    ${view.isSelecting && context.pane === 'groups' ? html`<span class="select-all">${selectAll(context)}</span>` : nothing}
  </div>`;
}

export function groupCards(view: NarrowView, context: DrillContext): TemplateResult {
  const { screen, query, checked, words } = context;
  const cards = repeat(
    screen.groups,
    ({ key }) => key,
    (group) => card(group, view, context),
  );
  return html`<section class="groups" aria-label=${words.table.title} tabindex="-1">
    <h3 class="unseen">${words.table.title}</h3>
    ${query.groups.length === 0 ? view.note : nothing}
    <ul role="list">${cards}</ul>
    ${selectionOptions(view, context)} ${isFullDrill(screen) && screen.has_logs ? grouping(context) : nothing}
    ${checked.length > 0 ? selectionDecisions(context) : nothing}
  </section>`;
}

/** Stands in for the open group's card, and steps to the other groups. */
export function evidenceHeading({ isSelecting }: NarrowView, context: DrillContext): unknown {
  const { screen, query, words, look } = context;
  const { groups } = screen;
  const index = groups.findIndex(({ key }) => query.groups.includes(key));
  const group = groups[index];
  if (!group) return nothing;
  const step = (name: keyof typeof CHEVRONS, by: number) => {
    const keys = [groups.at((index + by) % groups.length) ?? group].map(({ key }) => key);
    return html`<button data-action="${name}-group" aria-label=${words.table[name]} @click=${() => look({ groups: keys, position: 0 })}>${icon(CHEVRONS[name])}</button>`;
  };
  const position = html`<span class="position">${words.table.position(index + 1, groups.length)}</span>`;
  return html`${isSelecting ? groupCheckbox(group, context) : nothing}
    <p class="summary" aria-live=${runningRedrive(context) ? 'off' : 'polite'}>${summary(group, context)}</p>
    ${groups.length > 1 ? html`<div class="group-steps">${position}${step('previous', -1)}${step('next', 1)}</div>` : nothing}`;
}
