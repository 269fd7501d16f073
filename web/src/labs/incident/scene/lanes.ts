// The DLQ's groups, each as a lane of envelopes that opens its evidence.
import { html, nothing, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import { repeat } from 'lit/directives/repeat.js';
import type { Group } from '../../../core/types/incident.ts';
import { envelope, scatter } from '../../../ui/picture/envelope.ts';
import type { ConsoleContext } from '../console/context.ts';
import { groupCheckbox, selectionDecisions, selectionTools } from '../console/group-actions.ts';
import { isFullDrill } from '../context.ts';
import { shownGap } from '../debrief/report-gap.ts';
import { groupSummary, typeName } from '../group-text.ts';

/** More lanes take one row each. The picture is low in a host page, and above a debrief's time bar. */
const MAX_TALL_LANES = { site: 3, low: 2 };

const CELL = { width: 40, height: 28 };
const BELTS = { narrow: { columns: 13, rows: 1 }, tall: { columns: 10, rows: 2 }, thin: { columns: 7, rows: 1 } };

interface Belt {
  columns: number;
  rows: number;
  /** Envelopes for each message. */
  scale: number;
}

export const hasThinLanes = ({ screen, isNarrow, isEmbedded }: ConsoleContext): boolean =>
  isNarrow
    ? !screen.debrief && (isFullDrill(screen) || screen.groups.length > MAX_TALL_LANES.site)
    : screen.groups.length > MAX_TALL_LANES[isEmbedded || shownGap(screen) ? 'low' : 'site'];

/** A phone's first screen has no evidence, and so no open lane. */
export const isOpenLane = ({ key }: Group, { screen, query, view, isNarrow }: ConsoleContext): boolean =>
  query.groups.includes(key) && (!isNarrow || view.hasOpenedGroup || screen.has_logs);

/** The scale follows the largest group as it was before any split or redrive, so that a lane visibly drains. */
function beltOf(context: ConsoleContext): Belt {
  const { columns, rows } = BELTS[context.isNarrow ? 'narrow' : hasThinLanes(context) ? 'thin' : 'tall'];
  const { groups, dots } = context.screen;
  const gone = dots.filter(({ place }) => ['redriven', 'succeeded', 'archived'].includes(place));
  const sizeOf = ({ kind, error }: Group): number =>
    groups.reduce((sum, it) => sum + (it.kind === kind && it.error === error ? it.messages : 0), 0) +
    gone.reduce((sum, it) => sum + (it.kind === kind ? it.ids.length : 0), 0);
  return { columns, rows, scale: Math.min(1, (columns * rows) / Math.max(1, ...groups.map(sizeOf))) };
}

function belt(messages: number, { columns, rows, scale }: Belt): unknown {
  const length = Math.min(Math.ceil(messages * scale), columns * rows);
  const place = (index: number) => ({
    x: ((index % columns) + 0.6) * CELL.width,
    y: (rows - Math.floor(index / columns) - 0.35) * CELL.height,
    size: CELL.width,
    tilt: (scatter(index) - 0.5) * 16,
  });
  return guard(
    [length, rows],
    () => html`<svg class="envelopes" viewBox="0 0 ${(columns + 0.2) * CELL.width} ${(rows + 0.3) * CELL.height}" aria-hidden="true">
      ${Array.from({ length }, (_, index) => envelope({ kind: 'other', ...place(index) }))}
    </svg>`,
  );
}

function lane(group: Group, shape: Belt, context: ConsoleContext): TemplateResult {
  const { screen, checked, isNarrow, words, look, goTo, setView } = context;
  const { key, messages } = group;
  const content = html`${groupSummary(group, context, hasThinLanes(context))}${belt(messages, shape)}
    <b class="count"><span class="unseen">${words.table.messages}</span> ${messages}</b>`;
  if (screen.debrief) return html`<li class="group" data-key=${key}><div class="lane">${content}</div></li>`;
  const isOpen = isOpenLane(group, context);
  const open = (): void => {
    setView({ hasOpenedGroup: true });
    look({ groups: [key], position: 0 });
    goTo('evidence');
  };
  return html`<li class="group ${isOpen ? 'open' : ''}" data-key=${key}>
    ${groupCheckbox(group, context)}
    <button class="lane" aria-current=${isOpen} aria-description=${words.table.open} @click=${open}>${content}</button>
    ${isNarrow && isOpen && checked.length === 0 ? selectionDecisions(context) : nothing}
  </li>`;
}

/** The debrief keeps a lane for each type that has left the DLQ. */
function emptyLanes(context: ConsoleContext): unknown {
  const { screen, words } = context;
  const kinds = new Set(screen.debrief?.fates.map(({ kind }) => kind));
  const lane = (kind: number): TemplateResult =>
    html`<li class="group"><div class="lane"><span class="summary">${typeName(kind, context)} <small>${words.table.noneLeft}</small></span><b class="count">0</b></div></li>`;
  return screen.groups.length === 0 ? [...kinds].map(lane) : nothing;
}

/** It keeps its line when it is empty, so that no lane moves. */
function scrollCue({ hiddenLanes: { above, below }, words }: ConsoleContext): TemplateResult {
  const cue = (arrow: string, count: number) => (count > 0 ? html`<span>${arrow} ${words.table.moreGroups(count)}</span>` : nothing);
  return html`<p class="more-lanes" aria-hidden="true">${cue('↑', above)}${cue('↓', below)}</p>`;
}

export function lanes(context: ConsoleContext): TemplateResult {
  const { screen, checked, isNarrow, words } = context;
  const shape = beltOf(context);
  const items = repeat(
    screen.groups,
    ({ key }) => key,
    (group) => lane(group, shape, context),
  );
  return html`<section class="groups" aria-label=${words.table.title} tabindex=${screen.debrief ? 0 : -1}>
    <h3 class="unseen">${words.table.title}</h3>
    ${selectionTools(context)}
    <ul role="list">${items}${emptyLanes(context)}</ul>
    ${isNarrow && checked.length > 0 ? selectionDecisions(context) : nothing}
  </section>${isNarrow && !screen.debrief ? scrollCue(context) : nothing}`;
}
