// The envelope's way through the main lab's diagram. The page's clock is paused, so each test decides how far it has come.
import { expect, type Lab, moving, readyLink, test, turnTo } from '../lab.ts';

/** Advances the clock until the envelope rests, and returns each value that `read` had on the way. */
async function watch<Value>(lab: Lab, read: () => Promise<Value>): Promise<Value[]> {
  const seen = new Set([await read()]);
  while ((await lab.page.locator('.dock.pending').count()) > 0) {
    await lab.let(200);
    seen.add(await read());
  }
  return [...seen];
}

test.describe('with motion', () => {
  test.use(moving);

  test('one press shows three failed attempts', async ({ lab }) => {
    await lab.holdTime();
    await lab.forward.click();
    await expect(lab.counter('total')).toHaveText('0');
    expect(await watch(lab, () => lab.picture.locator('.attempt.failed').count())).toEqual([0, 1, 2, 3]);
    await expect(lab.picture.locator('.state.current')).toHaveText('QUARANTINED');
  });

  test('the envelope names each evaluated gate, up to the one that refuses', async ({ lab, page }) => {
    await turnTo(page, `${readyLink}~u`);
    await lab.holdTime();
    await lab.press('redrive');
    const names = await watch(lab, () => lab.picture.locator('text:is(.reached, .refused)').textContent());
    expect(names).toEqual(['1. Quarantined', '2. Approval', '3. Remediation', '4. Known effect']);
    await expect(lab.picture.locator('.state.current')).toHaveText('HELD');
  });

  test('the result waits for the envelope, unless the picture is tapped', async ({ lab, page }) => {
    await turnTo(page, `${readyLink}~d`);
    await lab.holdTime();
    await lab.forward.click();
    await expect(lab.answer).toHaveCSS('opacity', '0');
    await expect(lab.customer).toContainText('฿0');
    await lab.picture.click();
    await expect(lab.answer).toHaveCSS('opacity', '1');
    await expect(lab.customer).toContainText('฿100');
  });

  test('the next action does not wait for the envelope', async ({ lab }) => {
    await lab.holdTime();
    await lab.forward.click();
    await lab.restart();
    await expect(lab.picture.locator('.state.current')).toHaveText('READY');
    await expect(lab.task).toHaveText(lab.words.opening);
  });
});

test('with reduced motion the message is at its new state at once', async ({ lab }) => {
  await lab.holdTime();
  await lab.forward.click();
  await expect(lab.picture.locator('.state.current')).toHaveText('QUARANTINED');
  expect(await lab.picture.locator('.message').evaluate((message) => message.getAnimations().length)).toBe(0);
});
