// The package finishes the sample incident with joins and rules, and returns the plan that the CLI writes.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@playwright/test';
import type { TriageOptions, TriageRule } from '../../../web/src/entries/engine/headless.ts';
import { dist } from '../elsewhere.ts';
import { nativeCli } from '../native-cli.ts';

const incident = fileURLToPath(new URL('../../triage/incident', import.meta.url));
const file = (name: string) => ({ name, content: readFileSync(`${incident}/${name}`) });

const terms = {
  now: '2026-03-14T12:00:00Z',
  operation: 'body.operation_id',
  ttl: '3d',
  budget: 1,
  supports: 'order.v2',
  who: 'on-call',
  source: 'INC-1',
  fixed: true,
  redrives: 0,
  approved: true,
  rules: [
    { where: { type: 'invoice.create' }, effect: 'none' },
    { where: { 'provider.status': 'not_charged' }, effect: 'none' },
    { where: { 'provider.status': 'charged' }, effect: 'happened' },
  ] satisfies TriageRule[],
};

const engine = async () => (await import(`${dist}/package/engine.js`)) as typeof import('../../../web/src/entries/engine/headless.ts');

async function analyze(options: TriageOptions = {}) {
  const { analyzeDeadLetters } = await engine();
  return analyzeDeadLetters(file('export.json'), { terms, joins: [file('provider.csv')], ...options });
}

test('rules on a join release 170 messages, and `by` regroups a terms file', async () => {
  const analysis = await analyze({ terms: JSON.stringify({ ...terms, by: 'schema' }), by: 'provider.status' });
  const { groups, redrive } = analysis.overview;
  expect(redrive).toBe(170);
  const byStatus = Object.fromEntries(groups.map(({ values, count, redrive }) => [values[0]?.value, [redrive, count]]));
  expect(byStatus).toEqual({ not_charged: [20, 20], charged: [0, 10], null: [150, 270] });
  const charged = analysis.messages.findIndex(({ group }) => groups[group]?.values[0]?.value === 'charged');
  expect(analysis.gates(charged).filter(({ passes }) => !passes)).toMatchObject([{ gate: 'known_effect', reason: 'effect_happened' }]);
});

test('the plan has the same files as that of the CLI', async () => {
  const { outputDir } = test.info();
  mkdirSync(outputDir, { recursive: true });
  writeFileSync(`${outputDir}/terms.json`, JSON.stringify(terms));
  const options = ['--join', 'provider.csv', '--terms', `${outputDir}/terms.json`, '--plan', `${outputDir}/plan`, '--lang', 'th'];
  const { status, stderr } = nativeCli(['triage', 'export.json', ...options], { cwd: incident });
  expect(status, stderr).toBe(1);
  const plan = (await analyze()).plan({ language: 'th' });
  expect([...plan.keys(), 'bodies'].sort()).toEqual(readdirSync(`${outputDir}/plan`, { recursive: true }).sort());
  for (const [path, bytes] of plan) expect(Buffer.from(bytes).toString(), path).toBe(readFileSync(`${outputDir}/plan/${path}`, 'utf8'));
});

test('missing or unreadable evidence is an error', async () => {
  await expect(analyze({ joins: [{ name: 'provider.csv', content: '{}' }] })).rejects.toMatchObject({ detail: { file: 'provider.csv' } });
  await expect(analyze({ terms: { ...terms, ledger: 'orders.ledger' } })).rejects.toThrow('orders.ledger');
  await expect(analyze({ terms: { ...terms, join: 'provider.csv' }, joins: [] })).rejects.toThrow('`joins`');
  const rules = [{ where: { type: undefined as never }, effect: 'none' as const }];
  await expect(analyze({ terms: { ...terms, rules } })).rejects.toThrow('undefined');
});

test('a message that a join lists is held unless a rule reads its row', async () => {
  const { messages, overview } = await analyze({ terms: { ...terms, rules: [{ where: { type: 'card.charge' }, effect: 'none' }] } });
  expect(overview.joins).toMatchObject([{ outcome_path: 'provider.status', matched_messages: 30 }]);
  expect(messages.filter(({ reason }) => reason === 'unread_row')).toHaveLength(30);
});

test('possible copies are held and marked, unless the terms say that they are different operations', async () => {
  const { analyzeDeadLetters } = await engine();
  const message = (number: number) => ({
    MessageId: `m-${number}`,
    Body: JSON.stringify({ event_id: `evt-${number}`, order_id: 1001, type: 'invoice.create', schema: 'order.v2' }),
    Attributes: { SentTimestamp: '1773462486040', DeadLetterQueueSourceArn: 'arn:aws:sqs:eu-west-1:000000000000:orders' },
  });
  const decide = async (others: object) => {
    const stated = { ...terms, operation: 'body.event_id', unedited: true, rules: terms.rules.slice(0, 1), ...others };
    const { messages } = await analyzeDeadLetters(JSON.stringify([message(1), message(2)]), { terms: stated });
    return messages.map(({ cause, may_be_copy }) => (may_be_copy ? 'may be a copy' : cause));
  };
  expect(await decide({})).toEqual(['redrive', 'may be a copy']);
  expect(await decide({ 'hold-copies': false })).toEqual(['redrive', 'redrive']);
});

test('Windows-874 is refused where a rule reads it, also if the caller has read it as UTF-8', async () => {
  const thai = '\xaa\xd3\xc3\xd0';
  const holding = { ...terms, rules: [...terms.rules, { where: { 'body.note': thai }, fixed: false }] };
  const termsFile = Buffer.from(JSON.stringify(holding), 'latin1');
  for (const given of [termsFile, termsFile.toString(), JSON.parse(termsFile.toString())])
    await expect(analyze({ terms: given })).rejects.toMatchObject({ code: 'not_utf8', detail: { file: 'terms', line: 1 } });
  const report = Buffer.from(`operation_id,status\nop-100846,${thai}\n`, 'latin1');
  for (const content of [report, report.toString()]) {
    const error = { code: 'not_utf8', detail: { file: 'provider.csv', line: 2 } };
    await expect(analyze({ joins: [{ name: 'provider.csv', content }] })).rejects.toMatchObject(error);
  }
});

test('a note has no value of a join but its status', async () => {
  const { analyzeDeadLetters } = await engine();
  const sample = (name: string) => ({ name, content: readFileSync(`${incident}/../holds/note-columns/${name}`) });
  const analysis = await analyzeDeadLetters(sample('export.json'), { terms: sample('terms.json').content, joins: [sample('bank.csv')] });
  for (const note of [analysis.report('markdown'), Buffer.from(analysis.plan().get('incident.md') ?? []).toString()]) {
    expect(note).not.toMatch(/Somchai|Malee/);
    expect(note).toContain('`bank.status`=`failed`');
  }
});
