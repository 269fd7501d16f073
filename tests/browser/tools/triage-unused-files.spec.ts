// The triage page approves nothing while a report or a ledger that the user has offered is not in use.
import type { Page } from '@playwright/test';
import { texts } from '../../../web/src/ui/text/language.ts';
import { faults } from '../axe.ts';
import { expect, replace, testOf, whole } from '../lab.ts';
import { benchTexts } from '../words.ts';
import { charges, expectReady, exportOf, noEffect, terms } from './triage-charges.ts';
import { answer, button, drop, enter, totals } from './triage-steps.ts';

const test = testOf('bench');
const words = benchTexts.en;

const reportField = (page: Page) => page.getByLabel(words.evidence.pasteLabel);
const unusedFiles = (page: Page) => page.getByRole('group', { name: words.unused.title });
const remove = (page: Page, name: string) => button(page, `${words.files.remove} ${name}`);

async function openReadyCharges(page: Page, others: object = {}): Promise<void> {
  await drop(page, { 'export.json': charges(2), 'terms.json': terms({ ...noEffect, ...others }) });
  await whole(page);
}

async function paste(page: Page, report: string): Promise<void> {
  await button(page, words.evidence.paste).click();
  await replace(reportField(page), report);
}

async function expectNoApproval(page: Page): Promise<void> {
  await button(page, words.result.approve).press('Enter');
  await whole(page);
  await expect(button(page, words.result.withdraw)).toHaveCount(0);
  await expect(totals(page)).toHaveText(words.result.waiting('2', '0'));
  await expect(unusedFiles(page)).toBeFocused();
}

test.describe('a pasted report', () => {
  test('that was refused keeps its error and stops the approval, until it is added', async ({ page, opened }) => {
    await opened();
    await openReadyCharges(page);
    await paste(page, 'id,status\nOP-1,captured\nop-2,captured');
    await button(page, words.evidence.add).click();
    const error = page.getByRole('region', { name: words.evidence.paste }).getByRole('alert');
    await expect(error).toContainText('only if case is ignored');
    await enter(page, words.terms.ttl, '4d');
    await expectNoApproval(page);
    await expect(error).toContainText('only if case is ignored');
    expect(await faults(page)).toEqual([]);

    await replace(reportField(page), 'id,status\nop-1,captured');
    await button(page, words.evidence.add).click();
    await expectReady(page, 1, 1);
    await expect(unusedFiles(page)).toHaveCount(0);
  });

  test('that was never added stops it too, even out of view, until it is removed', async ({ page, opened }) => {
    await opened();
    await openReadyCharges(page);
    await paste(page, 'id,status\nop-1,captured');
    await button(page, words.evidence.paste).click();
    await expectNoApproval(page);
    await button(page, `${words.unused.show} pasted.csv`).press('Enter');
    await expect(reportField(page)).toBeFocused();

    await remove(page, 'pasted.csv').press('Enter');
    await expect(button(page, words.result.approve)).toBeFocused();
    await expect(reportField(page)).toHaveValue('');
    await page.keyboard.press('Enter');
    await expect(totals(page)).toHaveText(words.result.decided('2', '0'));
  });
});

test.describe('a refused file', () => {
  test('stops the approval until a file of that name is added, or it is removed', async ({ page, opened }) => {
    await opened();
    await openReadyCharges(page);
    await drop(page, { 'provider.csv': 'id,status\nOP-1,captured', 'sent.ledger': 'op-2,1' });
    await enter(page, words.terms.ttl, '4d');
    await expectNoApproval(page);
    await expect(unusedFiles(page).getByRole('alert')).toContainText('provider.csv, line 2');

    await drop(page, { 'provider.csv': 'id,status\nop-1,failed' });
    await answer(page, 'status: failed', 'effect', 'No');
    // The ledger came with the refused report, so it was not added either.
    await expectNoApproval(page);
    await remove(page, 'sent.ledger').click();
    await expectReady(page, 2, 0);
  });

  test('stops the download of a plan that was approved before, and stays with its export', async ({ page, opened }) => {
    await opened();
    await openReadyCharges(page, { approved: true });
    await drop(page, { 'provider.csv': 'id,status\nOP-1,captured' });
    await button(page, words.result.plan).click();
    await whole(page);
    await expect(page.locator('.result .feedback')).not.toContainText('Unzip');
    await expect(unusedFiles(page)).toBeFocused();

    await drop(page, { 'other.json': exportOf([{ operation_id: 'op-9' }]) });
    await expectReady(page, 0, 1);
    await expect(unusedFiles(page)).toHaveCount(0);
    await button(page, texts.en.actions.undo).click();
    await expect(unusedFiles(page)).toContainText('provider.csv');
  });
});
