// The words of the levels of timers, clocks and workflows in English.
import type { Shape } from '../../ui/text/en.ts';
import { translated } from '../../ui/text/language.ts';
import type { End } from './schedule-levels-view.ts';
import { counted } from '../../ui/text/counted.ts';

export const words = {
  ends: (end: string) => `Cause ${end}`,
  avoids: (ends: string) => `Prevent: ${ends}`,
  noCrash: 'No worker crashes',
  end: {
    open: 'an unfinished run',
    once: 'a timer that fires once',
    absorbed: 'a skipped duplicate',
    dead_letter: 'a timer in the DLQ',
    silent: 'a timer that never fires',
    doubled: 'a duplicate side effect',
    current: 'a stored write',
    superseded: 'a superseded write',
    refused: 'a rejected write',
    conflict: 'conflicting values',
    concurrent_lost: 'a lost concurrent write',
    newest_lost: 'the loss of a newer write',
    done_once: 'a completed workflow',
    compensated: 'a compensated workflow',
    stuck: 'a stuck workflow',
    half_done: 'an inconsistent loan',
  } satisfies Record<End, string>,
  design: 'Your design',
  // Options are shown in this order, which keeps the right ones in different positions.
  parts: {
    poll: { name: 'Poll for', options: { status: 'PENDING', expired: 'PENDING or lease expired', pending: 'PENDING and no live lease' } },
    order: { name: 'Mark DONE', options: { 'work-first': 'After the job', 'done-first': 'Before the job' } },
    effect: { name: 'Side effect', options: { plain: 'Plain insert', unique: 'Unique per timer' } },
    attempts: { name: 'Attempts', options: { unlimited: 'Until it succeeds', capped: 'At most 3' } },
    claim: { name: 'Claim', options: { mark: 'Flag', lease: 'Lease', reaper: 'Flag + reaper' } },
    update: { name: 'Status update', options: { plain: 'Unconditional', conditional: 'Compare-and-set' } },
    keys: { name: 'Idempotency key', options: { keys: 'On every call', 'no-keys': 'None' } },
    recovery: { name: 'On a payout timeout', options: { compensate: 'Compensate', retry: 'Retry', reconcile: 'Reconcile' } },
  },
  table: 'Table',
  failure: 'A failing run of your SQL',
  counterexample: (end: string, length: number) => `Show ${end} (${counted(length, 'step')})`,
  notReplayed: 'These steps cannot be replayed. Press Reset.',
  notAllowed: 'That option is not part of this exercise. Press Reset.',
};

export type ScheduleLevelsText = Shape<typeof words>;
export const scheduleLevelsTexts = translated<ScheduleLevelsText>(words);
