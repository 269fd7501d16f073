// The native CLI, the npm package and the page write the same config reports.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { example } from '../../../web/src/tools/config/example.ts';
import { dist } from '../elsewhere.ts';
import { expect, speak, testOf, whole } from '../lab.ts';
import { nativeCli } from '../native-cli.ts';
import { settingsTexts } from '../words.ts';

const engine = async () => (await import(`${dist}/package/engine.js`)) as typeof import('../../../web/src/entries/engine/headless.ts');
const test = testOf('settings', (page) => expect(page.locator('.verdict h2')).toBeVisible());

const EMAIL = 'user@example.com';
const queue = {
  name: 'my queue.tf',
  content: `resource "aws_sqs_queue" "parity" {\r\n  message_retention_seconds = 600 # ${EMAIL} \u001b[2J\r\n}\r\n`,
};
const job = { name: 'job.rb', content: 'class Mail\n  sidekiq_options retry: false\nend\n' };

test('the CLI, the package and the page write the same report', { tag: '@gate' }, async ({ page, opened, context }) => {
  const cwd = test.info().outputDir;
  mkdirSync(cwd, { recursive: true });
  for (const { name, content } of [queue, job]) writeFileSync(`${cwd}/${name}`, content);
  const { analyzeConfig } = await engine();
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await opened();
  await page.locator('input[type=file]').first().setInputFiles(`${cwd}/${queue.name}`);
  await expect(page.locator('.verdict')).toContainText('aws_sqs_queue.parity');

  for (const language of ['en', 'th'] as const) {
    const cli = (format: string, ...args: string[]) => {
      const { stdout, stderr, status } = nativeCli(['config', queue.name, ...args, '--format', format, '--lang', language], { cwd });
      expect(status, stderr).toBe(1);
      expect(stdout).not.toContain('\u001b');
      // After the text report, the CLI adds a line about its own flag.
      return format === 'text' ? stdout.replace(/.*--fix.*\n$/, '') : stdout;
    };
    const one = await analyzeConfig(queue);
    // The CLI sorts its inputs by name.
    const both = await analyzeConfig([job, queue], { answers: { longest_run: 900 }, outage_seconds: 3600 });
    for (const format of ['text', 'json', 'csv', 'markdown', 'sarif'] as const) {
      expect(one.report(format, { language })).toBe(cli(format));
      expect(both.report(format, { language })).toBe(cli(format, job.name, '--answer', 'longest_run=900', '--unread', '1h'));
    }
    expect(cli('text')).toContain(one.messages(language)[0]?.[0]?.message);
    expect(cli('text') + cli('markdown')).not.toContain(EMAIL);
    expect(cli('markdown', '--no-redact')).toContain(EMAIL);

    await speak(page, language);
    await whole(page);
    const words = settingsTexts[language].report;
    for (const redact of [false, true]) {
      await page.getByLabel(words.redact).setChecked(redact);
      await page.getByRole('button', { name: words.markdown }).click();
      await expect
        .poll(() => page.evaluate(() => navigator.clipboard.readText()))
        .toBe(cli('markdown', ...(redact ? [] : ['--no-redact'])));
    }
    const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: words.sarif }).click()]);
    expect(readFileSync(await download.path(), 'utf8')).toBe(cli('sarif'));
  }

  const error = await analyzeConfig({ name: 'a.json', content: '{\n"a": }' }).catch((error) => error);
  expect(error).toMatchObject({ code: 'broken_json', detail: { file: 'a.json', line: 2 } });
  expect(nativeCli(['config', '--lang', 'en'], { input: '{\n"a": }' }).stderr).toContain(error.message);
});

test('the package selects rules and applies the same fixes as the CLI', async () => {
  const { analyzeConfig } = await engine();
  const input = { name: 'main.tf', content: example.replaceAll('\n', '\r\n') };
  const path = test.info().outputPath(input.name);
  writeFileSync(path, input.content);
  expect(nativeCli(['config', input.name, '--fix'], { cwd: test.info().outputDir }).status).toBe(0);
  const { files, remaining } = (await analyzeConfig(input)).applyFixes();
  expect(files).toEqual([{ name: input.name, content: new Uint8Array(readFileSync(path)) }]);
  expect(remaining.queues.map(({ status }) => status.kind)).toEqual(['clean']);
  expect((await analyzeConfig(files)).applyFixes().files).toEqual([]);

  const bare = { name: 'main.tf', content: 'resource "aws_sqs_queue" "mail" {}\n' };
  expect((await analyzeConfig(bare)).applyFixes().applied).toEqual([]);
  expect((await analyzeConfig(bare, { unsafe_fixes: true })).applyFixes().applied).toMatchObject([{ risk: 'creates_dlq' }]);

  const select = ['run_outlives_lease'];
  const selected = await analyzeConfig(input, { select });
  const diagnostics = selected.queues.flatMap((it) => it.diagnostics);
  expect(diagnostics.map(({ rule }) => rule)).toEqual(select);
  expect(diagnostics.flatMap(selected.applyFix)).toEqual(files);
  const ignore = selected.rules().map(({ id }) => id);
  expect((await analyzeConfig(input, { ignore })).applyFixes().applied).toEqual([]);
  await expect(analyzeConfig(input, { select: ['typo'] })).rejects.toMatchObject({ code: 'unknown_rule' });
  expect((await analyzeConfig([example, example])).applyFixes).toThrow('different name');
});

test('the JavaScript regex engine matches policy patterns as the CLI does', async () => {
  const { analyzeConfig } = await engine();
  const name = 'definitions.json';
  for (const pattern of ['^(?!amq\\.)', '^(?!work)', '(?i)^(?=WORK)', '(?<!k)$', '^(?!unclosed']) {
    const policies = [{ name: 'p', pattern, definition: { 'dead-letter-exchange': 'missing' } }];
    const content = JSON.stringify({ rabbitmq_version: '4.1.0', queues: [{ name: 'work', durable: true }], policies });
    writeFileSync(test.info().outputPath(name), content);
    const { stdout } = nativeCli(['config', name, '--format', 'json', '--lang', 'en'], { cwd: test.info().outputDir });
    expect((await analyzeConfig({ name, content })).report('json'), pattern).toBe(stdout);
  }
});
