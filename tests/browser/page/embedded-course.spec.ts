// What a lab must say when it stands alone in a page of the course.
import type { Page } from '@playwright/test';
import { words as ownWords } from '../../../web/src/exercises/dlq/own-words/words.en.ts';
import { words as casesSource } from '../../../web/src/labs/lifecycle/views/cases/words.en.ts';
import { words as lifecycle } from '../../../web/src/labs/lifecycle/words.en.ts';
import { type Embed, embedSnippet } from '../../../web/src/ui/embed/snippet.ts';
import { choose } from '../decision.ts';
import { expect, page as hostPage, test } from '../elsewhere.ts';
import { whole } from '../lab.ts';
import { windows } from '../stop-window.ts';
import { displayed } from '../words.ts';

const cases = displayed(casesSource);

test.use({ viewport: windows.phone });

async function embed(page: Page, what: Omit<Embed, 'title' | 'language' | 'isCompact'>): Promise<void> {
  const { type, body } = hostPage(embedSnippet('element', { ...what, title: 'Lab', language: 'en', isCompact: true }, './'));
  await page.route('**/chapter.html', (route) => route.fulfill({ contentType: type, body }));
  await page.goto('chapter.html');
  await whole(page);
}

const action = (page: Page, name: string) => page.locator(`[data-action=${name}]`);

for (const [name, first] of [
  ['message', { start: 'story' }],
  ['agent', { subject: 'agent', story: true }],
] as const) {
  test(`the first case of the ${name} says what was approved and rewound, and shows the total after the redrive`, async ({ page }) => {
    const dock = page.locator('.dock');
    await embed(page, { lab: 'lifecycle', ...first });
    await page.locator('[data-forward]').click();
    await page.locator('[data-option=resend]').click();
    await expect(dock).toContainText('Even with an approval');
    await expect(dock).toContainText(cases.first.again);
    await page.locator('[data-option=deploy]').click();
    await expect(dock).toContainText(cases.first.rewound);
    for (let press = 0; press < 3; press++) await page.locator('[data-forward]').click();
    await expect(page.locator('.stage .counters dd')).toHaveText(['1 of 3', '4', '1 of 1']);
  });
}

test('each first screen of the main lab says that it is a simulation', async ({ page }) => {
  for (const viewport of [windows.phone, windows.laptop]) {
    await page.setViewportSize(viewport);
    for (const what of [{ start: 'story' }, { start: 'story4' }, { start: 'story-free' }, { start: '1.lifecycle.c' }, {}]) {
      await embed(page, { lab: 'lifecycle', ...what });
      await expect(page.getByText(/simulation/i), JSON.stringify(what)).toBeVisible();
    }
  }
});

test('the second part of the periodic jobs starts again at the part that the page opened', async ({ page }) => {
  const entry = () => page.locator('dlq-lab').evaluate((lab: HTMLElement & { entry?: string }) => lab.entry);
  const finish = async () => {
    await choose(page, 'fenced');
    for (const replay of ['Late freeze', 'Idempotent']) await action(page, 'next-replay').filter({ hasText: replay }).click();
  };
  for (const restart of ['again', 'reset']) {
    await embed(page, { lab: 'periodic', start: 'lead-lost' });
    await finish();
    await action(page, restart).click();
    expect(await entry()).toBe('lead-lost');

    await embed(page, { lab: 'periodic', start: 'every-replica' });
    await choose(page, 'lease');
    await action(page, 'question').click();
    await finish();
    await action(page, restart).click();
    expect(await entry()).toBe('every-replica');
  }
});

test('the fix alone rewinds nothing', async ({ page }) => {
  await embed(page, { lab: 'lifecycle', start: 'story' });
  await page.locator('[data-forward]').click();
  await page.locator('[data-option=deploy]').click();
  await expect(page.locator('.dock')).toContainText(cases.first.right.words);
  await expect(page.locator('.dock')).not.toContainText(cases.first.rewound);
});

