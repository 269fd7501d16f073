// The main lab's narrow diagram and rows: the first screen, the final gates, the count of attempts, and a large font.
import type { Locator } from '@playwright/test';
import { embed } from '../embedded-view.ts';
import { expect, Lab, moving, test, turnTo } from '../lab.ts';
import { windows } from '../stop-window.ts';
import { open } from '../stored-links.ts';

test.use({ viewport: windows.phone });

const boxOf = async (part: Locator) => (await part.boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };

for (const language of ['th', 'en'] as const)
  for (const link of ['', '1.lifecycle...a'])
    test(`the first screen fills its card, which the first press leaves in place: ${language} #${link}`, async ({ page }) => {
      await open(page, `./?lang=${language}#${link}`);
      const lab = new Lab(page, language);
      const [card, worker, order] = [page.locator('.stage'), page.locator('.consumer .cast'), page.locator('.order')];
      const [before, large, figure, slip] = await Promise.all([card, worker, page.locator('.figure'), order].map(boxOf));
      if (!before || !large || !figure || !slip) throw new Error('a part has no box');
      await expect(order).toContainText('schema_version');
      expect(await order.evaluate((it) => it.scrollHeight - it.clientHeight), 'the order’s text must fit its card').toBe(0);
      expect(slip.y - large.y - large.height, 'the gap between the figures and the order').toBeLessThan(figure.height / 6);
      expect(slip.y + slip.height).toBeCloseTo(figure.y + figure.height, 0);
      await lab.forward.click();
      await expect(order).toHaveCount(0);
      // The agent's question has a taller panel, for which the picture scrolls by its margin.
      expect(await boxOf(card)).toEqual({ ...before, y: link ? expect.closeTo(before.y, -1.3) : before.y });
      expect((await boxOf(worker)).width).toBeLessThan(large.width / 1.5);
    });

test.describe('with motion', () => {
  test.use(moving);

  for (const host of ['site', 'element'] as const)
    test(`the three figures move, while the order’s card and the button stay until the question: ${host}`, async ({ page }) => {
      const lab = new Lab(page, 'en');
      await (host === 'site' ? open(page, './') : embed(page, host, {}));
      const still = () => Promise.all([page.locator('.order'), lab.forward].map(boxOf));
      const before = await still();
      await lab.holdTime();
      await lab.picture.evaluate((diagram) =>
        diagram.addEventListener('transitionrun', ({ target }) => (target as Element).setAttribute('data-moved', '')),
      );
      await lab.forward.press('Enter');
      for (const part of ['[data-state=READY]', '.consumer > g', '.downstream > g'])
        await expect(page.locator(part)).toHaveAttribute('data-moved');
      await lab.let(1000);
      expect(await still()).toEqual(before);
      await expect(lab.forward).toBeDisabled();
      await lab.let(5000);
      await expect(page.locator('.order')).toHaveCount(0);
      await expect(page.locator('[data-option]')).toHaveCount(3);
      await expect(lab.task).toBeFocused();
    });
});

test('one tile stands for the final gates, and names the gate that refuses', async ({ lab, page }) => {
  const tile = lab.picture.locator('.checkpoint.consume > g');
  for (const [steps, label, verdict] of [
    ['', 'Recheck', 'not_reached'],
    ['~k', 'Recheck', 'passed'],
    ['~s1~k', 'Gate 3', 'stopped'],
    ['~u~k', 'Gate 4', 'stopped'],
    ['~n12~k', 'Gate 5', 'stopped'],
    ['~x~k', 'Gate 7', 'stopped'],
    // A gate that is off has not passed.
    ['~n12~k...p3-1-12~f2', 'Recheck', 'off'],
  ] as const) {
    await turnTo(page, `1.lifecycle.c~s1-2~f~a~d${steps}`);
    await expect(tile, steps).toHaveText([label]);
    await expect(tile, steps).toHaveClass(verdict);
  }
});

test('RETRY counts the attempts of a budget that has no dots', async ({ lab, page }) => {
  for (const viewport of [windows.phone, windows.laptop]) {
    await page.setViewportSize(viewport);
    for (const [steps, budget, count] of [
      ['', 5, '0/5'],
      ['o~o', 5, '2/5'],
      ['c', 99, '99/99'],
      ['c', 255, '255×'],
    ] as const) {
      await turnTo(page, `1.lifecycle.${steps}...p${budget}-1-12`);
      await expect(lab.picture.locator('.attempts')).toHaveText(count);
      const name = await boxOf(lab.picture.locator('[data-state=RETRY] .name'));
      expect((await boxOf(lab.picture.locator('.attempts'))).x).toBeGreaterThan(name.x + name.width);
    }
  }
});

test('with a default font of 32 px, no control of Thai Free play is clipped', async ({ page, context }) => {
  await page.setViewportSize({ width: 360, height: 560 });
  await (await context.newCDPSession(page)).send('Page.setFontSizes', { fontSizes: { standard: 32 } });
  for (const show of [() => open(page, './?lang=th#story-free'), () => embed(page, 'element', { lang: 'th', start: 'story-free' })]) {
    await show();
    const list = await boxOf(page.locator('.gates'));
    const ends = await page
      .locator('.gate :is(label, button, input, .reading)')
      .evaluateAll((all) => all.map((it) => it.getBoundingClientRect().right));
    expect(ends.length).toBeGreaterThan(20);
    expect(Math.max(...ends)).toBeLessThanOrEqual(list.x + list.width);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  }
});
