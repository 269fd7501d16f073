// The glossary's terms in teaching order, each with its chapter and the lab state that shows it.

import type { ChapterId, LabName } from './structure.ts';
import type { words } from './text/course.en.ts';

export type Term = keyof typeof words.terms;

/** An empty link is the lab's opening state. */
export const terms: Record<Term, { chapter: ChapterId; lab: LabName; link: string }> = {
  dlq: { chapter: 'dlq', lab: 'lifecycle', link: '1.lifecycle.c' },
  redrive: { chapter: 'dlq', lab: 'lifecycle', link: '1.lifecycle.c~s1-2~a~f~d' },
  consumer: { chapter: 'dlq', lab: 'lifecycle', link: '1.lifecycle.c~s1-2~a~f~d~k' },
  gate: { chapter: 'dlq', lab: 'lifecycle', link: '1.lifecycle.c~d' },
  hold: { chapter: 'dlq', lab: 'lifecycle', link: '3.lifecycle.c~u..o' },
  effect: { chapter: 'dlq', lab: 'lifecycle', link: '1.lifecycle.c~s1-2~a~f~u~d' },
  reconciliation: { chapter: 'dlq', lab: 'lifecycle', link: '3.lifecycle.c~s1-2~a~f~n2~u..oe' },
  ttl: { chapter: 'dlq', lab: 'lifecycle', link: '1.lifecycle.c~s1-2~a~f~t12~d' },
  toctou: { chapter: 'dlq', lab: 'lifecycle', link: '1.lifecycle.c~t3~s1-2~a~f~d~t2~u~k' },
  checker: { chapter: 'dlq', lab: 'check', link: '' },
  invariant: { chapter: 'dlq', lab: 'check', link: '' },
  ack: { chapter: 'idempotency', lab: 'delivery', link: '1.delivery.s3...at-least-once' },
  atMostOnce: { chapter: 'idempotency', lab: 'delivery', link: '1.delivery.s2~x...at-most-once' },
  atLeastOnce: { chapter: 'idempotency', lab: 'delivery', link: '1.delivery.s2~x~s3...at-least-once' },
  idempotent: { chapter: 'idempotency', lab: 'delivery', link: '1.delivery.s5~x~s4...one-transaction' },
  idempotencyKey: { chapter: 'idempotency', lab: 'delivery', link: '1.delivery.s3~x~s6...keyed-call-then-commit' },
  outbox: { chapter: 'idempotency', lab: 'delivery', link: '1.patterns....outbox' },
  relay: { chapter: 'idempotency', lab: 'delivery', link: '1.patterns....outbox' },
  publisherConfirm: { chapter: 'idempotency', lab: 'delivery', link: '1.patterns....outbox' },
  dedupTable: { chapter: 'idempotency', lab: 'delivery', link: '1.patterns....upsert' },
  upsert: { chapter: 'idempotency', lab: 'delivery', link: '1.patterns....upsert' },
  versionGuard: { chapter: 'idempotency', lab: 'delivery', link: '1.patterns....upsert' },
  log: { chapter: 'streams', lab: 'flow', link: '1.flow....replay' },
  partition: { chapter: 'streams', lab: 'flow', link: '1.flow....idle-consumers' },
  hot: { chapter: 'streams', lab: 'flow', link: 'hot-key' },
  retention: { chapter: 'streams', lab: 'flow', link: '1.flow....retention' },
  poison: { chapter: 'streams', lab: 'flow', link: 'poison' },
  blocking: { chapter: 'streams', lab: 'flow', link: 'poison' },
  backoff: { chapter: 'streams', lab: 'flow', link: 'retry-storm' },
  lag: { chapter: 'streams', lab: 'flow', link: 'useful-age' },
  exactlyOnce: { chapter: 'streams', lab: 'delivery', link: '1.patterns....exactly-once' },
  kafkaTransaction: { chapter: 'streams', lab: 'delivery', link: '1.patterns....exactly-once' },
  effectivelyOnce: { chapter: 'streams', lab: 'delivery', link: '1.patterns....exactly-once' },
  offsetCommit: { chapter: 'streams', lab: 'delivery', link: '1.patterns....rebalance' },
  rebalance: { chapter: 'streams', lab: 'delivery', link: '1.patterns....rebalance' },
  leader: { chapter: 'schedulers', lab: 'periodic', link: '1.periodic.d43300-0...every-replica~1' },
  fencing: { chapter: 'schedulers', lab: 'periodic', link: 'lead-lost' },
  lease: { chapter: 'schedulers', lab: 'timers', link: '1.timers.p0~s0~s0~x0~t3~p1~s1~s1~s1~s1~s1...lease' },
  skew: { chapter: 'schedulers', lab: 'clocks', link: '2.clocks.t4~w0~a0~o1-3~r1~w1~a1' },
  lww: { chapter: 'schedulers', lab: 'clocks', link: '2.clocks.t4~w0~a0~o1-3~r1~w1~a1' },
  durable: { chapter: 'schedulers', lab: 'workflow', link: '1.workflow.p~s5~x~l~p~s3...durable-workflow' },
  saga: { chapter: 'schedulers', lab: 'workflow', link: '1.workflow.p~s2~f~s~f~s~f~s3...durable-workflow' },
};
