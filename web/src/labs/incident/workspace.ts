// The open incident: the diagram and the table, beside the clock, the task and the open group's evidence.
import { html, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { Action, Screen } from '../../core/types/drill.ts';
import type { DrillContext, Tab } from './context.ts';
import './diagram/diagram.ts';
import './evidence/evidence.ts';
import { drillFooter, incidentActions } from './footer.ts';
import { groupTable } from './group-table.ts';
import { selectionBar } from './selection-bar.ts';
import { statusStrip } from './status.ts';
import { type Hint, taskLine } from './task-line.ts';
import { termList } from './terms.ts';

interface Options {
  evidence: Screen | undefined;
  hint: Hint;
  /** A compact lab has no room for the terms and the footer. */
  isCompact: boolean;
  /** Keeps the diagram in view on a small screen too. */
  isWatching: boolean;
  /** Changes when another run is opened. */
  run: unknown;
  setTab(tab: Tab): void;
}

export function workspace(context: DrillContext, { evidence, hint, isCompact, isWatching, run, setTab }: Options): TemplateResult {
  const { screen, language, pane, tab, words, look, act } = context;
  const below = () => [
    incidentActions(context),
    isCompact ? html`<p class="note">${words.invented}</p>` : [termList(context), drillFooter(context)],
  ];
  return html`<div class="workspace scrolls" data-pane=${pane} ?data-watching=${isWatching} ?data-channel=${screen.channel.length > 0}>
    <div class="column overview">
      <div class="card stage"><dlq-incident-diagram .screen=${screen} .language=${language}></dlq-incident-diagram></div>
      ${groupTable(context)}
      <div class="column below">${guard([run, words, isCompact, screen.timeline.length], below)}</div>
    </div>
    <div class="column detail">
      ${statusStrip(context)}${taskLine(context, hint)}
      <section class="card evidence" aria-label=${words.panes.evidence} tabindex="-1">
        ${pane === 'evidence' ? selectionBar(context) : ''}
        <dlq-incident-evidence
          .screen=${evidence}
          .language=${language}
          .tab=${tab}
          @incident-action=${({ detail }: CustomEvent<Action>) => act(detail)}
          @incident-position=${({ detail }: CustomEvent<number>) => look({ position: detail })}
          @incident-tab=${({ detail }: CustomEvent<Tab>) => setTab(detail)}
        ></dlq-incident-evidence>
      </section>
    </div>
  </div>`;
}
