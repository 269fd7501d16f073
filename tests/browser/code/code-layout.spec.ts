// The coding stops in a laptop's and a phone's window.
import type { Page } from '@playwright/test';
import { expect, testOf } from '../lab.ts';
import { windows } from '../stop-window.ts';

const test = testOf('code');
const STOPS = ['idempotency-key', 'inbox', 'agent-tool'];
const action = (page: Page, name: string) => page.locator(`[data-action=${name}]`);

for (const language of ['th', 'en'] as const) {
  test.describe(language, () => {
    test.use({ language, viewport: windows.laptop });

    test('a laptop shows the title, the code, the verdict and the failing step together', async ({ page, opened }) => {
      for (const task of STOPS) {
        await opened(task);
        await action(page, 'check').click();
        await expect(page.locator('.verdict')).toHaveAttribute('data-verdict', 'failed');
        for (const part of ['.task-title', '.editor', '.verdict', '.failing-run > .changed', '.seq-actors', '.sequence li >> nth=-1'])
          await expect(page.locator(part), `${part} of ${task}`).toBeInViewport({ ratio: 0.99 });
      }
    });
  });
}

test.describe('on a phone', () => {
  test.use({ viewport: windows.phone });

  test('no line of a starter wraps', async ({ page, opened }) => {
    for (const link of STOPS.flatMap((task) => [task, `2.code.${task}.python`])) {
      await opened(link);
      const heights = await page.locator('.cm-line').evaluateAll((lines) => lines.map((line) => Math.round(line.clientHeight / 4)));
      expect(heights.length, link).toBeGreaterThan(6);
      expect(Math.max(...heights) - Math.min(...heights), link).toBeLessThanOrEqual(1);
    }
  });

  test('a hint opens in view, and there is Skip', async ({ page, opened }) => {
    await opened('idempotency-key');
    for (const name of ['check', 'hint']) await action(page, name).click();
    await expect(page.locator('.hint-panel').locator('li, p').first()).toBeInViewport({ ratio: 0.99 });
    await expect(action(page, 'skip')).toBeInViewport({ ratio: 0.99 });
  });

  test('one press uses the solution, which counts as viewed', async ({ page, opened }) => {
    await opened('inbox');
    for (const name of ['check', 'hint']) await action(page, name).click();
    await page.locator('.hint-panel summary').click();
    await action(page, 'use-solution').click();
    await expect(page.locator('.editor')).toBeInViewport({ ratio: 0.99 });
    await action(page, 'check').click();
    await expect(page.locator('.verdict')).toHaveAttribute('data-verdict', 'passed');
    await expect(page.locator('.bounds'), 'the bounds are folded').toBeHidden();
    await expect(page.locator('.picker option:checked')).toContainText('after viewing the solution');
  });
});
