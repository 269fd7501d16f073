// The workflow lab's decision. In each run, the worker crashes after the payout and before it saves that step.
import type { Decision } from '../../ui/decision/table.ts';

export const doublePayout: Decision = {
  id: 'workflow',
  failure: '1.workflow.p~s2~p~s2~p~s2~c~p~s2~p~s~x~p~s2~p~s2',
  options: {
    engine: '1.workflow.p~s6~c~s2~x~l~p~s8...durable-workflow-without-keys',
    keyed: '1.workflow.p~s2~p~s2~p~s2~c~p~s2~p~s~x~l~p~s2~p~s2...status-and-key',
    marked: '1.workflow.p~s3~p~s3~p~s3~c~p~s3~p~s2~x...status-before',
  },
  right: 'keyed',
};

export const decisions = [doublePayout];
