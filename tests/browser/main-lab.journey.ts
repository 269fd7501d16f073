// The journey of `cargo xtask test`: the main lab on the development server, from a refused redrive to a successful one.
import { expect, Lab, redriveGates, test } from './lab.ts';

test('a quarantined message is refused without approval, and succeeds after the fix and the approval', async ({ page }) => {
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  const lab = new Lab(page, 'en');
  await lab.open();

  await lab.press('receive_cycle');
  await lab.expectState('QUARANTINED');
  await lab.press('redrive');
  await lab.expectState('HELD:approval_required');

  await lab.restart();
  await lab.press('receive_cycle');
  await page.locator('[data-option=rewrite]').click();
  await expect(page.locator('.state.current .name')).toHaveText('HELD');
  await page.locator('[data-option=deploy]').click();
  await lab.approve();
  await lab.press('redrive');
  await lab.expectVerdicts('redrive', redriveGates, Array(8).fill('passed'));
  await lab.press('consume');
  await lab.expectState('SUCCEEDED');
  await expect(lab.counter('total')).toHaveText('4');
  expect(errors).toEqual([]);
});
