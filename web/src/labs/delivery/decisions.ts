// The decisions of the crash and of the two workers. Each one's ID is its topic.
import type { Decision } from '../../ui/decision/table.ts';

export const crash: Decision = {
  id: 'crash',
  failure: '1.delivery.s2~x~s3...at-least-once',
  options: {
    together: '1.delivery.s4~x~s6...one-transaction',
    // At-most-once is the default strategy, which a link leaves out.
    ackFirst: '1.delivery.s2~x',
    remember: '1.delivery.s3~x~s5...apply-then-record',
  },
  right: 'together',
};

export const twoWorkers: Decision = {
  id: 'two-workers',
  failure: '2.delivery.a~b~a~b~a~b...apply-then-record',
  options: {
    recheck: '2.delivery.a~b~a~b~a~b~a~b...apply-then-record_fllark_',
    total: '2.delivery.a~b6~a2...set-two_fak_',
    insert: '2.delivery.a~b~a~b~a~b~a...record-then-apply',
  },
  right: 'insert',
};

export const decisions = [crash, twoWorkers];
