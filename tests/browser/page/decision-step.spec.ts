// What every stop has in common whose failure the learner causes.
import type { Page } from '@playwright/test';
import { pageFile } from '../../../web/src/core/manifest.ts';
import { causeFailure, decisionStops } from '../decision.ts';
import { expect, Lab, speak, test, whole } from '../lab.ts';

const DECISION_MILLISECONDS = 5000;

async function press(page: Page, selector: string): Promise<void> {
  await page.locator(selector).press('Enter');
  await whole(page);
}

for (const stop of decisionStops) {
  const { decisions } = stop;
  const [first] = decisions;
  if (first?.start === undefined) continue;
  const name = stop.entries ? `#${stop.entries[0]}` : '';
  const address = `./${pageFile(stop.page)}${name}`;

  test(`${stop.id} can be finished by keyboard from its name`, async ({ page }) => {
    await page.goto(address);
    await whole(page);
    await expect(page.locator('[data-cause]').first()).toBeVisible();
    await expect(page.locator('[data-option], .takeaway')).toHaveCount(0);
    expect(new URL(page.url()).hash).toBe(name);
    for (const decision of decisions) {
      if (decision !== first) await press(page, '[data-forward]');
      await causeFailure(page);
      await expect(page.locator('dlq-panel')).toBeFocused();
      await press(page, `[data-option="${decision.right}"]`);
      await expect(page.locator('[data-forward]')).toBeFocused();
      for (const _ of decision.replays ?? []) await press(page, '[data-action=next-replay]');
    }
    // Off the path, a stop leads to the next entry of its lab's menu, if there is one.
    await expect(page.locator('[data-forward]')).toHaveAttribute('data-action', 'minutes' in stop ? 'next-page' : /^next-(entry|page)$/);
  });

  test(`an interrupted run of ${stop.id} shows no stale verdict`, async ({ page }) => {
    const lab = new Lab(page, 'en');
    const verdict = page.locator('.dock .banner b, [data-forward]');
    const right = `[data-option="${first.right}"]`;
    const wrong = `[data-option="${Object.keys(first.options).find((it) => it !== first.right)}"]`;
    const finish = () => page.clock.fastForward(DECISION_MILLISECONDS);
    await page.goto(address);
    await causeFailure(page);
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await lab.holdTime();

    await press(page, right);
    await expect(verdict).toHaveCount(0);
    await press(page, '[data-action=undo]');
    await finish();
    await expect(verdict).toHaveCount(0);

    await press(page, right);
    await press(page, wrong);
    await speak(page, 'th');
    await expect(verdict).toHaveCount(0);
    await finish();
    await expect(page.locator('.dock .banner.held')).toContainText(/[ก-ฮ]/);
    await expect(lab.forward).toHaveCount(0);

    await press(page, right);
    await expect(verdict).toHaveCount(0);
    await press(page, '[data-action=reset]');
    await finish();
    await expect(page.locator('[data-cause]').first()).toBeVisible();
    await expect(verdict).toHaveCount(0);
  });
}
