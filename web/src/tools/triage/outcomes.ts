// Totals and colors for the causes that the core reports.
import type { TriageCause, TriageOutcome } from '../../core/types/triage.ts';

type Tone = 'pass' | 'unknown' | 'hold';

const tones: Partial<Record<TriageCause, Tone>> = {
  redrive: 'pass',
  awaiting_approval: 'pass',
  effect_unknown: 'unknown',
  unanswered: 'unknown',
};

export const toneOf = (cause: TriageCause): Tone => tones[cause] ?? 'hold';

export function byCause(outcomes: TriageOutcome[]): [TriageCause, number][] {
  const totals = new Map<TriageCause, number>();
  for (const { cause, count } of outcomes) totals.set(cause, (totals.get(cause) ?? 0) + count);
  return [...totals];
}
