// An unfinished attempt at a DLQ exercise outlives a reload, until it is reset, solved or cleared.
import type { Page } from '@playwright/test';
import { embed } from '../embedded-view.ts';
import { check, codeField, feedback, pick, solveFirstContact } from '../exercise.ts';
import { expect, Lab, test, whole } from '../lab.ts';
import { step } from '../solvers/dlq.ts';
import { open } from '../stored-links.ts';

async function reload(page: Page): Promise<void> {
  await page.reload();
  await whole(page);
}

async function begin(page: Page, exercise: string, ...steps: string[]): Promise<Lab> {
  const lab = new Lab(page, 'en');
  await open(page, `./levels.html#${exercise}`);
  for (const one of steps) await step(lab, one);
  return lab;
}

test('an attempt continues after a reload, and earns its code', async ({ page }) => {
  const lab = await begin(page, 'passing-fault', 'o', 'o');
  await reload(page);
  await expect(lab.counter('total')).toHaveText('2');
  for (const one of ['s1-2', 'o']) await step(lab, one);
  await expect(codeField(page)).toHaveValue(/^dlq1\.passing-fault\./);
  await reload(page);
  await expect(lab.counter('total'), 'a solved exercise starts again').toHaveText('0');
});

test('Undo goes back to the start of the exercise, and no further', async ({ page }) => {
  const lab = await begin(page, 'way-back', 'a', 'f');
  await reload(page);
  for (const _ of ['a', 'f']) await lab.move('undo').click();
  await expect(lab.gate('approval').getByRole('radio', { name: lab.words.inputs.notYet })).toBeChecked();
  await expect(lab.move('undo')).toBeDisabled();
  await expect(lab.state).toHaveText('QUARANTINED');
});

test('a wrong prediction stays wrong', async ({ page }) => {
  const lab = await begin(page, 'schema-three', 'a');
  await step(lab, 'd', 'REDRIVEN');
  await expect(lab.state).toHaveText('HELD');
  const said = await feedback(page).innerText();
  await reload(page);
  await expect(lab.state).toHaveText('HELD');
  await expect(feedback(page)).toHaveText(said, { useInnerText: true });
  await expect(codeField(page)).toHaveCount(0);
});

test('a trace keeps its question and its first answers', async ({ page }) => {
  const say = async (...codes: string[]) => {
    for (const code of codes) await page.locator('.say', { hasText: new RegExp(`^${code}$`) }).press('Enter');
  };
  await begin(page, 'foretell');
  await say('RETRY', 'RETRY', 'RETRY');
  const question = await page.locator('.ask').innerText();
  await reload(page);
  await expect(page.locator('.ask')).toHaveText(question, { useInnerText: true });
  await say('QUARANTINED', 'REDRIVEN', 'HELD:not_quarantined');
  await expect(page.locator('.say')).toHaveCount(0);
  await expect(codeField(page)).toHaveCount(0);
});

test('the gates’ switches and their check are kept', async ({ page }) => {
  await begin(page, 'repair-rules');
  await page.locator('.switches input').first().check();
  await check(page);
  const found = await page.locator('.broken li').allInnerTexts();
  expect(found).not.toEqual([]);
  await reload(page);
  await expect(page.locator('.switches input:checked')).toHaveCount(1);
  await expect(page.locator('.broken li')).toHaveText(found, { useInnerText: true });
});

test('Reset and Next student clear it', async ({ page }) => {
  const lab = await begin(page, 'passing-fault', 'o');
  await lab.move('reset').click();
  await reload(page);
  await expect(lab.counter('total')).toHaveText('0');

  await pick(page, 'first-contact');
  await solveFirstContact(page);
  await pick(page, 'passing-fault');
  await expect(page).toHaveURL(/#passing-fault$/);
  await step(lab, 'o');
  await reload(page);
  await expect(lab.counter('total')).toHaveText('1');
  await open(page, './practice.html#codes');
  await page.locator('[data-action=next-student]').click();
  await Promise.all([page.waitForEvent('load'), lab.button('Clear everything').click()]);
  await begin(page, 'passing-fault');
  await expect(lab.counter('total')).toHaveText('0');
});

test('a link to another exercise opens that one, and a damaged attempt is dropped', async ({ page }) => {
  const lab = await begin(page, 'passing-fault', 'o');
  await begin(page, 'first-contact');
  await expect(page.locator('select.picker')).toHaveValue('first-contact');
  await expect(lab.counter('total')).toHaveText('0');
  await begin(page, 'passing-fault');
  await expect(lab.counter('total'), 'a lab that only loads replaces nothing').toHaveText('1');

  await page.evaluate(() => {
    const saved = new URLSearchParams(sessionStorage.getItem('dlq-lab-attempt-v1') ?? '');
    saved.set('steps', '99.lifecycle.nonsense');
    sessionStorage.setItem('dlq-lab-attempt-v1', String(saved));
  });
  await reload(page);
  await expect(lab.counter('total')).toHaveText('0');
  await expect(page.getByRole('alert')).toHaveCount(0);
});

test('an embedded exercise keeps its attempt too', async ({ page }) => {
  const lab = new Lab(page, 'en');
  const attributes = { lab: 'levels', level: 'passing-fault', compact: '' };
  await embed(page, 'element', attributes);
  await step(lab, 'o');
  await embed(page, 'element', attributes);
  await expect(lab.counter('total')).toHaveText('1');
});
