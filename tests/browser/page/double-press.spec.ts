// The second half of a double press does not act on a control that has replaced the first.
import type { Locator } from '@playwright/test';
import { expect, test, turnTo } from '../lab.ts';
import { windows } from '../stop-window.ts';

test.use({ viewport: windows.phone, hasTouch: true });

/** The clock is not consulted: both halves carry their own times. */
async function pressTwice(control: Locator, pointer: 'mouse' | 'touch'): Promise<void> {
  const { x, y, width, height } = await control.evaluate((it) => it.getBoundingClientRect());
  const session = await control.page().context().newCDPSession(control.page());
  const [at, now] = [{ x: x + width / 2, y: y + height - 8 }, Date.now() / 1000];
  for (const clickCount of [1, 2]) {
    const timestamp = now + clickCount * 0.15;
    if (pointer === 'mouse') {
      for (const type of ['mousePressed', 'mouseReleased'] as const)
        await session.send('Input.dispatchMouseEvent', { ...at, type, button: 'left', clickCount, timestamp });
    } else {
      await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [at], timestamp });
      await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [], timestamp: timestamp + 0.03 });
    }
    await control.page().evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
  }
}

for (const pointer of ['mouse', 'touch'] as const) {
  test(`a double press by ${pointer} neither redrives after Approve nor answers the next case, and +1 repeats`, async ({ lab, page }) => {
    await turnTo(page, '1.lifecycle.c~s1-2~f');
    await pressTwice(lab.forward, pointer);
    await expect(lab.forward).toHaveAttribute('data-action', 'redrive');
    await lab.expectState('QUARANTINED');

    await turnTo(page, '1.lifecycle.c~s1-2~f~a~d~k');
    await pressTwice(lab.forward, pointer);
    await expect(lab.due).toBeVisible();
    expect(await page.evaluate(() => localStorage.getItem('dlq-lab-tour'))).not.toContain('known_effect');

    await turnTo(page, '1.lifecycle.c~n2..f');
    const tick = lab.button(lab.text.actions.tick);
    await tick.click();
    await pressTwice(tick, pointer);
    await expect(lab.gate('age').getByRole('slider')).toHaveValue('5');
  });
}
