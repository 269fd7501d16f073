// The styles of the lifecycle diagram.
import { css } from 'lit';
import { castStyles } from '../cast.ts';
import { narrow, wide } from './geometry.ts';

export const diagramStyles = css`
  ${castStyles}
  /* With its own size, the diagram is not laid out again when a sentence beside it changes. */
  .figure {
    width: 100%;
    max-width: var(--figure-width, 46rem);
    margin: auto;
    aspect-ratio: ${wide.size[0]} / ${wide.size[1]};
    container: figure / size;
  }
  .figure.narrow {
    max-width: 26rem;
    aspect-ratio: ${narrow.size[0]} / ${narrow.size[1]};
  }
  .diagram {
    display: block;
    overflow: visible;
    font-size: 13.5px;
    text-anchor: middle;
    fill: var(--ink-soft);
  }
  @container figure (width < 640px) {
    .figure.wide > .diagram {
      font-size: 15px;
    }
  }
  .diagram .queue-name {
    font-weight: 600;
    text-anchor: start;
  }
  .diagram.narrow {
    font-size: 12px;
  }
  .diagram .main {
    fill: var(--page);
  }
  .diagram .dlq {
    fill: var(--aside-soft);
  }
  .edge {
    fill: none;
    stroke: currentColor;
    stroke-width: 2;
    stroke-linejoin: round;
  }
  .diagram .idle {
    color: var(--line-strong);
    stroke-width: 1.2;
  }
  .diagram .taken {
    color: var(--strong);
  }
  .diagram .ahead {
    color: var(--focus);
    stroke-dasharray: 7 4;
  }
  .diagram .refusal {
    color: var(--held);
    stroke-dasharray: 7 4;
  }
  .diagram :is(.state, .checkpoint) rect {
    fill: var(--card);
    stroke: var(--line-strong);
  }
  .state text {
    font-weight: 700;
    fill: var(--ink);
  }
  .diagram .state.goal rect {
    stroke: var(--hand);
    stroke-width: 3;
    stroke-dasharray: 6 4;
  }
  .diagram .state.current rect {
    fill: var(--tone, var(--strong));
    stroke: none;
  }
  .diagram .state.current text {
    fill: var(--on-strong);
  }
  .diagram .state.current[data-state='QUARANTINED'] {
    --tone: var(--strong);
  }
  .diagram.harmed .state.current[data-state] {
    --tone: var(--held);
  }
  .attempt circle {
    fill: var(--card);
    stroke: var(--line-strong);
  }
  .attempt.failed circle {
    fill: var(--held);
    stroke: var(--held);
  }
  .attempt path {
    stroke: var(--card);
    stroke-width: 1.4;
  }
  [data-state='QUARANTINED'] {
    --tone: var(--aside);
  }
  [data-state='HELD'] {
    --tone: var(--held);
    --tint: var(--held-soft);
  }
  [data-state='SUCCEEDED'] {
    --tone: var(--pass);
    --tint: var(--pass-soft);
  }
  .checkpoint path {
    fill: none;
    stroke: var(--ink-soft);
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .checkpoint circle {
    fill: var(--card);
    stroke: var(--line-strong);
    stroke-width: 1.4;
  }
  .checkpoint .passed {
    fill: var(--pass);
    stroke: var(--pass);
  }
  /* Larger too, so that colour is not the only sign. */
  .checkpoint .stopped {
    fill: var(--held);
    stroke: var(--held);
    stroke-width: 6;
  }
  .checkpoint :is(.passed, .stopped) + path {
    stroke: var(--on-strong);
  }
  .checkpoint .off {
    stroke-dasharray: 4 3;
  }
  .checkpoint .highlighted circle {
    stroke: var(--ink);
    stroke-width: 3.5;
    stroke-dasharray: none;
  }
  .skipped .checkpoint .highlighted circle {
    stroke: var(--held);
  }
  .skipped .checkpoint rect {
    stroke-dasharray: 4 3;
  }
  .diagram :is(.unchecked, .refused) {
    color: var(--held);
  }
  .diagram text.reached {
    font-weight: 700;
    fill: var(--ink);
  }
  .diagram text:is(.unchecked, .refused) {
    font-weight: 700;
    fill: var(--held-ink);
  }
  .diagram .possible .edge {
    stroke-dasharray: 4 4;
  }
`;
