// Code in the source chapters' forms: an SQL handler, TypeScript, and a state machine with its unit tests.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { words as editing } from '../../../web/src/labs/code/editing/words.en.ts';
import { words } from '../../../web/src/labs/code/words.en.ts';
import { solutionOf } from '../code-driver.ts';
import { check, open, paste } from '../code-editor.ts';
import { test } from '../elsewhere.ts';
import { embed } from '../embedded-view.ts';
import { expect, turnTo } from '../lab.ts';
import { nativeCli } from '../native-cli.ts';

const TYPED_SQL = `import { type Pool, PoolClient } from 'pg';
interface Credit {
  id: string;
  accountId: string;
  amount: number;
}
${solutionOf('inbox-sql').replace('(pool, msg)', '(pool: Pool, msg: Credit): Promise<void>').replace('const db', 'const db: PoolClient')}`;
const WRONG_SQL = TYPED_SQL.replace("'COMMIT'", "'COMMIT AND CHAIN'");
const WRONG_LINE = WRONG_SQL.split('\n').findIndex((line) => line.includes('CHAIN')) + 1;
const TYPED_HANDLER = solutionOf('ack-order').replace('(msg', '(msg: { body: any }');
const BROKEN_TYPES = 'type Id = string;\nfunction handler(msg: Id) {\nconst = 1;\n}';

const MACHINE = readFileSync(new URL('../../../crates/cli/tests/check/reference.py', import.meta.url), 'utf8');
const TESTS = `import unittest
from machine import Demo

class Cases(unittest.TestCase):
    def test_starts_ready(self):
        self.assertEqual(Demo().record.state, "READY")

    def test_quarantines(self):
        self.assertEqual(Demo().receive_cycle(), "QUARANTINED")
`;

test('stop 2.5 leads to the SQL exercise, whose run has the starter’s statements', async ({ page }) => {
  await open(page, 'inbox');
  await page.getByRole('link', { name: words.sql.link }).click();
  await expect(page.locator('.workspace')).toHaveAttribute('data-task', 'inbox-sql');
  await check(page, 'failed', words.handler.violations.duplicated.meaning);
  await expect(page.locator('.sequence')).toContainText('SELECT 1 FROM processed_messages WHERE id = $1 ["r1"]');
  await paste(page, solutionOf('inbox-sql').replace("await db.query('COMMIT');", ''));
  await check(page, 'failed', words.handler.violations.lost.meaning);
  await expect(page.locator('.sequence s')).toContainText(['INSERT', 'UPDATE']);
});

for (const host of ['page', 'frame'] as const) {
  test(`in the ${host}, a pasted SQL handler opens its exercise and passes, in TypeScript and Python`, async ({ page }) => {
    test.slow();
    const lab = host === 'frame' ? await embed(page, host, { lab: 'code', level: 'inbox', lang: 'en', python: 'python/' }) : page;
    if (host === 'page') await open(page, 'inbox');
    await paste(lab, WRONG_SQL);
    await expect(lab.locator('.code-notice')).toHaveText(editing.notices.moved());
    await check(lab, 'could_not_check', 'COMMIT AND CHAIN');
    await expect(lab.locator('.verdict')).toContainText(words.line(WRONG_LINE));
    for (const source of [TYPED_SQL, `from psycopg.errors import UniqueViolation\n${solutionOf('inbox-sql', 'python')}`]) {
      await paste(lab, source);
      await check(lab, 'passed');
    }
    await lab.locator('select.picker').selectOption('inbox');
    await expect(lab.locator('.editor')).not.toContainText('processed_messages');
  });
}

test('TypeScript runs in another exercise, and other languages are told what runs', async ({ page }) => {
  await open(page, 'ack-order');
  await paste(page, TYPED_HANDLER);
  await check(page, 'passed');
  expect(await page.evaluate(() => localStorage.getItem('dlq-lab-code-passes-v1'))).toBe('ack-order.javascript=own');
  await paste(page, BROKEN_TYPES);
  await check(page, 'could_not_check', 'Line 3: Syntax error');
  await turnTo(page, 'inbox-sql');
  for (const [language, source] of Object.entries({ Go: 'func Credit() {\n}', Rust: 'async fn credit() {\n}', SQL: 'BEGIN;\nSELECT 1;' })) {
    await paste(page, source);
    await check(page, 'could_not_check', `This looks like ${language}. The checker runs Python, JavaScript and TypeScript.`);
  }
});

test('the CLI runs TypeScript, and names the version that it needs on a Node.js that cannot', async () => {
  const cwd = test.info().outputPath();
  mkdirSync(cwd, { recursive: true });
  const files = { 'a.ts': TYPED_SQL, 'ack-order.js': TYPED_HANDLER, 'b.ts': WRONG_SQL, 'inbox.ts': BROKEN_TYPES };
  for (const [name, source] of Object.entries(files)) writeFileSync(join(cwd, name), source);
  const run = (options: { env?: NodeJS.ProcessEnv }) => {
    const flags = ['check', '--trust', '--json', '--timeout=120', `--interpreter=${process.execPath}`];
    return JSON.parse(nativeCli([...flags, ...Object.keys(files)], { cwd, ...options }).stdout).files;
  };
  const passes = { language: 'javascript', verdict: 'passes' };
  const errors = [{ error: { code: 'unsupported_sql', line: WRONG_LINE } }, { error: { code: 'syntax_error', line: 3 } }];
  expect(run({})).toMatchObject([passes, passes, ...errors]);

  writeFileSync(join(cwd, 'old.cjs'), "delete require('node:module').stripTypeScriptTypes;");
  const refused = { verdict: 'could_not_check', error: { message: expect.stringContaining('Node.js 22.13') } };
  expect(run({ env: { ...process.env, NODE_OPTIONS: '--require=./old.cjs' } })).toMatchObject(Array(4).fill(refused));
});

test('a state machine’s unit tests run after its check, pasted or opened together', async ({ page }) => {
  test.slow();
  await open(page, 'state-machine');
  await paste(page, TESTS);
  await check(page, 'could_not_check', `${words.messages.errors.missing_module} machine.py`);
  await paste(page, `${MACHINE}\n${TESTS.replace('"READY"', '"HELD"')}`);
  await check(page, 'failed', words.messages.unit_tests.failed_test);
  await expect(page.locator('.unit-tests li')).toContainText([/Failed: Cases.test_starts_ready.*'READY' != 'HELD'/s, 'Passed']);
  await page.setViewportSize({ width: 390, height: 664 });
  await check(page, 'failed');
  await expect(page.locator('.unit-tests li').first()).toBeInViewport();
  await paste(page, `${MACHINE}\n${TESTS}        while True: pass`);
  await check(page, 'could_not_check', words.messages.errors.unfinished_tests);

  const file = (name: string, text: string) => ({ name, mimeType: '', buffer: Buffer.from(text) });
  const input = page.locator('[data-action=open] + input');
  await input.setInputFiles([file('a.py', MACHINE), file('b.py', MACHINE)]);
  await expect(page.locator('.code-notice')).toHaveText(editing.notices.unrelated());
  await input.setInputFiles([file('test_machine.py', `from __future__ import annotations\n${TESTS}`), file('machine.py', MACHINE)]);
  await expect(page.locator('.code-notice')).toContainText(editing.notices.opened('Python'));
  await check(page, 'passed');
  await expect(page.locator('.unit-tests h3')).toHaveText('Unit tests that pass: 2 of 2');
});
