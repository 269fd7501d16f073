// The words of the crash points' levels in English.
import type { Shape } from '../../ui/text/en.ts';
import { translated } from '../../ui/text/language.ts';

export const words = {
  goal: {
    ends: {
      doubled: 'Make it pay twice',
      lost: 'Cause data loss',
    } as Record<string, string>,
    never: (action: string) => `Do not use ${action}`,
    keeps: 'No loss, no duplicates',
    avoids: (verdicts: string) => `Prevent: ${verdicts}`,
    steps: (steps: string[]) => steps.join(' before '),
    completes: 'Completes if nothing crashes',
    because: 'Select the right reason',
  },
  world: (faults: string) => `The checker tests each possible run with ${faults}.`,
  crashes: (count: number) => (count === 1 ? 'one crash at any step' : `up to ${count} crashes`),
  repeats: (count: number, redrives: boolean) => `${count === 1 ? 'one redelivery' : `${count} redeliveries`}${redrives ? ' or redrive' : ''}`,
  rewords: 'reworded arguments',
  nothing: 'no faults',
  byEventId: 'Deduplicate by the producer’s operation ID',
  why: 'Reason',
  noReason: 'Select why it works…',
  allGood: 'In every run checked, everything takes effect exactly once.',
  unfinished: 'No run ends: these steps never finish the message. Add the step that does, such as Ack.',
  allAvoided: 'No run checked repeats a side effect. Some are held for human review.',
  found: (runs: string) => `The diagram shows a counterexample. Found: ${runs}.`,
  run: (verdict: string, length: number) => `${verdict} in ${length} steps`,
  play: (verdict: string) => `Show “${verdict}”`,
  notReplayed: 'These steps cannot be replayed. Press Reset.',
  notAllowed: 'This exercise does not allow that action. Press Reset.',
};

export type CrashLevelsText = Shape<typeof words>;
export const crashLevelsTexts = translated<CrashLevelsText>(words);
