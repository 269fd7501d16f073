// The crontab as an engineer uses it: from a pasted one to jobs that a hand or a spread parts, and a file to take back.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { en } from '../../web/src/text/en.ts';
import type { Language } from '../../web/src/text/language.ts';
import { seeds } from './hostile.ts';
import { expect, replace, testOf, whole } from './lab.ts';
import { thaiDrawnAlike } from './thai-font.ts';
import { crontabTexts } from './words.ts';

/** On a Friday in March 2026; no link is made of what was pasted. */
const test = testOf('crontab', (page, language) => expect(told(page, language)).toBeVisible()).extend({
  timezoneId: 'Asia/Bangkok',
  page: async ({ page }, use) => {
    await page.clock.setFixedTime('2026-03-20T12:00:00Z');
    await use(page);
    expect(new URL(page.url()).hash).toBe('');
  },
});

const words = crontabTexts.en;

const part = (page: Page, name: string) => page.getByRole('region', { name, exact: true });

const told = (page: Page, language: Language = 'en') => part(page, crontabTexts[language].picture).getByRole('status');

const field = (page: Page, language: Language = 'en') => part(page, crontabTexts[language].title).getByRole('textbox', { name: 'crontab', exact: true });

const result = (page: Page) => part(page, words.result).getByRole('textbox');

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

/** Opens what a spread has to keep to. */
const limits = (page: Page) => page.getByText(words.limits, { exact: true }).click();

/** What a hand takes hold of to move a job. */
const grip = (page: Page, command: string, line: number) => page.getByRole('slider', { name: words.grip(command, String(line)), exact: true });

/** The number that is typed of the job in a line. */
const known = (page: Page, what: 'minutes' | 'weight' | 'pinned', line: number) => page.getByLabel(`${words[what]} ${words.line(String(line))}`, { exact: true });

const drop = (page: Page, buffer: Buffer) => page.locator('input[type=file]').setInputFiles({ name: 'crontab', mimeType: 'text/plain', buffer });

async function saved(page: Page, save: () => Promise<void>): Promise<Buffer> {
  const download = page.waitForEvent('download');
  await save();
  return readFileSync(await (await download).path());
}

test('the course’s four jobs stand in the first view, meet at 02:00 for forty minutes, and are parted', async ({ page, opened }) => {
  await opened();
  await test.step('task, picture, button and verdict are seen at once', async () => {
    const all = [page.getByRole('heading', { name: words.picture }), page.locator('.lanes'), told(page), page.getByRole('button', { name: words.spread, exact: true })];
    for (const [width, height] of [[390, 844], [1280, 800]] as const) {
      await page.setViewportSize({ width, height });
      for (const one of all) await expect(one).toBeInViewport({ ratio: 1 });
    }
  });
  await expect(told(page)).toContainText(words.meets('Monday 16 March 02:00', '4', false, '4'));
  await expect(told(page)).toContainText(words.above('280', false, '1'));
  const lanes = part(page, words.picture).getByRole('listitem');
  await expect(lanes.filter({ hasText: '/opt/shop/backup' })).toContainText('02:00–02:40');
  await press(page, words.spread);
  await expect(told(page)).toHaveText(`${words.after('4', '1')} ${words.reached.proven('160')}`);
  await expect(lanes.filter({ hasText: '/opt/shop/backup' })).toContainText(words.move('02:00', '02:40'));
  await expect(result(page)).toHaveValue('0 2 * * * /opt/shop/settlement\n40 2 * * * /opt/shop/backup\n20 1 * * * /opt/shop/reindex-search\n20 3 * * * /opt/shop/clean-logs\n');
  // A pinned job stays where it is, and less room to move is told as what it comes to.
  await known(page, 'pinned', 2).check();
  await expect(part(page, words.result).getByRole('listitem').filter({ hasText: '/opt/shop/backup' })).toContainText(words.stays.pinned);
  await limits(page);
  await page.getByLabel(words.maxShift).fill('30');
  await expect(told(page)).toContainText(words.missed.proven);
  await press(page, words.unspread);
  await expect(result(page)).toHaveCount(0);
  await expect(told(page)).toContainText(words.meets('Monday 16 March 02:00', '4', false, '4'));
  await test.step('a wrong line is named with what it costs, and what was typed of a job stays with it while lines come and go', async () => {
    await field(page).fill('0 2 * * * a\n0 2 * * * b\n');
    // Until the worker has answered, the jobs of before are listed, and what is typed is theirs.
    await expect(page.getByRole('heading', { name: `${words.jobs} (2)` })).toBeVisible();
    await known(page, 'minutes', 2).fill('25');
    await field(page).fill('# new\n61 2 * * * x\n5/15 * * * * y\n0 2 * * * a\n0 2 * * * b\n');
    await expect(known(page, 'minutes', 5)).toHaveValue('25');
    await expect(known(page, 'minutes', 4)).toHaveValue('1');
    const faults = part(page, words.title).getByRole('listitem');
    await expect(faults).toHaveCount(2);
    await expect(faults.first()).toContainText(words.codes.out_of_range);
    await expect(part(page, words.picture).getByRole('alert')).toHaveText(words.ignored(words.crons.debian));
    await expect(part(page, words.title)).toContainText(words.extents.rest(words.crons.cronie));
    await expect(faults.last()).toContainText(words.codes.step_alone);
    await faults.first().getByRole('button', { name: words.lineAndColumn('2', '1') }).click();
    expect(await field(page).evaluate((it: HTMLTextAreaElement) => it.value.slice(it.selectionStart, it.selectionEnd))).toBe('61 2 * * * x');
    // Numbers that nobody can count with are told beside them, and stay.
    await known(page, 'minutes', 5).fill('2000');
    await expect(page.getByText(words.refusals.demand_out_of_range)).toBeVisible();
    await expect(known(page, 'minutes', 5)).toHaveValue('2000');
    await expect(told(page)).toContainText(words.meets('Monday 16 March 02:00', '2', false, '2'));
    await page.getByLabel(words.bound).fill('0');
    await expect(page.getByText(words.refusals.terms_out_of_range)).toBeVisible();
    await expect(page.getByLabel(words.bound)).toHaveValue('0');
  });
});

