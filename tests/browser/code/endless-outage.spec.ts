// The run whose outage does not end, and a worker's identity, in the page's sandboxes.
import { readFileSync } from 'node:fs';
import { check, open, paste } from '../code-editor.ts';
import { test } from '../elsewhere.ts';
import { expect } from '../lab.ts';

const handler = (name: string): string => readFileSync(new URL(`../../code/handlers/${name}`, import.meta.url), 'utf8');

for (const file of ['ack-order.deadline.js', 'ack-order.deadline.py']) {
  test(`${file} loses the refund in a run whose attempts are folded`, async ({ page }) => {
    test.slow();
    await open(page, 'ack-order');
    await paste(page, handler(file));
    await check(page, 'failed', 'A message is acknowledged but never takes effect.');
    const run = page.locator('.failing-run');
    await expect(run).toContainText('The service does not come back');
    await expect(run.locator('.repeated')).toHaveText('The last 2 steps run 8 times in all');
  });
}

test('a limit of the sandbox ends that run without a finding, and the next check still works', async ({ page }) => {
  test.slow();
  await open(page, 'ack-order');
  for (const [file, loop, spinning] of [
    ['ack-order.deadline.js', '  await api.broker.ack', '  while (Date.now() >= giveUp);\n$&'],
    ['ack-order.deadline.py', '    api.broker.ack', '    while time.time() >= give_up: pass\n$&'],
  ] as const) {
    await paste(page, handler(file).replace(loop, spinning));
    await check(page, 'passed');
    await expect(page.locator('.bounds')).toContainText('the outage does not end, for up to 2,000 calls');
    await expect(page.locator('.bounds')).toContainText('Each worker handles one message at a time');
    await paste(page, handler(file));
    await check(page, 'failed');
  }
});
