// Dead-letter triage as an on-call engineer uses it: from an export to an approved redrive plan.
import { truncateSync, writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { strFromU8, unzipSync } from 'fflate';
import { MAX_MEGABYTES } from '../../../web/src/tools/triage/protocol.ts';
import { signs } from '../../../web/src/ui/gate-signs.ts';
import { texts } from '../../../web/src/ui/text/language.ts';
import { seeds } from '../hostile.ts';
import { expect, replace, speak, testOf } from '../lab.ts';
import { benchTexts } from '../words.ts';
import { answer, button, download, drop, enter, fixture, group, totals } from './triage-steps.ts';

const test = testOf('bench');
const words = benchTexts.en;

test.use({ viewport: { width: 1280, height: 800 } });

const incident = Object.fromEntries(['provider.csv', 'export.json', 'consumer-log.csv'].map((name) => [name, fixture(`incident/${name}`)]));

/** Whether the browser would ask before leaving the page. */
const warnsOnLeave = (page: Page) => page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));

test('a new user drops the three incident files, reaches 170 and downloads the plan', { tag: '@gate' }, async ({ page, opened }) => {
  await opened();
  const script = await download(page, words.help.script);
  await drop(page, incident);
  await expect(totals(page)).toHaveText('Redrive 0, hold 300');
  const questions = page.getByRole('group', { name: words.result.questions }).getByRole('button');
  await expect(questions).toHaveCount(8);
  await expect(questions.last()).toContainText(words.terms.approved);

  await button(page, words.useOperation('body.operation_id')).click();
  await expect(page.locator('.group .size')).toHaveText([/^230/, /^25/, /^20/, /^15/, /^10/]);
  await enter(page, words.terms.ttl, '3d');
  await expect(page.getByText(words.result.expired)).toBeVisible();
  await enter(page, words.terms.now, '2026-03-14T12:00:00Z');
  await page.getByRole('checkbox', { name: 'order.v2' }).check();
  await enter(page, words.terms.redrives, '0');
  await enter(page, words.terms.budget, '1');
  for (const name of ['invoice.create', 'not_charged']) {
    await answer(page, name, 'fixed', 'Yes');
    await answer(page, name, 'effect', 'No');
  }
  await expect(totals(page)).toHaveText(words.result.ready('170', '130'));

  await button(page, words.result.plan).click();
  await expect(page.getByText(words.feedback.needsApproval)).toBeVisible();
  await page.getByLabel(words.result.who).fill('on-call');
  await button(page, words.result.approve).click();
  await expect(page.getByText(words.feedback.source)).toBeVisible();
  await expect(page.getByLabel(words.result.source)).toBeFocused();
  await page.keyboard.type('INC-1');
  await button(page, words.result.approve).click();
  await expect(totals(page)).toHaveText('Redrive 170, hold 130');

  expect(await warnsOnLeave(page)).toBe(true);
  const plan = unzipSync(await download(page, words.result.plan));
  expect(await warnsOnLeave(page), 'the plan is saved').toBe(false);
  const sent = Object.entries(plan).flatMap(([path, bytes]) =>
    path.includes('/bodies/') ? JSON.parse(strFromU8(bytes)).operation_id : [],
  );
  expect(sent.sort()).toEqual(
    fixture('incident/truth.csv')
      .match(/op-\d+(?=,redrive)/g)
      ?.sort(),
  );
  expect(Buffer.from(plan['redrive-plan/redrive.py'] ?? []).toString()).toBe(script.toString());
  expect(Object.keys(plan)).toEqual(expect.arrayContaining(['plan.json', 'incident.md', '.gitignore'].map((it) => `redrive-plan/${it}`)));

  const terms = (await download(page, words.files.saveTerms)).toString();
  await drop(page, incident);
  await expect(totals(page), 'no answer carries over to another export').toHaveText('Redrive 0, hold 300');
  await drop(page, { 'saved.json': terms });
  await expect(totals(page)).toHaveText('Redrive 170, hold 130');
  await drop(page, { 'orders.ledger': `"${sent[0]}",1\n` });
  await expect(totals(page)).toHaveText(words.result.ready('169', '131'));
  await drop(page, { 'orders.ledger': 'op-1,1\nop-2,many\n' });
  await expect(page.getByRole('alert')).toContainText('orders.ledger, line 2');
});

