// The incident's clock, the time limits that are still open, and the incident channel.
import { css, html, nothing, type TemplateResult } from 'lit';
import { keepInView } from '../../ui/stop-layout.ts';
import './channel/channel.ts';
import type { DrillContext } from './context.ts';

export const statusStyles = css`
  .clock {
    display: flex;
    gap: var(--space-2);
    align-items: center;
    height: 2.4rem;
    background: var(--page);
    contain: strict;
    font-size: clamp(0.75rem, 3.3cqi, 0.8rem);
    line-height: 1.2rem;
    color: var(--ink-soft);
  }
  .clock time {
    font-size: var(--text-title);
    font-weight: 700;
    font-variant-numeric: tabular-nums;
    color: var(--ink);
  }
  .clock b {
    display: block;
    font-weight: 600;
    color: var(--held-ink);
  }
`;

function limits({ screen: { brief, stopped_after, elapsed, deadline }, words }: DrillContext): string[] {
  const limit = stopped_after === null ? brief.stop_within : null;
  return [
    ...(limit === null ? [] : [elapsed > limit ? words.overdue(limit) : words.stopWithin(limit - elapsed)]),
    ...(deadline ? [words.deadline(deadline.messages, deadline.minutes)] : []),
  ];
}

/** Version 1 has no channel. */
export const channel = ({ screen, language }: DrillContext, isFollowed = false): unknown =>
  screen.channel.length > 0
    ? html`<dlq-incident-channel .screen=${screen} .language=${language} ${keepInView(isFollowed)}></dlq-incident-channel>`
    : nothing;

export function clock(context: DrillContext): TemplateResult {
  const { screen, words } = context;
  const open = limits(context);
  const hasStopped = context.isNarrow && Boolean(screen.stopped_after) && screen.new_failures_per_minute === 0;
  const elapsed = [hasStopped ? words.stopped : words.elapsed(screen.elapsed), ...(screen.is_practice ? [words.practice] : [])].join(' · ');
  return html`<div class="clock">
    <time>${screen.clock}</time>
    <span class=${hasStopped ? 'same' : ''}>${open.map((limit) => html`<b>${limit}</b>`)}${open.length > 1 ? nothing : elapsed}</span>
  </div>`;
}
