// The class poll: students answer on their phones, the teacher counts the chat and reveals the outcome.
import type { Page } from '@playwright/test';
import { expect, Lab, testOf, turnTo } from '../lab.ts';
import { classTexts, toolsTexts } from '../words.ts';

const words = classTexts.en;

const test = testOf('class', (page) => expect(page.locator('dlq-lab-class .card').first()).toBeVisible());

const answerCode = (page: Page) => page.getByRole('group', { name: words.code }).locator('.code');
const explanation = (page: Page) => page.getByRole('region', { name: words.explanation });
const classLink = (page: Page) => page.getByRole('textbox', { name: words.link }).inputValue();

async function answer(phone: Page, outcome: string): Promise<string> {
  await phone.getByRole('radio', { name: outcome }).check();
  await phone.getByRole('button', { name: words.submit }).click();
  await expect(answerCode(phone)).toHaveText(/^dlqa2\.\w{10}$/);
  return answerCode(phone).innerText();
}

test('the outcome is withheld until the teacher reveals it, and first answers count', { tag: '@gate' }, async ({ page, opened }) => {
  await opened();
  await expect(page.locator('.steps h3')).toHaveText(words.steps.map((step, at) => `${at + 1}. ${step}`));
  await expect(page.getByRole('checkbox', { name: words.withhold })).toBeChecked();
  const link = await classLink(page);
  const questions = page.getByRole('combobox', { name: words.question });
  await expect(questions).not.toContainText('side effect');
  await test.step('the sample chat follows the question, and returning to a question keeps its link', async () => {
    await page.getByRole('button', { name: words.trySample }).click();
    for (const index of [12, 0]) {
      await questions.selectOption({ index });
      await page.getByRole('button', { name: words.show }).click();
      await expect(page.locator('.piles .right')).toContainText(words.counted(4));
    }
    expect(await classLink(page)).toBe(link);
  });
  await page.getByRole('checkbox', { name: words.showTopics }).check();
  await expect(questions).toContainText('side effect');

  const phone = await page.context().newPage();
  await phone.setViewportSize({ width: 390, height: 844 });
  await phone.goto(link);
  await phone.evaluate(() =>
    addEventListener('dlq-lab-step', (event) => Object.assign(window, { step: (event as CustomEvent).detail })),
  );
  const redriven = await answer(phone, 'REDRIVEN');
  await expect(phone.locator('dlq-poll-question')).not.toContainText(/HELD|correct/i);
  expect(await phone.evaluate('step')).toEqual({ answer: null, link: link.split('#')[1], predicted: { answer: { moved: 'REDRIVEN' } } });
  await phone.reload();
  await expect(answerCode(phone)).toHaveText(redriven);
  await expect(phone.getByRole('radio')).toHaveCount(0);
  const held = await test.step('the same link can be answered again next week', async () => {
    await phone.clock.setFixedTime(Date.now() + 7 * 24 * 3600 * 1000);
    await phone.reload();
    return answer(phone, 'unknown_effect');
  });

  const chat = [
    `[23/12/26, 10:32:11] Malee: ${redriven}`,
    `[23/12/26, 10:32:40] สมชาย: ตอบ${held.toUpperCase()}ครับ 🙂`,
    `[23/12/26, 10:33:02] <img src=x onerror=alert(1)>: ${redriven} !!`,
    `[23/12/26, 10:34:15] Malee: no, ${held}`,
    '[23/12/26, 10:35:00] Tom: dlqa2.abcdefg',
  ].join('\n');
  await page.getByRole('textbox', { name: words.chat }).fill(chat);
  for (const text of [words.counted(3), words.notCounted(1), words.strange('5')]) await expect(page.getByText(text, { exact: true })).toBeVisible();
  const pile = (code: string) => page.locator('.piles > li').filter({ has: page.getByText(code, { exact: true }) });
  await expect(pile('REDRIVEN')).not.toContainText('Malee');
  await page.getByRole('checkbox', { name: words.showNames }).check();
  await expect(pile('REDRIVEN').locator('.names li')).toHaveText(['Malee', '<img src=x onerror=alert(1)>']);
  await expect(page.getByText(words.right)).toHaveCount(0);
  await expect(explanation(page)).toHaveCount(0);
  await page.getByRole('button', { name: words.show }).click();
  await expect(pile('HELD:unknown_effect')).toContainText(words.right);
  await expect(page.locator('.solution .stopped')).toHaveText('✕ 4. Known effect');
  await phone.goto(await page.getByRole('textbox', { name: words.revealLink }).inputValue());
  await expect(explanation(phone)).toContainText('may already have had a side effect');
  await expect(phone.getByText(words.wasCorrect('HELD:unknown_effect'))).toBeVisible();

  await test.step('a new poll takes new answers, and finds the earlier poll from its codes', async () => {
    await page.getByRole('button', { name: words.newPoll }).click();
    await page.getByRole('checkbox', { name: words.withhold }).uncheck();
    await phone.goto(await classLink(page));
    await answer(phone, 'REDRIVEN');
    await expect(phone.getByText(words.wasWrong('REDRIVEN'))).toBeVisible();
    await page.getByRole('textbox', { name: words.chat }).fill(chat);
    await page.getByRole('button', { name: words.openOtherPoll }).click();
    await expect(page.getByText(words.counted(3), { exact: true })).toBeVisible();
  });
  await test.step('a version 1 link shows the outcome at once, and keeps the first answer', async () => {
    await turnTo(phone, 'ask1.redrive.1.lifecycle.c~s1-2~a~f~u');
    const lab = new Lab(phone, 'en');
    await expect(phone.locator('.gate:not(:has(.verdict))')).toHaveCount(8);
    await lab.press('redrive');
    await phone.getByRole('button', { name: /^REDRIVEN/ }).click();
    await expect(lab.answer).toContainText('HELD:unknown_effect');
    await phone.reload();
    await expect(answerCode(phone)).toHaveText('dlqa1.kfkk9t8');
  });
  await test.step('a link that opens no poll says why', async () => {
    await turnTo(page, 'ask1.redrive.1.life');
    await expect(page.getByRole('alert')).toHaveText(words.broken);
    await turnTo(page, 'count1.redrive.1.delivery.s2');
    await expect(page.getByRole('alert')).toHaveText(words.otherLab);
  });
});

