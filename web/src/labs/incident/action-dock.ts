// A wide drill's dock: the result, the current task, the forward button, and the decisions or the controls of the running redrive.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Progress } from '../../core/types/incident.ts';
import type { Announcement } from '../../ui/answer.ts';
import { type Control, controlBar } from '../../ui/control-bar.ts';
import { dock } from '../../ui/dock.ts';
import { type DrillContext, isFullDrill } from './context.ts';
import { decisionStyles, decisions } from './group-actions.ts';
import { playbackActions, progressLine, runningRedrive } from './playback.ts';
import { redriveOffer } from './redrive-offer.ts';
import { columnHeader, taskStyles } from './task-card.ts';
import { type NextStep, nextStep, question, rowQuestions } from './task-line.ts';

export const actionDockStyles = css`
  ${taskStyles}
  ${decisionStyles}
  .messages .banner span {
    white-space: pre-line;
  }
  .drill-question {
    font-weight: 700;
  }
  .messages .drill-question:not(:empty) + .due {
    font-weight: 400;
  }
  .drill-controls {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 20rem), 1fr));
    gap: var(--space-1) var(--space-4);
  }
  .drill-controls > div {
    display: flex;
    gap: var(--space-1);
    min-height: 46px;
  }
  .drill-controls .control-bar {
    display: grid;
    flex: 3;
    gap: 0;
    align-items: stretch;
  }
  .drill-controls > div:where(:not(.decisions)) > button {
    flex: 1;
    padding: 0 var(--space-1);
    font-size: clamp(0.8rem, 3.8cqi, 0.92rem);
    font-weight: 600;
    line-height: 1.3;
  }
  /* A press that was on its way to the small Stop lands on this text, not on Continue. */
  .drill-controls .warned .progress {
    order: 1;
    padding-inline-start: var(--space-1);
  }
  .drill-controls .warned button {
    grid-column: 1 / -1;
  }
  .drill-controls .playback [data-action='stop'] {
    color: var(--held-ink);
    background: var(--held-soft);
    border-color: var(--held);
  }
  .drill-controls .progress {
    flex: 2.35;
    margin: 0;
    font-size: var(--text-xs);
    align-content: center;
    contain: strict;
  }
  .drill-controls .progress span {
    display: block;
    white-space: nowrap;
  }
  .drill-controls [aria-pressed='true'] {
    color: var(--hand);
    border-color: var(--hand);
  }
  /* Wider than the picture's own limit, because the picture can have a scrollbar. */
  @container (width >= 52rem) {
    .drill-controls {
      grid-template-columns: 28rem 22rem;
    }
    .drill-controls > div > button[data-action='hint'] {
      flex: 0 0 5rem;
    }
  }
  /* In the story column the controls are at the bottom, so that a longer result does not move Stop. */
  :host([column]) .answers:has(.drill-controls) {
    position: sticky;
    bottom: 0;
    margin-block-start: auto;
    background: var(--card);
    box-shadow: 0 0 0 var(--space-2) var(--card);
  }
  :host([column]) .drill-question:empty {
    position: absolute;
  }
  :host([column]) .drill-controls {
    gap: var(--space-2);
    & > div {
      gap: var(--space-2);
      justify-content: end;
      min-height: 3rem;
    }
    & > [role='group'] {
      display: grid;
      grid-template: repeat(2, 2.75rem) / 1fr 1fr;
    }
    & > div > button {
      font-size: var(--text-md);
    }
    & .progress {
      grid-column: 1 / -1;
      font-size: var(--text-sm);
    }
    & > div > button[data-action='hint'] {
      flex: 0 0 4.5rem;
    }
  }
`;

function playback(progress: Progress, isWarned: boolean, context: DrillContext): TemplateResult {
  const { play, stop } = playbackActions(context);
  const words = context.words.progress;
  return html`<div class="playback ${isWarned ? 'warned' : ''}" role="group" aria-label=${words.title}>
    ${progressLine(progress, context)}
    <button data-action="play" @click=${play.run}>${play.label}</button>
    ${isWarned ? nothing : html`<button data-action="stop" data-refocus @click=${stop.run}>${words.stop}</button>`}
  </div>`;
}

export interface DockView {
  result: Announcement;
  /** A new value announces the result again. */
  count: number;
  share: Control | undefined;
}

export function actionDock(context: DrillContext, { result, count, share }: DockView): unknown {
  const { screen, isHintShown, hasColumn, text, words, toggleHint } = context;
  const running = runningRedrive(context);
  // After a warning, the forward button stops the redrive.
  const isWarned = redriveOffer(screen) === 'stop';
  const { forward, due }: NextStep = running ? { forward: playbackActions(context)[isWarned ? 'stop' : 'nextMinute'] } : nextStep(context);
  const inputs = html`<div class="drill-controls">
    ${running ? playback(running, isWarned, context) : decisions(context)}
    <div>
      ${forward ? controlBar({ forward }, text) : nothing}
      ${isFullDrill(screen) ? html`<button data-action="hint" aria-pressed=${isHintShown} @click=${toggleHint}>${words.hint}</button>` : nothing}
    </div>
  </div>`;
  const rows = rowQuestions(context);
  const asked = rows && screen.task === 'decide' ? rows : `${question(context)} ${rows}`.trim();
  const messages = html`<p class="drill-question" aria-live="polite">${asked}</p>`;
  const header = hasColumn ? columnHeader(context) : undefined;
  return dock(result, count, { due, share }, text, { header, messages, inputs, styles: actionDockStyles });
}