test('the sample gives 170 in one view, and any change withdraws the approval', async ({ page, opened, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await opened();
  await button(page, words.input.sample).click();
  await expect(page.locator('.group mark', { hasText: 'provider' })).toHaveText([
    'provider.status: not_charged',
    'provider.status: charged',
  ]);
  await expect(page.locator('.doubt')).toHaveCount(0);
  expect(await warnsOnLeave(page), 'the sample can be loaded again').toBe(false);
  await button(page, words.result.approve).click();
  await expect(totals(page)).toHaveText('Redrive 170, hold 130');
  expect(await warnsOnLeave(page)).toBe(true);
  for (const part of ['.lab-heading', '.groups', '.result']) await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });

  const unknown = /card\.charge.*no row/;
  await group(page, unknown).getByRole('button', { name: words.groups.copyIds }).click();
  await expect(page.getByText(words.feedback.copied)).toBeVisible();
  expect((await page.evaluate(() => navigator.clipboard.readText())).split('\n')).toEqual(
    fixture('incident/truth.csv')
      .match(/op-\d+(?=,hold,effect_unknown)/g)
      ?.sort(),
  );
  await answer(page, unknown, 'effect', 'No');
  await expect(totals(page)).toHaveText(words.result.ready('185', '115'));
  await expect(page.getByRole('alert')).toContainText(words.doubts.missing_row('provider.csv'));
  await button(page, texts.en.actions.undo).click();
  await answer(page, 'status: charged', 'effect', 'No');
  await expect(page.getByRole('alert')).toContainText(words.doubts.completed('provider.csv', 'provider.status: charged'));
  await expect(group(page, 'status: charged').locator('.outcome b')).toHaveClass('unknown');
  await expect(page.getByText(words.doubts.summary('1'))).toBeInViewport();
  await button(page, texts.en.actions.undo).click();
  await expect(totals(page)).toHaveText('Redrive 170, hold 130');

  await enter(page, words.terms.ttl, 'soon');
  await expect(page.getByRole('alert')).toContainText('Invalid duration');
  await button(page, words.result.plan).click();
  await expect(page.getByText(words.feedback.invalidField)).toBeVisible();
  await expect(page.getByLabel(words.terms.ttl)).toHaveValue('soon');

  await group(page, 'not_charged').getByRole('button').press('Enter');
  await expect(page.locator('.command')).toContainText('aws sqs send-message');
  expect(incident['export.json']).toContain(JSON.stringify((await download(page, words.message.download)).toString()));
  const gates = ['quarantined', 'approval', 'remediation', 'known_effect', 'age', 'identity', 'body', 'redrive_budget'] as const;
  expect(await page.locator('.gates path').evaluateAll((paths) => paths.map((path) => path.getAttribute('d')))).toEqual(
    gates.map((gate) => signs[gate]),
  );
  for (const language of ['en', 'th'] as const) {
    await speak(page, language);
    await expect(page.locator('.gates b')).toHaveText(gates.map((gate) => texts[language].gates.names[gate]));
  }
});

