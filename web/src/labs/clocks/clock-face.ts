// A clock face with a second hand. A wedge spans the skew between that hand and the real time.
import { css, html, type TemplateResult } from 'lit';
import type { WriterView } from '../../core/types/clocks.ts';
import { secondAt } from './wording.ts';

export const clockFaceStyles = css`
  .clock-face {
    flex: none;
    fill: var(--card);
    stroke: var(--ink);
    stroke-width: 2;
    stroke-linecap: round;
  }
  .clock-skew {
    fill: var(--held);
    stroke: none;
    opacity: 0.55;
  }
  .clock-marks {
    fill: none;
    stroke-dasharray: 0 1;
  }
  @media (prefers-reduced-motion: no-preference) {
    .sequence:has([data-moving]) .clock-hand {
      transition: rotate 300ms;
    }
  }
`;

const turnAt = (tick: number): number => secondAt(tick) / 60;

function rimAt(tick: number): string {
  const angle = 2 * Math.PI * turnAt(tick);
  return `${17 * Math.sin(angle)} ${-17 * Math.cos(angle)}`;
}

export function clockFace({ wall, offset }: WriterView): TemplateResult {
  const arc = `${Number(Math.abs(turnAt(wall) - turnAt(wall - offset)) > 0.5)} ${Number(offset < 0)}`;
  return html`<svg class="clock-face" viewBox="-20 -20 40 40" aria-hidden="true">
    <circle r="18" />
    <path class="clock-skew" d="M0 0L${rimAt(wall)}A17 17 0 ${arc} ${rimAt(wall - offset)}z" />
    <circle class="clock-marks" r="14" pathLength="12" />
    <path class="clock-hand" d="M0 3V-13" .style=${`rotate: ${turnAt(wall)}turn`} />
    <circle r="1.5" />
  </svg>`;
}
