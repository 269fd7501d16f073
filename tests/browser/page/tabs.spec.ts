// Two tabs share one browser storage: neither may overwrite what the other has saved.
import type { BrowserContext, Page } from '@playwright/test';
import { expectSolved, noteEvidence, noteReason, openHandIn, solveFirstContact, solvePassingFault } from '../exercise.ts';
import { expect, test, whole } from '../lab.ts';
import { levelsTexts } from '../words.ts';

async function openTab(context: BrowserContext, address: string): Promise<Page> {
  const tab = await context.newPage();
  await tab.goto(address);
  await whole(tab);
  return tab;
}

/** Waits until a write has reached the other tab's process. */
async function replicated(from: Page, to: Page): Promise<void> {
  const stored = (tab: Page) => tab.evaluate(() => ({ ...localStorage }));
  await expect.poll(() => stored(to)).toEqual(await stored(from));
}

test('exercises solved in two tabs add up', async ({ context }) => {
  const first = await openTab(context, './levels.html#first-contact');
  const second = await openTab(context, './levels.html#passing-fault');
  await solveFirstContact(first);
  await replicated(first, second);
  await solvePassingFault(second);
  await second.reload();
  await expectSolved(second, 2);
  await expectSolved(first, 2);
});

test('progress that one tab resets is not restored by the other', async ({ context }) => {
  const first = await openTab(context, './levels.html#first-contact');
  await solveFirstContact(first);
  const second = await openTab(context, './levels.html#passing-fault');
  await expectSolved(second, 1);
  await openHandIn(first);
  await first.getByRole('button', { name: levelsTexts.en.forget }).click();
  await replicated(first, second);
  await solvePassingFault(second);
  await expectSolved(second, 1);
  await second.reload();
  await expectSolved(second, 1);
});

test('a note keeps the reason and evidence entered in either tab', async ({ context }) => {
  const first = await openTab(context, './levels.html#hold-note');
  const second = await openTab(context, './levels.html#hold-note');
  await noteEvidence(first).nth(0).check();
  await replicated(first, second);
  await noteEvidence(second).nth(1).check();
  await noteReason(second).selectOption('expired');
  await second.reload();
  await expect(noteEvidence(second).nth(0)).toBeChecked();
  await replicated(second, first);
  await noteEvidence(first).nth(0).uncheck();
  await first.reload();
  await expect(noteReason(first)).toHaveValue('expired');
  const evidence = noteEvidence(first);
  await expect(evidence.nth(0)).not.toBeChecked();
  await expect(evidence.nth(1)).toBeChecked();
});

test('the checklist keeps the answers entered in either tab', async ({ context }) => {
  const answers = (tab: Page) => tab.locator('.checklist input');
  const first = await context.newPage();
  const second = await context.newPage();
  for (const tab of [first, second]) {
    await tab.goto('./learn.html#checklist');
    await expect(answers(tab).first()).toBeVisible();
  }
  await answers(first).nth(0).fill('14 days');
  await replicated(first, second);
  await answers(second).nth(1).fill('on call');
  await second.reload();
  const saved = answers(second);
  await expect(saved.nth(0)).toHaveValue('14 days');
  await expect(saved.nth(1)).toHaveValue('on call');
});