test('answers from an earlier grouping hold on conflict, until their rule is removed', async ({ page, opened }) => {
  await opened();
  await button(page, words.input.sample).click();
  await page.locator('[data-term=by] summary').click();
  await page.getByRole('checkbox', { name: 'schema', exact: true }).uncheck();
  await expect(group(page, 'order.v2')).toHaveCount(0);
  await answer(page, 'status: charged', 'effect', 'No');
  await button(page, words.groups.showRules).click();
  await expect(totals(page)).toHaveText(words.result.ready('170', '130'));
  await page.locator('.rules button').last().click();
  await expect(button(page, words.groups.showRules)).toHaveCount(0);
  await button(page, words.clearAnswers).click();
  await expect(totals(page)).toHaveText('Redrive 0, hold 300');
  await expect(page.locator('.group .open')).toHaveCount(10);

  await test.step('any evidence file can contradict an answer', async () => {
    const ids = incident['provider.csv']?.match(/op-\d+/g) ?? [];
    const statuses = ['SETTLED,no', 'In progress,no', 'declined,TRUE', 'not settled,no'];
    const rows = ids.map((id, index) => `${id},${statuses[index % statuses.length]}`);
    await drop(page, {
      'export.json': incident['export.json'] ?? '',
      'bank.csv': ['operation_id,state,is_paid', ...rows].join('\n'),
      'terms.json': JSON.stringify({ operation: 'body.operation_id', rules: [{ where: { 'has_row.bank': 'yes' }, effect: 'none' }] }),
    });
    await expect(page.locator('.doubt')).toHaveCount(3);
    for (const sentence of [
      words.doubts.completed('bank.csv', 'bank.state: SETTLED'),
      words.doubts.unresolved('bank.csv', 'bank.state: In progress'),
      words.doubts.completed('bank.csv', 'bank.is_paid: true'),
    ])
      await expect(page.getByText(sentence)).toBeVisible();
  });
});

test('rejected input is kept and explained, and markup in a message stays text', async ({ page, opened }, info) => {
  await opened();
  const field = page.getByLabel(words.input.label);
  await replace(field, 'hello');
  await button(page, words.input.analyze).click();
  await expect(page.getByRole('alert')).toContainText('Unrecognized format');
  await expect(field).toHaveValue('hello');
  await expect(page.getByText(words.help.formats)).toBeInViewport();

  const large = info.outputPath('large.json');
  writeFileSync(large, '');
  truncateSync(large, MAX_MEGABYTES * 1e6 + 1);
  await page.getByLabel(words.input.open).setInputFiles(large);
  await expect(page.getByRole('alert')).toHaveText(words.tooLarge(MAX_MEGABYTES));
  truncateSync(large);

  const markup = seeds.slice(0, 2).join(' ');
  const message = {
    MessageId: markup,
    Body: JSON.stringify({ operation_id: markup, type: markup, schema: markup, to: 'user@example.com' }),
  };
  await drop(page, { [markup]: `${JSON.stringify(message)}\n{"hello":1}` });
  await expect(page.getByRole('region', { name: words.findings.warnings })).toContainText(/attributes are missing.*line 2/s);
  await expect(page.locator('.body')).toContainText(seeds[0] as string);
  await expect(page.locator('.body')).not.toContainText('user@example.com');
  await page.getByLabel(words.files.redact).uncheck();
  await expect(page.locator('.body')).toContainText('user@example.com');
  await expect(page.locator('.tool').locator('script, img, svg:not([aria-hidden]), iframe, [onload], [onerror]')).toHaveCount(0);
});

test('cancelling keeps the previous result, which a new worker continues', async ({ page }) => {
  // This worker never finishes reading a file.
  await page.route('**/bench-worker-*.js', async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: `Blob.prototype.arrayBuffer = () => new Promise(() => {});${await response.text()}` });
  });
  await page.goto('bench.html?lang=en');
  await button(page, words.input.sample).click();
  await expect(totals(page)).toHaveText(words.result.ready('170', '130'));
  await drop(page, incident);
  await expect(page.getByRole('progressbar')).toBeVisible();
  await button(page, words.cancel).click();
  await button(page, words.result.approve).click();
  await expect(totals(page)).toHaveText('Redrive 170, hold 130');
});

