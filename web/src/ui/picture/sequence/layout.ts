// Where a sequence's parts go in its grid. A row has two tracks, and its arrow is on the grid line between them.
import { isMissing, type Sequence, type SequenceStep, type SequenceTransaction } from './model.ts';

export interface PlacedStep {
  step: SequenceStep;
  /** The grid line at the top of its row. Its arrow is on the next line. */
  top: number;
  /** Of the retry's label, which has a track of its own; otherwise the same as `top`. */
  attemptTop: number;
  /** Of the row of its control. */
  controlTop: number;
  /** The grid line after the step and its control. */
  end: number;
  isShaded: boolean;
  transaction: SequenceTransaction | undefined;
}

/** A part that spans rows, between two grid lines. */
export interface Span {
  kind: 'bar' | 'frozen' | 'lease' | 'band';
  top: number;
  end: number;
  actor?: string;
  /** How much of a lease is left at the span's end, from 0 to 1. */
  left?: number;
}

export interface Layout {
  steps: PlacedStep[];
  /** For `grid-template-rows`. */
  tracks: string;
  rowCount: number;
}

export function layOut({ rows, minRows = 0 }: Sequence): Layout {
  const tracks: string[] = [];
  const addRow = (): number => tracks.push('var(--above)', 'var(--below)') - 1;
  const steps: PlacedStep[] = [];
  let isShaded = false;
  let rowCount = 0;
  for (const row of rows) {
    const transaction = 'steps' in row ? row : undefined;
    for (const step of 'steps' in row ? row.steps : [row]) {
      isShaded = !isMissing(step) && (step.attempt?.isRetry ?? isShaded);
      const attemptTop = step.attempt?.label ? tracks.push('min-content') : tracks.length + 1;
      const top = addRow();
      const controlTop = step.control ? addRow() : top;
      rowCount += step.control ? 2 : 1;
      steps.push({ step, top, attemptTop, controlTop, end: controlTop + 2, isShaded, transaction });
    }
  }
  for (; rowCount < minRows; rowCount++) addRow();
  return { steps, tracks: tracks.join(' '), rowCount };
}

const endOf = ({ from, to = from }: SequenceStep): string => to;

/** A lease runs out, and an expected result stays missing, without the process doing anything. */
function actsIn(actor: string, step: SequenceStep): boolean {
  if (step.lease === 'ends' || isMissing(step)) return false;
  return step.from === actor || (step.to === actor && step.line !== 'lost');
}

/** In a run that the learner extends, a process keeps running after its latest step. */
function barsOf(actor: string, steps: PlacedStep[], isExtended: boolean): Span[] {
  const spans: Span[] = [];
  let open: Span | undefined;
  for (const { step, top, controlTop } of steps.filter(({ step }) => actsIn(actor, step))) {
    if (open) open.end = top + 1;
    if (open?.kind !== 'bar') {
      open = { kind: 'bar', actor, top: top + 1, end: top + 1 };
      spans.push(open);
    }
    if (step.control?.on.includes(actor)) open.end = controlTop + 1;
    if (step.from !== actor || !step.fault) continue;
    open = step.fault === 'freeze' ? { kind: 'frozen', actor, top: top + 1, end: (steps.at(-1)?.top ?? top) + 1 } : undefined;
    if (open) spans.push(open);
  }
  if (open && isExtended) open.end = Math.max(open.end, (steps.at(-1)?.top ?? 0) + 1);
  return spans;
}

/** A lease that is renewed stays whole. */
function leasesOf(steps: PlacedStep[], shown: number): Span[] {
  return steps.flatMap(({ step }, last): Span[] => {
    const actor = endOf(step);
    const first = step.lease ? steps.findLastIndex((it, at) => at < last && it.step.lease && endOf(it.step) === actor) : -1;
    const reached = Math.min(last, shown - 1);
    const [start, end] = [steps[first], steps[reached]];
    if (start?.step.lease !== 'starts' || !end || reached <= first) return [];
    return [
      { kind: 'lease', actor, top: start.top + 1, end: end.top + 1, left: step.lease === 'ends' ? (last - reached) / (last - first) : 1 },
    ];
  });
}

function bandsOf(steps: PlacedStep[]): Span[] {
  const spans: Span[] = [];
  for (const { step, attemptTop, end, isShaded } of steps) {
    if (step.attempt?.isRetry) spans.push({ kind: 'band', top: attemptTop, end });
    else if (isShaded) (spans.at(-1) as Span).end = end;
  }
  return spans;
}

/** The spans once so many steps are shown, from the back to the front. */
export function spansOf({ actors, minRows }: Sequence, steps: PlacedStep[], shown: number): Span[] {
  const visible = steps.slice(0, shown);
  const bars = actors.flatMap(({ id, isProcess }) => (isProcess ? barsOf(id, visible, Boolean(minRows)) : []));
  return [...bandsOf(visible), ...leasesOf(steps, shown), ...bars];
}
