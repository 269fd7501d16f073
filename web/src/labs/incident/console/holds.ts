// The warning that an incident can close itself with messages on hold. It depends only on what the learner can see.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Group, Screen } from '../../../core/types/incident.ts';
import { type ConsoleContext, type DialogName, isLastDecision } from './context.ts';

export const holdWarningStyles = css`
  .hold-warning {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-2);
    align-items: center;
    padding: var(--space-1) var(--space-2);
    font-size: var(--text-sm);
    white-space: pre-line;
    background: var(--aside-soft);
    border-radius: var(--radius-control);
    & span {
      flex: 99 1 18rem;
    }
    & button {
      flex: auto;
    }
  }
`;

const sum = (groups: Group[], field: 'on_hold' | 'undecided'): number => groups.reduce((total, group) => total + group[field], 0);

/** Those that wait in a redrive are included, because stopping it leaves them on hold. */
export const onHold = ({ dots }: Screen): number =>
  dots.reduce((total, { ids, place, is_on_hold }) => total + (is_on_hold && place === 'quarantined' ? ids.length : 0), 0);

export const onHoldAfterHolding = (screen: Screen, selected: Group[]): number => onHold(screen) + sum(selected, 'undecided');

/** How many can still be on hold once `count` of the selected messages have left the DLQ. */
export const onHoldAfterTaking = (screen: Screen, selected: Group[], count: number): number =>
  onHold(screen) - Math.min(sum(selected, 'on_hold'), Math.max(0, count - sum(selected, 'undecided')));

const warning = (count: string, ending: string, button: unknown = nothing): TemplateResult =>
  html`<div class="hold-warning" role="note"><span><b>${count}</b>${ending}</span>${button}</div>`;

/** For a dialog whose action leaves `count` messages on hold. */
export function dialogWarning(count: number, name: DialogName, context: ConsoleContext, button: TemplateResult): TemplateResult {
  const { holds } = context.words;
  const sendsNothing = name === 'hold' || name === 'archive';
  const ending = sendsNothing && isLastDecision(context.screen) ? holds.canCloseAtOnce : holds.canClose;
  return warning(holds.willBe(count), ending, button);
}

/** Stays beside the controls while nothing is undecided, except the `sent` messages that one of them sends without a dialog. */
export function standingWarning(context: ConsoleContext, sent = 0): unknown {
  const { screen, words } = context;
  const count = onHold(screen);
  return count > 0 && screen.undecided <= sent ? warning(words.holds.are(count), words.holds.canClose) : nothing;
}
