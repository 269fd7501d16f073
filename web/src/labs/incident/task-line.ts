// The task line: the next step of the method, and a way to its control. It follows from the screen, so it gives no answer away.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { LabAction } from '../../ui/control-bar.ts';
import type { DrillContext, Pane, Tab } from './context.ts';
import type { IncidentWords } from './words.en.ts';

export const taskStyles = css`
  .task {
    display: flex;
    flex: 1 1 30rem;
    gap: 0.5rem;
    align-items: center;
    font-size: 0.9rem;
    border-radius: 10px;
  }
  .task.shown {
    min-height: 3.3em;
    padding: 0.2rem 0.4rem 0.2rem 0.75rem;
    background: color-mix(in srgb, var(--focus) 10%, var(--card));
  }
  .task p {
    flex: 1;
    margin: 0;
    line-height: 1.45;
  }
  .task p:lang(th) {
    line-height: 1.6;
  }
  /* Thai has no full stop to end the title. */
  .task b:lang(th)::after {
    content: ':';
  }
  .task button {
    padding-inline: 0.6rem;
  }
  .task:not(.shown) {
    flex-basis: auto;
    color: var(--ink-soft);
  }
  @container (width < 860px) {
    .task {
      font-size: 0.85rem;
    }
  }
`;

type Step = keyof IncidentWords['tasks'];

const TARGETS: Partial<Record<Step, [Pane, Tab?]>> = {
  read_logs: ['evidence', 'logs'],
  read_transcripts: ['evidence', 'logs'],
  read_deploys: ['evidence', 'deploys'],
  remediate: ['evidence', 'deploys'],
  fix_rest: ['evidence', 'deploys'],
  request_report: ['evidence', 'provider'],
  read_database: ['evidence', 'database'],
  meet_deadline: ['groups'],
  select: ['groups'],
  decide: ['evidence', 'logs'],
  decide_in_full: ['evidence', 'logs'],
  pass_gates: ['gates'],
  redrive: ['gates'],
  redrive_rest: ['gates'],
  archive: ['gates'],
  leftovers: ['gates'],
};

/** The core's task. Deciding has several steps, which follow from what the learner has stated about the selection. */
function currentStep({ screen: { drill, task, selection, groups } }: DrillContext): Step {
  if (task === 'read_logs' && drill === 'agent') return 'read_transcripts';
  if (task !== 'decide') return task;
  if (!selection || !groups.some(({ key, undecided }) => undecided > 0 && selection.groups.includes(key))) return 'select';
  if (selection.eligible > 0) return selection.was_sampled ? 'redrive_rest' : 'redrive';
  if (selection.stated_effect === 'happened') return 'archive';
  if (selection.stated_effect !== 'none') return drill === 'first-incident' ? 'decide' : 'decide_in_full';
  return selection.is_approved && selection.is_stated_fixed ? 'leftovers' : 'pass_gates';
}

export interface Hint {
  isShown: boolean;
  toggle(): void;
}

/** The first drill always shows its task; the others show it as a hint on request. */
export function taskLine(context: DrillContext, hint: Hint): TemplateResult {
  const { screen, words } = context;
  const isGuided = screen.drill === 'first-incident';
  const isShown = isGuided || hint.isShown;
  const [title, instruction] = words.tasks[currentStep(context)];
  return html`<div class="task ${isShown ? 'shown' : ''}" role="group" aria-label=${words.task}>
    <p aria-live="polite">${isShown ? html`<b>${title}</b> ${instruction}` : words.goal}</p>
    ${isGuided ? nothing : html`<button data-action="hint" aria-expanded=${isShown} @click=${hint.toggle}>${isShown ? words.hideHint : words.hint}</button>`}
  </div>`;
}

/** Leads to the task's control. The learner's answer is due there, and also while the task is not shown. */
export function taskForward(context: DrillContext, hint: Hint): LabAction {
  const { screen, pane, tab, words, goTo } = context;
  const isShown = screen.drill === 'first-incident' || hint.isShown;
  const step = currentStep(context);
  // Deciding has two places: the log, then the gates.
  const hasReachedLog = step.startsWith('decide') && pane !== 'groups' && tab === 'logs';
  const target = isShown ? TARGETS[hasReachedLog ? 'pass_gates' : step] : undefined;
  if (target && (target[0] !== pane || (target[1] ?? tab) !== tab))
    return { name: 'show-task', label: words.showMe, run: () => goTo(...target) };
  return { name: 'answer', label: words.due[isShown ? 'task' : 'goal'], isEnabled: false, run: () => {} };
}
