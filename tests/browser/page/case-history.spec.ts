// The browser's Back and Forward in the main lab's cases.
import type { Page } from '@playwright/test';
import { mainCases } from '../../../web/src/labs/lifecycle/views/cases/cases.ts';
import { words } from '../../../web/src/labs/lifecycle/views/cases/words.en.ts';
import { choose } from '../decision.ts';
import { embed, hosts } from '../embedded-view.ts';
import { expect, test } from '../lab.ts';

test.use({ isNew: true });

const expectCase = (page: Page, name: string): Promise<void> => expect(page.locator('[data-case]')).toHaveAttribute('data-case', name);

const storedAnswers = (page: Page) => page.evaluate(() => localStorage.getItem('dlq-lab-tour'));

test('Back and Forward step through the six cases, and keep the answers', async ({ lab, page }) => {
  await lab.forward.click();
  await choose(page, 'deploy');
  for (const action of ['work', 'redrive', 'consume', 'next']) await page.locator(`[data-forward][data-action=${action}]`).press('Enter');
  for (const { correct, afterHold } of mainCases) {
    await page.locator(`[data-action=${correct === 'hold' ? 'hold' : 'unchecked'}]`).press('Enter');
    if (afterHold) for (const action of ['show-redrive', 'show-gated']) await page.locator(`[data-action=${action}]`).press('Enter');
    await page.locator('[data-action=next]').press('Enter');
  }
  await expect(lab.answer).toHaveText(words.score(6, 6, 0, 0));
  const answers = await storedAnswers(page);
  expect(answers).toContain('final=hold');

  for (const { name } of mainCases.toReversed()) {
    await page.goBack();
    await expectCase(page, name);
  }
  await page.goBack();
  await expectCase(page, 'dead_letter');
  await expect(lab.state).toHaveText('SUCCEEDED');
  for (const { name } of mainCases) {
    await page.goForward();
    await expectCase(page, name);
  }
  // Only the first choice is scored.
  await page.locator('[data-action=unchecked]').press('Enter');
  await page.goForward();
  await expect(lab.answer).toHaveText(words.score(6, 6, 0, 0));
  expect(await storedAnswers(page)).toBe(answers);
});

test('Back returns from the picker’s case, from Free play and from the agent', async ({ lab, page }) => {
  for (const entry of ['story5', 'story-free', '1.lifecycle...a']) {
    await lab.picker.selectOption(entry);
    await expect(lab.picker).toHaveValue(entry);
    await page.goBack();
    await expect(lab.picker).toHaveValue('story');
    await expect(page.locator('.dock')).toContainText(lab.words.opening[0] ?? '?');
    await page.goForward();
    await expect(lab.picker).toHaveValue(entry);
    await page.goBack();
    await expect(lab.picker).toHaveValue('story');
  }
});

for (const host of hosts)
  test(`a case in an embedded ${host} adds no history entry`, async ({ page }) => {
    const frame = await embed(page, host, { start: 'story5' });
    const before = await page.evaluate(() => history.length);
    for (const action of ['hold', 'next']) await frame.locator(`[data-action=${action}]`).press('Enter');
    await expect(frame.locator('[data-case]')).toHaveAttribute('data-case', 'body');
    expect(await page.evaluate(() => history.length)).toBe(before);
  });
