// A question to a class: pupils predict on their phones, and their codes come back in a chat that somebody copied.
import type { Page } from '@playwright/test';
import { expect, Lab, testOf, turnTo } from './lab.ts';
import { classTexts } from './words.ts';

const words = classTexts.en;

const test = testOf('class', (page) => expect(page.locator('dlq-lab-class .card').first()).toBeVisible());

/** The question shows the inputs, but no verdict and nothing that points at the failing gate. */
async function expectNoSpoiler(page: Page): Promise<void> {
  const lab = new Lab(page, 'en');
  await expect(page.getByRole('img', { name: lab.words.verdicts.hidden })).toHaveCount(8);
  await expect(lab.answer).not.toContainText(/effect|HELD/i);
}

/** Opens the link of a question as a pupil, predicts this end, and gives the code. */
async function predict(phone: Page, link: string, end: string): Promise<string> {
  // The next pupil begins anew.
  await phone.goto('about:blank');
  await phone.goto(link);
  await expectNoSpoiler(phone);
  await new Lab(phone, 'en').press('redrive');
  await phone.getByRole('button', { name: new RegExp(`^${end}`) }).click();
  const code = await phone.getByRole('group', { name: words.code }).getByText(/^dlqa1\./).textContent();
  return code ?? '';
}

test('every pupil is in the picture by name, also from a messy chat, and the right answer comes last', async ({ page, opened }) => {
  await opened();
  await expect(page.locator('.steps h3')).toHaveText(words.steps.map((step, at) => `${at + 1}. ${step}`));
  await expectNoSpoiler(page);
  const questions = page.getByRole('combobox', { name: words.question });
  await expect(questions).not.toContainText('side effect');
  await expect(questions).toHaveJSProperty('selectedIndex', 0);
  await test.step('the sample chat follows the question', async () => {
    await page.getByRole('button', { name: words.trySample }).click();
    for (const index of [12, 0]) {
      await questions.selectOption({ index });
      await page.getByRole('button', { name: words.show }).click();
      await expect(page.locator('.piles .right')).toContainText(words.counted(4));
    }
  });
  await page.getByRole('checkbox', { name: words.showTopics }).check();
  await expect(questions).toContainText('side effect');
  const link = await page.getByRole('textbox', { name: words.link }).inputValue();
  const phone = await page.context().newPage();
  await phone.setViewportSize({ width: 390, height: 844 });
  const held = await predict(phone, link, 'HELD:unknown_effect');
  const redriven = await predict(phone, link, 'REDRIVEN');
  await phone.close();
  expect(held).not.toBe(redriven);
  const chat = [`[23/12/26, 10:32:11] Malee: ${redriven}`, 'สมชาย  10:33 AM', `${held.toUpperCase()} 🙂`, `Ann — ${redriven} !!`, `Malee: no, ${held}`, 'Tom dlqa1.abcdefg', '<img src=x onerror=alert(1)> hello'];
  await page.getByRole('textbox', { name: words.chat }).fill(chat.join('\n'));
  await expect(page.getByText(words.counted(3), { exact: true })).toBeVisible();
  await expect(page.getByRole('button', { name: words.trySample })).toHaveCount(0);
  const pile = (code: string) => page.getByRole('listitem').filter({ has: page.getByText(code, { exact: true }) });
  await expect(pile('REDRIVEN')).not.toContainText('Ann');
  await expect(page.getByRole('region', { name: words.explanation })).toHaveCount(0);
  await page.getByRole('checkbox', { name: words.showNames }).check();
  await expect(pile('REDRIVEN')).toContainText('Ann');
  await expect(pile('HELD:unknown_effect')).toContainText('สมชาย');
  await expect(page.getByText(words.strange('6'))).toBeVisible();
  await expect(page.getByText(words.right)).toHaveCount(0);
  await page.getByRole('button', { name: words.show }).click();
  await expect(pile('HELD:unknown_effect')).toContainText(words.right);
  await expect(page.getByRole('region', { name: words.answers })).toContainText(words.ask('Redrive'));
  await expect(page.getByRole('region', { name: words.explanation })).toContainText('may already have had a side effect');
  await expect(page.locator('.solution .stopped')).toHaveText('✕ 4. Known effect');
  await test.step('a teacher comes back to the question that the address names, and a cut link says what to do', async () => {
    await turnTo(page, 'count1.redrive.1.lifecycle.c~s1-2~a~f~n12');
    await expect(page.getByRole('textbox', { name: words.link })).toHaveValue(/#ask1\.redrive\.1\.lifecycle\.c~s1-2~a~f~n12$/);
    await turnTo(page, 'ask1.redrive.1.life');
    await expect(page.getByRole('alert')).toHaveText(words.broken);
  });
});
