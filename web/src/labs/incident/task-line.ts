// The task line, which asks the next question and never answers it, and the forward button between redrives.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { LabAction } from '../../ui/control-bar.ts';
import { type DrillContext, isFullDrill } from './context.ts';

export const taskStyles = css`
  .task {
    display: flex;
    gap: 0.5rem;
    align-items: center;
    min-height: 3.4em;
    padding: 0.15rem 0.3rem 0.15rem 0.75rem;
    font-size: clamp(0.82rem, 2cqi, 0.9rem);
    background: color-mix(in srgb, var(--focus) 10%, var(--card));
    border-radius: 10px;
  }
  .task p {
    flex: 1;
    margin: 0;
    line-height: 1.6;
  }
  .task button {
    padding-inline: 0.6rem;
  }
  .task [aria-pressed='true'] {
    color: var(--hand);
    border-color: var(--hand);
  }
`;

export interface Hint {
  isShown: boolean;
  toggle(): void;
}

function question({ screen, words }: DrillContext): string {
  const { drill, task, brief, groups } = screen;
  const hasMissingRows = groups.some(({ provider, undecided }) => provider === 'no_row' && undecided > 0);
  if (isFullDrill(screen) && hasMissingRows && (task === 'decide' || task === 'meet_deadline')) {
    const { call, time, accountAndTime, key } = words.noRow;
    return [task === 'meet_deadline' && words.tasks[task], call, brief.account ? accountAndTime : time, brief.key_hours && key]
      .filter(Boolean)
      .join(' ');
  }
  const own: Record<string, string> = words.questions;
  if (task === 'request_report') return `${own[drill] ?? words.tasks[task]} ${words.reportOrLookup}`;
  return (task === 'decide' && own[drill]) || words.tasks[task];
}

export function taskLine(context: DrillContext, hint: Hint): TemplateResult {
  const { screen, words } = context;
  const isOnRequest = isFullDrill(screen);
  return html`<div class="task" role="group" aria-label=${words.task}>
    <p aria-live="polite">${isOnRequest && !hint.isShown ? words.goal : question(context)}</p>
    ${isOnRequest ? html`<button data-action="hint" aria-pressed=${hint.isShown} @click=${hint.toggle}>${words.hint}</button>` : nothing}
  </div>`;
}

/** Offers only what takes no judgment. Whom to ask, what to roll back and what to redrive are the learner's answers. */
export function taskForward({ screen, query, pane, tab, words, act, look, goTo }: DrillContext): LabAction {
  const { rest, task, durations } = screen;
  const read = (source: 'logs' | 'deploys', label: string): LabAction => ({
    name: `read-${source}`,
    label: `${label} (${words.minutes(durations[source])})`,
    run: () => {
      goTo('evidence', source);
      act({ type: `read_${source}` });
    },
  });
  const prompt = (label: string): LabAction => ({ name: 'answer', label, isEnabled: false, run: () => {} });
  const shownTab = pane === 'evidence' && tab;
  if (rest) return { name: 'send-rest', label: words.forward.sendRest(rest), run: () => act({ type: 'send_rest' }) };
  if (task === 'read_logs') return read('logs', words.forward[screen.drill.startsWith('agent') ? 'transcripts' : 'logs']);
  const failed = screen.fix_choices.length > 0 && screen.groups.findLast((group) => group.has_failed_again);
  if (task === 'fix_rest' && failed) {
    if (shownTab === 'message' && query.groups.includes(failed.key)) return prompt(words.forward.nameFix);
    const run = () => {
      look({ groups: [failed.key], position: 0 });
      goTo('evidence', 'message');
    };
    return { name: 'show-failure', label: words.forward.showFailure, run };
  }
  if (!['read_deploys', 'remediate', 'fix_rest'].includes(task)) return prompt(words.forward.decide);
  if (!screen.deploys) return read('deploys', words.forward.deploys);
  if (shownTab === 'deploys') return prompt(words.forward.fix);
  return { name: 'show-deploys', label: words.forward.showDeploys, run: () => goTo('evidence', 'deploys') };
}
