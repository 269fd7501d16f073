// The course's short path as data: its stops in order, and the topics that are one link away from it.
import type { ChapterId, LabName, PageName } from './structure.ts';

/** The bonus is off the path: no other stop leads to it, or may assume it. */
export type PartId = ChapterId | 'project' | 'bonus';

export const isChapter = (id: PartId): id is ChapterId => id !== 'project' && id !== 'bonus';

/** Stored as the learner's position, so an ID never changes. */
export type StopId = string;

export interface Place {
  id: StopId;
  page: PageName;
  /** Adjacent entries of the page's menu, or a view of Learn. Without any, it is the whole page. */
  entries?: string[];
  /** The lab that the entries ship with, if that is not their page. */
  needs?: LabName;
}

/** Where in `web/src` a place has its files, if it is a decision stop. The patterns are a lab of their own on the delivery page. */
export function folderOf({ id, page, entries: [name = id] = [], needs }: Place): string {
  return `labs/${needs === 'pattern-exercises' ? 'patterns' : page}/stops/${name}`;
}

export interface Stop extends Place {
  /** `course.spec.ts` compares it with the stop's words, clicks and answers. */
  minutes: number;
  /** The IDs of the decisions that finish it. */
  decisions?: string[];
}

export const path: Record<PartId, Stop[]> = {
  dlq: [
    { id: 'lifecycle', page: 'lifecycle', minutes: 11 },
    { id: 'first-incident-v2', page: 'incident', entries: ['first-incident-v2'], minutes: 5 },
    { id: 'lesson', page: 'lesson', minutes: 6 },
    { id: 'missing-row', page: 'incident', entries: ['missing-row'], minutes: 5 },
  ],
  idempotency: [
    { id: 'refund', page: 'refund', minutes: 3, decisions: ['refund'] },
    { id: 'handlers', page: 'code', entries: ['idempotency-key'], minutes: 8 },
    { id: 'delivery', page: 'delivery', entries: ['crash'], minutes: 3, decisions: ['crash'] },
    { id: 'two-workers', page: 'delivery', entries: ['two-workers'], minutes: 6, decisions: ['two-workers'] },
    { id: 'inbox', page: 'code', entries: ['inbox'], minutes: 8 },
    { id: 'outbox', page: 'delivery', entries: ['outbox'], needs: 'pattern-exercises', minutes: 3, decisions: ['outbox'] },
    { id: 'pattern-exercises', page: 'pattern-exercises', entries: ['outbox-relay'], minutes: 6 },
    { id: 'upsert', page: 'delivery', entries: ['upsert'], needs: 'pattern-exercises', minutes: 3, decisions: ['upsert'] },
  ],
  streams: [
    { id: 'second-reader', page: 'flow', entries: ['second-reader'], minutes: 3, decisions: ['queue-or-log'] },
    { id: 'hot-key', page: 'flow', entries: ['hot-key'], minutes: 2, decisions: ['hot-partition'] },
    { id: 'flow', page: 'flow', entries: ['poison'], minutes: 3, decisions: ['poison'] },
    { id: 'retry-storm', page: 'flow', entries: ['retry-storm'], minutes: 2, decisions: ['retry-storm'] },
    { id: 'run-book', page: 'flow', entries: ['run-book'], minutes: 2, decisions: ['dlq-monitoring'] },
    { id: 'flow-levels', page: 'flow-levels', entries: ['ten-thousand-letters'], minutes: 3 },
    { id: 'lag-in-time', page: 'flow', entries: ['useful-age'], minutes: 3, decisions: ['consumer-lag'] },
    {
      id: 'exactly-once',
      page: 'delivery',
      entries: ['exactly-once'],
      needs: 'pattern-exercises',
      minutes: 4,
      decisions: ['exactly-once-receipts', 'exactly-once-payments'],
    },
  ],
  schedulers: [
    {
      id: 'periodic',
      page: 'periodic',
      entries: ['every-replica', 'lead-lost'],
      minutes: 6,
      decisions: ['periodic-replicas', 'periodic-frozen'],
    },
    { id: 'timers', page: 'timers', entries: ['lease'], minutes: 3, decisions: ['timers'] },
    { id: 'clocks', page: 'clocks', entries: ['skew'], minutes: 3, decisions: ['clocks'] },
    { id: 'workflow', page: 'workflow', entries: ['timeout'], minutes: 3, decisions: ['workflow'] },
  ],
  project: [
    { id: 'payments-v2', page: 'incident', entries: ['payments-v2'], minutes: 11 },
    { id: 'end', page: 'learn', entries: ['end', 'missed'], minutes: 14 },
  ],
  bonus: [
    { id: 'expired-keys', page: 'incident', entries: ['expired-keys'], minutes: 5 },
    { id: 'agent-tool', page: 'code', entries: ['agent-tool'], minutes: 8 },
    { id: 'agent-v2', page: 'incident', entries: ['agent-v2'], minutes: 5 },
  ],
};

/** The DLQ exercises that are part of the lesson. */
export const lessonExercises = ['last-tick', 'hold-note'];

export const minutesOf = (stops: Stop[]): number => stops.reduce((sum, { minutes }) => sum + minutes, 0);

/** Listed under Go deeper, with the chapter's labs that have no stop. */
export const furtherTopics: Record<ChapterId, Place[]> = {
  dlq: [],
  idempotency: [
    { id: 'agent-lab', page: 'delivery', entries: ['agent'] },
    { id: 'reordering', page: 'crash-levels', entries: ['order-stays-yours'] },
  ],
  streams: [
    { id: 'dlq-ack', page: 'crash-levels', entries: ['poison-gone'] },
    { id: 'runbook', page: 'learn', entries: ['checklist'] },
    { id: 'lag-metric', page: 'flow', entries: ['lag-in-time'] },
    { id: 'drain', page: 'flow-levels', entries: ['drain-in-an-hour'] },
    { id: 'replay', page: 'flow', entries: ['replay'] },
    { id: 'retention', page: 'flow', entries: ['retention'] },
    { id: 'idle-consumers', page: 'flow', entries: ['idle-consumers'] },
    { id: 'more-partitions', page: 'flow', entries: ['more-partitions'] },
    { id: 'rebalance', page: 'delivery', entries: ['rebalance'], needs: 'pattern-exercises' },
  ],
  schedulers: [
    { id: 'retried', page: 'periodic', entries: ['retried'] },
    { id: 'overrun', page: 'periodic', entries: ['overrun'] },
    { id: 'on-the-hour', page: 'periodic', entries: ['on-the-hour'] },
    { id: 'slow-job', page: 'timers', entries: ['slow-job'] },
    { id: 'workflow-crash', page: 'workflow', entries: ['crash'] },
  ],
};

/** Where a stored position resumes if it has left the path. */
export const formerStops = new Map<string, StopId>([
  ['tour', 'lifecycle'],
  ['levels', 'lesson'],
  ['cases', 'first-incident-v2'],
  ['code', 'first-incident-v2'],
  ['incident', 'first-incident-v2'],
  ['crash-levels', 'handlers'],
  ['agent', 'expired-keys'],
  ['payments', 'payments-v2'],
  ['dlq-recap', 'refund'],
  ['idempotency-recap', 'flow'],
  ['useful-age', 'lag-in-time'],
  ['drain-in-an-hour', 'lag-in-time'],
  ['payout-timeout', 'workflow'],
  ['schedule-levels', 'payments-v2'],
  ['streams-recap', 'payments-v2'],
]);
