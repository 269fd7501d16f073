// The Teach page and `dlq-lab check` give the same verdict for the files in tests/code, and for any encoding.
// All of them take minutes, so the default is those that depend most on their host. `DLQ_LAB_PARITY` is another pattern: `.` for all.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { solutionOf } from '../code-driver.ts';
import { expect, test, whole } from '../lab.ts';
import { nativeCli } from '../native-cli.ts';

const root = fileURLToPath(new URL('../../code', import.meta.url));
const pattern = process.env['DLQ_LAB_PARITY'];
const FOLDERS = ['handlers', 'judge/correct', 'judge/wrong', 'judge/beyond-bounds'];
const SAMPLE = new RegExp(
  pattern ?? 'export|commonjs|node-imports|set-order|lookup-catch|deadline|pid|thread-id|logs-worker|statement-name',
);

const VERDICTS = { passes: 'passed', breaks_invariant: 'failed', differs: 'failed', could_not_check: 'could_not_check' };

const python = solutionOf('ack-order', 'python');
const utf16 = Buffer.from(`\ufeff# คืนเงิน\n${python}`.replaceAll('\n', '\r\n'), 'utf16le');
const ENCODED = {
  'ack-order.utf-16le.py': utf16,
  'ack-order.utf-16be.js': Buffer.from(`\ufeff// คืนเงิน\n${solutionOf('ack-order')}`, 'utf16le').swap16(),
  'ack-order.no-bom.js': Buffer.from(solutionOf('ack-order'), 'utf16le'),
  'ack-order.windows-874.py': Buffer.from(`# \xa4\xd7\xb9\xe0\xa7\xd4\xb9\n${python}`, 'latin1'),
};

test('the page and the CLI give each file the same verdict', async ({ page }, testInfo) => {
  test.setTimeout(pattern ? 1_800_000 : testInfo.timeout);
  const paths = ['lifecycle.js', ...FOLDERS.flatMap((folder) => readdirSync(join(root, folder)).map((name) => join(folder, name)))];
  const files = paths.filter((path) => SAMPLE.test(path)).map((path) => [basename(path), readFileSync(join(root, path))] as const);
  const folder = testInfo.outputPath('files');
  mkdirSync(folder, { recursive: true });
  const names = [...files, ...Object.entries(ENCODED)].map(([name, contents]) => {
    writeFileSync(join(folder, name), contents);
    return name;
  });

  await page.goto('./teach.html');
  await whole(page);
  const section = page.locator('#code');
  await section.locator('input[type=file]:not([webkitdirectory])').setInputFiles(names.map((name) => join(folder, name)));
  const { stdout } = nativeCli(['check', '--trust', '--json', '--timeout=120', ...names], { cwd: folder });
  const results: { source: string; verdict: keyof typeof VERDICTS }[] = JSON.parse(stdout).files;
  const inCli = Object.fromEntries(results.map(({ source, verdict }) => [source, VERDICTS[verdict]]));

  const rows = section.locator('tr[data-verdict]:not([data-verdict=pending])');
  await expect(rows).toHaveCount(names.length, { timeout: testInfo.timeout });
  const inPage = await rows.evaluateAll((all) => all.map((row) => [row.querySelector('bdi')?.textContent, row.dataset['verdict']]));
  expect(Object.fromEntries(inPage)).toEqual(inCli);

  const withVerdict = (verdict: string, kind: RegExp) => names.filter((name) => kind.test(name)).map((name) => [name, verdict]);
  const known = [
    ...withVerdict('passed', /export|commonjs|node-imports|utf-16|874|logs-worker/),
    ...withVerdict('failed', /set-order|lookup-catch|deadline|pid|thread-id/),
    ...withVerdict('could_not_check', /statement-name|no-bom/),
  ];
  expect(inCli).toMatchObject(Object.fromEntries(known));
});

test('the code lab opens a UTF-16 file', async ({ page }) => {
  await page.goto('./code.html');
  await whole(page);
  await page.locator('[data-action=open] + input').setInputFiles({ name: 'ack-order.py', mimeType: '', buffer: utf16 });
  await expect(page.locator('.cm-content')).toContainText('# คืนเงิน');
});
