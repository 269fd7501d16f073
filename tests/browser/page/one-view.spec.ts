// What the main lab keeps in view: everything on a laptop, and on a phone the diagram, the outcome and the gate in question.
import type { Locator } from '@playwright/test';
import { expect, Lab, redriveGates, test, turnTo } from '../lab.ts';
import { expectStopFits, windows } from '../stop-window.ts';

/** Case 1 with its wrong options, and in case 2 the hold and what a redrive would have done. */
const ACTIONS = [
  ...['receive_cycle', 'resend', 'rewrite', 'deploy', 'work', 'redrive', 'consume'],
  ...['next', 'hold', 'show-redrive', 'show-gated'],
];

/** The picture clips what is scrolled out of it, so this also finds a part that the panel hides. */
async function expectInView(...parts: Locator[]): Promise<void> {
  for (const part of parts) await expect(part).toBeInViewport({ ratio: 0.99 });
}

for (const language of ['en', 'th'] as const) {
  test.describe(`on a laptop, in ${language}`, () => {
    test.use({ language, isNew: true, viewport: windows.laptop });

    test('the diagram, the outcome and every gate stay in view', async ({ lab, page }) => {
      await expectInView(page.locator('dlq-panel').getByText(lab.words.title), lab.message);
      await expectInView(page.getByRole('navigation').first(), lab.picture, lab.outcome, ...redriveGates.map((gate) => lab.gate(gate)));
      for (const action of ACTIONS) {
        await page.locator(`[data-action=${action}], [data-option=${action}]`).locator('visible=true').click();
        await expectStopFits(page);
        const side = page.locator(action === 'next' ? '.exhibit' : 'li[data-gate]');
        await expect(side).toHaveCount(action === 'next' ? 1 : 8);
        await expectInView(lab.picture, lab.outcome, lab.message, page.locator('.dock .messages'), ...(await side.all()));
      }
    });
  });

  test.describe(`on a phone, in ${language}`, () => {
    test.use({ language, viewport: windows.phone });

    test('the diagram, the outcome and the gate in question stay in view', async ({ lab, page }) => {
      const shown = page.locator('li[data-gate]:visible');
      const inQuestion = ['', '', '', '2', '', '', '', '', '4', '4', '4'];
      for (const [index, action] of ACTIONS.entries()) {
        await page.locator(`[data-action=${action}], [data-option=${action}]`).locator('visible=true').click();
        await expectStopFits(page);
        await expect(shown).toContainText(inQuestion[index] ? [`${inQuestion[index]}. `] : []);
        await expect(shown).toHaveCount(inQuestion[index] ? 1 : 0);
        if (action === 'next') await expectInView(page.locator('.exhibit'));
        if (action === 'receive_cycle') await expectInView(lab.message);
        await expectInView(lab.picture, lab.outcome, ...(await shown.all()));
      }
    });
  });
}

test.describe('on a phone', () => {
  test.use({ viewport: windows.phone });

  test('Free play lists every gate', async ({ lab, page }) => {
    await turnTo(page, '1.lifecycle.c~s1-2');
    await expect(lab.gate('body')).toBeHidden();
    await lab.freePlay();
    await expect(page.locator('li[data-gate]:visible')).toHaveCount(8);
    await lab.change('body');
    await expectStopFits(page);
    await expectInView(lab.gate('body'), lab.answer);
  });

  test('a gate keeps the focus when it is no longer in question', async ({ lab, page }) => {
    await turnTo(page, '1.lifecycle.c~s1-2');
    const fixed = lab.checkbox(lab.words.inputs.fixed);
    await fixed.press('Space');
    await expect(lab.gate('approval')).toBeVisible();
    await expect(fixed).toBeFocused();
  });

  test('a challenge lists every gate', async ({ lab, page }) => {
    await lab.picker.selectOption('story-refused');
    await expect(page.locator('li[data-gate]:visible')).toHaveCount(8);
  });
});

test('a touch screen is not offered keyboard shortcuts', async ({ browser }) => {
  const page = await browser.newPage({ locale: 'en-US', viewport: { width: 360, height: 740 }, hasTouch: true, isMobile: true });
  const lab = new Lab(page, 'en');
  await lab.open();
  await expect(await lab.panel('about')).toBeVisible();
  await expect(page.getByRole('button', { name: lab.text.lab.keys })).toBeHidden();
  await page.close();
});
