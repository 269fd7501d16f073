// The triage page sends nothing that its own inputs warn against: a provider's report, possible copies, or a misread file.
import type { Page } from '@playwright/test';
import { texts } from '../../../web/src/ui/text/language.ts';
import { faults } from '../axe.ts';
import { expect, replace, testOf, whole } from '../lab.ts';
import { benchTexts } from '../words.ts';
import { charges, expectReady, exportOf, idsUpTo, noEffect, openCharges, terms } from './triage-charges.ts';
import { answer, button, download, drop, enter, fixture, group } from './triage-steps.ts';

const test = testOf('bench');
const words = benchTexts.en;

const outcomeColumn = (page: Page, file = 'provider.csv') => page.getByRole('combobox', { name: words.evidence.question(file) });
const copiesAnswer = (page: Page, name: keyof typeof words.copies.answers) =>
  page.getByRole('radiogroup', { name: words.copies.question }).getByRole('radio', { name: words.copies.answers[name] });

const windows874 = (text: string) => Uint8Array.from(text, (letter) => letter.charCodeAt(0) - (letter >= 'ก' ? 0xd60 : 0));
const utf16WithoutMark = (text: string) => new Uint8Array(Buffer.from(text, 'utf16le'));

test.describe('a report', () => {
  test('with twelve decline codes keeps the charged payments in a group of their own', async ({ page, opened }) => {
    await opened();
    let row = 0;
    const report = fixture('incident/provider.csv').replaceAll('not_charged', () => `declined_${row++ % 12}`);
    await drop(page, { 'export.json': fixture('incident/export.json'), 'provider.csv': report, 'terms.json': terms() });
    await expect(page.locator('.group mark')).toHaveCount(13);
    await expect(group(page, 'provider.status: charged').locator('.size')).toHaveText(/^10/);
    await expect(outcomeColumn(page)).toHaveValue('provider.status');
    await answer(page, 'declined_0', 'effect', 'No');
    await expectReady(page, 2, 298);
  });

  test('of four rows shows each status of its 18th column, also an empty one, however it is grouped', async ({ page, opened }) => {
    await opened();
    const others = Array.from({ length: 16 }, (_, index) => `field_${index}`);
    const rows = ['captured', 'declined', 'voided', ''].map((status, index) => [`op-${index + 1}`, ...others.map(() => ''), status]);
    await openCharges(page, 4, [['operation_id', ...others, 'status'], ...rows].join('\n'));
    const outcomes = [...['captured', 'declined', 'voided'].map((it) => `provider.status: ${it}`), words.groups.empty('provider.status')];
    await expect(page.locator('.group mark')).toHaveText(outcomes);

    await page.locator('[data-term=by] summary').click();
    await expect(page.getByRole('checkbox', { name: 'provider.status' })).toHaveCount(0);
    await page.getByRole('checkbox', { name: 'schema', exact: true }).uncheck();
    expect(JSON.parse((await download(page, words.files.saveTerms)).toString()).by).toBe('type');
    await expect(page.locator('.group mark')).toHaveText(outcomes);
  });

  test('with another outcome column loses the answers that released its rows, until Undo', async ({ page, opened }) => {
    await opened();
    const report = 'operation_id,status,result\nop-1,closed,money_moved\nop-2,closed,refused\nop-3,open,waiting';
    await openCharges(page, 4, report, { by: 'type' });
    await answer(page, 'status: closed', 'effect', 'No');
    await answer(page, 'status: open', 'effect', 'Unknown');
    await answer(page, 'no row', 'effect', 'No');
    await expectReady(page, 3, 1);

    await outcomeColumn(page).selectOption('result');
    await expectReady(page, 1, 3);
    await expect(page.getByText(words.evidence.cleared)).toBeVisible();
    await expect(group(page, 'result: money_moved').locator('[data-term=effect]')).toHaveClass('open');
    await expect(group(page, 'result: waiting').getByRole('radio', { name: 'Unknown' })).toBeChecked();
    expect(await faults(page)).toEqual([]);
    const saved = JSON.parse((await download(page, words.files.saveTerms)).toString());
    expect(saved).toMatchObject({ version: 5, 'outcome-column': 'provider.result' });

    await button(page, texts.en.actions.undo).click();
    await expectReady(page, 3, 1);
    await expect(outcomeColumn(page)).toHaveValue('provider.status');

    await outcomeColumn(page).selectOption({ label: words.evidence.beingListed });
    await expect(page.locator('.group mark')).toHaveText([words.groups.hasRow('provider.csv'), words.groups.noRow('provider.csv')]);
    await expect(page.getByText(words.doubts.missing_row('provider.csv'))).toBeVisible();
    await button(page, `${words.files.remove} provider.csv`).click();
    await expect(outcomeColumn(page)).toHaveCount(0);
    expect(JSON.parse((await download(page, words.files.saveTerms)).toString())).not.toHaveProperty('outcome-column');
  });

  test('that replaces a list of IDs is asked about again', async ({ page, opened }) => {
    await opened();
    await openCharges(page, 2, 'operation_id\nop-1\nop-2');
    await answer(page, words.groups.hasRow('provider.csv'), 'effect', 'No');
    await expectReady(page, 2, 0);
    await drop(page, { 'provider.csv': 'operation_id,status\nop-1,charged\nop-2,declined' });
    await expectReady(page, 0, 2);
  });

  test('with too many outcomes leaves the rest held, and each message shows its own', async ({ page, opened }) => {
    await opened();
    await openCharges(page, 53, ['operation_id,status', ...idsUpTo(53).map((id) => `${id},code_${id}`)].join('\n'), noEffect);
    await expectReady(page, 0, 53);
    const rest = group(page, words.groups.other);
    await expect(rest).toContainText(words.groups.tooManyValues);
    await expect(rest.getByRole('radio')).toHaveCount(0);
    await rest.getByRole('button').first().click();
    await expect(page.locator('.message mark')).toHaveText('provider.status: code_op-51');
  });

  test('is not covered by an answer for all messages, and the page says what to do instead', async ({ page, opened }) => {
    await opened();
    await openCharges(page, 3, 'operation_id,status\nop-1,Charged\nop-2,declined', { effect: 'none' });
    await expectReady(page, 1, 2);
    await expect(page.getByText(words.groups.unreadByBlanket)).toHaveCount(2);
    await button(page, words.groups.clearBlanket).first().click();
    await answer(page, 'declined', 'effect', 'No');
    await expectReady(page, 1, 2);
    await expect(group(page, 'declined').locator('.outcome b')).toHaveClass('pass');
  });

  test('is not covered by an answer from before it was pasted, and a refused paste keeps its text', async ({ page, opened }) => {
    await opened();
    await drop(page, { 'export.json': charges(3), 'terms.json': terms(noEffect) });
    await expectReady(page, 3, 0);
    const field = page.getByLabel(words.evidence.pasteLabel);
    await button(page, words.evidence.paste).click();
    await expect(field).toBeFocused();
    const broken = 'operation_id,status\nop-1,charged,extra';
    await replace(field, broken);
    await button(page, words.evidence.add).click();
    await expect(page.getByRole('region', { name: words.evidence.paste }).getByRole('alert')).toContainText('pasted.csv, line 2');
    await expect(field).toHaveValue(broken);

    await replace(field, 'operation_id\tstatus\nop-1\tcharged\n');
    await button(page, words.evidence.add).click();
    await expectReady(page, 2, 1);
    await expect(field).toBeHidden();
    await expect(page.locator('.group mark')).toHaveText('pasted.status: charged');
    await expect(page.getByText(words.groups.unread)).toBeVisible();

    await button(page, words.evidence.paste).click();
    await replace(field, 'operation_id,status\nop-2,captured');
    await button(page, words.evidence.add).click();
    await expectReady(page, 1, 2);
    await expect(outcomeColumn(page, 'pasted-2.csv')).toHaveValue('pasted-2.status');
  });
});

