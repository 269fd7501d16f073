// Every crash story, with each crash that a learner can cause and each option. The judge reads only the picture and the panel.
import type { Page } from '@playwright/test';
import { texts } from '../../../web/src/ui/text/language.ts';
import { allDecisions } from '../decision.ts';
import { expect, test, whole } from '../lab.ts';
import { open } from '../stored-links.ts';

/** For each story, the options whose run has another crash, by the step after which the learner crashed it. */
const STORIES: Record<string, Record<string, string[]>> = {
  'refund.html': { Pay: ['marked'] },
  'delivery.html#crash': { Pay: ['ackFirst'] },
  'delivery.html#outbox': { Save: ['publishFirst'] },
  'delivery.html#exactly-once': { Receipt: [] },
  'timers.html#lease': { Claim: ['done'], Reminder: ['done'] },
};

/** The first word of the last step before the crash. */
const crashedAfter = (page: Page): Promise<string | undefined> =>
  page.locator('.seq-step:not(.seq-control)').evaluateAll((rows) => {
    const before = rows[rows.findIndex((row) => row.dataset['fault'] === 'crash') - 1];
    return before?.querySelector('.seq-label')?.textContent?.trim().split(/\s/)[0];
  });

/** A run in which the picture shows a harm has a red or amber verdict, and no green number. */
async function expectHarmShown(page: Page): Promise<void> {
  const harms = '.seq-thing:is([data-tone=bad], [data-tone=partial], [data-state=missing])';
  if ((await page.locator(harms).count()) === 0) return;
  await expect(page.locator('.dock .banner.good, .headline [data-tone=good]')).toHaveCount(0);
}

async function playOptions(page: Page, crash: string | undefined): Promise<string[]> {
  const id = await page.locator('[data-decision]').getAttribute('data-decision');
  const { options = {}, right = '', followUp } = allDecisions.find((it) => it.id === id) ?? {};
  const moved: string[] = [];
  expect(await crashedAfter(page), `the failure of ${id}`).toBe(crash);
  for (const option of [...Object.keys(options).filter((it) => it !== right), right]) {
    await page.locator(`[data-option="${option}"]`).click();
    await whole(page);
    const banner = page.locator('.dock .banner');
    await expect(banner.locator('b'), `${option} has a verdict`).toBeVisible();
    if ((await banner.innerText()).includes(texts.en.decision.otherCrash)) moved.push(option);
    else expect(await crashedAfter(page), option).toBe(crash);
    await expectHarmShown(page);
    if (option !== right) await expect(page.locator(`[data-option="${option}"] .result`)).toBeVisible();
  }
  for (const point of await page.locator('button[data-point]').all()) {
    await point.click();
    await whole(page);
    await expectHarmShown(page);
  }
  if (!followUp) return moved;
  await page.locator('[data-forward]').click();
  return [...moved, ...(await playOptions(page, crash))];
}

for (const [address, expected] of Object.entries(STORIES)) {
  test(`in ${address}, each option plays the learner’s crash, or says that it does not`, async ({ page }) => {
    await open(page, address);
    const causes = await page.locator('[data-cause]').evaluateAll((all) => all.map((it) => it.dataset['cause']));
    const moved: Record<string, string[]> = {};
    for (const cause of causes) {
      await page.goto('about:blank');
      await open(page, address);
      await page.locator(`[data-cause="${cause}"]`).click();
      await whole(page);
      await expectHarmShown(page);
      const crash = await crashedAfter(page);
      if ((await page.locator('[data-decision]').count()) > 0) moved[crash ?? ''] = await playOptions(page, crash);
    }
    expect(moved).toEqual(expected);
  });
}
