// The drill's heading: the alert, the clock and its controls, and the choice of drill and variant.
import { css, html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { controlBar } from '../../ui/control-bar.ts';
import { labHeading } from '../../ui/heading.ts';
import type { DrillContext } from './context.ts';

export const drillHeadingStyles = css`
  .clock {
    display: grid;
    line-height: 1.3;
    text-align: end;
  }
  .clock time {
    font-size: 1.4rem;
    font-weight: 700;
    font-variant-numeric: tabular-nums;
  }
  .clock small {
    font-size: 0.8rem;
    color: var(--ink-soft);
  }
  .clock small:lang(th) {
    line-height: 1.6;
  }
  .clock .deadline {
    font-weight: 600;
    color: var(--held-ink);
  }
  .drill-choice,
  .drill-choice label {
    display: flex;
    gap: 0.4rem;
    align-items: center;
    font-size: 0.9rem;
  }
  .drill-choice {
    min-width: 0;
  }
  .drill-choice label {
    flex: none;
  }
  .drill-choice input {
    box-sizing: border-box;
    width: 4rem;
    min-height: 44px;
    font: inherit;
    color: inherit;
    text-align: center;
    background: var(--card);
    border: 1px solid var(--line-strong);
    border-radius: 10px;
  }
  @container (width < 860px) {
    .lab-heading hgroup {
      flex-basis: 100%;
    }
    .clock {
      flex: 1 1 3rem;
      text-align: start;
    }
    .drill-choice .picker {
      flex: 1;
      width: 0;
    }
  }
  @container (width < 560px) {
    .clock small {
      display: none;
    }
    .lab-heading .control-bar {
      gap: 0.2rem;
    }
    .lab-heading .control-bar .own button {
      font-size: 0.85rem;
    }
  }
`;

function clock({ screen: { clock, deadline, elapsed, is_practice, debrief }, words }: DrillContext): TemplateResult {
  const note =
    deadline && !debrief
      ? html`<small class="deadline">${words.deadline(deadline.messages, deadline.minutes)}</small>`
      : html`<small>${is_practice ? words.practice : words.elapsed(elapsed)}</small>`;
  return html`<div class="clock"><time>${clock}</time>${note}</div>`;
}

export function drillHeading(context: DrillContext, share: (() => void) | undefined): TemplateResult {
  const { screen, text, words, act, openDialog } = context;
  const wait = { name: 'wait', label: words.wait(screen.durations.wait), run: () => act({ type: 'wait' }) };
  const close = { name: 'close-incident', label: words.close.title, run: () => openDialog('close') };
  const controls = controlBar({ actions: screen.debrief ? [] : [wait, close], share: share && { run: share } }, text);
  const title = screen.debrief ? words.closedTitle(screen.queue) : words.title(screen.counts.quarantined, screen.queue);
  return labHeading(title, screen.debrief ? words.closedSetup : words.setup[screen.drill], [clock(context), controls]);
}

export function drillChoice(picker: unknown, { screen, words, open, explain }: DrillContext): TemplateResult {
  const openVariant = ({ target }: Event) => {
    const number = (target as HTMLInputElement).value.trim();
    if (/^\d{1,9}$/.test(number)) open(`${screen.drill}-${Number(number)}`);
    else explain(words.badVariant);
  };
  return html`<div class="drill-choice">
    ${picker}
    <label>${words.variant}<input inputmode="numeric" autocomplete="off" .value=${live(String(screen.variant))} @change=${openVariant} /></label>
  </div>`;
}