test('a case that was played alone does not make the six cases skip their first', async ({ page }) => {
  await embed(page, { lab: 'lifecycle', start: 'story4' });
  await action(page, 'hold').click();
  await embed(page, { lab: 'lifecycle', start: 'story-continue' });
  await expect(page.locator('.dock')).toContainText('A ฿100 order for a video review waits in a queue');
});

test('a design that passes is shown surviving a crash', async ({ page }) => {
  await embed(page, { lab: 'crash-levels', level: 'unstable-key' });
  await page.getByRole('combobox').first().selectOption('one-transaction');
  await page.getByRole('combobox').last().selectOption('same-each-try');
  await action(page, 'check').click();
  await expect(page.locator('.dock')).toContainText('Solved.');
  await expect(page.locator('.sequence-card')).toHaveAttribute('data-verdict', 'exact');
  await expect(page.locator('.sequence')).toContainText('Crash');
});

test('a side effect that happened is refused with the code for an unknown one, and says why', async ({ page }) => {
  await embed(page, { lab: 'lifecycle', start: '1.lifecycle.c~s1-2~a~f' });
  await page.getByRole('radio', { name: lifecycle.inputs.effects.happened }).check();
  await action(page, 'redrive').click();
  await expect(page.locator('.dock')).toContainText('HELD:unknown_effect');
  await expect(page.locator('.dock')).toContainText(lifecycle.oneCode);
});

test('the takeaway of the poison messages explains those that are out of order', async ({ page }) => {
  await embed(page, { lab: 'flow', start: 'poison' });
  await choose(page, 'park');
  await action(page, 'systems').click();
  await expect(page.getByText('so they finish out of order')).toContainText('keeps the order, but the partition waits');
});

test('the evidence of the wrong fix comes before its answers, and once solved it has only Undo and Reset', async ({ page }) => {
  await embed(page, { lab: 'levels', level: 'schema-three' });
  await page.getByRole('radio', { name: lifecycle.inputs.approved }).check();
  await action(page, 'redrive').click();
  const answer = page.getByRole('button', { name: 'HELD:unfixed' });
  const [evidence, option] = await Promise.all([page.getByText('Sent as v3'), answer].map((it) => it.boundingBox()));
  expect(evidence?.y).toBeLessThan(option?.y ?? 0);
  await answer.click();
  await expect(page.locator('.dock')).toContainText('Solved.');
  await expect(page.locator('.control-bar button')).toHaveText(['Hand in', 'Undo', 'Reset', 'Share']);
});

test('the hold note in the learner’s own words is kept under its own key, and changes nothing else', async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const [fold, field] = [page.getByText(ownWords.title), page.getByLabel(ownWords.exercises['hold-note'].question)];
  const stored = () => page.evaluate(() => ({ ...localStorage }));
  await embed(page, { lab: 'levels', level: 'hold-note' });
  await expect(fold).toHaveCount(0);
  await page.getByRole('combobox').selectOption('unknown_effect');
  for (const evidence of ['Ask the downstream system', 'Find out whether']) await page.getByRole('checkbox', { name: evidence }).check();
  await action(page, 'check').click();
  await fold.click();
  await expect(page.getByText(ownWords.exercises['hold-note'].answer)).toBeHidden();
  const before = await stored();
  const note = 'ถามธนาคารก่อน <b>a&b=c</b>\nthen hold';
  await field.fill(note);
  expect(await stored()).toEqual({ ...before, 'dlq-lab-own-words-v1': String(new URLSearchParams({ 'hold-note': note })) });
  await page.getByRole('button', { name: ownWords.copy }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toBe(note);
  await page.getByText(ownWords.compare).click();
  await expect(page.getByText(ownWords.exercises['hold-note'].answer)).toBeVisible();
  await page.reload();
  await fold.click();
  await expect(field).toHaveValue(note);
});

test('the time to live asks why the age does not restart', async ({ page }) => {
  await embed(page, { lab: 'levels', level: 'last-tick' });
  await page.getByRole('slider').fill('11');
  await action(page, 'redrive').click();
  await page.getByRole('slider').fill('12');
  await action(page, 'consume').click();
  await page.getByText(ownWords.title).click();
  await expect(page.getByLabel(ownWords.exercises['last-tick'].question)).toBeEditable();
});
