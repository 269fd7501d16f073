// Where the drills put their task, groups, diagram and controls in each window.
import type { Page } from '@playwright/test';
import { words as debriefWords } from '../../../web/src/labs/incident/debrief/words.en.ts';
import { words as en } from '../../../web/src/labs/incident/words.en.ts';
import { words as thSource } from '../../../web/src/labs/incident/words.th.ts';
import { referenceLink } from '../drill-reference.ts';
import { expect, testOf } from '../lab.ts';
import { expectStopFits, windows } from '../stop-window.ts';
import { displayed } from '../words.ts';

const th = displayed(thSource);

const test = testOf('incident', (page) => expect(page.locator('.drill')).toBeVisible());

const NARROWEST_COLUMN = { width: 1200, height: 657 };

async function expectAllGroups(page: Page): Promise<void> {
  await expect(page.locator('.group').nth(2)).toBeVisible();
  await expect(page.locator('.groups table')).toBeInViewport({ ratio: 1 });
  await expectStopFits(page);
}

test.use({ viewport: windows.laptop });

for (const language of ['en', 'th'] as const) {
  const words = { en, th }[language];

  test.describe(language, () => {
    test.use({ language });

    test('a laptop shows all groups of the full drill, before and after the evidence splits them', async ({ page, opened }) => {
      await opened('payments-v2-2');
      await expectAllGroups(page);
      for (const tab of ['database', 'provider']) await page.locator(`#tab-${tab}`).click();
      await expect(page.locator('.group')).toHaveCount(7);
      await expectAllGroups(page);
    });

    test('Wait, Close, the headings and the latest post stay in view beside a long table', async ({ page, opened }) => {
      await opened('2.incident.b~p..p.payments-v2-70');
      await page.locator('.table-options input').first().check();
      for (const row of [page.locator('.group').first(), page.locator('.group').last()]) {
        await row.getByRole('button').click();
        for (const part of ['[data-action=wait]', '[data-action=close-incident]', '.groups thead', '.post >> nth=0'])
          await expect(page.locator(part), part).toBeInViewport({ ratio: 0.95 });
      }
    });

    test('the task is printed once in every window', async ({ page, opened }) => {
      await opened('payments-v2-7');
      for (const viewport of Object.values(windows)) {
        await page.setViewportSize(viewport);
        const task = viewport === windows.laptop ? words.goal : words.brief.time;
        await expect(page.locator(viewport === windows.laptop ? 'dlq-panel' : '.drill').getByText(task)).toBeInViewport();
        await expect(page.getByText(task)).toHaveCount(1);
      }
    });

    test('the table with every column fits beside the evidence and the story column', async ({ page, opened }) => {
      await page.setViewportSize(NARROWEST_COLUMN);
      await opened('2.incident.b~p..p.payments-v2-70');
      for (const option of await page.locator('.table-options input').all()) await option.check();
      await expect(page.getByRole('columnheader')).toHaveCount(9);
      await expect(page.getByRole('tablist')).toBeInViewport();
      expect(await page.locator('.groups').evaluate((card) => card.scrollWidth - card.clientWidth)).toBe(0);
    });
  });
}

test('a phone starts on the groups', async ({ page, opened }) => {
  await page.setViewportSize(windows.phone);
  await opened('payments-v2-7');
  await page.locator('[data-action=start]').click();
  await expect(page.locator('.group').nth(2)).toBeInViewport({ ratio: 1 });
});

test('in the column, the place of Stop goes to a button that only opens a dialog', async ({ page, opened }) => {
  await opened('2.incident.l~f~a0~m0-1~e0-0~r0-60-20-0..p.first-incident-v2-1');
  const stop = page.locator('[data-action=stop]');
  const place = await stop.boundingBox();
  await stop.click();
  expect(await page.locator('[data-action=archive]').boundingBox()).toEqual(place);
  await expect(page.locator('[data-action=redrive]')).toBeFocused();
});

test('the takeaway is in view with Next in the column', async ({ page, opened }) => {
  await opened(await referenceLink('expired-keys-1'));
  await expect(page.locator('.drill-takeaway')).toHaveCount(1);
  await expect(page.locator('dlq-panel')).toContainText(debriefWords.takeaways['expired-keys'].reason);
  await expectStopFits(page);
});
