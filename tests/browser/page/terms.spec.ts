// The glossary, and its terms in a sentence. The walks of `course.spec.ts` check the terms of every screen.
import { readdirSync, readFileSync } from 'node:fs';
import { words as en, type Term } from '../../../web/src/ui/glossary/words.en.ts';
import { words as th } from '../../../web/src/ui/glossary/words.th.ts';
import { faults } from '../axe.ts';
import { allDecisions, choose } from '../decision.ts';
import { embed, hosts } from '../embedded-view.ts';
import { expect, test } from '../lab.ts';
import { windows } from '../stop-window.ts';
import { open } from '../stored-links.ts';
import { expectOpensInPlace, markedTerms } from '../terms.ts';
import { displayed } from '../words.ts';

const terms = Object.keys(en) as Term[];

test('every mark names a term of the glossary', () => {
  const root = new URL('../../../web/src/', import.meta.url);
  const files = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter((file) => /\.(en|th)\.\w+$/.test(file));
  const texts = files.map((file) => readFileSync(new URL(file, root), 'utf8'));
  const marked = [...texts.join().matchAll(/\[\w*#(\w+):|\]\(term:(\w+)\)/g)].map(([, inText, inLesson]) => inText ?? inLesson);
  expect(marked).toContain('broker');
  expect(marked.filter((name) => !terms.includes(name as Term))).toEqual([]);
});

test('a definition has at most two sentences, and uses no later term', () => {
  const spelling = (term: Term) => en[term].name.replace(/ \(.*/, '').toLowerCase();
  for (const [index, term] of terms.entries()) {
    expect.soft(en[term].definition.split(/[.?]\s/).length, term).toBeLessThanOrEqual(2);
    const earlier = terms.slice(0, index + 1).map(spelling);
    const later = terms.map(spelling).filter((name) => !earlier.includes(name));
    const used = later.filter((name) => new RegExp(`\\b${name}s?\\b`, 'i').test(`${en[term].definition} ${th[term].definition}`));
    expect.soft(used, term).toEqual([]);
  }
});

test.describe('in Thai, on a phone', () => {
  test.use({ language: 'th', viewport: windows.phone });

  test('a term opens by tap and by keyboard, and changes nothing else', async ({ page }) => {
    await open(page, 'delivery.html#crash');
    const [address, term, definition] = [page.url(), markedTerms(page).getByText('broker'), page.locator('.definition')];
    await markedTerms(page).getByText('ack').click();
    await expect(definition).toHaveAccessibleName(en.ack.name);
    await term.click();
    await expect(definition).toContainText(displayed(th.broker.definition));
    expect(await faults(page)).toEqual([]);
    await page.locator('.headline').click();
    await expect(definition).toHaveCount(0);
    for (const key of ['Enter', 'Space']) {
      await term.press(key);
      await expect(definition).toBeFocused();
      await page.keyboard.press('Escape');
      await expect(term).toBeFocused();
    }
    await expect(page.locator('[data-cause]')).toHaveCount(2);
    expect(page.url()).toBe(address);
  });

  test('a term is plain until the question that it would answer is solved', async ({ page }) => {
    await open(page, 'refund.html');
    await page.locator('[data-cause]').nth(1).click();
    await expect(page.locator('[data-decision]')).toBeVisible();
    await expect(page.locator('dlq-term[name=idempotencyKey]').locator('visible=true')).toHaveCount(0);
    await expect(page.locator('button dlq-term')).toHaveCount(0);
  });

  for (const host of hosts)
    test(`a definition stays inside an embedded ${host}`, async ({ page }) => {
      const frame = await embed(page, host, { lab: 'delivery', start: 'crash', lang: 'th', compact: '' });
      await markedTerms(frame).first().click();
      await expect(frame.locator('.definition')).toContainText(displayed(th.consumer.definition));
      await expect(frame.locator('.definition')).toBeInViewport({ ratio: 1 });
    });
});

for (const [name, viewport] of Object.entries(windows))
  test(`every definition of a story opens in place in the ${name} window`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await open(page, 'delivery.html#exactly-once');
    await expect(markedTerms(page)).toHaveCount(4);
    for (const term of await markedTerms(page).all()) await expectOpensInPlace(page, term);
  });

test('each term of the retry storm’s answer has its own definition', async ({ page }) => {
  await open(page, 'flow.html#retry-storm');
  await choose(page, allDecisions.find(({ id }) => id === 'retry-storm')?.right ?? '');
  for (const term of ['backoff', 'jitter'] as const) {
    await markedTerms(page).getByText(en[term].name).click();
    await expect(page.locator('.definition')).toContainText(en[term].definition);
    await page.keyboard.press('Escape');
  }
});
