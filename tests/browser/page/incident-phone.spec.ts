// The drills on a narrow screen: the brief, the results, and where Stop and the dialogs' controls are.
import type { Page } from '@playwright/test';
import { drills, version1Drills } from '../../../web/src/core/types/incident.ts';
import { words as wordsSource } from '../../../web/src/labs/incident/words.th.ts';
import { faults } from '../axe.ts';
import { openRun } from '../drill-reference.ts';
import { embed, hosts } from '../embedded-view.ts';
import { expect, Lab, testOf } from '../lab.ts';
import { ensureConsole } from '../quiz-player.ts';
import { expectStopFits, windows } from '../stop-window.ts';
import { open } from '../stored-links.ts';
import { displayed } from '../words.ts';

const words = displayed(wordsSource);

const test = testOf('incident', ensureConsole);

const action = (page: Pick<Page, 'locator'>, name: string) => page.locator(`[data-action=${name}]`);
const panelShare = async (page: Page) => ((await page.locator('dlq-panel').boundingBox())?.height ?? Number.NaN) / windows.phone.height;

/** Every message is being redriven, and the next minute brings a complaint. */
const BEFORE_COMPLAINT = '2.incident.l~f~a0~m0-1~e0-0~r0-300-20-1~t4..p.payments-v2-6';

test.use({ language: 'th', viewport: windows.phone });

