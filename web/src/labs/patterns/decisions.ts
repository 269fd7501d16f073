// The decisions of the messaging patterns. The rebalance has none.
import type { Fault, Guarantee, PatternName } from '../../core/types/patterns.ts';
import type { Decision } from '../../ui/decision/table.ts';

export interface PatternDecision extends Decision {
  /** What the learner causes. */
  readonly fault: Fault;
  /** What the question asks about. */
  readonly guarantees: readonly Guarantee[];
}

export const outbox: PatternDecision = {
  id: 'outbox',
  fault: 'crash',
  guarantees: ['every_order_ships', 'only_orders_ship'],
  start: '1.patterns.s3...outbox_commit-then-publish_new-id_no-dedup',
  failure: '1.patterns.s~x...outbox_commit-then-publish_new-id_no-dedup',
  options: {
    outbox: '1.patterns.s~x~s4...outbox_relay-publishes-first_new-id_no-dedup',
    publishFirst: '1.patterns.s~x~s...outbox_publish-then-commit_new-id_no-dedup',
    dedup: '1.patterns.s~x...outbox_commit-then-publish_stable-id_dedup',
  },
  right: 'outbox',
};

export const upsert: PatternDecision = {
  id: 'upsert',
  fault: 'late_delivery',
  guarantees: ['newest_address'],
  start: '2.patterns.s10...upsert_plain-upsert_no-table_stable-key',
  failure: '2.patterns.l~s10...upsert_plain-upsert_no-table_stable-key',
  options: {
    pruned: '2.patterns.l~s12...upsert_plain-upsert_pruned_stable-key',
    forever: '2.patterns.l~s12...upsert_plain-upsert_kept-forever_stable-key',
    guard: '2.patterns.l~s8...upsert_version-guard_no-table_stable-key',
  },
  right: 'guard',
};

const crashed = (design: string): string => `1.patterns.s3~x~s6...exactly-once_transaction_${design}`;

export const receipts: PatternDecision = {
  id: 'exactly-once-receipts',
  fault: 'crash',
  guarantees: ['one_receipt'],
  start: '1.patterns.s6...exactly-once_transaction_read-uncommitted_no-key',
  failure: crashed('read-uncommitted_no-key'),
  options: { key: crashed('read-uncommitted_stable-key'), isolation: crashed('read-committed_no-key') },
  right: 'isolation',
  followUp: 'exactly-once-payments',
};

export const payments: PatternDecision = {
  id: 'exactly-once-payments',
  fault: 'crash',
  guarantees: ['paid_once'],
  failure: crashed('read-committed_no-key'),
  // A transactional producer is already idempotent, so that option is the same run.
  options: { key: crashed('read-committed_stable-key'), idempotence: crashed('read-committed_no-key') },
  right: 'key',
};

/** In the order that they are asked. */
export const decisionsOf: Record<PatternName, Decision[]> = {
  outbox: [outbox],
  upsert: [upsert],
  'exactly-once': [receipts, payments],
  rebalance: [],
};

export const decisions = Object.values(decisionsOf).flat();
