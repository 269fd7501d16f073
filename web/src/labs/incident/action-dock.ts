// The dock, which stays in view: the result, the decisions or the running redrive, and on a narrow screen the choice of pane.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Progress } from '../../core/types/incident.ts';
import { type Announcement, answerLine } from '../../ui/answer.ts';
import { controlBar, type LabAction } from '../../ui/control-bar.ts';
import { describeProgress } from './announcement.ts';
import type { Autoplay } from './autoplay.ts';
import type { DialogName, DrillContext, Pane } from './context.ts';
import { gateName } from './gates.ts';

export const actionDockStyles = css`
  .drill-dock {
    grid-template-columns: min(13rem, 36%) minmax(0, 1fr) auto;
    gap: 0.3rem 0.5rem;
    align-items: end;
    container-type: normal;
  }
  .drill-dock .control-bar {
    display: grid;
    gap: 0;
  }
  .drill-dock .banner {
    min-height: 44px;
    padding-block: 0.1rem;
    font-size: 0.9rem;
  }
  .drill-dock .buttons {
    flex-wrap: nowrap;
  }
  .drill-dock button {
    font-size: 0.95rem;
    font-weight: 600;
  }
  .drill-dock [aria-disabled='true'] {
    font-weight: 400;
  }
  .progress {
    display: flex;
    grid-column: 1 / -1;
    gap: 0 0.75rem;
    align-items: center;
    margin: 0;
    font-size: 0.9rem;
  }
  .progress progress {
    flex: 0 0 8rem;
    accent-color: var(--focus);
  }
  .panes,
  .drill-dock .deadline {
    display: none;
  }
  @container (width < 860px) {
    .drill-dock :is(.banner, .progress) {
      font-size: 0.82rem;
    }
    .drill-dock .panes {
      display: flex;
      grid-column: 2 / -1;
      gap: 0.25rem;
    }
    .drill-dock .banner {
      grid-column: 1 / 3;
    }
    .drill-dock .control-bar {
      grid-column: 1;
    }
    .drill-dock :is(.control-bar, .panes) {
      order: 1;
    }
    .drill-dock .panes button {
      flex: 1 1 auto;
      padding-inline: 0.25rem;
      font-size: clamp(0.65rem, 3.6cqi, 0.95rem);
      white-space: nowrap;
      background: var(--page);
      border-color: transparent;
    }
    .drill-dock .panes [aria-pressed='true'] {
      color: var(--hand);
      background: color-mix(in srgb, var(--hand) 12%, var(--card));
      border-block-end: 3px solid var(--hand);
    }
    .drill-dock:not([data-pane='gates']) .decisions {
      display: none;
    }
  }
  @container (width < 560px) {
    .drill-dock :is(.deadline, .banner, .buttons) {
      grid-column: 1 / -1;
    }
    .drill-dock .buttons button {
      flex: 1 1 auto;
      padding-inline: 0.4rem;
    }
    .progress progress {
      flex-basis: 3rem;
      width: 3rem;
    }
    .drill-dock .deadline {
      display: block;
      font-size: 0.8rem;
      font-weight: 600;
      color: var(--held-ink);
    }
  }
`;

const PANES: Pane[] = ['groups', 'evidence', 'gates'];

/** Why the selection cannot be redriven; undefined if it can. */
function redriveObstacle(context: DrillContext): string | undefined {
  const { screen, words } = context;
  if (screen.selection?.eligible) return undefined;
  const refusing = screen.selection?.gates.filter(({ refused }) => refused > 0) ?? [];
  return words.redrive.blocked(refusing.map(({ gate }) => gateName(gate, context)).join(', '));
}

function decisions(context: DrillContext): TemplateResult {
  const { screen, words, openDialog, explain } = context;
  const unavailable = screen.selection?.quarantined ? undefined : words.refusals.nothing_selected;
  const decision = (name: DialogName, label: string, obstacle: string | undefined) =>
    html`<button
      data-action=${name}
      aria-haspopup="dialog"
      aria-disabled=${Boolean(obstacle)}
      title=${obstacle ?? nothing}
      @click=${() => (obstacle ? explain(obstacle) : openDialog(name))}
    >${label}</button>`;
  return html`<div class="buttons decisions" role="group" aria-label=${words.table.decision}>
    ${decision('redrive', words.redrive.open, unavailable ?? redriveObstacle(context))}
    ${decision('hold', words.hold.open, unavailable)}${decision('archive', words.archive.open, unavailable)}
  </div>`;
}

/** What the learner can do during a redrive, the forward button first. */
function playback({ failed }: Progress, autoplay: Autoplay, { text, words, act }: DrillContext): LabAction[] {
  const tick = () => {
    autoplay.pause();
    act({ type: 'tick' });
  };
  const nextMinute = { name: 'next-minute', label: words.progress.nextMinute, run: tick };
  const stop = { name: 'stop', label: words.progress.stop, run: () => act({ type: 'stop' }) };
  const { isPlaying } = autoplay;
  const play = {
    name: 'play',
    label: isPlaying ? text.actions.pause : words.progress.resume,
    run: isPlaying ? autoplay.pause : autoplay.play,
  };
  return failed ? [stop, play] : [nextMinute, play, stop];
}

const playbackButtons = (actions: LabAction[], { words }: DrillContext): TemplateResult =>
  html`<div class="buttons playback" role="group" aria-label=${words.progress.title}>
    ${actions.map(({ name, label, run }) => html`<button data-action=${name} @click=${run}>${label}</button>`)}
  </div>`;

/** It is announced only while paused, because a minute is shorter than its sentence. */
const progressLine = (progress: Progress, autoplay: Autoplay, context: DrillContext): TemplateResult =>
  html`<p class="progress" aria-live=${autoplay.isPlaying ? 'off' : 'polite'}>
    <progress aria-label=${context.words.progress.title} max=${progress.total} value=${progress.sent}></progress>${describeProgress(progress, context)}
  </p>`;

export interface Dock {
  result: Announcement;
  /** A new count announces the result again. */
  count: number;
  autoplay: Autoplay;
  /** The forward button while no redrive is running. */
  task: LabAction;
}

export function actionDock({ result, count, autoplay, task }: Dock, context: DrillContext): TemplateResult {
  const { screen, pane, text, words, goTo } = context;
  const { deadline } = screen;
  const running = screen.progress?.is_running ? screen.progress : undefined;
  const [forward, ...others] = running ? playback(running, autoplay, context) : [task];
  return html`<div class="dock drill-dock" data-pane=${pane}>
    ${deadline ? html`<span class="deadline">${words.deadline(deadline.messages, deadline.minutes)}</span>` : nothing}
    ${running ? progressLine(running, autoplay, context) : nothing}
    ${controlBar({ forward }, text)}
    ${answerLine(result, count, text.answer.title)}
    ${running ? playbackButtons(others, context) : decisions(context)}
    <div class="panes" role="group" aria-label=${words.panes.title}>
      ${PANES.map((name) => html`<button data-pane=${name} aria-pressed=${name === pane} @click=${() => goTo(name)}>${words.panes[name]}</button>`)}
    </div>
  </div>`;
}