test('the story leaves with the first press, which is no step, and a resumed drill skips it', async ({ page, opened }) => {
  await opened('first-incident-v2-7');
  await expect(page.locator('.brief')).toContainText(words.stopLimit(30));
  expect(await faults(page)).toEqual([]);
  await action(page, 'start').click();
  await expect(page.locator('.tray b')).toHaveText(['34', '0', '0']);
  await expect(page).toHaveURL(/#first-incident-v2-7$/);
  await expect(action(page, 'redrive')).toHaveCount(0);
  await page.locator('.lane').last().click();
  await expect(page.locator('.evidence')).toBeFocused();
  await action(page, 'switch-pane').click();
  await expect(page.locator('.group').last().locator('.decisions button')).toHaveCount(4);
  expect(await faults(page)).toEqual([]);
  await action(page, 'read-logs').click();
  await expect(page).toHaveURL(/#2\.incident\.l\./);
  await opened();
  await expect(page.locator('.scene')).toBeVisible();
});

test('a result is below the groups, and the panel announces it', async ({ page, opened }) => {
  await opened('2.incident.l..p.missing-row-7');
  await action(page, 'look-up').click();
  await expect(page.locator('.result')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('dlq-panel').getByRole('status')).toHaveText(await page.locator('.result').innerText());
  await expect(page.locator('.known').first()).toHaveText(/ตัดเงิน/);
  await expectStopFits(page);
});

test('the report opens on its group’s name and on what it covers', async ({ page, opened }) => {
  await opened('2.incident.l..p.missing-row-7');
  for (const name of ['show-card', 'request_report']) await action(page, name).click();
  for (const part of ['.open-group', '.time-bar']) await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('.result')).toHaveCount(0);
});

test('the report shows at least five rows', async ({ page, opened }) => {
  await opened('2.incident.l..p.missing-row-7');
  for (const name of ['show-card', 'request_report']) await action(page, name).click();
  await page.locator('[data-open=rows]').click();
  await expect(page.locator('dialog tbody tr').nth(4)).toBeInViewport({ ratio: 0.99 });
});

test('five groups of the final drill fit, with one selected', async ({ page, opened }) => {
  await opened('2.incident.l~f..p.payments-v2-7');
  await page.locator('.lane').nth(1).click();
  for (const name of ['switch-pane', 'look-up']) await action(page, name).click();
  await expect(page.locator('.result')).toBeVisible();
  await expect(page.locator('.group .decisions')).toHaveCount(1);
  for (const index of [0, 4]) await expect(page.locator('.lane').nth(index)).toBeInViewport({ ratio: 0.99 });
});

test('a complaint leads to its group’s card, and is not repeated after a lookup and a clean redrive', async ({ page, opened }) => {
  const lane = (answer: string) => page.locator('.group', { has: page.locator('.known', { hasText: answer }) }).last();
  const redrive = async () => {
    await action(page, 'redrive').click();
    await page.locator('dialog [value=none]').check();
    await action(page, 'confirm').click();
    while (await page.locator('.playback').isVisible()) await action(page, 'next-minute').click();
  };
  const open = async (answer: string) => {
    await lane(answer).locator('.lane').click();
    await action(page, 'switch-pane').click();
  };
  await opened('2.incident.l~p..p.missing-row-7');
  await new Lab(page, 'th').holdTime();
  await open(words.table.noRow);
  await redrive();
  await action(page, 'wait').click();
  await action(page, 'show-evidence').click();
  await expect(page.locator('.open-group')).toContainText(words.table.noRow);
  await expect(page.locator('.time-bar')).toBeInViewport({ ratio: 0.99 });
  await action(page, 'look-up').click();
  await expectStopFits(page);
  await open('ยังไม่ได้');
  await redrive();
  await expect(page.locator('.result')).not.toContainText(words.result.complaint);
});

for (const [name, viewport] of Object.entries({ phone: windows.phone, sideways: windows.sideways })) {
  test(`on a ${name} window, Stop keeps its place through a warning, and a late press sends nothing`, async ({ page, opened }) => {
    await page.setViewportSize(viewport);
    await opened(BEFORE_COMPLAINT.replace('~t4', ''));
    const stop = action(page, 'stop');
    const place = await stop.boundingBox();
    while ((await page.locator('.post.complaint').count()) === 0) {
      await action(page, 'next-minute').click();
      expect(await stop.boundingBox()).toEqual(place);
    }
    await page.locator('.group').last().scrollIntoViewIfNeeded();
    for (const part of [stop, action(page, 'play'), action(page, 'next-minute'), page.locator('.post').first()])
      await expect(part).toBeInViewport({ ratio: 0.95 });
    if (viewport === windows.phone) expect(await panelShare(page)).toBeLessThanOrEqual(1 / 4);
    await stop.press('Enter');
    await expect(action(page, 'switch-pane')).toBeFocused();
    await page.mouse.click((place?.x ?? 0) + 20, (place?.y ?? 0) + 20);
    await expect(page).toHaveURL(/~s\.\.p\./);
    await expect(page.locator('.playback, dialog')).toHaveCount(0);
  });
}

for (const host of hosts) {
  test(`in a host page's ${host}, a warning does not move Stop`, async ({ page }) => {
    const frame = await embed(page, host, { lab: 'incident-v2', start: BEFORE_COMPLAINT.replace('~t4', ''), lang: 'th' });
    const place = await action(frame, 'stop').boundingBox();
    while ((await frame.locator('.post.complaint').count()) === 0) await action(frame, 'next-minute').dispatchEvent('click');
    const top = async (selector: string) => (await frame.locator(selector).boundingBox())?.y ?? Number.NaN;
    await page.evaluate(() => scrollTo(0, 0));
    expect(await action(frame, 'stop').boundingBox()).toEqual(place);
    expect((await top('[data-action=stop]')) + 48 - (await top('.clock'))).toBeLessThanOrEqual(windows.phone.height);
  });
}

test('the lone claim is an unticked checkbox that Redrive requires, and the footer covers no setting', async ({ page, opened }) => {
  for (const link of ['2.incident.l~f..p.payments-v2-7', '2.incident.l~p..p.agent-v2-7', '2.incident.p~l..p.missing-row-7']) {
    await opened(link);
    await action(page, 'redrive').click();
    await page.locator('dialog [value=none]').check();
    const [pace, footer] = await Promise.all(['.pace', '.confirmation'].map((part) => page.locator(part).boundingBox()));
    expect((pace?.y ?? Number.NaN) + (pace?.height ?? 0), link).toBeLessThanOrEqual(footer?.y ?? 0);
  }
  await expect(action(page, 'confirm')).toBeEnabled();
  await page.getByRole('checkbox', { name: words.redrive.noEffect.join(' ') }).uncheck();
  await expect(action(page, 'confirm')).toBeDisabled();
});

test('every repair is in view, as are Wait and Close, and a failed attempt can be skipped', async ({ page }) => {
  await open(page, 'incident.html#2.incident.l..p.first-incident-v2-7');
  await action(page, 'read-deploys').click();
  await expect(action(page, 'deploy_fix')).toBeInViewport({ ratio: 1 });
  expect(await faults(page)).toEqual([]);
  await action(page, 'close-sheet').click();
  await expect(action(page, 'wait')).toBeInViewport({ ratio: 1 });
  expect(await faults(page)).toEqual([]);
  for (const name of ['close-incident', 'confirm']) await action(page, name).click();
  await expect(page.locator('[data-forward]')).toHaveAttribute('data-action', 'replay');
  await action(page, 'skip').click();
  await expect(page).toHaveURL(/course\.html/);
});

test.describe('on a wide touch screen', () => {
  test.use({ viewport: { width: 1280, height: 800 }, hasTouch: true, isMobile: true });

  test('thin lanes keep a finger’s size', async ({ page, opened }) => {
    await opened('2.incident.l~d~b~p..p.payments-v2-7');
    const heights = await page.locator('.wide .thin .lane').evaluateAll((lanes) => lanes.map((lane) => lane.clientHeight));
    expect(heights).not.toEqual([]);
    expect(Math.min(...heights)).toBeGreaterThanOrEqual(44);
  });
});

test('every message type and status has a Thai meaning', async () => {
  const codes = new Set<string>();
  for (const drill of [...drills, ...version1Drills]) {
    for (let seed = 1; seed <= 12; seed++) {
      const run = await openRun(`${drill}-${seed}`);
      for (const type of ['read_database', 'request_report']) run.act({ type }, {});
      const split = { provider: true, database: true, segment: false, repeat: false };
      run.act({ type: 'look_up', groups: run.screen({ split }).screen.groups.map(({ key }) => key) }, {});
      const { types, groups } = run.screen({ split }).screen;
      for (const code of [...types, ...groups.flatMap((group) => [group.provider_text, group.database_text])]) codes.add(code);
    }
  }
  expect(codes.size).toBeGreaterThan(30);
  expect([...codes].filter((code) => code && !words.meanings[code])).toEqual([]);
});
