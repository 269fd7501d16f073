// The decision of case 1. The right option is a step of the learner's run, and the wrong ones run on an approved copy.
import type { Decision } from '../../../ui/decision/table.ts';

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

export const decisions: Decision[] = [deadLetter];
