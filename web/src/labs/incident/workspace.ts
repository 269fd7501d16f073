// The open incident: the task, the diagram and the table, beside the clock, the channel and the open group's evidence.
import { html, nothing, type TemplateResult } from 'lit';
import type { Action, Screen } from '../../core/types/drill.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import { type DrillContext, isFullDrill, type Tab } from './context.ts';
import './diagram/diagram.ts';
import './evidence/evidence.ts';
import { incidentActions } from './footer.ts';
import { groupTable } from './group-table.ts';
import { selectionBar } from './selection-bar.ts';
import { channel, clock } from './status.ts';
import { taskCard } from './task-card.ts';
import { nextStep } from './task-line.ts';

/** In a host page, `dock` goes between the open pane and the diagram, so that it is beside whichever changes. */
export function workspace(context: DrillContext, evidence: Screen | undefined, dock?: unknown): TemplateResult {
  const { screen, language, pane, tab, subject, hasColumn, words, look, act, workIn } = context;
  const { isInEvidence = false } = nextStep(context);
  const actions = html`<div class="column below">${incidentActions(context)}</div>`;
  return html`<div class="workspace" data-pane=${pane} data-subject=${subject} ?data-fits-laptop=${hasColumn && !isFullDrill(screen)}>
    <div class="column overview">
      ${hasColumn ? nothing : taskCard(context)}
      <div class="card stage" ${keepInView(subject === 'status')}><dlq-incident-diagram .screen=${screen} .language=${language}></dlq-incident-diagram></div>
      ${groupTable(context)}
      ${dock ? nothing : actions}
    </div>
    <div class="column detail">
      ${clock(context)}${channel(context)}
      <section class="card evidence" aria-label=${words.panes.evidence} tabindex="-1">
        <div class="selection-bar" ${keepInView(subject === 'pane' && pane === 'evidence' && !isInEvidence)}>${selectionBar(context)}</div>
        <dlq-incident-evidence
          .screen=${evidence}
          .language=${language}
          .tab=${tab}
          .isAnswerDue=${isInEvidence}
          @incident-action=${({ detail }: CustomEvent<Action>) => act(detail)}
          @incident-position=${({ detail }: CustomEvent<number>) => look({ position: detail })}
          @incident-tab=${({ detail }: CustomEvent<Tab>) => workIn('evidence', detail)}
        ></dlq-incident-evidence>
      </section>
    </div>
    ${dock ? [dock, actions] : nothing}
  </div>`;
}