test('a bar is dragged by mouse and by keys: its line is written anew, the load sinks, and each move can be undone', async ({ page, opened }) => {
  await opened();
  const backup = grip(page, '/opt/shop/backup', 2);
  const lane = part(page, words.picture).getByRole('listitem').filter({ has: backup });
  const bar = await backup.boundingBox();
  if (!bar) throw new Error('no bar');
  // It is as wide as the job is long: forty minutes.
  const [x, y] = [bar.x + bar.width / 2, bar.y + bar.height / 2];
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + bar.width, y, { steps: 5 });
  await expect(lane).toContainText('40 2 * * * /opt/shop/backup');
  await expect(told(page)).toContainText(words.nowIs('02:00', '3', '4'));
  await expect(result(page)).toHaveCount(0);
  await page.mouse.up();
  await expect(result(page)).toHaveValue(/^0 2 .*\n40 2 \* \* \* \/opt\/shop\/backup\n/);
  // The next bar takes the focus from the first, and is let go before the core has answered.
  const next = await grip(page, '/opt/shop/reindex-search', 3).boundingBox();
  if (!next) throw new Error('no bar');
  await page.mouse.move(next.x + next.width / 2, next.y + next.height / 2);
  await page.mouse.down();
  await page.mouse.move(next.x - next.width / 2, next.y + next.height / 2);
  await page.mouse.up();
  await expect(result(page)).toHaveValue(/\n20 1 \* \* \* \/opt\/shop\/reindex-search\n/);
  await press(page, en.actions.undo);
  await expect(result(page)).toHaveValue(/\n0 2 \* \* \* \/opt\/shop\/reindex-search\n/);
  await grip(page, '/opt/shop/settlement', 1).press('PageDown');
  await expect(result(page)).toHaveValue(/^0 1 .*\n40 2 /);
  await expect(told(page)).toContainText(words.nowIs('02:00', '2', '4'));
  await press(page, en.actions.undo);
  await expect(result(page)).toHaveValue(/^0 2 .*\n40 2 /);
  await press(page, en.actions.undo);
  await expect(result(page)).toHaveCount(0);
  await expect(lane).toContainText('0 2 * * * /opt/shop/backup');
  // A spread is gone on from.
  await press(page, words.spread);
  await expect(result(page)).toHaveValue(/\n40 2 .*\n20 1 .*\n20 3 /);
  await backup.press('ArrowRight');
  await expect(result(page)).toHaveValue(/\n45 2 .*\n20 1 .*\n20 3 /);
  await test.step('what cannot be moved says why, and a deletion that no longer waits for its backup is told', async () => {
    await replace(field(page), '0 2 * * * backup\n30 2 * * * delete\n*/5 * * * * poll\n@reboot start\n99 2 * * * wrong\n');
    const tries = [
      ['poll', 3, words.obstacles.rhythm],
      ['start', 4, words.obstacles.reboot],
      ['99 2 * * * wrong', 5, words.obstacles.ignored],
    ] as const;
    for (const [command, line, why] of tries) {
      await grip(page, command, line).press('PageUp');
      await expect(told(page)).toContainText(why);
      // It stays there when the week was looked at again.
      await whole(page);
      await expect(told(page)).toContainText(why);
    }
    await grip(page, 'backup', 1).press('PageUp');
    await expect(told(page)).toContainText(words.parted('backup', 'delete'));
    await expect(part(page, words.result)).toContainText(words.swapped('1'));
  });
});

