// The cron analyzer's page: explaining a schedule, diagnostics, spreading and dragging.
import type { Page } from '@playwright/test';
import { formats } from '../../../web/src/tools/cron/examples.ts';
import { en } from '../../../web/src/ui/text/en.ts';
import { downloaded, input, openFiles, panel, press, status, test, words } from '../cron-page.ts';
import { seeds } from '../hostile.ts';
import { expect, replace, whole } from '../lab.ts';
import { thaiDrawnAlike } from '../thai-font.ts';
import { crontabTexts } from '../words.ts';

const updated = (page: Page) => panel(page, words.proposal.title).getByRole('textbox');
const diagnostics = (page: Page) => page.locator('.diagnostics li');
const row = (page: Page, command: string) => page.locator('.lanes li').filter({ hasText: command });
const handle = (page: Page, command: string) => row(page, command).getByRole('slider');
const setting = (page: Page, line: number, label: string) =>
  page.getByRole('group', { name: words.line(String(line)), exact: true }).getByLabel(label);

async function enter(page: Page, text: string): Promise<void> {
  await replace(input(page), text);
  await whole(page);
}

test('an impossible date gets a warning instead of a tick', async ({ page, opened }) => {
  await opened();
  await enter(page, '0 3 31 4 * /opt/close-month');
  await expect(diagnostics(page)).toHaveText([/Warning.*never runs/s]);
  await expect(page.getByText(words.diagnostics.none)).toHaveCount(0);
});

test('a monthly job beside another leaves the load limit unchecked in other weeks', async ({ page, opened }) => {
  await opened();
  await enter(page, '0 2 1 * * bill\n0 2 * * * backup');
  await expect(diagnostics(page)).toHaveText([/Warning.*one week only/s]);
  await expect(page.getByText(words.status.incomplete).first()).toBeVisible();
  await enter(page, '0 2 1 * * bill');
  await expect(page.getByText(words.diagnostics.none)).toBeVisible();
});

test('CRON_TZ leaves the check incomplete until the cron is selected', async ({ page, opened }) => {
  await opened();
  await enter(page, 'CRON_TZ=UTC\n0 2 * * * /opt/shop/backup\n');
  await expect(diagnostics(page)).toHaveText([/Warning.*Select the cron that runs this file/s]);
  await expect(status(page)).toContainText(words.status.incomplete);
  await page.getByLabel(words.options.cron).selectOption('cronie');
  await expect(diagnostics(page)).toHaveText([/Note/]);
  await expect(status(page)).toHaveText(/09:00 \(Asia\/Bangkok\)\.\s*$/);
  await page.getByLabel(words.options.cron).selectOption('debian');
  await expect(status(page)).toContainText('02:00 (Asia/Bangkok)');
});

test('a start that waits for the previous run leaves the load limit unchecked', async ({ page, opened }) => {
  await opened();
  await enter(page, '[Timer]\nOnCalendar=hourly\n');
  await setting(page, 2, words.jobs.duration).fill('70');
  await expect(diagnostics(page)).toHaveText([/Warning.*DeferReactivation=yes/s]);
  await expect(status(page)).toContainText(words.status.incomplete);
  await enter(page, '[Timer]\nOnCalendar=hourly\nDeferReactivation=yes\n');
  await expect(setting(page, 2, words.jobs.duration)).toHaveValue('70');
  await expect(page.getByText(words.diagnostics.none)).toBeVisible();
});

test('no diagnostic names a flag of the CLI', async ({ page, opened }) => {
  await opened();
  await enter(page, 'CRON_TZ=UTC\n0 2 1 * * /opt/bill\n0 2 * * * root /opt/backup\n');
  await expect(diagnostics(page)).toHaveCount(3);
  await expect(page.locator('.diagnostics')).not.toContainText('--');
});

