// An open incident: the picture and the open group's card. A narrow screen shows one of them at a time.
import { html, nothing, type TemplateResult } from 'lit';
import type { Announcement } from '../../../ui/answer.ts';
import { icon } from '../../../ui/shell/icon.ts';
import { keepInView } from '../../../ui/shell/stop-layout.ts';
import { currentPost, latestPost } from '../channel/channel.ts';
import { isFullDrill, isUntouched } from '../context.ts';
import { groupSummary } from '../group-text.ts';
import { scene } from '../scene/scene.ts';
import { consoleCard } from './card.ts';
import type { ConsoleContext } from './context.ts';
import { brief, showsBrief } from './goals.ts';
import { groupCheckbox, selectionDecisions } from './group-actions.ts';
import { closeFailedLink, incidentLinks } from './links.ts';
import { runningRedrive } from './playback.ts';
import { clock } from './status.ts';
import { introduction, nextStep, rowQuestions } from './task-line.ts';

const CHEVRONS = { previous: 'M15 5l-7 7 7 7', next: 'M9 5l7 7-7 7' };

/** Stands in for the open group's lane, and steps to the other groups. */
function openGroup(context: ConsoleContext): unknown {
  const { screen, query, words, look, goTo } = context;
  const { groups } = screen;
  const index = groups.findIndex(({ key }) => query.groups.includes(key));
  const group = groups[index];
  const isRunning = runningRedrive(context);
  const back =
    isRunning && html`<button class="link" data-action="switch-pane" @click=${() => goTo('groups')}>${words.panes.groups}</button>`;
  if (!group) return back;
  const step = (name: keyof typeof CHEVRONS, by: number): TemplateResult => {
    const { key } = groups.at((index + by) % groups.length) ?? group;
    return html`<button class="link" data-action="${name}-group" aria-label=${words.table[name]} @click=${() => look({ groups: [key], position: 0 })}>${icon(CHEVRONS[name])}</button>`;
  };
  const steps = html`<div class="group-steps"><span>${words.table.position(index + 1, groups.length)}</span>${step('previous', -1)}${step('next', 1)}</div>`;
  return html`${back}<div class="open-group" data-key=${group.key}>
    ${groupCheckbox(group, context)}<p aria-live=${isRunning ? 'off' : 'polite'}>${groupSummary(group, context, true)}</p>${groups.length > 1 ? steps : nothing}
  </div>`;
}

function evidenceCard(context: ConsoleContext): TemplateResult {
  const { screen, view, isNarrow, hasColumn, words } = context;
  const { forward, due } = nextStep(context);
  const isDeciding = isNarrow && (view.hasOpenedGroup || (!forward && !due));
  return html`<section class="card evidence" aria-label=${words.panes.evidence} tabindex="-1">
    <h3 class="unseen">${words.panes.evidence}</h3>
    ${hasColumn && isUntouched(screen) ? html`<p class="introduction" role="note">${introduction(context)}</p>` : nothing}
    ${isNarrow ? openGroup(context) : nothing}${consoleCard(context)}${isDeciding ? selectionDecisions(context) : nothing}
  </section>`;
}

/** The result or the hint, unless a post comes first. The dock announces the result, so this copy is only for the eye. */
function notice(context: ConsoleContext, result: Announcement | undefined): TemplateResult | undefined {
  const news = context.view.hasNewPost || runningRedrive(context) ? currentPost(context) : undefined;
  if (news?.topic.type === 'complaint') return undefined;
  if (result) return html`<p class="result ${result.tone}" aria-hidden="true">${result.words}</p>`;
  const hint = introduction(context) || rowQuestions(context);
  return hint && !news ? html`<p class="result" role="note">${hint}</p>` : undefined;
}

/** What the story column would show, one notice at a time. */
function notes(context: ConsoleContext, result: Announcement | undefined): TemplateResult {
  const shown = notice(context, result);
  return html`${latestPost(context, !shown)}${shown}${closeFailedLink(context)}${context.isEmbedded ? nothing : incidentLinks(context)}`;
}

export function workspace(context: ConsoleContext, result: Announcement | undefined): TemplateResult {
  const { screen, view, isNarrow, hasColumn, words } = context;
  const panes = () => html`${!isNarrow || view.pane === 'groups' ? scene(context, clock(context)) : clock(context)}
    ${!isNarrow || view.pane === 'evidence' ? evidenceCard(context) : nothing}${hasColumn ? nothing : notes(context, result)}`;
  const opening = () =>
    html`<div class="card opening"><p class="brief-title" aria-hidden="true">${words.drills[screen.drill]}</p>${brief(context)}</div>`;
  return html`<div class="workspace ${isFullDrill(screen) ? 'full' : ''}" ${keepInView()}>${showsBrief(context) && !hasColumn ? opening() : panes()}</div>`;
}
