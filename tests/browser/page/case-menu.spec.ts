// The main lab's menu of cases, and Reset in its recap.
import type { Page } from '@playwright/test';
import { words as en } from '../../../web/src/labs/lifecycle/views/cases/words.en.ts';
import { words as th } from '../../../web/src/labs/lifecycle/views/cases/words.th.ts';
import { faults } from '../axe.ts';
import { embed } from '../embedded-view.ts';
import { expect, Lab, test } from '../lab.ts';
import { windows } from '../stop-window.ts';
import { open } from '../stored-links.ts';

const storedAnswers = (page: Page) => page.evaluate(() => localStorage.getItem('dlq-lab-tour'));

for (const [language, words] of [
  ['en', en],
  ['th', th],
] as const) {
  test(`in ${language}, the menu says which gate each extra case is about, and opens gate 8’s`, async ({ page }) => {
    const lab = new Lab(page, language);
    await open(page, `./?lang=${language}`);
    const extras = lab.picker.locator(`optgroup[label="${words.groups.more}"] option`);
    await expect(extras).toContainText([3, 2, 5, 1, 6, 7, 8].map((gate) => `(gate ${gate})`));
    await lab.picker.selectOption({ index: await extras.last().evaluate((it: HTMLOptionElement) => it.index) });
    await expect(page.locator('[data-case]')).toHaveAttribute('data-case', 'redrive_budget');
    await expect(page.locator('.stop-bar h1'), 'a question names no gate').not.toContainText('gate');
  });
}

for (const [place, viewport] of [
  ['the site', windows.phone],
  ['the site', windows.laptop],
  ['a host page', windows.phone],
] as const) {
  test(`in ${place} at ${viewport.width} px, Reset in the recap asks before it clears the answers`, async ({ page }) => {
    const lab = new Lab(page, 'en');
    await page.setViewportSize(viewport);
    if (place === 'the site') await open(page, './#story4');
    else await embed(page, 'element', { start: 'story4' });
    await lab.move('hold').click();
    await lab.picker.selectOption('story-recap');
    const answers = await storedAnswers(page);
    expect(answers).toContain('known_effect=hold');
    const dialog = page.getByRole('dialog', { name: 'Clear your answers?' });
    const opener = viewport === windows.phone ? page.locator('[data-action=more]') : lab.move('reset');
    const reset = async () => {
      if (viewport === windows.phone) await opener.click();
      await lab.move('reset').click();
      await expect(dialog).toBeInViewport({ ratio: 1 });
    };

    for (const key of ['Enter', 'Escape']) {
      await reset();
      await page.keyboard.press(key);
      await expect(dialog).toBeHidden();
      await expect(opener).toBeFocused();
      expect(await storedAnswers(page)).toBe(answers);
    }

    await reset();
    // The bare host page has faults of its own.
    if (place === 'the site') expect(await faults(page)).toEqual([]);
    await dialog.getByRole('button', { name: 'Clear answers' }).click();
    await expect(lab.picker).toHaveValue('story');
    await expect(lab.task).toBeFocused();
    expect(await storedAnswers(page)).not.toContain('known_effect');
  });
}
