// A press that opens a question does not answer it when it is repeated, and a deliberate answer still counts.
import type { Locator, Page } from '@playwright/test';
import { embed } from '../embedded-view.ts';
import { expect, Lab, test, turnTo } from '../lab.ts';
import { windows } from '../stop-window.ts';
import { open, restore } from '../stored-links.ts';

test.use({ viewport: windows.phone, hasTouch: true, isNew: true });

type Pointer = 'mouse' | 'touch';

const ANSWERS = '.dock :is(.option, [data-option])';

const END_OF_CASE_1 = '1.lifecycle.c~s1-2~f~a~d~k';

const storedAnswers = (page: Page) => page.evaluate(() => localStorage.getItem('dlq-lab-tour') ?? '');

async function placeOf(control: Locator): Promise<{ x: number; y: number }> {
  const { x, y, width, height } = await control.evaluate((it) => it.getBoundingClientRect());
  return { x: x + width * 0.75, y: y + height - 12 };
}

/** Presses without moving the mouse. Each press carries its own time, in milliseconds, so the test never waits. */
async function press(page: Page, pointer: Pointer, at: { x: number; y: number }, time: number): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const timestamp = time / 1000;
  if (pointer === 'mouse') {
    for (const type of ['mousePressed', 'mouseReleased'] as const)
      await session.send('Input.dispatchMouseEvent', { ...at, type, button: 'left', clickCount: 1, timestamp });
  } else {
    await session.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [at], timestamp });
    await session.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [], timestamp: timestamp + 0.03 });
  }
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))));
}

/** Each way to a question: it prepares the page, and returns the button that opens the question. */
const ways: Record<string, (lab: Lab) => Promise<Locator>> = {
  'the first button': async (lab) => {
    await open(lab.page, './');
    return lab.forward;
  },
  'Next case': async (lab) => {
    await open(lab.page, `./#${END_OF_CASE_1}`);
    return lab.forward;
  },
  'Next among the extra cases': async (lab) => {
    await open(lab.page, './#story-near-expiry');
    await lab.move('unchecked').press('Enter');
    return lab.forward;
  },
  Continue: async (lab) => {
    await open(lab.page, './');
    await restore(lab.page, { 'dlq-lab-tour': 'version=2&dead_letter=redrive&complete=false' });
    await open(lab.page, './');
    return lab.page.locator('[data-action=resume]');
  },
};

for (const pointer of ['touch', 'mouse'] as const) {
  for (const [name, prepare] of Object.entries(ways)) {
    test(`by ${pointer}, a second press on ${name} is no answer until there was time to read`, async ({ page }) => {
      const lab = new Lab(page, 'en');
      const at = await placeOf(await prepare(lab));
      const start = Date.now();
      await press(page, pointer, at, start);
      await expect(lab.due).toBeVisible();
      const before = await storedAnswers(page);
      for (const delay of [400, 800]) await press(page, pointer, at, start + delay);
      expect(await storedAnswers(page)).toBe(before);
      await press(page, pointer, at, start + 1200);
      await expect.poll(() => storedAnswers(page)).not.toBe(before);
    });
  }

  test(`by ${pointer}, an answer in another place counts at once`, async ({ page }) => {
    const lab = new Lab(page, 'en');
    await open(page, `./#${END_OF_CASE_1}`);
    const start = Date.now();
    await press(page, pointer, await placeOf(lab.forward), start);
    await press(page, pointer, await placeOf(lab.move('hold')), start + 400);
    await expect.poll(() => storedAnswers(page)).toContain('known_effect=hold');
  });
}

test('a second tap on a link to a case, or on an entry of the menu, is no answer', async ({ page }) => {
  const lab = new Lab(page, 'en');
  await open(page, './#story4');
  const origin = await page.evaluate(() => performance.timeOrigin);
  await press(page, 'touch', await placeOf(lab.move('hold')), origin + 600);
  expect(await storedAnswers(page)).toBe('');

  // Playwright's own selection sends an event that stays inside a shadow root.
  await lab.picker.focus();
  const chosen = Date.now();
  await page.keyboard.press('ArrowDown');
  await expect(lab.picker).toHaveValue('story-no-effect');
  await press(page, 'touch', await placeOf(lab.move('hold')), chosen + 400);
  expect(await storedAnswers(page)).toBe('');
  await press(page, 'touch', await placeOf(lab.move('hold')), Date.now() + 1200);
  await expect.poll(() => storedAnswers(page)).toContain('no_effect=hold');
});

async function expectEnterAnswersNothing(lab: Lab, button: Locator): Promise<void> {
  await button.press('Enter');
  await expect(lab.due).toBeVisible();
  const before = await storedAnswers(lab.page);
  await expect(lab.task).toBeFocused();
  await lab.page.keyboard.press('Enter');
  await expect(lab.page.locator(ANSWERS).first()).toBeVisible();
  expect(await storedAnswers(lab.page)).toBe(before);
}

for (const [name, prepare] of Object.entries(ways)) {
  test(`a second Enter on ${name} is no answer`, async ({ page }) => {
    const lab = new Lab(page, 'en');
    await expectEnterAnswersNothing(lab, await prepare(lab));
  });
}

for (const place of ['the site', 'a host page']) {
  test(`in ${place}, a second Enter on a case in the recap is no answer`, async ({ page }) => {
    if (place === 'the site') await open(page, './#story-recap');
    else await embed(page, 'element', { start: 'story-recap' });
    await expectEnterAnswersNothing(new Lab(page, 'en'), page.locator('button.case').nth(2));
  });
}

test('an Enter key that is still held down gives no answer, and a new press does', async ({ lab, page }) => {
  await page.keyboard.down('Enter');
  await turnTo(page, 'story4');
  await lab.move('hold').focus();
  await page.keyboard.down('Enter');
  await page.keyboard.up('Enter');
  expect(await storedAnswers(page)).toBe('');
  await page.keyboard.press('Enter');
  await expect.poll(() => storedAnswers(page)).toContain('known_effect=hold');
});