test('a path that no message has and a copy in another queue hold until each is answered', async ({ page, opened }) => {
  await opened();
  const [first = '', ...others] = fixture('holds/pay.json').trim().split('\n');
  const copy = first.replace(':work', ':priority').replace('000000000001', '000000000009');
  await drop(page, { 'export.json': [first, copy, ...others].join('\n'), 'terms.json': fixture('holds/typo.terms.json') });
  await expect(totals(page)).toHaveText('Redrive 0, hold 4');

  await button(page, words.findings.expect('body.typ')).press('Enter');
  await expect(page.getByLabel(words.terms['expect-unmatched'], { exact: true })).toBeFocused();
  await expect(totals(page)).toHaveText('2 ready to approve, hold 2');
  await page.getByLabel(words.terms['independent-queues']).selectOption('yes');
  await expect(totals(page)).toHaveText('4 ready to approve, hold 0');

  await button(page, words.result.approve).click();
  await expect(totals(page)).toHaveText('Redrive 4, hold 0');
  const files = unzipSync(await download(page, words.result.plan));
  expect(JSON.parse(strFromU8(files['redrive-plan/plan.json'] ?? new Uint8Array())).version).toBe(4);
  expect(strFromU8(files['redrive-plan/incident.md'] ?? new Uint8Array())).toContain('expect-unmatched=body.typ');
});

test('a rule with another spelling holds everything until the two are said to differ', async ({ page, opened }) => {
  await opened();
  const files = ['export.json', 'provider.csv', 'terms.json'].map((name) => [name, fixture(`holds/rule-case/${name}`)]);
  await drop(page, Object.fromEntries(files));
  await expect(page.getByText('A rule holds "Charged" at provider.status, but a message has "charged"')).toBeVisible();
  await expect(totals(page)).toHaveText('Redrive 0, hold 2');
  await button(page, words.findings.expectSpelling).click();
  await expect(totals(page)).toHaveText('2 ready to approve, hold 0');
});

test('one charge among a thousand cache refreshes is listed under its group', async ({ page, opened }) => {
  await opened();
  const message = (id: number) => ({
    MessageId: `m-${id}`,
    Body: JSON.stringify({ id, job: { name: id === 500 ? 'charge' : 'refresh' } }),
    Attributes: { SentTimestamp: '1773489600000' },
  });
  await drop(page, { 'export.json': Array.from({ length: 1000 }, (_, id) => JSON.stringify(message(id))).join('\n') });
  await expect(page.getByRole('list', { name: words.groups.differs })).toContainText('body.job.name: refresh (999), charge (1)');
  await expect(page.locator('.differences .brief'), 'nothing is cut off before the answers').toHaveCount(0);
  await test.step('the comparison is repeated when that field becomes the operation ID, which is left out', async () => {
    await enter(page, words.terms.operation, 'body.job.name');
    await expect(page.getByRole('list', { name: words.groups.differs })).not.toContainText('body.job.name');
  });
});

test('an export of a few large messages is compared once its group is opened, by kind', async ({ page, opened }) => {
  await opened();
  const message = (id: number) => ({
    MessageId: `m-${id}`,
    Body: JSON.stringify({ key: `account.${id}.${id < 10 ? 'ChargeCard' : 'refresh'}`, text: 'a '.repeat(26_000) }),
    Attributes: { SentTimestamp: '1773489600000' },
  });
  await drop(page, { 'export.json': Array.from({ length: 100 }, (_, id) => JSON.stringify(message(id))).join('\n') });
  await expect(page.getByText(words.groups.openToCompare)).toBeVisible();
  await page.locator('.group th button').click();
  await expect(page.getByRole('list', { name: words.groups.differs })).toContainText('account.*.refresh (90), account.*.ChargeCard (10)');
});

test('a message that only the terms hold is called a possible copy', async ({ page, opened }) => {
  await opened();
  await drop(page, { 'export.json': fixture('holds/lambda-trace.json'), 'terms.json': fixture('holds/lambda-trace.terms.json') });
  await expect(page.locator('.outcome small')).toHaveText('Hold 1 · May be a copy: 1');
  await page.locator('.group').getByRole('button').first().click();
  await page.getByRole('button', { name: /^#4 / }).click();
  await expect(page.locator('.gates')).toContainText('or a separate operation. Check at the producer before you archive it.');
  await expect(page.getByText('Duplicate', { exact: true })).toHaveCount(0);
});
