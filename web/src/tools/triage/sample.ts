// The sample incident, with every question answered except the approval.
import log from '../../../../tests/triage/incident/consumer-log.csv?raw';
import messages from '../../../../tests/triage/incident/export.json?raw';
import provider from '../../../../tests/triage/incident/provider.csv?raw';
import { encode, type FileKind, type InputFile, type Inputs } from './protocol.ts';

const file = (name: string, kind: FileKind, text: string): InputFile => ({ id: name, name, kind, content: encode(text) });

/** The same rule that answering for the group creates, so that another answer replaces it. */
const rule = (type: string, schema: string, error: string, status: string | null, fixed: boolean, effect: string) => ({
  where: { type, schema, 'consumer-log.error': error, ...(status ? { 'provider.status': status } : { 'has_row.provider': 'no' }) },
  fixed,
  effect,
});

const terms = {
  // The time of the incident, so that its messages do not age.
  now: '2026-03-14T12:00:00Z',
  operation: 'body.operation_id',
  ttl: '3d',
  supports: 'order.v2',
  redrives: 0,
  budget: 1,
  who: 'on-call',
  source: 'INC-1',
  rules: [
    rule('invoice.create', 'order.v2', 'KeyError: tax_rate', null, true, 'none'),
    rule('parcel.ship', 'order.v3', 'UnsupportedSchema', null, false, 'none'),
    rule('card.charge', 'order.v2', 'ReadTimeout', 'not_charged', true, 'none'),
    rule('card.charge', 'order.v2', 'ReadTimeout', null, true, 'unknown'),
    rule('card.charge', 'order.v2', 'ReadTimeout', 'charged', true, 'happened'),
  ],
};

export const sample = (): Inputs => ({
  files: [file('export.json', 'export', messages), file('consumer-log.csv', 'evidence', log), file('provider.csv', 'evidence', provider)],
  terms: JSON.stringify(terms),
  now: 0,
  isSample: true,
});
