// The native CLI, the npm package and the page write the same triage reports.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dist } from '../elsewhere.ts';
import { expect, testOf } from '../lab.ts';
import { nativeCli } from '../native-cli.ts';
import { benchTexts } from '../words.ts';

const test = testOf('bench');

const engine = async () => (await import(`${dist}/package/engine.js`)) as typeof import('../../../web/src/entries/engine/headless.ts');

const body = (id: string) => `{"operation_id":${JSON.stringify(id)},"amount":9007199254740993}`;
const message = (id: string, number: number) =>
  JSON.stringify({
    MessageId: `m-${number}`,
    Body: body(id),
    Attributes: { SentTimestamp: '1773400000000', DeadLetterQueueSourceArn: 'arn:aws:sqs:eu-west-1:000000000000:refunds' },
  });

/** An email address, an unreadable record, and a formula with a terminal escape, in UTF-16. */
const ids = ['refund:user@example.com', '=1+1\u001b[2J'] as const;
const first = {
  name: 'first.json',
  content: Buffer.from(`\ufeff${[message(ids[0], 1), '{"hello":1}', message(ids[1], 3)].join('\n')}`, 'utf16le'),
};
const second = { name: 'second.json', content: message('pay-4', 4) };
const terms = { now: '2026-03-14T12:00:00Z', operation: 'body.operation_id' };

function cli(terms: object, ...args: string[]): string {
  const cwd = test.info().outputDir;
  mkdirSync(cwd, { recursive: true });
  for (const { name, content } of [first, second, { name: 'terms.json', content: JSON.stringify(terms) }])
    writeFileSync(`${cwd}/${name}`, content);
  const { status, stdout, stderr } = nativeCli(['triage', '--terms', 'terms.json', ...args], { cwd });
  expect(status, stderr).toBe(1);
  return stdout;
}

test('the package reports on several exports as the CLI does, in every format and language', async () => {
  const stated = { ...terms, supports: ['v1', 'v2'], approved: true, who: 'on-call', source: 'INC-1' };
  const analysis = await (await engine()).analyzeDeadLetters([first, second], { terms: stated });
  expect(analysis.messages.map(({ operation_id, hold }) => [operation_id, hold])).toEqual([...ids, 'pay-4'].map((id) => [id, 'unfixed']));
  expect(Buffer.from(analysis.body(2)).toString()).toBe(body('pay-4'));
  expect(() => analysis.command(0)).toThrow(expect.objectContaining({ code: 'no_resend' }));
  for (const format of ['text', 'json', 'csv', 'markdown'] as const) {
    for (const language of ['en', 'th'] as const) {
      const report = analysis.report(format, { language });
      expect(report).toBe(cli(stated, first.name, second.name, '--format', format, '--lang', language));
      expect(report.includes('user@example.com'), format).toBe(format === 'json' || format === 'csv');
      expect(report).not.toContain('\u001b');
    }
  }
});

test('the page saves the reports of the CLI and the package', { tag: '@gate' }, async ({ page, opened, language }) => {
  const words = benchTexts[language];
  await opened();
  const files = [first, second, { name: 'terms.json', content: JSON.stringify(terms) }];
  await page
    .getByLabel(words.input.open)
    .setInputFiles(files.map(({ name, content }) => ({ name, mimeType: 'application/json', buffer: Buffer.from(content) })));
  const saved = async (name: string) => {
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name, exact: true }).click();
    return readFileSync(await (await download).path(), 'utf8');
  };
  const printed = (...args: string[]) => cli(terms, first.name, second.name, '--lang', language, ...args);
  const analysis = await (await engine()).analyzeDeadLetters([first, second], { terms });
  for (const format of ['markdown', 'json', 'csv'] as const) {
    const report = printed('--format', format);
    expect(analysis.report(format, { language })).toBe(report);
    // A saved CSV file starts with a byte order mark, for spreadsheets.
    expect(await saved(words.files[format])).toBe(format === 'csv' ? `\ufeff${report}` : report);
  }
  await page.getByLabel(words.files.redact).uncheck();
  expect(await saved(words.files.markdown)).toBe(printed('--format', 'markdown', '--no-redact'));
});

test('body and command take a message or its index, also after an unreadable record', async () => {
  const analysis = await (await engine()).analyzeDeadLetters(first);
  expect(analysis.messages.map(({ place }) => place.number)).toEqual([1, 3]);
  for (const [index, message] of analysis.messages.entries()) {
    for (const key of [index, message]) {
      expect(new TextDecoder().decode(analysis.body(key))).toBe(ids.map(body)[index]);
      expect(() => analysis.command(key)).toThrow(expect.objectContaining({ code: 'no_resend' }));
    }
  }
});

test('the package rejects invalid input with a code and a location', async () => {
  const { analyzeDeadLetters } = await engine();
  await expect(analyzeDeadLetters({ name: 'a.txt', content: 'hello' })).rejects.toMatchObject({
    code: 'refused',
    detail: { file: 'a.txt', line: 1 },
  });
  await expect(analyzeDeadLetters(second, { terms: { ttl: 'soon' } })).rejects.toMatchObject({ code: 'not_a_duration' });
  await expect(analyzeDeadLetters(second, { terms: { aproved: true } })).rejects.toMatchObject({ code: 'no_such_option' });
});