test('a single schedule is explained, with its system and next runs and no false alarm', async ({ page, opened }) => {
  await opened();
  for (const text of ['30 2 * * 1-5 /bin/report', '30 2 * * 1-5']) {
    await enter(page, text);
    await expect(page.locator('.summary .description')).toHaveText(/02:30.*Monday.*Friday/);
    await expect(page.locator('.next-runs li')).toHaveText([23, 24, 25, 26, 27].map((day) => new RegExp(`${day} March 2026 02:30`)));
    await expect(page.getByText(words.diagnostics.none)).toBeVisible();
  }
  await test.step('in a file, the missing final newline is an error', async () => {
    await openFiles(page, { crontab: '30 2 * * 1-5 /bin/report' });
    await expect(page.locator('[data-severity=error]').filter({ hasText: 'newline' })).toBeVisible();
    await page.getByText(words.diagnostics.fixed).click();
    expect(String(await downloaded(page, () => press(page, words.diagnostics.download)))).toBe('30 2 * * 1-5 /bin/report\n');
    await press(page, en.actions.undo);
    await expect(input(page)).toHaveValue('30 2 * * 1-5');
  });
  await test.step('each listed format is detected', async () => {
    for (const { name, system } of formats) {
      await press(page, name);
      await expect(page.locator('.system')).toContainText(system, { ignoreCase: true });
      await expect(page.locator('[data-severity=error]')).toHaveCount(0);
    }
    await expect(page.locator('.next-runs li').first()).toContainText('04:00 – 04:59');
  });
  await test.step('a job in another zone has each time with its zone', async () => {
    await enter(page, 'CRON_TZ=UTC\n0 2 * * * /bin/report\n');
    await expect(page.locator('.summary .description')).toContainText('(UTC)');
    await expect(page.locator('.dock')).toContainText('09:00 (Asia/Bangkok)');
    await expect(page.locator('.dock')).toHaveCSS('box-shadow', 'none');
  });
  await enter(page, '');
  await expect(page.getByText(words.summary.empty)).toBeVisible();
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('the sample fits the first view, is spread, and new input is shown as written', async ({ page, opened }) => {
  await opened();
  for (const size of [
    { width: 390, height: 844 },
    { width: 1280, height: 800 },
  ]) {
    await page.setViewportSize(size);
    for (const part of [input(page), page.locator('.lanes'), status(page), page.locator('[data-action=spread]')])
      await expect(part).toBeInViewport({ ratio: 1 });
  }
  await expect(status(page)).toHaveText(`${words.status.peak('Monday 16 March 02:00', '4', '4')} ${words.status.overLimit('280', '1')}`);
  await expect(row(page, 'backup')).toContainText('02:00–02:40');
  await expect(page.getByText(words.chart.durations)).toBeInViewport();
  await press(page, words.spread.run);
  await expect(status(page)).toHaveText(`${words.status.spread('4', '1')} ${words.status.optimal('160')}`);
  await expect(row(page, 'backup')).toContainText('02:00 → 02:40');
  const days = page.locator('.days button');
  await expect(days.first(), 'the name is the visible text').toHaveAccessibleName(/^Mon.* Peak load 4 → 1$/);
  await expect(updated(page)).toHaveValue(
    '0 2 * * * /opt/shop/settlement\n40 2 * * * /opt/shop/backup\n20 1 * * * /opt/shop/reindex-search\n20 3 * * * /opt/shop/clean-logs\n',
  );
  await setting(page, 2, words.jobs.pinned).check();
  await expect(page.locator('.moves li').filter({ hasText: 'backup' })).toContainText(words.obstacles.pinned);
  await page.getByText(words.spread.options).click();
  await page.getByLabel(words.spread.maxShift).fill('30');
  await expect(status(page)).toContainText(words.status.infeasible);
  await press(page, words.spread.revert);
  await expect(updated(page)).toHaveCount(0);
  await press(page, en.actions.undo);
  await expect(updated(page)).toBeVisible();

  await enter(page, '0 2 * * * a\n0 2 * * * b\n');
  await expect(updated(page)).toHaveCount(0);
  await expect(status(page)).toContainText(words.status.peak('Monday 16 March 02:00', '2', '2'));

  await test.step('settings follow their job, and a diagnostic leads to its line', async () => {
    await setting(page, 2, words.jobs.duration).fill('25');
    await enter(page, '# new\n61 2 * * * x\n5/15 * * * * y\n0 2 * * * a\n0 2 * * * b\n');
    await expect(setting(page, 5, words.jobs.duration)).toHaveValue('25');
    await expect(setting(page, 4, words.jobs.duration)).toHaveValue('1');
    await expect(diagnostics(page).filter({ hasText: /Debian.*ignores/ })).toBeVisible();
    await expect(diagnostics(page).filter({ hasText: words.line('3') })).toContainText('5/15');
    await diagnostics(page)
      .filter({ hasText: /Error: Minute must be 0.59/ })
      .getByRole('button', { name: words.line('2') })
      .click();
    const selection = await input(page).evaluate((area: HTMLTextAreaElement) => area.value.slice(area.selectionStart, area.selectionEnd));
    expect(selection).toBe('61 2 * * * x');
  });
  await test.step('an invalid number is explained and kept', async () => {
    for (const [field, value, message] of [
      [setting(page, 5, words.jobs.duration), '2000', /1,440/],
      [page.getByLabel(words.spread.maxLoad), '0', /720/],
    ] as const) {
      await field.fill(value);
      await expect(field).toHaveAccessibleDescription(message);
      await expect(field).toHaveValue(value);
    }
    await expect(status(page)).toContainText(words.status.peak('Monday 16 March 02:00', '2', '2'));
  });
});

test('a job is moved by mouse and keyboard, and each move can be undone', async ({ page, opened }) => {
  await opened();
  /** A bar of the sample is 40 minutes wide. */
  const dragByWidth = async (command: string, direction: number, steps: number) => {
    const bar = await handle(page, command).boundingBox();
    if (!bar) throw new Error(`${command} has no bar`);
    const [x, y] = [bar.x + bar.width / 2, bar.y + bar.height / 2];
    await page.mouse.move(x, y);
    await page.mouse.down();
    await page.mouse.move(x + direction * bar.width, y, { steps });
  };
  await dragByWidth('backup', 1, 5);
  await expect(row(page, 'backup')).toContainText('40 2 * * * /opt/shop/backup');
  await expect(status(page)).toContainText(words.status.moved('02:00', '3', '4'));
  await expect(updated(page)).toHaveCount(0);
  await page.mouse.up();
  await expect(updated(page)).toHaveValue(/^0 2 .*\n40 2 /);
  // Released before the preview has arrived.
  await dragByWidth('reindex', -1, 1);
  await page.mouse.up();
  await expect(updated(page)).toHaveValue(/\n40 2 .*\n20 1 /);
  await press(page, en.actions.undo);
  await expect(updated(page)).toHaveValue(/\n40 2 .*\n0 2 /);
  await handle(page, 'settlement').press('PageDown');
  await expect(updated(page)).toHaveValue(/^0 1 .*\n40 2 /);
  await expect(status(page)).toContainText(words.status.moved('02:00', '2', '4'));
  await press(page, en.actions.undo);
  await press(page, en.actions.undo);
  await expect(updated(page)).toHaveCount(0);
  await expect(row(page, 'backup')).toContainText('02:00–02:40');

  await test.step('a move continues from a spread', async () => {
    await press(page, words.spread.run);
    await expect(updated(page)).toHaveValue(/\n40 2 .*\n20 1 .*\n20 3 /);
    await handle(page, 'backup').focus();
    await page.keyboard.down('ArrowRight');
    await expect(status(page)).toContainText(words.status.moved('03:20', '2', '4'));
    await page.keyboard.up('ArrowRight');
    await expect(updated(page)).toHaveValue(/\n45 2 .*\n20 1 .*\n20 3 /);
  });
  await test.step('a blocked move and a changed order are explained', async () => {
    await enter(page, '0 2 * * * backup\n30 2 * * * delete\n*/5 * * * * poll\n@reboot warm\n99 2 * * * wrong\n');
    const { rhythm, reboot, ignored } = words.obstacles;
    for (const [command, reason] of Object.entries({ poll: rhythm, warm: reboot, wrong: ignored })) {
      await handle(page, command).press('PageUp');
      await expect(status(page)).toContainText(reason);
      await whole(page);
      await expect(status(page)).toContainText(reason);
    }
    await handle(page, 'backup').press('PageUp');
    await expect(status(page)).toContainText(words.status.reordered('backup', 'delete'));
    await expect(panel(page, words.proposal.title)).toContainText(words.proposal.reordered('1'));
  });
});

test.describe('in Thai', () => {
  test.use({ language: 'th' });

  test('from paste to download by keyboard alone', { tag: '@gate' }, async ({ page, opened }) => {
    const thai = crontabTexts.th;
    await opened();
    expect(await page.evaluate(thaiDrawnAlike)).toEqual([]);
    const tabTo = async (role: 'button' | 'textbox', name: string, key = 'Tab') => {
      const target = await page.getByRole(role, { name, exact: true }).first().elementHandle();
      for (let presses = 0; presses < 60; presses++) {
        if (await target?.evaluate((element) => element.matches(':focus'))) return;
        await page.keyboard.press(key);
      }
      throw new Error(`${name} is not reachable`);
    };
    await tabTo('textbox', thai.input.label);
    await page.keyboard.press('ControlOrMeta+A');
    await page.keyboard.insertText('# งานกลางคืน\n5 3 * * *  /opt/ปิดยอด\n5 3 * * 1-5\t/opt/สำรอง\n99 3 * * * /opt/ผิด\n');
    await expect(status(page)).toContainText(thai.status.peak('วันจันทร์ที่ 16 มีนาคม 03:05', '2', '2'));
    await expect(diagnostics(page).filter({ hasText: /นาที.*59/ })).toContainText(thai.line('4'));
    await tabTo('textbox', thai.jobs.duration);
    await page.keyboard.type('10');
    await tabTo('button', thai.spread.run, 'Shift+Tab');
    await page.keyboard.press('Enter');
    await expect(status(page)).toContainText(thai.status.spread('2', '1'));
    await tabTo('button', thai.proposal.download);
    const bytes = await downloaded(page, () => page.keyboard.press('Enter'));
    expect(String(bytes)).toBe('# งานกลางคืน\n5 3 * * *  /opt/ปิดยอด\n4 3 * * 1-5\t/opt/สำรอง\n# 99 3 * * * /opt/ผิด\n');
  });
});

test('time zones and the order of jobs are respected', async ({ page, opened }) => {
  await opened();
  await test.step('daylight saving time, in the server’s zone and in the file’s', async () => {
    const week = panel(page, words.week.title);
    const affected = (command: string) => week.getByRole('listitem').filter({ hasText: command });
    await expect(week).toContainText(words.week.noChange);
    await enter(
      page,
      '30 2 * * * fixed\n*/30 2 * * * halves\nCRON_TZ=America/New_York\n30 1 * * * there\nCRON_TZ=asia/nowhere\n0 1 * * * x\n',
    );
    await expect(page.locator('[data-severity=error]')).toContainText('asia/nowhere');
    await expect(week).toContainText(words.week.nextChange('Sunday, 1 November 2026', 'America/New_York'));
    await page.getByRole('combobox', { name: words.options.zone }).selectOption('Europe/Berlin');
    await expect(week).toContainText(words.week.nextChange('Sunday, 29 March 2026', 'Europe/Berlin'));
    await press(page, words.week.showChange);
    await expect(week.getByRole('heading')).toContainText('23 – 29 Mar 2026');
    await expect(affected('fixed')).toContainText(words.week.delayed('1'));
    await expect(affected('halves')).toContainText(words.week.skipped('2'));
    await press(page, words.week.showChange);
    await expect(affected('halves')).toContainText(words.week.repeated('2'));
    await press(page, words.week.showChange);
    await expect(affected('there')).toContainText(words.week.repeated('1'));
    await press(page, words.week.current);
    await expect(week.getByRole('listitem')).toHaveCount(0);
  });
  await test.step('jobs keep their order unless they are independent', async () => {
    await enter(page, '0 2 * * * reindex\n40 2 * * * delete\n0 2 * * * report\n0 2 * * * backup\n');
    for (const [index, minutes] of ['40', '15', '30', '30'].entries()) await setting(page, index + 1, words.jobs.duration).fill(minutes);
    await press(page, words.spread.run);
    await expect(panel(page, words.proposal.title)).toContainText(words.proposal.ordered);
    await page.getByText(words.spread.options).click();
    await page.getByRole('checkbox', { name: words.spread.reorder }).check();
    await expect(panel(page, words.proposal.title)).toContainText(words.proposal.reordered('1'));
  });
  await test.step('a dependency that is violated or gone is reported', async () => {
    await setting(page, 3, words.jobs.after).selectOption('1 backup');
    await press(page, words.spread.revert);
    await expect(page.getByRole('alert')).toHaveText(words.jobs.startsEarly('backup'));
    await enter(page, '0 2 * * * reindex\n0 2 * * * report\n');
    await expect(status(page)).toContainText(words.jobs.missingDependency('report'));
    await setting(page, 2, words.jobs.after).selectOption('');
    await expect(status(page)).not.toContainText(words.jobs.missingDependency('report'));
  });
});

test('a file keeps its bytes, and input is never more than text', async ({ page, opened }) => {
  await opened();
  await openFiles(page, { crontab: Buffer.from('0 2 * * * root a\r\n0 2 * * * root b \t\r\n# \xff\0\xfe \r\n\r\nMAILTO=', 'latin1') });
  await page.getByRole('checkbox', { name: words.options.hasUser }).check();
  await expect(panel(page, words.jobs.title)).toContainText(words.jobs.user('root'));
  await expect(
    diagnostics(page)
      .filter({ hasText: /CRLF|Windows/ })
      .first(),
  ).toBeVisible();
  await press(page, words.spread.run);
  await expect(page.getByText(words.proposal.binary)).toBeVisible();
  await expect(page.getByRole('button', { name: words.proposal.copy })).toHaveCount(0);
  const bytes = await downloaded(page, () => press(page, words.proposal.download));
  expect(bytes.toString('latin1')).toBe('0 2 * * * root a\n1 2 * * * root b \t\n# \xff\0\xfe \n\nMAILTO=""\n');
  await openFiles(page, { wide: Buffer.from('\ufeff0 2 * * * a\n', 'utf16le') });
  await expect(input(page)).toHaveValue('0 2 * * * a\n');

  const lines = seeds.flatMap((seed) => {
    const one = seed.replace(/[\r\n]/g, ' ');
    return [`0 2 * * * ${one}`, one, `${one} 2 * * * x`, `CRON_TZ=${one.slice(0, 2_000)}`, `0 2 * * * ${one}`, 'CRON_TZ='];
  });
  // Together, the long lines would exceed the size limit.
  const isLong = (line: string) => line.length >= 50_000;
  for (const text of [lines.filter((line) => !isLong(line)).join('\n'), ...new Set(lines.filter(isLong))]) {
    await enter(page, text);
    await expect(page.locator('.system')).not.toBeEmpty();
    const spread = page.locator('[data-action=spread]');
    if ((await spread.count()) > 0) await spread.click();
    await whole(page);
    await expect(page.locator('dlq-lab-crontab').locator('script, img, iframe, object, embed, a, [onload], [onerror]')).toHaveCount(0);
    const found = await page.evaluate(() => ({ owned: 'owned' in window, isWide: document.documentElement.scrollWidth > innerWidth }));
    expect(found).toEqual({ owned: false, isWide: false });
  }
  await enter(page, '0 2 * * * a\n'.repeat(2_001));
  await expect(page.getByRole('alert')).toContainText('2,000 lines');
  await enter(page, '#'.repeat(200_001));
  await expect(page.getByRole('alert')).toContainText('200,000 bytes');
  await expect(input(page)).toHaveValue('#'.repeat(200_001));
  await enter(page, '0 2 * * * a\n');
  await expect(panel(page, words.jobs.title).getByRole('listitem')).toHaveCount(1);
});

test('the sample’s durations stay with an edited sample, and do not reach other input with its commands', async ({ page, opened }) => {
  await opened();
  await enter(page, (await input(page).inputValue()).replace('0 2', '0 5'));
  await expect(row(page, 'backup')).toContainText('02:00–02:40');
  await enter(page, (await input(page).inputValue()).replace(/.*clean-logs\n/, ''));
  await expect(row(page, 'backup')).toContainText('02:00–02:40');
  await enter(page, '0 2 * * * /opt/shop/backup\n20 2 * * * /opt/shop/report\n');
  await expect(setting(page, 1, words.jobs.duration)).toHaveValue('1');
  await expect(status(page)).not.toContainText('Over the limit');
});

test('every row of a spread @daily job has its new time', async ({ page, opened }) => {
  await opened();
  await enter(page, '@daily /opt/a\n@daily /opt/b\n@daily /opt/c\n');
  await press(page, words.spread.run);
  await expect(updated(page)).toHaveValue(/^\d+ \d+ /m);
  const moved = [...(await updated(page).inputValue()).matchAll(/^(\d+) (\d+) \* \* \* (\S+)$/gm)];
  expect(moved).toHaveLength(2);
  for (const [, minute = '', hour = '', command = ''] of moved)
    await expect(row(page, command)).toContainText(`00:00 → ${hour.padStart(2, '0')}:${minute.padStart(2, '0')}`);
});