test.describe('in Thai', () => {
  test.use({ language: 'th' });

  test('from paste to export by keyboard alone', async ({ page, opened }) => {
    const said = crontabTexts.th;
    await opened();
    expect(await page.evaluate(thaiDrawnAlike)).toEqual([]);
    const tabTo = async (role: 'button' | 'textbox', name: string, key = 'Tab') => {
      const target = await page.getByRole(role, { name, exact: true }).first().elementHandle();
      for (let presses = 0; presses < 60; presses++) {
        if (await target?.evaluate((it) => (it.getRootNode() as ShadowRoot).activeElement === it)) return;
        await page.keyboard.press(key);
      }
      throw new Error(`${name} is not reached`);
    };
    await tabTo('textbox', 'crontab');
    await page.keyboard.press('ControlOrMeta+A');
    await page.keyboard.insertText('# งานกลางคืน\n5 3 * * *  /opt/ปิดยอด\n5 3 * * 1-5\t/opt/สำรอง\n99 3 * * * /opt/ผิด\n');
    await expect(told(page, 'th')).toContainText(said.meets('วันจันทร์ที่ 16 มีนาคม 03:05', '2', false, '2'));
    await expect(part(page, said.title)).toContainText(said.fault(said.fields.minute, said.codes.out_of_range));
    await tabTo('textbox', `${said.minutes} ${said.line('2')}`);
    await page.keyboard.press('ControlOrMeta+A');
    await page.keyboard.type('10');
    await tabTo('button', said.spread, 'Shift+Tab');
    await page.keyboard.press('Enter');
    await expect(told(page, 'th')).toContainText(said.after('2', '1'));
    await tabTo('button', said.save);
    const bytes = await saved(page, () => page.keyboard.press('Enter'));
    expect(bytes.toString('utf8')).toBe('# งานกลางคืน\n5 3 * * *  /opt/ปิดยอด\n4 3 * * 1-5\t/opt/สำรอง\n# 99 3 * * * /opt/ผิด\n');
  });
});

test('what a crontab says is kept: the order of its jobs, and the zones they run in', async ({ page, opened }) => {
  await opened();
  await test.step('whom a clock change touches, in the machine’s zone and in those of the file; the next one is a press away', async () => {
    await expect(page.getByText(words.noChange)).toBeVisible();
    await field(page).fill('30 2 * * * fixed\n*/30 2 * * * halves\nCRON_TZ=America/New_York\n30 1 * * * there\nCRON_TZ=asia/nowhere\n0 1 * * * nowhere\n');
    await expect(part(page, words.jobs).getByRole('listitem').filter({ hasText: 'nowhere' })).toContainText(words.unplaced);
    await expect(page.getByText(words.change('Sunday, 1 November 2026', 'America/New_York'))).toBeVisible();
    await page.getByRole('combobox', { name: words.zone }).selectOption('Europe/Berlin');
    await expect(page.getByText(words.change('Sunday, 29 March 2026', 'Europe/Berlin'))).toBeVisible();
    await press(page, words.toChange);
    const week = part(page, words.week);
    await expect(week.getByRole('heading')).toContainText('23 – 29 Mar 2026');
    await expect(week.getByRole('listitem').filter({ hasText: 'fixed' })).toContainText(words.moved('1'));
    await expect(week.getByRole('listitem').filter({ hasText: 'halves' })).toContainText(words.skipped('2'));
    await press(page, words.toChange);
    await expect(week.getByRole('heading')).toContainText('19 – 25 Oct 2026');
    await expect(week.getByRole('listitem').filter({ hasText: 'halves' })).toContainText(words.twice('2'));
    await press(page, words.toChange);
    await expect(week.getByRole('listitem').filter({ hasText: 'there' })).toContainText(words.twice('1'));
    await press(page, words.thisWeek);
    await expect(week.getByText(words.untouched)).toBeVisible();
  });
  await test.step('the backup stays before the deletion, until somebody says that they are independent', async () => {
    await replace(field(page), '0 2 * * * reindex\n40 2 * * * delete\n0 2 * * * report\n0 2 * * * backup\n');
    await expect(page.getByRole('heading', { name: `${words.jobs} (4)` })).toBeVisible();
    for (const [at, minutes] of ['40', '15', '30', '30'].entries()) await known(page, 'minutes', at + 1).fill(minutes);
    await press(page, words.spread);
    await expect(part(page, words.result)).toContainText(words.ordered);
    await limits(page);
    await page.getByRole('checkbox', { name: words.isFree }).check();
    await expect(part(page, words.result)).toContainText(words.swapped('1'));
  });
  await test.step('a schedule of another system is named, and read by its rules', async () => {
    await replace(field(page), 'kind: CronJob\nmetadata:\n  name: settle\nspec:\n  schedule: "0 2 * * *"\n  timeZone: Europe/Berlin\n');
    await expect(part(page, words.title)).toContainText(words.foreign(words.systems.kubernetes));
    await expect(part(page, words.jobs).getByRole('listitem')).toContainText('settle');
  });
});

