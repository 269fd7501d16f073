// What a class poll cannot tell from a chat, it lists: the teacher leaves an answer out, or counts it.
import type { Locator, Page } from '@playwright/test';
import { faults } from '../axe.ts';
import { expect, testOf } from '../lab.ts';
import { classTexts } from '../words.ts';

const words = classTexts.en;

const test = testOf('class', (page) => expect(page.locator('dlq-lab-class .card').first()).toBeVisible());

const status = (page: Page): Locator => page.getByRole('status').filter({ has: page.locator('b') });

/** Pastes these lines, with an answer code in place of each `CODE`. */
async function paste(page: Page, lines: string[]): Promise<void> {
  const chat = page.getByRole('textbox', { name: words.chat });
  await chat.clear();
  await page.getByRole('button', { name: words.trySample }).click();
  const [code = ''] = (await chat.inputValue()).match(/dlqa2\.\w+/) ?? [];
  await page.getByRole('button', { name: words.removeSample }).click();
  await chat.fill(lines.join('\n').replaceAll('CODE', code));
}

/** Opens a list by keyboard, and returns its checkboxes. */
async function openList(page: Page, title: string): Promise<Locator> {
  await page.getByText(title, { exact: true }).press('Enter');
  return page.getByRole('group', { name: title }).getByRole('checkbox');
}

test('the poll says how many answers have no name, and the teacher can leave any of them out', async ({ page, opened }) => {
  await opened();
  await paste(page, ['10:32 Sam CODE', '10:33 Sam Lee CODE', '10:34 Sam Lee CODE']);
  await expect(status(page)).toHaveText(`${words.counted(3)} ${words.unnamedAnswers(2)}`);
  const listed = await openList(page, words.possibleRepeats(2));
  await expect(listed.last()).toHaveAccessibleName(/^Line 3: no name 10:34 Sam Lee dlqa2/);
  await listed.last().press('Space');
  await expect(status(page)).toHaveText(`${words.counted(2)} ${words.unnamedAnswers(1)} ${words.notCounted(1)}`);
  await expect(page.locator('.piles > li')).toContainText(words.counted(2));
  await expect(listed.last()).toBeFocused();
  await expect(listed.last()).not.toBeChecked();
  expect(await faults(page)).toEqual([]);
});

test('the poll lists every answer that it does not count, and the teacher can count it', async ({ page, opened }) => {
  await opened();
  await paste(page, ['Poll', 'CODE', 'CODE', 'CODE', 'CODE']);
  await expect(status(page)).toHaveText(`${words.counted(1)} ${words.notCounted(3)}`);
  const listed = await openList(page, words.uncountedAnswers(3));
  await expect(listed).toHaveCount(3);
  for (const checkbox of await listed.all()) await checkbox.check();
  await expect(status(page)).toHaveText(words.counted(4));
  await test.step('the choices stay when the chat is pasted again with more lines', async () => {
    await paste(page, ['Good morning', 'Poll', 'CODE', 'CODE', 'CODE', 'CODE', 'CODE']);
    await expect(status(page)).toHaveText(`${words.counted(4)} ${words.notCounted(1)}`);
  });
});
