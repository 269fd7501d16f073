// The decision of case 1. The right option is a step of the learner's run, and the wrong ones run on an approved copy.
import type { Decision } from '../../../../ui/decision/table.ts';

/** `{"schema_version":1,"video_id":"V-17"}` */
const V1_BODY = 'eyJzY2hlbWFfdmVyc2lvbiI6MSwidmlkZW9faWQiOiJWLTE3In0';

export const deadLetter: Decision = {
  id: 'dead-letter',
  failure: '1.lifecycle.c',
  options: {
    resend: '1.lifecycle.c~a~d',
    deploy: '1.lifecycle.c~s1-2~f',
    rewrite: `1.lifecycle.c~a~f~e${V1_BODY}~d`,
  },
  right: 'deploy',
};

/** `{"amount":"1000.00","order":"1042","schema_version":1,"tool":"refund_order"}` */
const NEW_CALL = 'eyJhbW91bnQiOiIxMDAwLjAwIiwib3JkZXIiOiIxMDQyIiwic2NoZW1hX3ZlcnNpb24iOjEsInRvb2wiOiJyZWZ1bmRfb3JkZXIifQ';

/** The same decision for the agent's call. It is no stop of the course, and no answer is stored for it. */
export const toolCall: Decision = {
  id: 'tool-call',
  failure: '1.lifecycle.c..a',
  options: {
    resend: '1.lifecycle.c~a~d..a',
    deploy: '1.lifecycle.c~s1-2~f..a',
    rewrite: `1.lifecycle.c~a~f~e${NEW_CALL}~d..a`,
  },
  right: 'deploy',
};

export const decisions: Decision[] = [deadLetter];