testOf('lifecycle')('Share turns an author’s scenario into a poll in its own words', async ({ page, opened }) => {
  const base64 = (text: string) => Buffer.from(text).toString('base64url');
  await opened(`4.lifecycle.o~u...p5-2-30.i${base64('email-41')}~b${base64('{"schema_version":2}')}.${base64('Email sent')}`);
  const { poll } = toolsTexts.en;
  const dialog = await new Lab(page, 'en').panel('share');
  await expect(dialog.getByRole('radiogroup', { name: poll.action }).locator('label')).toHaveText([poll.actions.receive_once, poll.actions.redrive]);
  await dialog.getByRole('radio', { name: poll.actions.redrive }).check();
  const [tab] = await Promise.all([page.context().waitForEvent('page'), dialog.getByRole('link', { name: poll.open }).click()]);
  const note = '<b>SMTP</b> timed out. ทำอย่างไรดี';
  await tab.getByRole('textbox', { name: words.note }).fill(note);
  await tab.goto(await classLink(tab));
  await expect(tab.getByText(note)).toBeVisible();
  await expect(tab.getByRole('heading', { name: words.ask('Redrive') })).toBeVisible();
  const facts = tab.getByRole('region', { name: words.facts });
  for (const fact of ['email-41', '“Email sent” may have happened', 'expires at 30', '0 of 2 used']) await expect(facts).toContainText(fact);
  await expect(facts).not.toContainText(/video|charge|payment/i);
});

test('real answers replace the sample chat, also after a part of it was deleted', async ({ page, opened }) => {
  await opened();
  const chat = page.getByRole('textbox', { name: words.chat });
  await page.getByRole('button', { name: words.trySample }).click();
  const [first, second] = (await chat.inputValue()).match(/dlqa2\.\w+/g) ?? [];
  await chat.press('ControlOrMeta+End');
  await chat.press('Backspace');
  await expect(page.getByRole('button', { name: words.removeSample })).toBeVisible();
  await page.keyboard.insertText(`\n10:40 Malee ${first}\n10:41 Ploy ${second}`);
  await expect(page.getByRole('status').getByText(words.counted(2), { exact: true })).toBeVisible();
  await expect(page.getByRole('button', { name: words.removeSample })).toHaveCount(0);
});

test('an emoji alone is no name, and the teacher can count an answer whose sender is written like an earlier one', async ({ page, opened }) => {
  await opened();
  const chat = page.getByRole('textbox', { name: words.chat });
  await page.getByRole('button', { name: words.trySample }).click();
  const [code] = (await chat.inputValue()).match(/dlqa2\.\w+/g) ?? [];
  await page.getByRole('button', { name: words.removeSample }).click();
  await chat.fill(['🌸 Malee 🌸', '🌸 Ploy', 'Nong มาลี', 'Nong แซม'].map((name) => `10:32 ${name} ${code}`).join('\n'));
  const expectAnswers = (count: number) => expect(page.getByRole('status').getByText(words.counted(count), { exact: true })).toBeVisible();
  await expectAnswers(3);
  await page.getByText(words.uncountedAnswers(1)).click();
  const listed = page.getByRole('checkbox', { name: words.listedAnswer(4, words.reasons.similarName('Nong มาลี')) });
  await listed.check();
  await expectAnswers(4);
  await page.getByRole('checkbox', { name: words.showNames }).check();
  await expect(page.locator('.names li')).toHaveText(['🌸 Malee 🌸', '🌸 Ploy', 'Nong มาลี', 'Nong แซม']);
  await listed.uncheck();
  await expectAnswers(3);
});
