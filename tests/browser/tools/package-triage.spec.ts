// The package finishes the sample incident with joins and rules, and returns the plan that the CLI writes.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@playwright/test';
import type { TriageOptions, TriageRule } from '../../../web/src/entries/engine/headless.ts';
import { dist } from '../elsewhere.ts';
import { nativeCli } from '../native-cli.ts';

const incident = fileURLToPath(new URL('../../intake/incident', import.meta.url));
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

async function analyze(options: TriageOptions = {}) {
  const { analyzeDeadLetters } = (await import(
    `${dist}/package/engine.js`
  )) as typeof import('../../../web/src/entries/engine/headless.ts');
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
