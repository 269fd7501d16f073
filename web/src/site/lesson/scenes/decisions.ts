// The decisions of the lesson's two scenes. Their runs have no address, so a link here is only a run's name.
import type { ExpiryCheck } from '../../../core/types/lesson-scenes.ts';
import { COMMON_REASONS } from '../../../exercises/dlq/reasons.ts';
import type { Decision } from '../../../ui/decision/table.ts';

/** The ticks at which the learner can redrive. */
export const MOMENTS = [10, 11, 12];

/** The moment that does the harm, at which each fix runs too. */
export const LAST_TICK = 11;

export const redriveLink = (tick: number, check: ExpiryCheck): string => `${check}@${tick}`;

export const expiredOrder: Decision = {
  id: 'expired-order',
  start: 'waiting',
  failure: redriveLink(LAST_TICK, 'queue_timestamp'),
  options: { lower_limit: redriveLink(LAST_TICK, 'lower_limit'), creation_time: redriveLink(LAST_TICK, 'creation_time') },
  right: 'creation_time',
};

export type NoteReason = (typeof COMMON_REASONS)[number];

/** What the note can ask. */
export const NOTE_REASONS: NoteReason[] = [...COMMON_REASONS];

/** The gates that the first question offers. */
export const GATE_OPTIONS = ['unfixed', 'unknown_effect', 'expired'] as const;

export type GateOption = (typeof GATE_OPTIONS)[number];

export const firstGate: Decision = {
  id: 'first-gate',
  failure: 'held',
  options: Object.fromEntries(GATE_OPTIONS.map((reason) => [reason, reason])),
  right: 'unknown_effect',
};

export const decisions: Decision[] = [expiredOrder, firstGate];
