// The dock, which stays in view: the result, the forward button, and the decisions or the controls of the running redrive.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Progress } from '../../core/types/incident.ts';
import { type Announcement, answerLine } from '../../ui/answer.ts';
import { controlBar, type LabAction } from '../../ui/control-bar.ts';
import type { Autoplay } from './autoplay.ts';
import type { DrillContext } from './context.ts';
import { taskForward } from './task-line.ts';

export const actionDockStyles = css`
  .drill-dock {
    grid-template: 'forward result buttons' / 13rem minmax(0, 1fr) 26rem;
    gap: 0.3rem 0.5rem;
    align-items: end;
    container-type: normal;
    contain: layout;
  }
  .drill-dock .control-bar {
    display: grid;
    grid-area: forward;
    gap: 0;
  }
  .drill-dock .banner {
    grid-area: result;
    min-height: 3.4em;
    padding-block: 0;
    font-size: clamp(0.8rem, 1.5cqi, 0.9rem);
  }
  .drill-dock .buttons {
    display: grid;
    grid-area: buttons;
    grid-template: 46px / minmax(0, 1.35fr) repeat(3, minmax(0, 1fr));
    gap: 0.3rem;
    align-items: stretch;
  }
  .drill-dock button {
    padding: 0 0.2rem;
    font-size: clamp(0.7rem, 3.8cqi, 0.92rem);
    font-weight: 600;
    line-height: 1.3;
  }
  .drill-dock :is([aria-disabled='true'], small) {
    font-weight: 400;
  }
  .drill-dock small {
    display: block;
    white-space: nowrap;
  }
  /* When the redrive ends, a late press lands on a button that only opens a dialog. */
  .drill-dock [data-action='stop'] {
    color: var(--held-ink);
    background: var(--held-soft);
    border-color: var(--held);
  }
  .progress {
    grid-column: span 2;
    margin: 0;
    font-size: clamp(0.65rem, 3.3cqi, 0.82rem);
    align-content: center;
    contain: strict;
  }
  .progress span {
    display: block;
    white-space: nowrap;
  }
  [data-action='switch-pane'] {
    display: none;
    grid-area: pane;
    color: var(--hand);
  }
  @container (width < 860px) {
    .drill-dock {
      grid-template: 'result result result' 'forward pane buttons' / minmax(0, 3fr) minmax(0, 2fr) minmax(23rem, 6fr);
    }
    [data-action='switch-pane'] {
      display: block;
    }
  }
  @container (width < 600px) {
    .drill-dock {
      grid-template: 'result result' 'buttons buttons' 'forward pane' / minmax(0, 3fr) minmax(0, 2fr);
    }
  }
`;

function decisions({ screen: { selection }, words, act, openDialog, explain }: DrillContext): TemplateResult {
  const isEnabled = Boolean(selection?.quarantined);
  const ifEnabled = (run: () => void) => () => (isEnabled ? run() : explain(words.refusals.nothing_selected));
  const decision = (name: 'redrive' | 'hold' | 'archive') =>
    html`<button data-action=${name} aria-haspopup="dialog" aria-disabled=${!isEnabled} @click=${ifEnabled(() => openDialog(name))}>${words[name].open}</button>`;
  const { groups = [], lookup_operations = 0, lookup_minutes = 0 } = selection ?? {};
  return html`<div class="buttons decisions" role="group" aria-label=${words.table.decision}>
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
  return html`<div class="buttons playback" role="group" aria-label=${words.title}>
    <p class="progress" aria-live=${isPlaying ? 'off' : 'polite'}>
      <span>${words.sent(sent, total, failed)}</span> <span>${latency_ms === null ? nothing : words.latency(latency_ms)}</span>
    </p>
    <button data-action="play" @click=${() => (isPlaying ? autoplay.pause() : autoplay.play())}>${isPlaying ? context.text.actions.pause : words.resume}</button>
    <button data-action="stop" @click=${() => context.act({ type: 'stop' })}>${words.stop}</button>
  </div>`;
}

/** A new `count` announces the result again. */
export function actionDock(result: Announcement, count: number, autoplay: Autoplay, context: DrillContext): TemplateResult {
  const { screen, pane, text, words, act, goTo } = context;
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
  return html`<div class="dock drill-dock">
    ${controlBar({ forward: running ? nextMinute : taskForward(context) }, text)}
    <button data-action="switch-pane" @click=${() => goTo(otherPane)}>${words.panes[otherPane]}</button>
    ${answerLine(result, count, text.answer.title)}
    ${running ? playback(running, autoplay, context) : decisions(context)}
  </div>`;
}
