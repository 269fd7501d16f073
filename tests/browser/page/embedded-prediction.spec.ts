// A prediction in a compact exercise leaves the gates' labels, their order and the lab's height as they were.
import type { Page } from '@playwright/test';
import { embed } from '../embedded-view.ts';
import { expect, Lab, test } from '../lab.ts';

const NUMBERS = ['1', '2', '3', '4', '5', '6', '7', '8'];

/** The gates' numbers that can be seen beside their inputs, in the order in which they are drawn. */
const gateNumbers = (page: Page): Promise<string[]> =>
  page
    .locator('.wide-stage .checkpoint.redrive .number, .run:not(:has(.wide-stage)) .gate > b')
    .filter({ visible: true })
    .evaluateAll((all) =>
      all
        .map((label) => ({ label, box: label.getBoundingClientRect() }))
        .sort((a, b) => a.box.y - b.box.y || a.box.x - b.box.x)
        .map(({ label }) => label.textContent.charAt(0)),
    );

for (const [width, hasTouch] of [
  [732, false],
  [632, false],
  [732, true],
  [390, true],
] as const) {
  test.describe(`at ${width} px, with a ${hasTouch ? 'finger' : 'mouse'}`, () => {
    test.use({ viewport: { width, height: 657 }, hasTouch, isMobile: hasTouch });

    for (const lang of ['th', 'en'] as const) {
      test(`the wrong fix keeps its labels, their order and its height, in ${lang}`, async ({ page }) => {
        const lab = new Lab(page, lang);
        const height = async () => (await page.locator('dlq-lab').boundingBox())?.height ?? Number.NaN;
        await embed(page, 'element', { lab: 'levels', level: 'schema-three', compact: '', lang });
        await lab.approve();
        expect(await gateNumbers(page)).toEqual(NUMBERS);
        // The history is drawn a frame later.
        await expect(page.locator('.moment.here')).toContainText(lab.text.timeline.done({ approved: true }));
        const before = await height();
        await lab.move('redrive').click();
        await expect(page.locator('.question')).toBeVisible();
        expect(await gateNumbers(page)).toEqual(NUMBERS);
        expect(await height()).toBeCloseTo(before, 0);
        if (!hasTouch) {
          await expect(page.locator('.checkpoint.redrive .actor').filter({ visible: true })).toHaveCount(8);
          const [question, gates] = await Promise.all(['.question', '.redrive .tile'].map((it) => page.locator(it).first().boundingBox()));
          expect(question && question.y + question.height).toBeLessThan(gates?.y ?? 0);
        }
        await page.getByRole('button', { name: 'HELD:unfixed' }).click();
        await expect(lab.state).toBeVisible();
        await expect(lab.state).toHaveText('HELD');
      });
    }
  });
}
