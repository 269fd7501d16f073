// A narrow drill: the clock, three counts, and either the groups or the open one's evidence. The rest is in one fold.
import { html, nothing, type TemplateResult } from 'lit';
import type { Screen } from '../../../core/types/drill.ts';
import type { Announcement } from '../../../ui/answer.ts';
import { keepInView } from '../../../ui/stop-layout.ts';
import type { DrillContext } from '../context.ts';
import { incidentActions } from '../footer.ts';
import { progressLine, runningRedrive } from '../playback.ts';
import { redriveOffer } from '../redrive-offer.ts';
import { channel, clock } from '../status.ts';
import { nextStep, rowQuestions } from '../task-line.ts';
import { diagramCard, evidenceTabs } from '../workspace.ts';
import { brief, showsBrief } from './brief.ts';
import { evidenceHeading, groupCards, selectionDecisions, selectionOptions } from './groups.ts';
import type { NarrowView } from './view.ts';

/** The dock announces the result, so this copy is only for the eye. */
export function resultNote(result: Announcement | undefined, context: DrillContext): unknown {
  if (runningRedrive(context)) return nothing;
  const hint = rowQuestions(context);
  return html`${result ? html`<p class="result ${result.tone}" aria-hidden="true">${result.words}</p>` : nothing}
    ${hint ? html`<p class="result" role="note">${hint}</p>` : nothing}`;
}

function counts({ screen: { counts }, words }: DrillContext): TemplateResult {
  const numbers = { dlq: counts.quarantined + counts.held, succeeded: counts.succeeded, archived: counts.archived };
  const item = (name: keyof typeof numbers) => html`<li data-count=${name}><b>${numbers[name]}</b> ${words.counts[name]}</li>`;
  return html`<ul class="counts" role="list">${item('dlq')}${item('succeeded')}${item('archived')}</ul>`;
}

function evidenceCard(view: NarrowView, context: DrillContext, evidence: Screen | undefined): TemplateResult {
  const { subject, words, goTo } = context;
  const { forward, isInEvidence = false } = nextStep(context);
  const isDeciding = !forward && !isInEvidence;
  return html`<section class="card evidence" aria-label=${words.panes.evidence} tabindex="-1">
    <h3 class="unseen">${words.panes.evidence}</h3>
    ${runningRedrive(context) ? html`<button class="link" data-action="switch-pane" @click=${() => goTo('groups')}>${words.panes.groups}</button>` : nothing}
    <div class="evidence-title" ${keepInView(subject === 'pane' && !isInEvidence)}>
      ${view.note}
      <div class="open-group" data-key=${context.query.groups[0] ?? nothing}>${evidenceHeading(view, context)}</div>
    </div>
    ${evidenceTabs(context, evidence, isInEvidence)} ${isDeciding || view.hasOpenedGroup || view.isSelecting ? [selectionDecisions(context), selectionOptions(view, context)] : nothing}
  </section>`;
}

interface Parts {
  evidence: Screen | undefined;
  /** Only in a host page. */
  dock: unknown;
  /** The end of the fold. */
  reference(): unknown;
}

export function narrowWorkspace(view: NarrowView, context: DrillContext, { evidence, dock, reference }: Parts): TemplateResult {
  const { screen, pane, words } = context;
  const running = runningRedrive(context);
  const showsPost = screen.channel.length > 0 && (running || view.hasNewPost || redriveOffer(screen) === 'complaint');
  const onToggle = ({ target }: Event) => view.set({ isFoldOpen: (target as HTMLDetailsElement).open });
  const folded = () => html`<div class="column">
    ${incidentActions(context)} ${running ? nothing : diagramCard({ ...context, subject: 'pane' })} ${showsPost ? nothing : channel(context)} ${reference()}
  </div>`;
  const incident = () => html`<div class="status">${clock(context)}<div class=${showsPost ? '' : 'unseen'}>${channel(context)}</div></div>
    ${running ? html`<div class="running">${progressLine(running, context)}${diagramCard(context)}</div>` : nothing}
    ${pane === 'groups' ? html`${running ? nothing : counts(context)}${groupCards(view, context)}` : evidenceCard(view, context, evidence)}`;
  const fold = html`<details class="other" ?open=${view.isFoldOpen} @toggle=${onToggle}>
    <summary class="link">${words.other}</summary>${view.isFoldOpen ? folded() : nothing}
  </details>`;
  const isBrief = showsBrief(context);
  return html`<div class="workspace narrow ${showsPost ? 'with-post' : ''}">${isBrief ? brief(context) : incident()}${dock}${isBrief ? nothing : fold}</div>`;
}
