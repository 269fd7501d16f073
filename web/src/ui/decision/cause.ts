// The controls with which a learner causes a failure, and the results of a fix at each crash point.
import { css, html, nothing, type TemplateResult } from 'lit';
import { keepInView } from '../shell/stop-layout.ts';
import { bolt, signStyles } from '../signs.ts';
import type { Text } from '../text/en.ts';
import { type CrashPoint, MARKS, mergePoints } from './crash-points.ts';

export const causeStyles = css`
  ${signStyles}
  button.cause,
  .cause-tried {
    display: inline-flex;
    gap: var(--space-1);
    align-items: center;
    padding: 0 var(--space-4);
    font-size: 0.875rem;
    font-weight: 700;
    line-height: 1.3;
    white-space: nowrap;
    border-radius: 22px;
  }
  button.cause {
    color: var(--hand);
    background: var(--hand-soft);
    border-color: var(--hand);
  }
  button.cause:is(:hover, [data-hinted]) {
    color: var(--card);
    background: var(--hand);
    border-color: var(--hand);
  }
  .cause-tried {
    box-sizing: border-box;
    min-height: 44px;
    color: var(--pass);
    background: var(--pass-soft);
  }
  .cause-tried[data-tone='partial'] {
    color: color-mix(in srgb, var(--aside) 70%, var(--ink));
    background: var(--aside-soft);
  }
  .crash-points {
    display: flex;
    flex: none;
    gap: clamp(var(--space-1), 1cqi, var(--space-2));
    justify-content: center;
    &[data-pending] {
      visibility: hidden;
    }
  }
  .crash-points > * {
    display: flex;
    flex-wrap: wrap;
    gap: 0 6px;
    place-content: center;
    align-items: center;
    padding: 0 clamp(var(--space-1), 1.6cqi, 14px);
    font-size: clamp(var(--text-xs), 1.8cqi, 0.875rem);
    line-height: 1.35;
    color: var(--hand);
    border-color: var(--line);
    & span {
      display: flex;
      gap: 2px;
      align-items: center;
    }
    & b {
      color: var(--pass);
    }
    &[data-tone='bad'] b {
      color: var(--held-ink);
    }
    &[data-tone='partial'] b {
      color: color-mix(in srgb, var(--aside) 70%, var(--ink));
    }
    &:hover {
      border-color: var(--hand);
    }
    &[aria-current='true'] {
      color: var(--ink);
      background: var(--page);
      border-color: var(--ink);
    }
    &:not(button) {
      min-height: 1.5rem;
      color: var(--ink);
    }
  }
`;

export interface Cause {
  /** Identifies the button as `data-cause`. */
  id: string;
  label: string;
  /** Tells buttons with the same label apart for a screen reader, such as "after paying". */
  where?: string | undefined;
  /** False for a fault that is no crash, which has no bolt. */
  isCrash?: boolean | undefined;
}

export const causeButton = ({ id, label, where, isCrash = true }: Cause, isHinted: boolean, run: () => void, text: Text): TemplateResult =>
  html`<button class="cause" data-cause=${id} ?data-hinted=${isHinted} @click=${run}>
    ${isCrash ? bolt(16) : nothing}${label}${where ? html`<span class="unseen">: ${where}</span>` : nothing}${isHinted ? ` (${text.decision.tryThis})` : nothing}
  </button>`;

/** What a cause did that was not the failure. */
export type Tried = Pick<CrashPoint, 'result' | 'tone'>;

export const triedCause = ({ result, tone }: Tried): TemplateResult =>
  html`<span class="cause-tried" data-tone=${tone}>${MARKS[tone]} ${result}</span>`;

/** For faults that are no crashes: they have their own name and no bolt, and each keeps its own button. */
export interface Faults {
  title: string;
}

interface PointsState extends Partial<Faults> {
  /** The link of the run in the picture. */
  shown: string;
  /** The link that a group opens if it has it; otherwise, it opens its last. */
  own?: string;
  isPending?: boolean;
  open(link: string): void;
}

export function crashPointButtons(
  points: readonly CrashPoint[],
  { shown, own, isPending, title, open }: PointsState,
  text: Text,
): TemplateResult {
  const groups = title ? points.map((it) => ({ ...it, links: [it.link], label: it.after })) : mergePoints(points, text.decision.anyPoint);
  const buttons = groups.map(({ links, label, result, tone }) => {
    const link = links.find((it) => it === own) ?? links.at(-1) ?? shown;
    const content = html`<span>${title ? nothing : bolt(13)}${label}</span> <b>${MARKS[tone]} ${result}</b>`;
    // With one result, there is nothing to choose.
    if (groups.length === 1 && links.includes(shown)) return html`<div data-point=${link} data-tone=${tone}>${content}</div>`;
    return html`<button data-point=${link} data-tone=${tone} aria-current=${links.includes(shown)} @click=${() => open(link)}>${content}</button>`;
  });
  return html`<div class="crash-points" role="group" aria-label=${title ?? text.decision.crashPoints} ?data-pending=${isPending} ${keepInView(!isPending)}>${buttons}</div>`;
}
