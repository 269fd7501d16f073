// A browser's translator replaces text nodes, which a lab would then update in vain.
import type { Page } from '@playwright/test';
import { expect, test } from '../elsewhere.ts';
import { whole } from '../lab.ts';
import { chapterPage, labFiles, section } from '../long-chapter.ts';
import { labWords } from '../words.ts';

/** Replaces every text node outside `translate="no"`, in shadow trees too, as Chrome does. */
const translate = (page: Page): Promise<void> =>
  page.evaluate(() => {
    const visit = (node: Node): void => {
      if (node instanceof Element && node.matches('[translate=no], script, style')) return;
      if (node instanceof Element && node.shadowRoot) visit(node.shadowRoot);
      for (const child of [...node.childNodes]) visit(child);
      if (!(node instanceof Text) || !node.data.trim()) return;
      node.replaceWith(Object.assign(document.createElement('font'), { textContent: node.data }));
    };
    visit(document.body);
  });

async function textAfterTwoSteps(page: Page): Promise<string> {
  await page.getByRole('button', { name: labWords.en.deliver, exact: true }).click();
  await page.locator('[data-option]').first().click();
  await whole(page);
  return page.locator('body').ariaSnapshot();
}

test('a translated host page shows the same run, and its own text is translated', async ({ page, elsewhere }) => {
  const chapter = chapterPage(section({ lab: 'lifecycle', start: 'story' }, 0));
  await page.goto(await elsewhere.serve({ ...labFiles(), '/': chapter }));
  await whole(page);
  const untranslated = await textAfterTwoSteps(page);
  await page.evaluate(() => localStorage.clear());
  await page.reload();
  await whole(page);
  await translate(page);
  await expect(page.locator('dlq-lab font')).toHaveCount(0);
  await expect(page.locator('#after-0 font')).toHaveCount(1);
  expect(await textAfterTwoSteps(page)).toBe(untranslated);
});

test('on the site, a translator leaves the bar, the lab and the panel, and gets the prose', async ({ page }) => {
  for (const address of ['index.html', 'course.html']) {
    await page.goto(address);
    await whole(page);
    await expect(page.locator('dlq-panel')).toHaveCount(1);
    await translate(page);
    await expect(page.locator(':is(.site-header, dlq-lab, dlq-panel) font:visible'), address).toHaveCount(0);
    if (address !== 'index.html') expect(await page.locator('main font').count(), address).toBeGreaterThan(0);
  }
});
