// The buttons below a picture that crash a consumer, and start or end an API outage.
import { css, html, type TemplateResult } from 'lit';
import type { InterventionName } from '../../core/types/flow.ts';
import { bolt } from '../../ui/signs.ts';
import type { Frames } from './frames.ts';
import type { FlowText } from './words.en.ts';

export const faultStyles = css`
  .faults {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1);
    align-items: center;
    padding-block: var(--space-1);
    font-size: var(--text-xs);
    color: var(--ink-soft);
  }
  .faults button {
    display: inline-flex;
    gap: 2px;
    align-items: center;
    justify-content: center;
    padding: 0 var(--space-2);
    font-size: inherit;
    font-weight: 600;
    color: var(--hand);
    background: var(--hand-soft);
    border-color: transparent;
    border-radius: 22px;
  }
  .faults button[data-down] {
    color: var(--held-ink);
    text-decoration: line-through;
    background: var(--held-soft);
  }
`;

/** More consumers share one button. */
const MAX_CONSUMER_BUTTONS = 4;

export type Inject = (fault: InterventionName, numbers: string[]) => void;

const button = (name: string, label: string, isDown: boolean, run: () => void): TemplateResult =>
  html`<button aria-label=${label} title=${label} ?data-down=${isDown} @click=${run}>${bolt(13)}${name}</button>`;

export function faultControls(frames: Frames, at: number, inject: Inject, { stage: words }: FlowText): TemplateResult {
  const consumers = [...frames.workers(at).entries()].filter(([, state]) => state !== 'gone');
  const running = consumers.filter(([, state]) => state !== 'down');
  const crash = (index: number) => () => inject('kill', [String(index)]);
  const isOutage = frames.isBroken(at);
  const crashes =
    consumers.length > MAX_CONSUMER_BUTTONS
      ? button('consumer', words.killOne(running.length), running.length === 0, crash(running[0]?.[0] ?? 0))
      : consumers.map(([index, state]) => button(`C${index}`, words.kill(index, words.stands[state]), state === 'down', crash(index)));
  return html`<div class="faults">
    ${words.faults} ${crashes} ${button('API', words.service(isOutage), isOutage, () => inject(isOutage ? 'heal' : 'break', []))}
  </div>`;
}
