// The incident's clock, with the time limits that are still open and a running redrive's progress.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { ConsoleContext } from './context.ts';
import { hasOpenFailure } from './failed-redrive.ts';
import { runningRedrive } from './playback.ts';

export const statusStyles = css`
  .clock {
    display: flex;
    gap: var(--space-3);
    align-items: center;
    min-height: 2.4rem;
    font-size: var(--text-xs);
    line-height: 1.2rem;
    color: var(--ink-soft);
    & time {
      font-size: var(--text-title);
      font-weight: 700;
      font-variant-numeric: tabular-nums;
      color: var(--ink);
    }
    & > div {
      display: flex;
      flex-wrap: wrap;
      gap: 0 var(--space-3);
    }
    & b {
      font-size: var(--text-sm);
      font-weight: 600;
    }
    & .limit {
      color: var(--held-ink);
    }
  }
  .wide .clock b {
    font-size: var(--text-md);
  }
`;

function limits({ screen: { brief, stopped_after, elapsed, deadline }, words }: ConsoleContext): string[] {
  const limit = stopped_after === null ? brief.stop_within : null;
  return [
    ...(limit === null ? [] : [elapsed > limit ? words.overdue(limit) : words.stopWithin(limit - elapsed)]),
    ...(deadline ? [words.deadline(deadline.messages, deadline.minutes)] : []),
  ];
}

/** It is announced only while paused, because a minute is shorter than its sentence. */
function progress(context: ConsoleContext): unknown {
  const running = runningRedrive(context);
  if (!running) return nothing;
  const { sent, total, failed, latency_ms } = running;
  const words = context.words.progress;
  return html`<b class="progress" aria-live=${context.autoplay.isPlaying ? 'off' : 'polite'}>${words.sent(sent, total, failed)}</b>
    <span>${latency_ms === null ? nothing : words.latency(latency_ms)}</span>`;
}

export function clock(context: ConsoleContext): TemplateResult {
  const { screen, words } = context;
  const isCalm = !runningRedrive(context) && !hasOpenFailure(screen) && screen.new_failures_per_minute === 0;
  const hasStopped = Boolean(screen.stopped_after) && isCalm;
  const notes = [screen.elapsed > 0 && !runningRedrive(context) && words.elapsed(screen.elapsed), screen.is_practice && words.practice];
  return html`<div class="clock">
    <time>${screen.clock}</time>
    <div>
      ${limits(context).map((limit) => html`<b class="limit">${limit}</b>`)}${hasStopped ? html`<b class="same">${words.stopped}</b>` : nothing}
      ${progress(context)}<span>${notes.filter(Boolean).join(' · ')}</span>
    </div>
  </div>`;
}
