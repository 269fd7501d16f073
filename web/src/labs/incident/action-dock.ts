// The dock: the result, the current task, the forward button, and the decisions or the controls of the running redrive.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Progress } from '../../core/types/incident.ts';
import type { Announcement } from '../../ui/answer.ts';
import { type Control, controlBar, type LabAction } from '../../ui/control-bar.ts';
import { dock } from '../../ui/dock.ts';
import type { Autoplay } from './autoplay.ts';
import { type DrillContext, isFullDrill } from './context.ts';
import { redriveOffer } from './redrive-offer.ts';
import { columnHeader, taskStyles } from './task-card.ts';
import { type NextStep, nextStep, question } from './task-line.ts';

export const actionDockStyles = css`
  ${taskStyles}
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
  .drill-controls > div > button {
    flex: 1;
    padding: 0 var(--space-1);
    font-size: clamp(0.8rem, 3.8cqi, 0.92rem);
    font-weight: 600;
    line-height: 1.3;
  }
  .drill-controls [data-action='look-up'] {
    flex: 1.35;
  }
  .drill-controls small {
    display: block;
    font-size: var(--text-xs);
    font-weight: 400;
    white-space: nowrap;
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
  .drill-controls :is([data-action='switch-pane']:not(.primary), [aria-pressed='true']) {
    color: var(--hand);
    border-color: var(--hand);
  }
  .drill-controls button.primary {
    color: var(--on-strong);
    background: var(--strong);
    border-color: var(--strong);
  }
  /* Wider than the picture's own limit, because the picture can have a scrollbar. */
  @container (width >= 52rem) {
    .drill-controls {
      grid-template-columns: 28rem 22rem;
    }
    .drill-controls [data-action='switch-pane'] {
      display: none;
    }
    .drill-controls [data-action='hint'] {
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
    & [data-action='switch-pane'] {
      display: none;
    }
    & [data-action='hint'] {
      flex: 0 0 4.5rem;
    }
  }
`;

/** When a redrive ends, a late press of Stop must not send the rest: its place and its focus go to buttons that only open a dialog. */
function decisions({ screen: { selection }, words, act, openDialog, explain }: DrillContext): TemplateResult {
  const isEnabled = Boolean(selection?.quarantined);
  const ifEnabled = (run: () => void) => () => (isEnabled ? run() : explain(words.refusals.nothing_selected));
  const decision = (name: 'redrive' | 'hold' | 'archive') =>
    html`<button data-action=${name} ?data-refocus=${name === 'redrive'} aria-haspopup="dialog" aria-disabled=${!isEnabled} @click=${ifEnabled(() => openDialog(name))}>${words[name].open}</button>`;
  const { groups = [], lookup_operations = 0, lookup_minutes = 0 } = selection ?? {};
  return html`<div class="decisions" role="group" aria-label=${words.table.decision}>
    <button data-action="look-up" title=${words.lookUp.note} aria-disabled=${!isEnabled} @click=${ifEnabled(() => act({ type: 'look_up', groups }))}>
      ${words.lookUp.label} <small>${isEnabled ? words.lookUp.cost(lookup_operations, lookup_minutes) : nothing}</small>
    </button>
    ${decision('redrive')}${decision('hold')}${decision('archive')}
  </div>`;
}

/** The progress is announced only while paused, because a minute is shorter than its sentence. */
function playback({ sent, total, failed, latency_ms }: Progress, autoplay: Autoplay, context: DrillContext): TemplateResult {
  const { isPlaying } = autoplay;
  const words = context.words.progress;
  // After a warning, the forward button stops the redrive.
  const isWarned = redriveOffer(context.screen) === 'stop';
  return html`<div class="playback ${isWarned ? 'warned' : ''}" role="group" aria-label=${words.title}>
    <p class="progress" aria-live=${isPlaying ? 'off' : 'polite'}>
      <span>${words.sent(sent, total, failed)}</span> <span>${latency_ms === null ? nothing : words.latency(latency_ms)}</span>
    </p>
    <button data-action="play" @click=${() => (isPlaying ? autoplay.pause() : autoplay.play())}>${isPlaying ? context.text.actions.pause : words.resume}</button>
    ${isWarned ? nothing : html`<button data-action="stop" data-refocus @click=${() => context.act({ type: 'stop' })}>${words.stop}</button>`}
  </div>`;
}

interface Options {
  result: Announcement;
  /** A new value announces the result again. */
  count: number;
  autoplay: Autoplay;
  share: Control | undefined;
}

export function actionDock(context: DrillContext, { result, count, autoplay, share }: Options): unknown {
  const { screen, pane, isHintShown, hasColumn, text, words, act, goTo, toggleHint } = context;
  const running = screen.progress?.is_running ? screen.progress : undefined;
  const otherPane = pane === 'groups' ? 'evidence' : 'groups';
  const nextMinute: LabAction = {
    name: 'next-minute',
    label: words.progress.nextMinute,
    run: () => {
      autoplay.pause();
      act({ type: 'tick' });
    },
  };
  const stop: LabAction = { name: 'stop', label: words.progress.stopSending, run: () => act({ type: 'stop' }) };
  const isWarned = redriveOffer(screen) === 'stop';
  const { forward, due }: NextStep = running ? { forward: isWarned ? stop : nextMinute } : nextStep(context);
  const needsGroups = pane === 'evidence' && due === words.forward.decide;
  const inputs = html`<div class="drill-controls">
    ${running ? playback(running, autoplay, context) : decisions(context)}
    <div>
      ${forward ? controlBar({ forward }, text) : nothing}
      <button data-action="switch-pane" class=${needsGroups ? 'primary' : ''} @click=${() => goTo(otherPane)}>${words.panes[otherPane]}</button>
      ${isFullDrill(screen) ? html`<button data-action="hint" aria-pressed=${isHintShown} @click=${toggleHint}>${words.hint}</button>` : nothing}
    </div>
  </div>`;
  const messages = html`<p class="drill-question" aria-live="polite">${question(context)}</p>`;
  const header = hasColumn ? columnHeader(context) : undefined;
  return dock(result, count, { due, share }, text, { header, messages, inputs, styles: actionDockStyles });
}
