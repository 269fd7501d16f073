// The decision of case 1. The right option is a step of the learner's run, and the wrong ones run on a copy.
import type { Decision } from '../../../ui/decision/table.ts';

/** The copy skips gates 2 and 3 and the final schema gate, and a failed attempt returns its message to the DLQ. */
const RULES = 'p3-1-12~r23~f5~vq';

/** `{"schema_version":1,"video_id":"V-17"}` */
const V1_BODY = 'eyJzY2hlbWFfdmVyc2lvbiI6MSwidmlkZW9faWQiOiJWLTE3In0';

export const deadLetter: Decision = {
  id: 'dead-letter',
  failure: '1.lifecycle.c',
  options: {
    resend: `1.lifecycle.c~d~k...${RULES}`,
    deploy: '1.lifecycle.c~s1-2~f',
    rewrite: `1.lifecycle.c~b${V1_BODY}~d...${RULES}`,
  },
  right: 'deploy',
};

export const decisions: Decision[] = [deadLetter];
