// Links from a finding to the page and scene that teach it.
import { html, nothing, type TemplateResult } from 'lit';
import { hasLab, type LabId } from '../../../core/manifest.ts';
import type { Basis } from '../../../core/types/incident.ts';
import type { DebriefText } from './words.en.ts';

type Lesson = keyof DebriefText['lessons'];

/** The address of another page; undefined where there are no other pages. */
export type Way = ((lab: LabId | 'practice') => string) | undefined;

const scenes: Record<Lesson, [lab: LabId, link: string]> = {
  timeout: ['cases', 'charge-timeout'],
  reconciliation: ['cases', 'provider-report'],
  beforeEffect: ['cases', 'consumer-upgrade'],
  afterEffect: ['delivery', '1.delivery.s2~x~s3...at-least-once'],
  copies: ['cases', 'ten-reminders'],
  stale: ['cases', 'pending-approval'],
  ttl: ['flow', 'useful-age'],
  remediation: ['lifecycle', 'story3'],
  canary: ['flow', '1.flow....redrive'],
  keys: ['refund', ''],
  checkpoints: ['workflow', 'crash'],
};

const lessonOf: Record<Basis, Lesson> = {
  logs_unread: 'afterEffect',
  log_showed_no_call: 'beforeEffect',
  log_showed_response: 'afterEffect',
  timeout: 'timeout',
  after_cutoff: 'reconciliation',
  report_had_no_row: 'reconciliation',
  provider_showed_executed: 'reconciliation',
  provider_showed_not_executed: 'reconciliation',
  copy_succeeded: 'copies',
  equal_operation_ids: 'copies',
  last_copy: 'copies',
  database_unread: 'stale',
  database_showed_superseded: 'stale',
  database_showed_pending: 'stale',
  countdown: 'ttl',
  new_failures: 'remediation',
  failures_in_redrive: 'canary',
  stated_limit: 'canary',
  other_account: 'reconciliation',
  key_kept: 'keys',
  key_expired: 'keys',
  checkpoint_had_writes: 'checkpoints',
  run_unfinished: 'checkpoints',
};

export function lessonLink(basis: Basis, way: Way, words: DebriefText): TemplateResult | typeof nothing {
  const lesson = lessonOf[basis];
  const [lab, link] = scenes[lesson];
  if (!way || !hasLab(lab)) return nothing;
  return html`<a href="${way(lab)}#${link}">${words.lessons[lesson]}</a>`;
}
