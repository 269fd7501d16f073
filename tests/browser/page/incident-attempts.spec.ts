// A drill's first attempt stays the learner's only one, whatever a preview, another tab or damaged storage does.
import type { BrowserContext, Page } from '@playwright/test';
import { storageKeys } from '../../../web/src/core/storage.ts';
import { words } from '../../../web/src/labs/incident/words.en.ts';
import { leaveBrief } from '../drill-player.ts';
import { stored } from '../exercise.ts';
import { expect, test, whole } from '../lab.ts';
import { answer, failQuiz, passQuiz, rightAnswer } from '../quiz-player.ts';
import { seeded } from '../seeded.ts';
import { windows } from '../stop-window.ts';
import { toolsTexts } from '../words.ts';

const QUIZ = 'missing-row-7';
const KEY = storageKeys.drills(undefined);

async function openTab(context: BrowserContext, address: string): Promise<Page> {
  const tab = await context.newPage();
  await tab.goto(`./incident.html#${address}`);
  await whole(tab);
  return tab;
}

/** Waits until a write has reached the other tab's process. */
async function replicated(from: Page, to: Page): Promise<void> {
  const attempts = (tab: Page) => tab.evaluate((key) => localStorage.getItem(key), KEY);
  await expect.poll(() => attempts(to)).toEqual(await attempts(from));
}

const linkOf = async (page: Page, variant: string): Promise<string | null> =>
  new URLSearchParams((await page.evaluate((key) => localStorage.getItem(key), KEY)) ?? '').get(`first.${variant}`);

async function pressRightAnswer(page: Page): Promise<void> {
  await answer(page, [(await rightAnswer(page)) ?? '']);
}

for (const [address, control] of Object.entries({ [`incident.html#${QUIZ}`]: 'start', 'cases.html#charge-timeout': 'redrive' })) {
  test(`the preview of ${address} cannot be played, and stores nothing`, async ({ page }) => {
    await page.goto(`./${address}`);
    await whole(page);
    await page.evaluate(() => localStorage.removeItem('dlq-lab-incident-v1'));
    const before = await stored(page);
    await page.locator('[data-action=share]').click();
    await page.getByRole('button', { name: toolsTexts.en.embed.preview }).click();
    const button = page.locator(`.preview [data-action=${control}]`);
    await button.scrollIntoViewIfNeeded();
    await whole(page);
    await button.click({ force: true });
    await button.focus();
    await expect(button).not.toBeFocused();
    await whole(page);
    await expect(button).toBeVisible();
    expect(await stored(page)).toBe(before);
  });
}

test.describe('two tabs at one variant', () => {
  test.use({ viewport: windows.phone });

  test('an attempt that failed in one cannot pass in the other', async ({ context }) => {
    const [failing, stale] = [await openTab(context, QUIZ), await openTab(context, QUIZ)];
    await failQuiz(failing);
    await replicated(failing, stale);
    await passQuiz(stale);
    expect(await stored(stale)).not.toContain('dlq1.');
    await expect(stale.locator('[data-forward]')).toHaveAttribute('data-action', 'retry');
    await expect(stale.getByRole('alert')).toHaveText(words.continuedElsewhere);
    await expect(stale.getByRole('alert')).toBeInViewport({ ratio: 0.98 });
  });

  test('a press in the older one is dropped, and the newer one still earns the mark after a reload', async ({ context }) => {
    const [older, newer] = [await openTab(context, QUIZ), await openTab(context, QUIZ)];
    await passQuiz(newer, { until: 'look_up' });
    await replicated(newer, older);
    const attempt = await linkOf(newer, QUIZ);
    await pressRightAnswer(older);
    // The key repeats.
    await older.keyboard.press('Enter');
    expect(await linkOf(older, QUIZ)).toBe(attempt);
    await expect(older).toHaveURL(({ hash }) => `open:${hash.slice(1)}` === attempt);
    await newer.reload();
    await passQuiz(newer);
    expect(await stored(newer)).toContain('dlq1.missing-row.');
  });

  test('the console drops a press too', async ({ context }) => {
    const [older, newer] = [await openTab(context, 'expired-keys-7'), await openTab(context, 'expired-keys-7')];
    for (const tab of [older, newer]) await leaveBrief(tab);
    for (const action of ['close-incident', 'confirm']) await newer.locator(`[data-action=${action}]`).press('Enter');
    await replicated(newer, older);
    for (const action of ['close-incident', 'confirm']) await older.locator(`[data-action=${action}]`).press('Enter');
    await expect(older.getByRole('alert')).toHaveText(words.continuedElsewhere);
    await expect(older.locator('[data-forward]')).toHaveAttribute('data-action', 'replay');
    expect(await linkOf(older, 'expired-keys-7')).toMatch(/^ended:/);
  });

  test('right answers in any order of the tabs earn the mark', async ({ context }) => {
    const pick = seeded(1);
    for (const variant of ['missing-row-3', 'first-incident-v2-4', 'missing-row-5']) {
      const [one, other] = [await openTab(context, variant), await openTab(context, variant)];
      for (let isOver = false; !isOver;) {
        const [active, idle] = pick([true, false]) ? [one, other] : [other, one];
        isOver = (await rightAnswer(active)) === undefined;
        if (!isOver) await pressRightAnswer(active);
        await replicated(active, idle);
      }
      expect(await stored(one), variant).toMatch(new RegExp(`dlq1\\.${variant.replace(/-\d+$/, '')}\\.`));
      await one.evaluate(() => localStorage.clear());
      for (const tab of [one, other]) await tab.close();
    }
  });
});

test('a stored run that is cut short is reported as such, and the drill can still be played', async ({ page }) => {
  await page.goto(`./incident.html#${QUIZ}`);
  await passQuiz(page, { until: 'look_up' });
  const link = (await linkOf(page, QUIZ))?.replace('open:', '') ?? '';
  for (const length of [1, 6, 12, link.length - QUIZ.length, link.length - 5]) {
    const cut = link.slice(0, length);
    const damaged = {
      'missing-row': `run.missing-row=${cut}`,
      '': `last=missing-row&run.missing-row=${cut}`,
      [QUIZ]: `first.${QUIZ}=open:${cut}`,
    };
    for (const [address, attempts] of Object.entries(damaged)) {
      await page.goto('./icon.svg');
      await page.evaluate((items) => void Object.assign(localStorage, items), { [KEY]: attempts });
      await page.goto(`./incident.html#${address}`);
      await expect(page.getByRole('alert'), attempts).toHaveText(words.unreadableRun);
      await pressRightAnswer(page);
      await expect(page.getByRole('alert')).toHaveCount(0);
    }
  }
});
