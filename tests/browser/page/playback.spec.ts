// The envelope's way through the main lab's diagram. The page's clock is paused, so each test decides how far it has come.
import { expect, type Lab, moving, readyLink, test, turnTo } from '../lab.ts';

/** Advances the clock until the envelope rests, and returns each value that `read` had on the way. */
async function watch<Value>(lab: Lab, read: () => Promise<Value>): Promise<Value[]> {
  const seen = new Set([await read()]);
  while ((await lab.page.locator('.dock.pending').count()) > 0) {
    await lab.let(150);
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
    await expect(lab.picture.locator('.state.current .name')).toHaveText('QUARANTINED');
  });

  test('the counters follow the dots', async ({ lab }) => {
    await lab.holdTime();
    await lab.forward.click();
    const read = async () =>
      [
        await lab.picture.locator('.attempt.failed').count(),
        await lab.counter('cycle').innerText(),
        await lab.counter('total').innerText(),
      ].join();
    expect(await watch(lab, read)).toEqual([0, 1, 2, 3].map((count) => `${count},${count} of 3,${count}`));
  });

  test('the forward button ends the motion, and leads on only once the verdict has shown', async ({ lab, page }) => {
    await turnTo(page, 'story-no-effect');
    await lab.holdTime();
    await lab.move('unchecked').click();
    await expect(lab.forward).toHaveText(lab.text.actions.showResult);
    await lab.forward.press('Enter');
    await expect(lab.picker).toHaveValue('story-no-effect');
    await expect(lab.answer).toHaveCSS('opacity', '1');
    await expect(lab.answer).toContainText('Nothing had been charged');
    await expect(lab.forward).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(lab.picker).toHaveValue('story5');
  });

  test('each evaluated gate gives its verdict in turn, up to the one that refuses', async ({ lab, page }) => {
    await turnTo(page, `${readyLink}~u`);
    await lab.holdTime();
    await lab.press('redrive');
    expect(await watch(lab, () => lab.picture.locator('.checkpoint > :is(.passed, .stopped)').count())).toEqual([0, 1, 2, 3, 4]);
    await expect(lab.picture.locator('.state.current .name')).toHaveText('HELD');
  });

  test('the result waits for the envelope, unless the picture is tapped', async ({ lab, page }) => {
    await turnTo(page, `${readyLink}~d`);
    await lab.holdTime();
    await lab.forward.click();
    await expect(lab.answer).toHaveCSS('opacity', '0');
    await expect(lab.outcome).toHaveText('฿0');
    await lab.picture.click();
    await expect(lab.answer).toHaveCSS('opacity', '1');
    await expect(lab.outcome).toHaveText('฿100');
  });

  test('the coin appears only once the bank has been called', async ({ lab, page }) => {
    await turnTo(page, `${readyLink}~d`);
    await lab.holdTime();
    await lab.forward.click();
    const read = async () => `${await page.locator('.downstream').getAttribute('data-exchange')} ${await lab.coins.count()}`;
    expect(await watch(lab, read)).toEqual(['readable 0', 'calling 0', 'accepted 1']);
  });

  test('the next action does not wait for the envelope', async ({ lab }) => {
    await lab.holdTime();
    await lab.forward.click();
    await lab.restart();
    await expect(lab.picture.locator('.state.current .name')).toHaveText('READY');
    await expect(lab.task).toContainText(lab.words.opening[0] ?? '?');
  });
});

test('with reduced motion the message is at its new state at once', async ({ lab }) => {
  await lab.holdTime();
  await lab.forward.click();
  await expect(lab.picture.locator('.state.current .name')).toHaveText('QUARANTINED');
  expect(await lab.picture.locator('.message').evaluate((message) => message.getAnimations().length)).toBe(0);
});
