// Which of a state machine's failing runs the page shows first.
import { readFileSync } from 'node:fs';
import { words } from '../../../web/src/labs/code/words.en.ts';
import { check, open, paste } from '../code-editor.ts';
import { test } from '../elsewhere.ts';
import { expect } from '../lab.ts';

const solution = readFileSync(new URL('../../code/lifecycle.js', import.meta.url), 'utf8');

test('of two invariants with equally short runs, the one whose run lets a message through comes first', async ({ page }) => {
  const withoutBudget = solution.replace('  record.redrives += 1;\n', '');
  const consumesUnsafely = withoutBudget.replace(/(function consume[\s\S]*?) {2}if \(reason\).*\n/, '$1');
  await open(page, 'state-machine');
  await paste(page, consumesUnsafely);
  await check(page, 'failed');
  await expect(page.locator('li[data-status=broken] #redrive_budget')).toBeVisible();
  await expect(page.locator('.finding')).toContainText(words.messages.invariants.success_is_intact);
});
