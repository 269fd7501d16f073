// An export of card charges, and terms for it, for the triage page's tests.
import type { Page } from '@playwright/test';
import { expect } from '../lab.ts';
import { benchTexts } from '../words.ts';
import { drop, totals } from './triage-steps.ts';

export const exportOf = (bodies: object[]) =>
  bodies
    .map((body, index) => ({
      MessageId: `m-${index + 1}`,
      Body: JSON.stringify({ type: 'card.charge', schema: 'order.v2', ...body }),
      Attributes: { SentTimestamp: '1773462486040', DeadLetterQueueSourceArn: 'arn:aws:sqs:eu-west-1:000000000000:orders' },
    }))
    .map((message) => JSON.stringify(message))
    .join('\n');

export const idsUpTo = (count: number) => Array.from({ length: count }, (_, index) => `op-${index + 1}`);
export const charges = (count: number) => exportOf(idsUpTo(count).map((id) => ({ operation_id: id })));

/** Terms that answer everything but the side effect and the approval. */
export const terms = (others: object = {}) =>
  JSON.stringify({
    now: '2026-03-14T12:00:00Z',
    operation: 'body.operation_id',
    ttl: '3d',
    budget: 1,
    supports: 'order.v2',
    redrives: 0,
    fixed: true,
    unedited: true,
    who: 'on-call',
    source: 'INC-1',
    ...others,
  });

export const noEffect = { rules: [{ where: { type: 'card.charge' }, effect: 'none' }] };

/** Opens this many charges and a provider's report. */
export const openCharges = (page: Page, count: number, report: string | Uint8Array, others: object = {}) =>
  drop(page, { 'export.json': charges(count), 'provider.csv': report, 'terms.json': terms(others) });

export const expectReady = (page: Page, ready: number, held: number) =>
  expect(totals(page)).toHaveText(benchTexts.en.result[ready > 0 ? 'ready' : 'decided'](String(ready), String(held)));
