// The timeline's entries in English.
import { counted } from '../../../../ui/text/counted.ts';
import type { Shape } from '../../../../ui/text/en.ts';
import { translated } from '../../../../ui/text/language.ts';

const messages = (count: number) => counted(count, 'message');

export const words = {
  alert: (count: number) => `Alert: ${messages(count)} in the DLQ`,
  logs_read: 'Opened the logs',
  deploys_read: 'Listed the deploys',
  database_read: 'Queried our database',
  report_received: 'Received the provider’s report',
  looked_up: (count: number) => `Looked up ${counted(count, 'operation')} at the provider`,
  lookup_failed: 'The lookup failed: the provider’s lookup service is down',
  rolled_back: (service: string) => `Rolled back ${service}`,
  rollback_undone: (service: string) => `Undid the rollback of ${service}`,
  fix_deployed: 'Deployed a fix',
  segment_fix_deployed: (segment: string) => `Deployed a fix for ${segment}`,
  stated_safe_to_repeat: (count: number) => `Stated “Safe to repeat” for ${messages(count)}`,
  choseResume: (count: number) => `Chose to resume ${counted(count, 'run')} from the checkpoint`,
  choseRestart: (count: number) => `Chose to restart ${counted(count, 'run')}`,
  approved: (count: number) => `Got approval for ${messages(count)}`,
  redrive_started: (count: number, types: string, rate: number) => `Started to redrive ${messages(count)} (${types}) at ${rate} a minute`,
  redriveWithoutGates: (count: number) => `Started to redrive ${messages(count)} without gates`,
  redrive_ended: (succeeded: number, failed: number, unsent: number) =>
    `Redrive ended: ${succeeded} succeeded, ${failed} failed${unsent > 0 ? `, ${unsent} not sent` : ''}`,
  held: (count: number, types: string, reason: string) => `Held ${messages(count)} (${types}): ${reason}`,
  archived: (count: number, types: string, reason: string) => `Archived ${messages(count)} (${types}): ${reason}`,
  expired: (count: number) => `${messages(count)} reached ${count === 1 ? 'its' : 'their'} TTL`,
  closed: 'Incident closed',
  holdReasons: {
    missing_evidence: 'missing evidence from the provider',
    no_fix: 'no fix yet',
    expired: 'expired',
    needs_owner: 'needs its owner',
  },
  archiveReasons: {
    already_done: 'already done',
    superseded: 'superseded',
    copy: 'duplicate message',
    expired: 'expired',
  },
};

export type EventsText = Shape<typeof words>;
export const eventTexts = translated<EventsText>(words);
