// Every exercise set says so when it is asked for an exercise that it does not have.
import { exerciseSets } from '../../../web/src/site/registry.ts';
import { embed, hosts } from '../embedded-view.ts';
import { expect, Lab, test, turnTo } from '../lab.ts';
import { step } from '../solvers/dlq.ts';
import { open } from '../stored-links.ts';

const MESSAGE = 'This set has no exercise named "nope", so another one is shown. Check the name, or tell the author of the link or page.';

for (const lab of [...exerciseSets, 'code']) {
  test(`${lab} names the unknown exercise, in the element and in the frame`, async ({ page }) => {
    for (const host of hosts) {
      const frame = await embed(page, host, { lab, level: 'nope', compact: '' });
      await expect(frame.getByRole('alert'), host).toHaveText(MESSAGE);
    }
  });
}

test('an unknown name keeps the attempt, and a known one removes the error', async ({ page }) => {
  const lab = new Lab(page, 'th');
  await open(page, './levels.html?lang=th#passing-fault');
  await step(lab, 'o');
  await turnTo(page, 'nope');
  await expect(page.getByRole('alert')).toContainText('"nope"');
  await expect(page.getByRole('alert')).toBeInViewport();
  await expect(lab.counter('total')).toHaveText('1 ครั้ง');
  await turnTo(page, 'passing-fault');
  await expect(page.getByRole('alert')).toHaveCount(0);
  await expect(lab.counter('total')).toHaveText('1 ครั้ง');
});
