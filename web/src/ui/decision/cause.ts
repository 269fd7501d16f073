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
    min-height: 2rem;
    margin-block: 6px;
    color: var(--pass);
    background: var(--pass-soft);
  }
  .crash-points {
    display: flex;
    gap: var(--space-1);
  }
  .crash-points button {
    display: flex;
    flex: 1 1 auto;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    padding: 2px var(--space-1);
    font-size: var(--text-xs);
    line-height: 1.45;
    color: var(--pass);
    background: var(--pass-soft);
    border-color: color-mix(in srgb, currentColor 25%, transparent);
    border-radius: 22px;
    & span {
      display: flex;
      gap: 2px;
      align-items: center;
    }
    &[data-tone='bad'] {
      color: var(--held-ink);
      background: var(--held-soft);
    }
    &[data-tone='partial'] {
      color: color-mix(in srgb, var(--aside) 70%, var(--ink));
      background: var(--aside-soft);
    }
    &:is(:hover, [aria-current='true']) {
      border-color: currentColor;
    }
  }
  @container (width >= 760px) {
    .crash-points {
      gap: var(--space-2);
    }
    .crash-points button {
      flex-direction: row;
      gap: var(--space-3);
      font-size: 0.875rem;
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

/** `shown` is the link of the run in the picture, and `own` that of the option's own run. */
export function crashPointButtons(
  points: readonly CrashPoint[],
  shown: string,
  own: string,
  open: (link: string) => void,
  text: Text,
): TemplateResult {
  const buttons = mergePoints(points, text.decision.anyPoint).map(({ links, label, result, tone }) => {
    const link = links.find((it) => it === own) ?? links.at(-1) ?? own;
    return html`<button data-point=${link} data-tone=${tone} aria-current=${links.includes(shown)} @click=${() => open(link)}>
      <span>${bolt(13)}${label}</span> <b>${MARKS[tone]} ${result}</b>
    </button>`;
  });
  return html`<div class="crash-points" role="group" aria-label=${text.decision.crashPoints} ${keepInView()}>${buttons}</div>`;
}
