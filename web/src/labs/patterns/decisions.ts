// The decisions of the messaging patterns. The rebalance has none.
import type { PatternName } from '../../core/types/patterns.ts';
import type { Decision } from '../../ui/decision/table.ts';

export const outbox: Decision = {
  id: 'outbox',
  failure: '1.patterns.s~x...outbox_commit-then-publish_new-id_no-dedup',
  options: {
    outbox: '1.patterns.s~x~s4...outbox_relay-publishes-first_new-id_no-dedup',
    publishFirst: '1.patterns.s~x~s...outbox_publish-then-commit_new-id_no-dedup',
    dedup: '1.patterns.s~x...outbox_commit-then-publish_stable-id_dedup',
  },
  right: 'outbox',
};

export const upsert: Decision = {
  id: 'upsert',
  failure: '1.patterns.s10~d~s5...upsert_plain-upsert_no-table_stable-key',
  options: {
    pruned: '1.patterns.s12~d~s6...upsert_plain-upsert_pruned_stable-key',
    forever: '1.patterns.s12~d~s3...upsert_plain-upsert_kept-forever_stable-key',
    guard: '1.patterns.s10~d~s3...upsert_version-guard_no-table_stable-key',
  },
  right: 'guard',
};

const crashed = (design: string): string => `1.patterns.s3~x~s6...exactly-once_transaction_${design}`;

export const receipts: Decision = {
  id: 'exactly-once-receipts',
  failure: crashed('read-uncommitted_no-key'),
  options: { key: crashed('read-uncommitted_stable-key'), isolation: crashed('read-committed_no-key') },
  right: 'isolation',
  followUp: 'exactly-once-payments',
};

export const payments: Decision = {
  id: 'exactly-once-payments',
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
