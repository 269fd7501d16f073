// The native CLI, the npm package and the page write the same cron reports.
import { mkdirSync, writeFileSync } from 'node:fs';
import type { CronOptions } from '../../../web/src/entries/engine/headless.ts';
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
      // Only a rewritten file is exact.
      expect(stdout.includes(EMAIL), format).toBe(format === 'json' && spread);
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

test('analyzeCron applies job settings, and lists the invalid ones if it is lenient', async () => {
  const { analyzeCron } = await engine();
  const jobs = (a: object, b: object = {}) => [
    { job: '1 a', minutes: 30, ...a },
    { job: '1 b', minutes: 30, ...b },
  ];
  const moved = (line: number, to: string) => ({ proposal: { spread: { moves: [{ line, to }] } } });
  const cases: [CronOptions, Record<string, unknown>][] = [
    [
      { first_day: 20_446, zone: 'Europe/Berlin' },
      { first_day: 20_446, jobs: [{ id: '1 a' }, { id: '1 b' }], clock_change: { week: '2026-03-23' } },
    ],
    [{ spread: true, jobs: jobs({ pinned: true }, { after: ['1 a'] }) }, moved(2, '30 2 * * *')],
    [{ jobs: [{ job: '1 a', shift: -5 }] }, moved(1, '55 1 * * *')],
    [
      { jobs: jobs({ minutes: 2 ** 32 - 1 }), max_load: 0 },
      { option_errors: [{ code: 'demand_out_of_range', line: 1 }, { code: 'terms_out_of_range' }], max_load: 1 },
    ],
    [
      { spread: true, jobs: jobs({ after: ['1 a'] }) },
      { option_errors: [{ code: 'no_order' }], proposal: null },
    ],
    [
      { spread: true, jobs: jobs({ after: ['gone'] }) },
      { option_errors: [{ code: 'no_such_entry' }], proposal: null },
    ],
    [{ spread: true, jobs: jobs({ after: ['1 b'] }, { after: ['1 a'] }) }, { option_errors: [{ code: 'order_out_of_reach' }] }],
  ];
  for (const [options, expected] of cases) {
    expect(await analyzeCron(twoJobs, { zone: 'UTC', lenient: true, ...options })).toMatchObject(expected);
  }
  await expect(analyzeCron('')).rejects.toMatchObject({ code: 'empty' });
  await expect(analyzeCron(twoJobs, { first_day: -1 })).rejects.toMatchObject({ code: 'day_out_of_range' });
  await expect(analyzeCron('0 2 * * * a\n'.repeat(2_001))).rejects.toMatchObject({ code: 'too_many_lines' });
});