test.describe('copies', () => {
  const events = exportOf([1001, 1001, 1002].map((order_id, index) => ({ event_id: `evt-${index + 1}`, order_id })));

  test('are held until the user says that they are different operations', async ({ page, opened }) => {
    await opened();
    await drop(page, { 'export.json': events, 'terms.json': terms({ ...noEffect, operation: 'body.event_id' }) });
    await expectReady(page, 2, 1);
    await expect(page.getByRole('list', { name: words.copies.title })).toHaveText('#1 evt-1 = #2 evt-2');
    await expect(page.getByText('hold-copies'), 'the page does not ask for an edit of the terms file').toHaveCount(0);
    await whole(page);
    expect(await faults(page)).toEqual([]);
    for (const [name, ready] of [
      ['different', 3],
      ['same', 2],
      ['different', 3],
      ['unknown', 2],
    ] as const) {
      await copiesAnswer(page, name).press(' ');
      await expectReady(page, ready, 3 - ready);
      await expect(page.getByText(words.copies.results[name])).toBeVisible();
    }
  });

  test('that appear after that answer are asked about again', async ({ page, opened }) => {
    await opened();
    const stated = terms({ ...noEffect, operation: 'MessageId', 'hold-copies': false });
    await drop(page, { 'export.json': events, 'terms.json': stated });
    await enter(page, words.terms.operation, 'body.event_id');
    await expect(copiesAnswer(page, 'unknown')).toBeChecked();
    await expectReady(page, 2, 1);
  });

  test('are the stated condition of a suggested ID that is not named as a key', async ({ page, opened }) => {
    await opened();
    await drop(page, { 'export.json': exportOf([{ event_id: 'evt-1' }, { event_id: 'evt-2' }]) });
    await expect(button(page, words.useOperationIf('body.event_id'))).toBeVisible();
    await expect(button(page, words.useOperation('body.event_id'))).toHaveCount(0);
  });
});

