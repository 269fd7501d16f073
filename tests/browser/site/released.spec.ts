// What people have kept and only a page can open: the progress in a browser's storage, and the part of a day that a link looks at.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { LabName } from '../../../web/src/site/registry.ts';
import { pageFile } from '../../../web/src/core/manifest.ts';
import { gates } from '../../../web/src/ui/gates.ts';
import { en } from '../../../web/src/ui/text/en.ts';
import { codeField, expectSolved } from '../exercise.ts';
import { expect, test, testOf, turnTo, whole } from '../lab.ts';
import { expectRestored, recordReports, reported } from '../released-links.ts';
import { classTexts, levelsTexts, periodicTexts } from '../words.ts';

const progress = JSON.parse(readFileSync(fileURLToPath(new URL('../../released/progress.json', import.meta.url)), 'utf8')) as Record<string, string>;

test('levels that were solved in an earlier release are solved still', { tag: '@gate' }, async ({ page }) => {
  await page.addInitScript((kept) => {
    for (const [place, codes] of Object.entries(kept)) localStorage.setItem(place, codes);
  }, progress);
  const words = levelsTexts.en;
  for (const [place, codes] of Object.entries(progress)) {
    const name = place.replace('dlq-lab-', '') as LabName;
    const solved = codes.split('\n');
    // The address of a level is its name.
    const [, level] = solved[0]?.split('.') ?? [];
    await page.goto(`./${pageFile(name)}?lang=en#${level}`);
    await expect(codeField(page), place).toHaveValue(solved[0] ?? '');
    await whole(page);
    const all = await page.locator('.picker option').count();
    await expect(page.getByText(words.solvedOf(solved.length, all)), place).toBeVisible();
  }
});

// The link has no mark of its age, so it gets the error of a damaged link, whose sentence names both causes.
testOf('delivery')('a link from before the first release is rejected', async ({ page, opened }) => {
  const link = '1.delivery.s11~d0~s3~r0...dlq-then-offset';
  await recordReports(page);
  await opened(link);
  expect((await reported(page)).errors).toEqual([{ code: 'link_broken', link }]);
  await expect(page.getByRole('alert')).toContainText(en.errors.of.link_broken({}));
  await expect(page.getByRole('alert')).toContainText('earlier version');
  // Its actions cause the error: the same strategy opens without them.
  const withoutActions = '1.delivery....dlq-then-offset';
  await turnTo(page, withoutActions);
  await expect.poll(async () => (await reported(page)).link).toBe(withoutActions);
  await expect(page.getByRole('alert')).toHaveCount(0);
});

testOf('periodic')('a link of the periodic jobs looks at the part of the day that it was made for', async ({ page, opened }) => {
  const words = periodicTexts.en;
  const slider = page.getByRole('slider', { name: words.move });
  await recordReports(page);
  await opened();
  // Without a state, the lab reports neither of the links below.
  expect((await reported(page)).link).toBe('');
  // Ten minutes from 11:58 on, in which 12:03 is marked.
  const marked = '1.periodic.p43210-0-120..abbqcmem.lead-lost~1~d60';
  await opened(marked);
  expect((await reported(page)).link).toBe(marked);
  await expect(slider).toHaveAttribute('aria-valuetext', /^11:58/);
  await expect(page.getByRole('status', { name: words.happened })).toContainText(words.effects.again);
  // Two hours from midnight on, and nothing is marked.
  await turnTo(page, '1.periodic...daaa');
  await expect(slider).toHaveAttribute('aria-valuetext', /^00:00/);
  expect((await reported(page)).link).toBe('1.periodic...daaa');
});

const fixture = (name: string): string => readFileSync(new URL(`../../released/${name}`, import.meta.url), 'utf8');

const storage = JSON.parse(fixture('storage.json')) as Record<'localStorage' | 'sessionStorage', Record<string, string>>;

/** The rows of `page-links.tsv` for one page. */
function pageLinks(file: string): [address: string, facts: string][] {
  const rows = fixture('page-links.tsv').split('\n').filter((row) => row.startsWith(`${file}#`));
  expect(rows).not.toEqual([]);
  return rows.map((row) => row.split('\t') as [string, string]);
}

test('a stored note, checklist and 3D exercise are restored', async ({ page }) => {
  await page.addInitScript((entries) => void Object.assign(localStorage, entries), storage.localStorage);
  await page.goto('./levels.html#hold-note');
  await expect(page.locator('.note-form bdi')).toHaveText('video-review-17 ทดสอบ & more');
  await page.goto('./learn.html#checklist');
  await expect(page.locator('.checklist input').first()).toHaveValue('Kept for 14 days; ดูทุกเช้า');
  await page.goto('./walls-levels.html');
  await expectSolved(page, 1);
});

test.describe('the story', () => {
  test.use({ isNew: true });

  for (const area of ['localStorage', 'sessionStorage'] as const) {
    test(`is skipped when ${area} records it as seen`, async ({ page }) => {
      await page.goto('./');
      await whole(page);
      const embedWithStory = () => page.evaluate(() => document.body.replaceChildren(Object.assign(document.createElement('dlq-lab'), { story: true })));
      await page.evaluate(() => localStorage.setItem('dlq-lab-tour', 'version=1&dead_letter=redrive'));
      await embedWithStory();
      await expect(page.locator('[data-case=known_effect]')).toBeVisible();
      await page.evaluate(() => sessionStorage.clear());
      await page.evaluate(([area, entries]) => void Object.assign(window[area], entries), [area, storage[area]] as const);
      await embedWithStory();
      await expect(page.locator('[data-case=dead_letter]')).toBeVisible();
    });
  }

  test('opens at the gate that its link names', async ({ page }) => {
    await recordReports(page);
    const read = async () => ({ link: (await reported(page)).link, name: await page.locator('[data-case]').getAttribute('data-case') });
    for (const [address, gate] of pageLinks('index.html')) {
      const [, link = ''] = address.split('#');
      await expectRestored(page, address, read, { link, name: link === 'story' ? 'dead_letter' : String(gates[Number(gate)]) });
    }
  });
});

test('class links open the count and its question', async ({ page }) => {
  const read = async () => new URL(await page.getByRole('textbox', { name: classTexts.en.link }).inputValue()).hash;
  for (const [address, question] of pageLinks('class.html')) await expectRestored(page, address, read, `#${question}`);
});

// The native tests check every link of these two pages; here one link shows that the page passes it to the core.
test('the config checker and the 3D view open their links', { tag: '@gate' }, async ({ page }) => {
  for (const [address, facts] of pageLinks('settings.html').slice(0, 1)) {
    const settings = new RegExp(facts.replaceAll('; ', '\\b.*'), 's');
    await expectRestored(page, address, async () => settings.test(await page.locator('textarea').first().inputValue()), true);
  }
  for (const [address, facts] of pageLinks('walls.html').slice(-1)) {
    const reason = page.locator('dlq-lab-walls .picture').filter({ hasText: facts.split(' ')[2] as string });
    await expectRestored(page, address, () => reason.count(), 1);
  }
});
