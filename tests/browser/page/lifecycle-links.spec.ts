// The main lab's links: a redrive budget of 2, an author's scenario as an agent's tool call, and the language after Back.
import type { Frame, Page } from '@playwright/test';
import { form } from '../../../web/src/labs/lifecycle/scenario/words.en.ts';
import { embed } from '../embedded-view.ts';
import { expect, Lab, openLabMenu, speak, test, turnTo } from '../lab.ts';
import { open } from '../stored-links.ts';

const putBack = (place: Page | Frame) => place.locator('[data-action=put-back]');

async function sharedLink(page: Page): Promise<string> {
  await openLabMenu(page);
  await page.locator('[data-action=share]').click();
  const shared = await page
    .getByRole('dialog')
    .locator('input, textarea')
    .evaluateAll((all: HTMLInputElement[]) => all.map(({ value }) => value));
  await page.keyboard.press('Escape');
  return /\d\.lifecycle\.[\w.~-]*/.exec(shared.join(' '))?.[0] ?? '';
}

test('with limits of 5, 2 and 30, Free play redrives twice and refuses the third, and Undo and a link restore each step', async ({
  lab,
  page,
  context,
}) => {
  await turnTo(page, '1.lifecycle.c~s1-2~f~a..f.p5-2-30');
  const steps = [
    [lab.move('redrive'), 'REDRIVEN', 1],
    [putBack(page), 'QUARANTINED', 1],
    [lab.move('redrive'), 'REDRIVEN', 2],
    [putBack(page), 'QUARANTINED', 2],
    [lab.move('redrive'), 'HELD:replay_limit', 2],
  ] as const;
  const expectStep = async (shown: Lab, [, state, redrives]: (typeof steps)[number]) => {
    await shown.expectState(state);
    await expect(shown.page.locator('.counters dd')).toHaveText(['0 of 5', '5', `${redrives} of 2`]);
    await expect(putBack(shown.page)).toHaveAttribute('aria-disabled', String(state !== 'REDRIVEN'));
    if (state === 'QUARANTINED') await expect(shown.answer).toContainText(lab.words.putBack);
  };
  const recipient = new Lab(await context.newPage(), 'en');
  for (const step of steps) {
    await step[0].click();
    await expectStep(lab, step);
    await open(recipient.page, `./#${await sharedLink(page)}`);
    await expectStep(recipient, step);
  }
  for (const step of steps.slice(0, -1).reverse()) {
    await lab.move('undo').click();
    await expectStep(lab, step);
  }
});

test('the shortcut moves no HELD or processed message, and no case, challenge or exercise has it', async ({ lab, page }) => {
  for (const [steps, state] of [
    ['~n12~k', 'HELD:expired'],
    ['~k', 'SUCCEEDED'],
  ] as const) {
    await turnTo(page, `1.lifecycle.c~s1-2~f~a~d${steps}..f`);
    await putBack(page).press('Enter');
    await lab.expectState(state);
  }
  for (const entry of ['story', 'story-refused', 'story-expires-in-flight']) {
    await turnTo(page, entry);
    await expect(lab.gate('redrive_budget')).toBeVisible();
    await expect(putBack(page)).toHaveCount(0);
  }
  const exercise = await page.context().newPage();
  await open(exercise, './levels.html#way-back');
  await expect(exercise.locator('li[data-gate]')).toHaveCount(8);
  await expect(putBack(exercise)).toHaveCount(0);
});

/** Each has the course's body, which a link leaves out. The agent's example has another. */
const SCENARIOS = {
  'options and rules': '1.lifecycle.c..f.p5-2-30',
  'an operation ID': '2.lifecycle.c...p5-2-30.iZW1haWwtNDE',
  'a named side effect': '4.lifecycle.c...p5-2-30.iZW1haWwtNDE.RW1haWwgc2VudA',
  'options and a named side effect': '4.lifecycle.c..f.p5-2-30.iZW1haWwtNDE.RW1haWwgc2VudA',
};

for (const [name, start] of Object.entries(SCENARIOS))
  test(`subject="agent" changes only the picture and the words of a link with ${name}`, async ({ page }) => {
    const lab = new Lab(page, 'en');
    await embed(page, 'element', { start });
    const message = await lab.message.innerText();
    const expectCall = async () => {
      await expect(lab.picture.locator('.agent')).toBeVisible();
      await expect(lab.picture.locator('.consumer')).toHaveText('Tool');
      expect(await lab.message.innerText()).toBe(message);
    };
    await page.addInitScript(() =>
      addEventListener('dlq-lab-link', (event) => Reflect.set(window, 'link', (event as CustomEvent).detail.link)),
    );
    await embed(page, 'element', { start, subject: 'agent' });
    await expectCall();
    expect(await page.evaluate(() => Reflect.get(window, 'link'))).toBe(start);
    await open(page, `./#${await sharedLink(page)}`);
    await expectCall();
  });

test('the form writes an agent’s link, whose run has the author’s names and no refund', async ({ page }) => {
  const lab = new Lab(page, 'en');
  await open(page, './#scenario');
  await page.getByRole('radio', { name: form.subject.agent }).check();
  await lab.button(form.start).click();
  const link = await sharedLink(page);
  await open(page, `./#${link}`);
  await expect(lab.picture.locator('.agent')).toBeVisible();
  await expect(lab.message).toContainText(/email-41.*malee@example\.com/s);
  for (const steps of ['', 'c', 'c~s1-2~f~a~d', 'c~s1-2~f~a~d~k', 'c~s1-2~f~a~u~d', 'c~s1-2~f~a~n12~d', 's1-2~u']) {
    // Without Free play's option, the guide speaks too.
    await turnTo(page, link.replace('.lifecycle...af', `.lifecycle.${steps}..a`));
    await expect(page, steps).toHaveURL(new RegExp(`lifecycle\\.${steps}\\.\\.a\\.`));
    if (!steps.includes('u')) await expect(lab.outcome.locator('..'), steps).toContainText('Email sent');
    await expect(page.locator('.dock'), steps).not.toContainText(/refund|charge|customer|consumer/i);
  }
  await embed(page, 'element', { start: link });
  const message = await lab.message.innerText();
  await lab.move('receive_cycle').click();
  await lab.picker.selectOption({ label: lab.words.menu.original });
  await expect(lab.state).toHaveText('READY');
  expect(await lab.message.innerText()).toBe(message);
});

test('after Back, the address has the language that is on screen', async ({ page }) => {
  await open(page, './?lang=en');
  await new Lab(page, 'en').freePlay();
  await speak(page, 'th');
  await page.goBack();
  await expect(new Lab(page, 'th').picker).toHaveValue('story');
  await expect(page).toHaveURL(/\?lang=th#/);
});
