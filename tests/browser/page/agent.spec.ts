// An agent's tool call: the lab that speaks of it, and calls that people paste.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { words as callEn } from '../../../web/src/labs/lifecycle/agent/words.en.ts';
import { words as callTh } from '../../../web/src/labs/lifecycle/agent/words.th.ts';
import { answerCode } from '../../../web/src/labs/lifecycle/parts/result/code.ts';
import { codeField } from '../exercise.ts';
import { expect, Lab, replace, speak, test, testOf, turnTo } from '../lab.ts';
import { benchTexts } from '../words.ts';

const call = { en: callEn, th: callTh };

test('a tool call has its own words, its own timeout case, and a link with its letter opens it', async ({ lab }) => {
  const { page } = lab;
  const { answer, lab: called } = call.en.text;
  const operation = lab.operation;
  await lab.picker.selectOption({ label: lab.words.menu.agent });
  await lab.press('receive_cycle');
  await expect(operation).toContainText('refund-1042-1');
  await expect(page).toHaveURL(/#1\.lifecycle\.c\.\.a$/);
  await expect(lab.due).toHaveText('How do you get this refund through?');
  await lab.press('redrive');
  await expect(lab.answer).toContainText(answerCode({ held: { at: 'redrive', reason: 'approval_required' } }));
  await expect(lab.answer).toContainText(answer?.why?.approval_required ?? '?');
  // Starting over stays with the call, and the way back leads to the message.
  await lab.restart();
  await expect(lab.forward).toHaveText('Run the agent');
  await expect(operation).toContainText('refund-1042-1');
  await lab.forward.click();
  await page.locator('[data-option=deploy]').click();
  for (let click = 0; click < 4; click++) await lab.forward.click();
  await test.step('its question stays open after a reload', async () => {
    await expect(page).toHaveURL(/~u\.\.aq$/);
    const reloaded = await page.context().newPage();
    await reloaded.goto(page.url());
    await expect(reloaded.locator('.exhibit')).toBeVisible();
    await expect(reloaded.locator('[data-forward], .gate')).toHaveCount(0);
    await reloaded.close();
  });
  await lab.move('unchecked').click();
  await expect(page.locator('.outcome')).toHaveText('฿200 refunded for a ฿100 order');
  await expect(operation).toContainText('refund-1042-1');
  await lab.picker.selectOption('story');
  await expect(operation).toContainText('video-review-17');
  await turnTo(page, '1.lifecycle.c~s1-2~a~f~u..a');
  await expect(operation).toContainText('refund-1042-1');
  await expect(page.getByRole('region', { name: called?.title ?? '?' })).toBeVisible();
  await speak(page, 'th');
  await expect(page.getByRole('region', { name: call.th.text.lab?.title ?? '?' })).toBeVisible();
});

test('asked again, the model writes another amount, which gate 7 refuses; no answer is stored', async ({ lab, page }) => {
  await turnTo(page, '1.lifecycle.c..a');
  await expect(lab.picture.locator('.agent')).toBeVisible();
  await expect(lab.picture).toContainText('Payment provider');
  await page.locator('[data-option=rewrite]').click();
  await expect(lab.message.locator('.candidate mark')).toHaveText(['"amount": "1000.00"', '"schema_version": 1']);
  await lab.expectVerdicts('redrive', ['body'], ['stopped']);
  await page.locator('[data-option=deploy]').click();
  for (let click = 0; click < 3; click++) await lab.forward.click();
  await expect(lab.coins).toHaveText(['100']);
  await lab.forward.click();
  expect(await page.evaluate(() => localStorage.getItem('dlq-lab-tour'))).toBeNull();
});

test.describe('in Thai', () => {
  test.use({ language: 'th' });

  testOf('levels')('a tool call is led through its level, which asks the provider first', async ({ page, opened }) => {
    const lab = new Lab(page, 'th');
    await opened('no-answer');
    await lab.effect('none');
    await lab.approve();
    await lab.fix();
    for (const move of ['redrive', 'consume'] as const) await lab.move(move).press('Enter');
    await expect(codeField(page)).toHaveValue(/^dlq1\.no-answer\./);
  });
});

const pasting = testOf('bench');

pasting('a saved run shows the call alone: what stands around it may hold secrets', async ({ page, opened }) => {
  const words = benchTexts.en;
  await opened();
  const sample = readFileSync(fileURLToPath(new URL('../../triage/samples/openai-agents-1-run-state.json', import.meta.url)), 'utf8');
  await replace(page.getByRole('textbox', { name: words.input.label, exact: true }), sample);
  await expect(page.getByRole('region', { name: words.findings.calls })).toContainText('refund_order');
  await expect(page.locator('.message')).toBeVisible();
  const pasted = page.locator('.triage');
  await expect(pasted).not.toContainText('not-a-real-key');
  await expect(pasted).not.toContainText('api_key');
});
