// The SQL exercise in the page: what it says of a handler, and how it shows a run. Also code that is pasted from elsewhere.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { words } from '../../../web/src/labs/code/words.en.ts';
import { solutionOf } from '../code-driver.ts';
import { check, open, paste } from '../code-editor.ts';
import { test } from '../elsewhere.ts';
import { expect } from '../lab.ts';
import { nativeCli } from '../native-cli.ts';
import { windows } from '../stop-window.ts';

const handler = (name: string): string => readFileSync(new URL(`../../databases/handlers/${name}`, import.meta.url), 'utf8');
const JAVASCRIPT = solutionOf('inbox-sql');
const PYTHON = solutionOf('inbox-sql', 'python');

test('a refusal has the same line and advice as in the CLI', async ({ page }) => {
  test.slow();
  const cwd = test.info().outputPath();
  mkdirSync(cwd, { recursive: true });
  await open(page, 'inbox-sql');
  for (const [file, source] of [
    ['a.js', JAVASCRIPT.replace("db.query('BEGIN')", "pool.query('BEGIN')")],
    ['a.js', JAVASCRIPT.replace('(id)', '("{expected}$&")')],
    ['a.js', `\n\nimport Pool from 'pg-pool';\n${JAVASCRIPT}`],
    ['a.py', `\nimport psycopg2\n${PYTHON}`],
    ['a.py', handler('wrong/missing-space.py')],
  ] as const) {
    writeFileSync(join(cwd, file), source);
    const { error } = JSON.parse(nativeCli(['check', '--json', '--timeout=120', file], { cwd }).stdout);
    expect(error.code).toBe('unsupported_sql');
    await paste(page, source);
    await check(page, 'could_not_check', `${words.line(error.line)}: ${error.message}`);
    await expect(page.locator('.sql-setting')).toContainText(file === 'a.py' ? 'msg.account_id' : 'msg.accountId');
  }
});

test('a leaked client fails at its line, and Python’s open transaction is a note beside a pass', async ({ page }) => {
  test.slow();
  await open(page, 'inbox-sql');
  await paste(page, handler('wrong/never-released.js'));
  await check(page, 'failed', words.handler.violations.misused_client.meaning);
  await expect(page.locator('.run-cause')).toContainText('Line 2: This client is not released');
  await expect(page.locator('.cm-marked')).toContainText('pool.connect()');
  await paste(page, handler('correct/no-rollback.py'));
  await check(page, 'passed');
  await expect(page.locator('.verdict-note')).toContainText('every later message fails');
  await paste(page, PYTHON);
  await check(page, 'passed');
  await expect(page.locator('.verdict-note')).toHaveCount(0);
});

for (const [name, viewport] of Object.entries(windows)) {
  for (const task of ['inbox-sql', 'inbox']) {
    test(`${name}: the run of ${task} counts its hidden steps, and one press shows them`, async ({ page }) => {
      await page.setViewportSize(viewport);
      await open(page, task);
      await check(page, 'failed');
      const scroller = page.locator('.seq-scroll');
      const above = await scroller.evaluate((element) => {
        const { top } = element.getBoundingClientRect();
        const steps = [...element.querySelectorAll<HTMLElement>('.seq-step')];
        return steps.filter((it) => it.dataset['fitted'] === 'hidden' && it.getBoundingClientRect().top < top + 200).length;
      });
      const button = page.locator('[data-action=whole-run]');
      await expect(button).toHaveText(words.wholeRun(above));
      await button.press('Enter');
      await expect(page.locator('.played-run')).toBeFocused();
      await expect(page.locator('.seq-step').first()).toBeInViewport();
      await expect(page.locator('[data-fitted]')).toHaveCount(0);
      expect(await scroller.evaluate((it) => it.scrollHeight - it.clientHeight)).toBeLessThanOrEqual(1);
      await expect(page.locator('.failing-run > .changed')).toHaveText('Total for account a: expected 100, actual 200.');
      await expect(page.locator('.panel')).not.toContainText('psycopg');
    });
  }
}

test('the shortcut brings the result of a long file into view, as a click does', async ({ page }) => {
  for (const viewport of [windows.laptop, windows.phone]) {
    await page.setViewportSize(viewport);
    await open(page, 'inbox-sql');
    await paste(page, `${JAVASCRIPT}${'// A line.\n'.repeat(120)}`);
    await check(page, 'passed');
    await expect(page.locator('.lesson')).toBeInViewport();
    await paste(page, `${handler('wrong/never-released.js')}${'// A line.\n'.repeat(120)}`);
    await check(page, 'failed');
    await expect(page.locator('.failing-run > .changed')).toBeInViewport();
    const padding = '// A line.\n'.repeat(60);
    await paste(page, `${padding}${JAVASCRIPT.replace('BEGIN', 'SAVEPOINT')}${padding}`);
    await check(page, 'could_not_check');
    await expect(page.locator('.cm-marked')).toBeInViewport();
  }
});

test('code from a chat or a web page is checked with its own line numbers', async ({ page }) => {
  test.slow();
  const fenced = (source: string): string => `\`\`\`\n${source}\`\`\`\n`;
  await open(page, 'ack-order');
  await paste(page, fenced(solutionOf('ack-order')));
  await check(page, 'passed');
  await paste(page, `Here is the code:\n${fenced(solutionOf('ack-order'))}`);
  await check(page, 'could_not_check', `Line 1: ${words.messages.text_around_code}`);
  await paste(page, fenced('    def handler(msg, api):\n        missing()\n'));
  await check(page, 'could_not_check', 'Line 3: NameError');
});

test('a pasted handler that only has the SQL handler’s name stays in its exercise', async ({ page }) => {
  await open(page, 'ack-order');
  await paste(page, 'export default async function handleMessage(event, api) {\n  await api.broker.ack();\n}');
  await check(page, 'failed', words.handler.violations.lost.meaning);
  await expect(page.locator('.workspace')).toHaveAttribute('data-task', 'ack-order');
});
