// The Teach page checks a class's files: one row each, whatever the other files do.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { words as codeWords } from '../../../web/src/labs/code/words.en.ts';
import { words } from '../../../web/src/teach/code-grading/words.en.ts';
import { faults } from '../axe.ts';
import { solutionOf } from '../code-driver.ts';
import { expect, test, whole } from '../lab.ts';

const exercise = (file: string) => readFileSync(new URL(`../../../crates/tools/codecheck/exercises/${file}`, import.meta.url), 'utf8');

const { verdicts, problems, reasons } = words;
const correct = solutionOf('ack-order');
const windows = `\ufeff${correct.replaceAll('\n', '\r\n')}`;

/** Each file's path, contents, verdict and part of its reason. */
const CLASS: [string, string | Buffer, keyof typeof verdicts, string][] = [
  ['=Ann/ack-order.js', 'async function handler() {\n  for (;;) {}\n}\n', 'could_not_check', 'Line 2'],
  ['Ben/ack-order.js', correct, 'passed', reasons.passed],
  ['Cat/ack-order.js', Buffer.from(windows, 'utf16le'), 'passed', reasons.passed],
  ['Dao/ack-order.js', windows, 'passed', reasons.passed],
  ['Eve/ack-order.js', exercise('ack-order.starter.js'), 'failed', codeWords.handler.violations.lost.meaning],
  ['Fah/ack-order.js', Buffer.from([0x89, 0x50, 0x4e, 0x47, 0, 0, 0, 13]), 'could_not_check', problems.binary],
  ['Gus/ack-order.js', '\ufeff\r\n', 'could_not_check', problems.empty],
  ['Hal/ack-order.js', correct.padEnd(2 << 20), 'could_not_check', problems.too_large],
  ['Ice/ack-order.js', 'async function handler() {\n  missing();\n}\n', 'could_not_check', 'Line 2: ReferenceError'],
  ['Joy/README.md', '# My homework\n', 'could_not_check', problems.other_language],
  ['Kim/homework.js', `${correct}// Kim\n`, 'could_not_check', problems.unknown_task],
  ['สมชาย/ack-order.py', exercise('ack-order.solution.py'), 'passed', reasons.passed],
];

test('Teach checks a folder of submissions, and a bad file affects only its own row', async ({ page, context }, testInfo) => {
  const folder = testInfo.outputPath('class');
  for (const [path, contents] of [...CLASS, ['.DS_Store', ''] as const]) {
    mkdirSync(dirname(`${folder}/${path}`), { recursive: true });
    writeFileSync(`${folder}/${path}`, contents);
  }
  const requests: string[] = [];
  context.on('request', (request) => requests.push(request.url()));
  await page.goto('./teach.html');
  await whole(page);
  const section = page.locator('#code');
  const row = (name: string) => section.getByRole('row').filter({ has: page.locator('bdi', { hasText: name }) });
  const button = (name: string) => section.getByRole('button', { name, exact: true });
  const expectSummary = (total: number, counts: Partial<Record<keyof typeof verdicts, number>>) => {
    const parts = Object.entries(counts).map(([verdict, count]) => `${verdicts[verdict as keyof typeof verdicts]}: ${count}`);
    // Checking a whole folder takes over 20 seconds on a busy machine.
    return expect(section.getByRole('status')).toHaveText(words.summary(total, parts), { timeout: 120_000 });
  };
  expect(requests.filter((url) => /code-worker|class-check/.test(url))).toEqual([]);

  await test.step('a JavaScript state machine names its broken invariant, and loads no Python', async () => {
    const source = solutionOf('state-machine').replace('!request.approved', 'false');
    await section
      .locator('input[type=file]:not([webkitdirectory])')
      .setInputFiles({ name: 'a.js', mimeType: '', buffer: Buffer.from(source) });
    await expectSummary(1, { passed: 0, failed: 1 });
    await expect(row('a.js')).toContainText(reasons.broken(codeWords.messages.invariants.success_is_approved));
    expect(requests.filter((url) => /pyodide|python_stdlib|\/python\//.test(url))).toEqual([]);
  });

  await test.step('Cancel keeps the finished rows, and the check can continue', async () => {
    // Python is checked last, and its download never finishes.
    await context.route('**/python/**', () => {});
    await section.locator('input[webkitdirectory]').setInputFiles(folder);
    await expect(section.getByRole('row', { name: verdicts.pending })).toHaveCount(1);
    await button(words.cancel).click();
    await context.unroute('**/python/**');
    await expect(row('สมชาย/')).toContainText(verdicts.pending);
    await expect(row('Ben/')).toHaveAttribute('data-verdict', 'passed');
    await expect(button(words.retry)).toBeFocused();
    await page.keyboard.press('Enter');
    await expectSummary(12, { passed: 4, failed: 1, could_not_check: 7 });
    for (const [path, , verdict, reason] of CLASS) {
      await expect(row(path).locator('.verdict')).toHaveText(verdicts[verdict]);
      await expect(row(path).locator('.reason')).toContainText(reason);
    }
    await expect(row('Cat/')).toContainText(words.identical(words.andMore('Ben/ack-order.js', 1)));
    expect(await faults(page)).toEqual([]);
  });

  await test.step('the CSV keeps names as text', async () => {
    const [file] = await Promise.all([page.waitForEvent('download'), button(words.csv).click()]);
    const csv = readFileSync(await file.path(), 'utf8');
    expect(csv.trimEnd().split('\r\n')).toHaveLength(CLASS.length + 1);
    expect(csv).toContain(`\r\n"'=Ann/ack-order.js",`);
    expect(csv).toContain(`"สมชาย/ack-order.py","${codeWords.tasks['ack-order'].title}","Python","${verdicts.passed}",`);
  });

  await test.step('a selected task applies to every file, or only to those without one', async () => {
    const task = section.getByRole('combobox', { name: words.task });
    await task.selectOption('ack-order');
    await expectSummary(12, { passed: 5, failed: 1, could_not_check: 6 });
    await task.selectOption('inbox');
    await expect(row('Ben/')).toContainText(reasons.otherTask(codeWords.tasks['ack-order'].title));
    await expect(section.locator('[data-verdict=passed]')).toHaveCount(0);
    await section.getByRole('combobox', { name: words.scope }).selectOption('unknown');
    await expect(row('Ben/')).toHaveAttribute('data-verdict', 'passed');
    await expect(row('Kim/')).toContainText(codeWords.tasks.inbox.title);
  });

  await test.step('a row opens its code in the code lab', async () => {
    await page.goto((await row('Ice/').getByRole('link').getAttribute('href')) ?? '');
    await expect(page.locator('.cm-content')).toContainText('missing();');
  });
});
