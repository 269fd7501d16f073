// What the triage page advises can be done on the page.
import type { Page } from '@playwright/test';
import { faults } from '../axe.ts';
import { expect, speak, testOf, whole } from '../lab.ts';
import { benchTexts } from '../words.ts';
import { charges, expectReady, exportOf, idsUpTo, noEffect, terms } from './triage-charges.ts';
import { answer, button, download, drop, fixture, group } from './triage-steps.ts';

const test = testOf('bench');
const words = benchTexts.en;

const warnings = (page: Page) => page.getByRole('region', { name: words.findings.warnings });

test('a report that lists the messages by another field first offers that field', async ({ page, opened }) => {
  await opened();
  const orders = idsUpTo(5).map((key, index) => ({ idempotency_key: key, order_id: `ord-${101 + index}`, amount: 70 + index }));
  await drop(page, {
    'export.json': exportOf(orders),
    'provider.csv': ['order_id,amount,status', ...orders.map(({ order_id, amount }) => `${order_id},${amount},captured`)].join('\n'),
    'terms.json': terms({ ...noEffect, operation: 'body.idempotency_key' }),
  });
  await expectReady(page, 0, 5);
  const offer = warnings(page).getByRole('button').first();
  await expect(offer).toContainText('body.order_id');
  expect(await faults(page)).toEqual([]);
  await offer.press('Enter');
  await expect(group(page, 'provider.status: captured').locator('.size')).toHaveText(/^5/);
  await expect(page.getByLabel(words.terms.operation, { exact: true })).toBeFocused();
  await expectReady(page, 0, 5);
});

test('a report that has no value of any field offers none', async ({ page, opened }) => {
  await opened();
  await drop(page, { 'export.json': charges(2), 'refunds.csv': 'id,status\nre-7,done', 'terms.json': terms(noEffect) });
  await expect(warnings(page).getByRole('button')).toHaveText([words.findings.expect('refunds.csv')]);
});

test('a batch is neither offered the ID of one item nor cleared by its row, until it has its own answer', async ({ page, opened }) => {
  await opened();
  const batch = exportOf([{ operation_id: 'b-7', payouts: [{ payout_id: 'po-1' }, { payout_id: 'po-2' }] }]);
  await drop(page, { 'export.json': batch, 'provider.csv': 'id,status\npo-1,failed\npo-2,failed', 'terms.json': terms(noEffect) });
  await expect(warnings(page).getByRole('button')).toHaveText([words.findings.expect('provider.csv')]);

  await drop(page, { 'terms.json': terms({ operation: 'body.payouts[0].payout_id' }) });
  await answer(page, 'status: failed', 'effect', 'No');
  await expect(group(page, 'status: failed')).toContainText('one item of a list');
  await expectReady(page, 0, 1);
  await page.getByText(words.message.answers).click();
  await page.locator('.message').getByLabel(words.terms.effect).selectOption('none');
  await expectReady(page, 1, 0);
});

test('a message whose expiration has passed waits for the answer that it is still wanted', async ({ page, opened }) => {
  await opened();
  const death = { queue: 'orders', reason: 'expired', count: 1, time: 1773486000, 'original-expiration': '2000' };
  const payload = JSON.stringify({ operation_id: 'op-1', type: 'card.charge', schema: 'order.v2' });
  const record = { properties: { timestamp: 1773485998, headers: { 'x-death': [death] } }, payload, payload_encoding: 'string' };
  await drop(page, { 'export.json': JSON.stringify(record), 'terms.json': terms({ ...noEffect, dead: true }) });
  await expectReady(page, 0, 1);
  await button(page, words.terms['wanted-after-expiry']).press('Enter');
  await page.locator('[data-term=wanted-after-expiry] select:focus').selectOption('yes');
  await expectReady(page, 1, 0);
});

test('the note has no name from a report, which the page itself shows', async ({ page, opened }) => {
  await opened();
  const names = ['export.json', 'bank.csv', 'terms.json'];
  await drop(page, Object.fromEntries(names.map((name) => [name, fixture(`holds/note-columns/${name}`)])));
  await expect(group(page, 'Somchai Jaidee')).toHaveCount(1);
  const note = (await download(page, words.files.markdown)).toString();
  expect(note).not.toMatch(/Somchai|Malee/);
  expect(note).toContain('(as in message 3)');
});

test('no sentence names a flag of the CLI', async ({ page, opened }) => {
  await opened();
  const misspelled = { rules: [{ where: { type: 'Card.Charge' }, fixed: false }, ...noEffect.rules] };
  const unknownPath = { rules: [{ where: { 'body.tennant': 'north' }, fixed: false }, ...noEffect.rules] };
  const cases: Record<string, string>[] = [
    { 'export.json': charges(1), 'refunds.csv': 'id,status\nre-7,done', 'terms.json': terms(noEffect) },
    { 'export.json': charges(1), 'refunds.csv': 'id,status\nre-7,done' },
    { 'export.json': charges(1), 'terms.json': terms(misspelled) },
    { 'export.json': charges(1), 'terms.json': terms(unknownPath) },
    { 'export.json': charges(1), 'terms.json': terms({ operation: 'MessageId', created: 'body.created_at' }) },
    { 'export.json': fixture('holds/two-origins.json'), 'terms.json': terms(noEffect) },
    { 'terms.json': terms({ ...noEffect, 'effect-known': true }) },
  ];
  for (const language of ['en', 'th'] as const) {
    await speak(page, language);
    for (const files of cases) {
      await drop(page, files);
      await whole(page);
      await expect(page.locator('.triage')).not.toContainText(/--[a-z]/);
    }
  }
});
