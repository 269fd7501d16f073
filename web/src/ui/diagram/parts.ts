// The parts of the lifecycle diagram that are not drawn until the message reaches them. Each has `data-part`.
import { css, unsafeCSS } from 'lit';
import type { EdgeName } from './geometry.ts';

export const LATER_PARTS = ['RETRY', 'QUARANTINED', 'HELD', 'REDRIVEN', 'SUCCEEDED', 'gates'] as const;

export type LaterPart = (typeof LATER_PARTS)[number];

export const PART_OF_EDGE: Partial<Record<EdgeName, LaterPart>> = {
  fails: 'RETRY',
  exhausted: 'QUARANTINED',
  succeeds: 'SUCCEEDED',
  redrive: 'gates',
  consume: 'REDRIVEN',
};

const UNREACHED = unsafeCSS(LATER_PARTS.map((part) => `[data-unreached~=${part}] [data-part=${part}]`).join());

/** A part is transparent, so that it keeps its place and a screen reader still has it. A gate with the focus is shown. */
export const partStyles = css`
  :is(${UNREACHED}):not(:focus-within) {
    opacity: 0;
    pointer-events: none;
  }
  @media (prefers-reduced-motion: no-preference) {
    [data-unreached] [data-part] {
      transition: opacity 0.3s;
    }
  }
`;
