// A wide drill: the task, the table and the diagram, beside the clock, the channel and the open group's evidence.
import { html, nothing, type TemplateResult } from 'lit';
import type { Action, Screen } from '../../core/types/drill.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import type { DrillContext, Tab } from './context.ts';
import './diagram/diagram.ts';
import './evidence/evidence.ts';
import { incidentActions } from './footer.ts';
import { groupTable } from './group-table.ts';
import { channel, clock } from './status.ts';
import { taskCard } from './task-card.ts';
import { nextStep } from './task-line.ts';

export const diagramCard = ({ screen, subject, language }: DrillContext): TemplateResult =>
  html`<div class="card stage" ${keepInView(subject === 'status')}><dlq-incident-diagram .screen=${screen} .language=${language}></dlq-incident-diagram></div>`;

/** `evidence` is the screen with only the open group selected. */
export const evidenceTabs = (
  { language, tab, look, act, workIn }: DrillContext,
  evidence: Screen | undefined,
  isAnswerDue: boolean,
): TemplateResult =>
  html`<dlq-incident-evidence
    .screen=${evidence}
    .language=${language}
    .tab=${tab}
    .isAnswerDue=${isAnswerDue}
    @incident-action=${({ detail }: CustomEvent<Action>) => act(detail)}
    @incident-position=${({ detail }: CustomEvent<number>) => look({ position: detail })}
    @incident-tab=${({ detail }: CustomEvent<Tab>) => workIn('evidence', detail)}
  ></dlq-incident-evidence>`;

/** In a host page, `dock` goes between the table and the diagram, so that it is beside whichever changes. */
export function workspace(context: DrillContext, evidence: Screen | undefined, dock?: unknown): TemplateResult {
  const { pane, subject, hasColumn, words } = context;
  const { isInEvidence = false } = nextStep(context);
  return html`<div class="workspace wide" data-subject=${subject}>
    <div class="column overview">
      ${hasColumn ? nothing : taskCard(context)} ${groupTable(context)} ${dock} ${diagramCard(context)} ${incidentActions(context)}
    </div>
    <div class="column detail">
      ${clock(context)}${channel(context, subject === 'status')}
      <section class="card evidence" aria-label=${words.panes.evidence} tabindex="-1">
        <h3 class="evidence-title" ${keepInView(subject === 'pane' && pane === 'evidence' && !isInEvidence)}>${words.panes.evidence}</h3>
        ${evidenceTabs(context, evidence, isInEvidence)}
      </section>
    </div>
  </div>`;
}
