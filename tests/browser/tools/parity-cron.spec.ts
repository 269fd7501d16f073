// The native CLI, the npm package and the page write the same cron reports.
import { mkdirSync, writeFileSync } from 'node:fs';
import { downloaded, input, NOW, openFiles, press, test, words, ZONE } from '../cron-page.ts';
import { dist } from '../elsewhere.ts';
import { expect, replace, speak, whole } from '../lab.ts';
import { nativeCli } from '../native-cli.ts';
import { crontabTexts } from '../words.ts';

const engine = async () => (await import(`${dist}/package/engine.js`)) as typeof import('../../../web/src/entries/engine/headless.ts');

const EMAIL = 'user@example.com';
const files = {
  crontab: `0 2 * * * notify ${EMAIL}\n0 2 * * 1-5 echo \u001b[2J\n61 * * * * wrong\n`,
  'job.yaml': 'kind: CronJob\nmetadata:\n  name: settle\nspec:\n  schedule: "0 20 * * *"\n  timeZone: Europe/Berlin\n',
  'backup.timer': '[Timer]\nOnCalendar=Mon..Fri 02:00\nRandomizedDelaySec=10m\n',
};
const inputs = Object.entries(files).map(([name, content]) => ({ name, content }));

/** The page's defaults. */
const options = { now: Date.parse(NOW) / 1000, zone: ZONE, max_load: 1, max_shift: 90 };
const flags = ['cron', '--now', NOW, '--zone', ZONE, '--bound', '1', '--max-shift', '90'];

test('the CLI, the package and the page write the same report', { tag: '@gate' }, async ({ page, opened, context }) => {
  const cwd = test.info().outputDir;
  mkdirSync(cwd, { recursive: true });
  for (const { name, content } of inputs) writeFileSync(`${cwd}/${name}`, content);
  const { analyzeCron } = await engine();
  await opened();

  await test.step('a typed line, copied without redaction', async () => {
    const line = `30 2 * * 1-5 notify ${EMAIL}`;
    const { stdout, status } = nativeCli([...flags, '--typed', '--format', 'markdown', '--lang', 'en', '--no-redact'], { input: line });
    const analysis = await analyzeCron(line, { ...options, typed: true });
    expect([status, analysis.hasProblems]).toEqual([0, false]);
    expect(stdout).toContain(EMAIL);
    expect(analysis.report('markdown', { redact: false })).toBe(stdout);
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    await replace(input(page), line);
    await whole(page);
    await page.getByLabel(words.report.redact).uncheck();
    await press(page, words.report.copy);
    await expect(page.getByText(words.copied)).toBeVisible();
    expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(stdout);
    await page.getByLabel(words.report.redact).check();
  });

  await openFiles(page, files);
  for (const [language, spread] of [
    ['en', false],
    ['th', true],
  ] as const) {
    if (spread) await press(page, words.spread.run);
    await speak(page, language);
    await whole(page);
    const labels = crontabTexts[language].report;
    const analysis = await analyzeCron(inputs, { ...options, spread });
    expect(analysis.files.map(({ system }) => system)).toEqual(['cron', 'kubernetes', 'systemd']);
    expect(analysis.week.peak.load).toBe(4);
    for (const format of ['text', 'json', 'csv', 'markdown'] as const) {
      const args = [...flags, ...Object.keys(files), '--format', format, '--lang', language, ...(spread ? ['--spread'] : [])];
      const { stdout, stderr, status } = nativeCli(args, { cwd });
      expect(status, stderr).toBe(1);
      expect(stdout.includes(EMAIL), format).toBe(format === 'json' || format === 'csv');
      expect(stdout).not.toContain('\u001b');
      expect(analysis.report(format, { language })).toBe(stdout);
      await page.getByRole('radio', { name: labels.formats[format] }).check();
      expect(String(await downloaded(page, () => press(page, labels.download)))).toBe(format === 'csv' ? `\ufeff${stdout}` : stdout);
    }
  }
});

const twoJobs = '0 2 * * * a\n0 2 * * * b\n';

test('the package rejects what the CLI rejects, with a code and a sentence', async () => {
  const { analyzeCron } = await engine();
  const { status, stderr } = nativeCli(['cron', '--zone', 'Mars/Olympus', '--lang', 'en'], { input: twoJobs });
  const error = await analyzeCron(twoJobs, { zone: 'Mars/Olympus' }).catch((error) => error);
  expect([status, error.code]).toEqual([2, 'unknown_zone']);
  expect(stderr).toContain(error.message);
  await expect(analyzeCron({ name: 'big', content: '#'.repeat(200_001) })).rejects.toMatchObject({
    code: 'too_long',
    detail: { file: 'big' },
  });
  await expect(analyzeCron(twoJobs, { jobs: [{ job: 'c' }] })).rejects.toMatchObject({ code: 'no_such_entry' });
});

test('readCrontab keeps its options, results and codes, and rejects an unknown zone', async () => {
  const { readCrontab } = await engine();
  const job = { minutes: '30', weight: '', isPinned: false, after: '' };
  const known = (a: object, b: object = {}) => new Map(Object.entries({ '1 a': { ...job, ...a }, '1 b': { ...job, ...b } }));
  const moved = (line: number, to: string) => ({ spread: { view: { moves: [{ line, to }] } } });
  const utc = { zone: 'UTC' };
  for (const [options, expected] of [
    [
      { firstDay: 20_446, zone: 'Europe/Berlin' },
      { firstDay: 20_446, names: ['1 a', '1 b'], change: { monday: 20_535 } },
    ],
    [{ isSpread: true, known: known({ isPinned: true }, { after: '1 a' }) }, moved(2, '30 2 * * *')],
    [{ shifts: new Map([['0 2 * * * 1 a', -5]]) }, moved(1, '55 1 * * *')],
    [
      { known: known({ minutes: 'x' }), bound: '0' },
      { badLines: [1], badTerms: 'terms_out_of_range', bound: 1 },
    ],
    [
      { isSpread: true, known: known({ after: 'gone' }) },
      { badOrder: 'no_order', spread: null },
    ],
    [{ isSpread: true, known: known({ after: '1 b' }, { after: '1 a' }) }, { badOrder: 'order_out_of_reach' }],
  ] as const) {
    expect(await readCrontab(twoJobs, { ...utc, ...options })).toMatchObject(expected);
  }
  expect(await readCrontab('')).toMatchObject({ crontab: { lines: 0, entries: [], faults: [] }, week: { peak: { load: 0 } } });
  expect(await readCrontab(twoJobs, { zone: 'Mars/Olympus' })).toBe('bad_zone');
  expect(await readCrontab(twoJobs, { firstDay: -1 })).toBe('day_out_of_range');
  expect(await readCrontab('\n'.repeat(2_001))).toBe('too_many_lines');
});
