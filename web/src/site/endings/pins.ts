// The rules that each ending pins on the shop.
import type { PartId, StopId } from '../path.ts';
import type { EndingsText } from './words.en.ts';

/** The final project's ending is the finish of the course. */
export type EndingId = Exclude<PartId, 'bonus'>;

export interface Pin {
  rule: keyof EndingsText['rules'];
  /** The stop that teaches it. */
  stop: StopId;
  x: number;
  y: number;
}

export const pins: Record<EndingId, Pin[]> = {
  dlq: [
    { rule: 'gates', stop: 'lifecycle', x: 316, y: 218 },
    { rule: 'finalGates', stop: 'lesson', x: 446, y: 92 },
    { rule: 'canary', stop: 'first-incident-v2', x: 232, y: 268 },
    { rule: 'reconciliation', stop: 'missing-row', x: 770, y: 156 },
  ],
  idempotency: [
    { rule: 'key', stop: 'refund', x: 650, y: 92 },
    { rule: 'consumer', stop: 'delivery', x: 590, y: 180 },
    { rule: 'unique', stop: 'two-workers', x: 690, y: 262 },
    { rule: 'outbox', stop: 'outbox', x: 100, y: 196 },
    { rule: 'guard', stop: 'upsert', x: 744, y: 262 },
  ],
  streams: [
    { rule: 'log', stop: 'second-reader', x: 295, y: 160 },
    { rule: 'retries', stop: 'flow', x: 482, y: 178 },
    { rule: 'watched', stop: 'run-book', x: 516, y: 232 },
    { rule: 'rate', stop: 'flow-levels', x: 232, y: 268 },
    { rule: 'lag', stop: 'lag-in-time', x: 446, y: 92 },
    { rule: 'exactlyOnce', stop: 'exactly-once', x: 650, y: 92 },
  ],
  schedulers: [
    { rule: 'leader', stop: 'periodic', x: 846, y: 232 },
    { rule: 'lease', stop: 'timers', x: 716, y: 270 },
    { rule: 'versions', stop: 'clocks', x: 590, y: 180 },
    { rule: 'workflow', stop: 'workflow', x: 650, y: 92 },
  ],
  project: [
    { rule: 'hold', stop: 'lifecycle', x: 316, y: 218 },
    { rule: 'twice', stop: 'delivery', x: 590, y: 180 },
    { rule: 'limit', stop: 'run-book', x: 482, y: 178 },
    { rule: 'expire', stop: 'timers', x: 716, y: 270 },
  ],
};