test('a file is given back as cron takes it, broken letters included, and what is pasted is never more than text', async ({ page, opened }) => {
  await opened();
  await test.step('a file is given back', async () => {
    const [before, after] = ['0 2 * * * root a\r\n0 2 * * * root b \t\r\n# ', ' \r\n\r\nMAILTO='];
    await drop(page, Buffer.concat([Buffer.from(before), Buffer.from([0xff, 0x00, 0xfe]), Buffer.from(after)]));
    await page.getByRole('checkbox', { name: words.hasUser }).check();
    await expect(part(page, words.jobs)).toContainText(words.user('root'));
    await expect(part(page, words.title)).toContainText(words.findings.carriage_return);
    await press(page, words.spread);
    await expect(page.getByText(words.notText)).toBeVisible();
    await expect(page.getByRole('button', { name: words.copy, exact: true })).toHaveCount(0);
    const save = part(page, words.result).getByRole('button', { name: words.save });
    const bytes = await saved(page, () => save.click());
    const mended = (text: string) => Buffer.from(text.replaceAll('\r', ''));
    const moved = mended(before.replace('0 2 * * * root b', '1 2 * * * root b'));
    expect(bytes.equals(Buffer.concat([moved, Buffer.from([0xff, 0x00, 0xfe]), mended(after), Buffer.from('""\n')]))).toBe(true);
    await page.getByRole('checkbox', { name: words.hasUser }).uncheck();
  });
  const lines = seeds.flatMap((seed) => {
    const one = seed.replace(/[\r\n]/g, ' ');
    return [`0 2 * * * ${one}`, one, `${one} 2 * * * x`, `CRON_TZ=${one.slice(0, 2_000)}`, `0 2 * * * ${one}`, 'CRON_TZ='];
  });
  // Three times a line of 100 KB are too much at once.
  const short = lines.filter((line) => line.length < 50_000);
  for (const text of [short.join('\n'), ...new Set(lines.filter((line) => line.length >= 50_000))]) {
    await replace(field(page), text);
    await whole(page);
    await expect(told(page)).toBeVisible();
    const spread = page.getByRole('button', { name: words.spread, exact: true });
    if ((await spread.count()) > 0) await spread.click();
    await whole(page);
    const found = await page.evaluate(() => {
      const root = document.querySelector('dlq-lab')?.shadowRoot?.querySelector('dlq-lab-crontab')?.shadowRoot;
      const made = [...(root?.querySelectorAll('script, img, iframe, object, embed, a, [onload], [onerror]') ?? [])].map((it) => it.outerHTML);
      return { owned: 'owned' in window, made, isWide: document.documentElement.scrollWidth > innerWidth };
    });
    expect(found).toEqual({ owned: false, made: [], isWide: false });
  }
  await replace(field(page), '0 2 * * * a\n'.repeat(2_001));
  await expect(page.getByRole('alert')).toContainText(words.refusals.too_many_lines);
  await replace(field(page), '#'.repeat(200_001));
  await expect(page.getByRole('alert')).toContainText(words.refusals.too_long);
  await expect(field(page)).toHaveValue('#'.repeat(200_001));
  await field(page).fill('0 2 * * * a\n');
  // The lab is there as before.
  await expect(part(page, words.jobs).getByRole('listitem')).toHaveCount(1);
});