test.describe('a file as people save it', () => {
  test('is refused with its name and line if it could be misread, and the result stays', async ({ page, opened }) => {
    await opened();
    await drop(page, { 'export.json': charges(2), 'terms.json': terms(noEffect) });
    await expectReady(page, 2, 0);
    const thaiRule = terms({ rules: [{ where: { 'body.note': 'จ่ายแล้ว' }, fixed: false }, ...noEffect.rules] });
    const manyColumns = Array.from({ length: 1001 }, (_, index) => `c${index}`).join();
    const cases: [name: string, content: string | Uint8Array, error: RegExp][] = [
      ['thai.json', windows874(thaiRule), /^thai\.json, line 1: .*Windows-874/],
      ['wide.json', utf16WithoutMark(terms()), /^wide\.json, line 1: .*UTF-16/],
      ['wide-thai.json', utf16WithoutMark(thaiRule), /^wide-thai\.json.*UTF-16/],
      ['thai.txt', windows874('ใบสั่ง-1,1\n'), /^thai\.txt, line 1: .*Windows-874/],
      ['wide.csv', utf16WithoutMark('operation_id,redrives\nop-1,1\n'), /^wide\.csv, line 1: .*UTF-16/],
      ['ids.csv', windows874('operation_id,status\nใบสั่ง-1,charged\n'), /^ids\.csv, line 2: .*Windows-874/],
      ['report.csv', utf16WithoutMark('operation_id,status\nop-1,charged\n'), /^report\.csv.*UTF-16/],
      ['quotes.csv', 'operation_id,status,note\nop-2,declined,"rush\nop-1,charged,27" monitor\n', /^quotes\.csv, line 2: .*quotation mark/],
      ['two.csv', 'operation_id,status\nop-2,declined\nstatus,operation_id\ncharged,op-1\n', /^two\.csv, line 3: .*another header/],
      ['columns.csv', manyColumns, /^columns\.csv, line 1: .*1,?000 columns/],
    ];
    for (const [name, content, error] of cases) {
      await drop(page, { [name]: content });
      await expect(page.getByRole('alert')).toHaveText(error);
      await button(page, `${words.files.remove} ${name}`).click();
      await expectReady(page, 2, 0);
    }
  });

  test('is read in Windows-874 if only an unused column has Thai', async ({ page, opened }) => {
    await opened();
    await openCharges(page, 2, windows874('operation_id,status,customer\r\nop-1,charged,สมชาย\r\nop-2,not_charged,มาลี\r\n'));
    await answer(page, 'not_charged', 'effect', 'No');
    await expectReady(page, 1, 1);
  });

  test('holds a message whose ID a spreadsheet has rewritten, and says so in its group', async ({ page, opened }) => {
    await opened();
    await drop(page, {
      'export.json': exportOf([{ operation_id: '999' }, { operation_id: '1000' }, { operation_id: '1002' }]),
      'provider.csv': 'id,status\n999,charged\n"1,000",charged\n',
      'terms.json': terms(),
    });
    await answer(page, 'no row', 'effect', 'No');
    await expectReady(page, 1, 2);
    await expect(group(page, 'no row')).toContainText('rewritten ID');
  });
});
