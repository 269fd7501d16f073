// The Teach page: what it opens with, who is offered the earlier drills, and what it says about each SCORM package.
import type { Page } from '@playwright/test';
import { scormWords } from '../../../web/src/site/scorm/texts.ts';
import { words as en } from '../../../web/src/site/teach/words.en.ts';
import { words as th } from '../../../web/src/site/teach/words.th.ts';
import { words as overview } from '../../../web/src/site/text/overview.en.ts';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import { referenceCode } from '../drill-reference.ts';
import { expect, test } from '../lab.ts';
import { open } from '../stored-links.ts';

const EARLIER = overview.drills.earlier.name;

/** The cards whose menus have the earlier drills, and `embed` if the gallery lists them. */
async function offering(page: Page): Promise<string[]> {
  const cards = await page
    .locator(`optgroup[label="${EARLIER}"], option:text-is("${EARLIER}"), option:text-is("Incident drill"), option[value=incident]`)
    .evaluateAll((all) => all.map((it) => it.closest('section')?.id ?? ''));
  await page.getByRole('link', { name: 'Open the gallery' }).click();
  await expect(page.getByRole('searchbox')).toBeVisible();
  const entries = await page.locator('[data-entry^="incident:"]').count();
  await page.goBack();
  return entries > 0 ? [...cards, 'embed'] : cards;
}

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 664 }, permissions: ['clipboard-read', 'clipboard-write'] });

  test('Teach opens with the link to send and the gradebook', async ({ page, baseURL }) => {
    for (const [language, words] of Object.entries({ en, th })) {
      await open(page, `teach.html?lang=${language}&theme=dark`);
      expect((await page.locator('section.site-card').evaluateAll((all) => all.map(({ id }) => id))).slice(0, 2)).toEqual([
        'send',
        'codes',
      ]);
      await expect(page.locator('#codes h2')).toBeInViewport();
      await expect(page.locator('#send')).toContainText(words.send.local);
      await page.locator('#send').getByRole('button', { name: words.link.copy }).press('Enter');
      await expect(page.locator('#send').getByRole('status')).toHaveText(words.link.copied);
      expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(baseURL);
    }
  });

  test('each address of Teach shows its card', async ({ page }) => {
    for (const card of ['material', 'exercise', 'scorm', 'offline', 'poll', 'drill', 'codes', 'code']) {
      await open(page, `teach.html#${card}`);
      await expect(page.locator(`#${card} h2`).first(), card).toBeInViewport();
    }
    await open(page, 'teach.html#embed');
    await expect(page.locator('dlq-embed-gallery').getByRole('searchbox')).toBeInViewport();
  });
});

test('the earlier drills are offered only after one was opened, handed in or assigned', async ({ page }) => {
  const everywhere = ['codes', 'drill', 'embed'];
  await open(page, 'incident.html#payments-v2-7');
  await open(page, 'teach.html');
  expect(await offering(page)).toEqual([]);

  await page.getByRole('textbox', { name: gradebook.field }).fill(`Malee: ${await referenceCode('agent-3')}`);
  await page.getByRole('button', { name: gradebook.grade, exact: true }).click();
  await page.getByRole('combobox', { name: gradebook.assign.label }).selectOption(EARLIER);
  await expect(page.getByRole('row', { name: 'Malee' }).getByRole('cell').first()).toHaveText('1?');
  await open(page, 'teach.html');
  expect(await offering(page)).toEqual(everywhere);

  await page.evaluate(() => localStorage.clear());
  await open(page, 'incident.html#payments-7');
  await open(page, 'teach.html');
  expect(await offering(page)).toEqual(everywhere);
});

test('Teach says what carries over to another attempt, and which package allows no retake', async ({ page }) => {
  for (const [language, { card }] of Object.entries(scormWords)) {
    await open(page, `teach.html?lang=${language}`);
    await expect(page.locator('#scorm')).toContainText(card.carryOver);
    for (const [set, note] of Object.entries({ ...card.notes, levels: '' })) {
      await page.getByRole('combobox', { name: card.set }).selectOption(set);
      await expect(page.locator('#scorm [aria-live]')).toHaveText(note);
    }
  }
});
