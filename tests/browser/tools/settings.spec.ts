// The queue config checker: from pasted text, files or a folder to a fixed file.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { Page } from '@playwright/test';
import { example } from '../../../web/src/tools/config/example.ts';
import { en } from '../../../web/src/ui/text/en.ts';
import { expect, replace, testOf } from '../lab.ts';
import { settingsTexts } from '../words.ts';

const words = settingsTexts.en;
const test = testOf('settings', (page) => expect(page.locator('.verdict h2')).toBeVisible());
const fixture = (name: string) => readFileSync(new URL(`../../config/${name}`, import.meta.url), 'utf8');

const parts = (page: Page) => ({
  field: page.locator('.paste textarea'),
  result: page.getByRole('region', { name: words.result.title, exact: true }),
  status: page.getByRole('status', { name: en.answer.title, exact: true }),
  button: (name: string) => page.getByRole('button', { name, exact: true }),
  marks: (kind: 'finding' | 'changed') => page.locator(`[data-kind=${kind}] mark`),
});

test('a fix is applied, highlighted and undone', { tag: '@gate' }, async ({ page, opened }) => {
  const { field, result, status, button, marks } = parts(page);
  await opened();
  await expect(page.locator('.paste h2')).toHaveText('Example');
  await expect(page.getByText(words.input.formats)).toBeVisible();
  await expect(result.getByRole('button', { expanded: true })).toHaveText(/Error.*deploy_refused/s);
  await expect(result).toContainText('If the handler runs longer than 60 seconds, the message is processed twice.');
  await expect(marks('finding')).toHaveText('3');
  await button(words.fix.apply).click();
  await expect(status).toContainText('Changed line 3. No issues found. Checked 1 queue');
  await expect(marks('changed')).toHaveText('3');
  await expect(field).toHaveValue(example.replace('= 60', '= 1800'));
  await expect(result.getByRole('row', { name: 'visibility_timeout_seconds 30 minutes line 3' })).toBeVisible();
  await button(en.actions.undo).click();
  await expect(field).toHaveValue(example);

  await test.step('another value is previewed and applied', async () => {
    await page.getByRole('slider').press('End');
    await expect(status).toHaveText(words.finding.resolved('12 hours'));
    await button(words.fix.applyValue).click();
    await expect(field).toHaveValue(example.replace('= 60', '= 43200'));
  });
  await test.step('an answer adds a finding, and Undo restores what Reset replaced', async () => {
    await replace(field, fixture('13-answer-not-asked-for.tf'));
    await page.getByRole('group', { name: 'batchItemFailures' }).getByRole('button', { name: words.questions.yes }).click();
    await expect(result).toContainText('failures_ignored');
    await expect(result).toBeFocused();
    await button(en.actions.reset).click();
    await expect(field).toHaveValue(example);
    await expect(result).not.toContainText('failures_ignored');
    await button(en.actions.undo).click();
    await expect(result).toContainText('failures_ignored');
  });
  await test.step('the config enters the address only on Share', async () => {
    await expect(page).not.toHaveURL(/#./);
    await button(en.actions.share).click();
    await expect(page.getByRole('dialog').getByRole('textbox').first()).toHaveValue(/settings\.html.*#2\.settings\..*~h1$/);
    await button(en.actions.close).click();
    await replace(field, example);
    await expect(page).not.toHaveURL(/#./);
  });
  await test.step('a missing value is named and can be entered', async () => {
    await replace(field, example.replace('= 60', '= var.visibility'));
    await expect(status).toContainText(words.result.incomplete);
    await page.getByRole('textbox', { name: 'var.visibility' }).fill('1800');
    await page.keyboard.press('Enter');
    await expect(status).toContainText(words.result.clean);
  });
  await test.step('an unsafe fix says why, and a source connector gets none', async () => {
    await replace(field, fixture('advice/function-fix.yaml'));
    await expect(result.getByRole('button', { expanded: true })).toHaveText(/Note.*push_drops/s);
    await expect(result).toContainText(words.fix.unsafe.needs_permission);
    await expect(button(words.fix.apply)).toHaveCount(0);
    await button(words.fix.applyAnyway).click();
    await expect(field).toHaveValue(/DeadLetterConfig/);
    await expect(result).not.toContainText('push_drops');
    await expect(status).toContainText(words.result.clean);
    await replace(field, fixture('advice/source-connector.json'));
    await expect(result).toContainText('Only sink connectors have a DLQ.');
    await expect(page.getByRole('button', { name: /^Apply/ })).toHaveCount(0);
    await replace(field, fixture('31-quorum-meets-four.json'));
    await expect(result).toContainText('A message is deleted after 21 failed attempts, and no DLQ keeps it.');
  });
  await test.step('an unused DLQ is connected only on request', async () => {
    await replace(field, fixture('cases/fix-ignores-existing-dlq/template.yaml'));
    await expect(result).toContainText(words.fix.risks.existing_dlq);
    await expect(button(words.fix.apply)).toHaveCount(0);
    await button(words.fix.applyAnyway).click();
    await expect(field).toHaveValue(/deadLetterTargetArn: !GetAtt OrdersDeadLetterQueue\.Arn/);
  });
  await test.step('a note is listed, but is not an issue', async () => {
    await replace(field, 'class Mail\n  sidekiq_options retry: 0\nend\n');
    await expect(result.getByRole('button', { expanded: true })).toHaveText(/Note.*one_try/s);
    await expect(status).toHaveText(/No issues found.*0 with findings, 1 clean/);
  });
  await test.step('input without a queue is kept, and is never clean', async () => {
    await replace(field, 'resource "aws_sqs_queue" "a" {\n  visibility_timeout_seconds = (30\n');
    await expect(page.getByRole('alert')).toContainText('ends unexpectedly');
    await expect(field).toHaveValue(/aws_sqs_queue/);
    await replace(field, "import { Job } from 'bullmq';\n");
    await expect(result).toContainText('aws sqs get-queue-attributes');
    await expect(status).toHaveText(words.result.nothingChecked);
  });
});

test('a folder is checked as a project, and a fixed file keeps its encoding', async ({ page, opened, context }) => {
  const { field, result, status, button, marks } = parts(page);
  const utf16 = (text: string) => Buffer.from(`\ufeff# คิว\n${text}`.replaceAll('\n', '\r\n'), 'utf16le');
  const split = example.indexOf('resource "aws_lambda_function"');
  const queues = example.slice(0, split);
  const folder = test.info().outputPath('project');
  const files = {
    'infra/lambda.tf': example.slice(split),
    'infra/queues.tf': utf16(queues),
    'broken.json': '{"connector.class": }',
    'node_modules/a/main.tf': example,
    'package.json': '{}',
  };
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(`${folder}/${name}`), { recursive: true });
    writeFileSync(`${folder}/${name}`, content);
  }
  const expectProject = async () => {
    await expect(page.locator('.paste option')).toHaveText(['broken.json', 'infra/lambda.tf', 'infra/queues.tf']);
    await expect(button('infra/queues.tf:4')).toBeVisible();
    await expect(result).toContainText('broken.json:1 Invalid JSON');
  };
  const downloaded = async () => {
    const [download] = await Promise.all([page.waitForEvent('download'), button(words.input.download).click()]);
    expect(download.suggestedFilename()).toBe('queues.tf');
    return readFileSync(await download.path());
  };
  await opened();
  await page.locator('input[webkitdirectory]').setInputFiles(folder);
  await expectProject();
  await button(words.fix.apply).click();
  await expect(marks('changed')).toHaveText('4');
  await expect(status).toContainText(words.result.incomplete);
  expect(await downloaded()).toEqual(utf16(queues.replace('= 60', '= 1800')));
  await replace(field, (await field.inputValue()).replace('1800', '1900'));
  expect(await downloaded()).toEqual(utf16(queues.replace('= 60', '= 1900')));

  await test.step('a dropped folder gives the same result', async () => {
    await field.scrollIntoViewIfNeeded();
    const { x = 0, y = 0 } = (await field.boundingBox()) ?? {};
    const devtools = await context.newCDPSession(page);
    const data = { items: [], files: [folder], dragOperationsMask: 1 };
    for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
      await devtools.send('Input.dispatchDragEvent', { type, x: x + 20, y: y + 20, data });
    await expectProject();
  });
});

test('every queue’s findings are listed, and an answer applies to one queue', async ({ page, opened }) => {
  const { field, result, status, marks } = parts(page);
  const findings = result.locator('.findings > li > button');
  await opened();
  await replace(field, 'resource "aws_sqs_queue" "mail" {}\nresource "aws_sqs_queue" "orders" {}\n');
  await expect(status).toContainText('2 issues found');
  await expect(findings).toHaveText([/no_letters\s+aws_sqs_queue\.mail/, /no_letters\s+aws_sqs_queue\.orders/]);
  await findings.last().click();
  await expect(result.getByRole('button', { expanded: true })).toHaveText(/aws_sqs_queue\.orders/);
  await expect(marks('finding')).toHaveText('2');
  await page.getByRole('textbox', { name: /^aws_sqs_queue\.orders: .*longest run/ }).fill('900');
  await page.keyboard.press('Enter');
  await expect(findings.filter({ hasText: 'run_outlives_lease' })).toHaveText([/aws_sqs_queue\.orders/]);

  await replace(field, fixture('cases/functions-counted-as-queues/main.tf'));
  await expect(status).toContainText('Checked 0 queues and 1 function');
});

test('line numbers stay beside their lines after a long paste', async ({ page, opened }) => {
  const { field, marks } = parts(page);
  await opened();
  await field.fill(`${fixture('cases/answers-are-global/main.tf')}resource "aws_sqs_queue" "mail" {}\n`);
  await expect(marks('finding')).toHaveText('21');
  await expect.poll(() => field.evaluate((area) => area.scrollTop - (area.previousElementSibling?.scrollTop ?? 0))).toBe(0);
});

test('a Share link opens with the findings that an answer added', async ({ page, opened }) => {
  const { field, result, button } = parts(page);
  await opened();
  await replace(field, 'resource "aws_sqs_queue" "orders" {\n  visibility_timeout_seconds = 60\n}\n');
  await page.getByRole('textbox', { name: 'longest run time' }).fill('90');
  await page.keyboard.press('Enter');
  const rules = result.locator('.findings > li > button code');
  await expect(rules).toHaveText(['no_letters', 'run_outlives_lease']);
  await button(en.actions.share).click();
  const link = await page.getByRole('dialog').getByRole('textbox').first().inputValue();
  await opened(new URL(link).hash.slice(1));
  await expect(field).toHaveValue(/"aws_sqs_queue" "queue"/);
  await expect(rules).toHaveText(['no_letters', 'run_outlives_lease']);
  await expect(field).not.toHaveValue(/lambda/);
  await expect(page.getByText('longest_run=90')).toBeVisible();
});

test('a value that a SAM config overrides is named, and an answer settles it', async ({ page, opened }) => {
  const { status } = parts(page);
  await opened();
  const files = ['template.yaml', 'samconfig.toml'].map((name) => ({
    name,
    mimeType: 'text/plain',
    buffer: Buffer.from(fixture(`cases/samconfig-overrides/${name}`)),
  }));
  await page.locator('input[type=file]').first().setInputFiles(files);
  for (const [name, value] of [
    ['Visibility', '400'],
    ['DlqRetention', '1209600'],
  ] as const) {
    await expect(status).toContainText(words.result.incomplete);
    await page.getByRole('textbox', { name: `samconfig.toml:4 may give ${name} another value` }).fill(value);
    await page.keyboard.press('Enter');
  }
  await expect(status).toContainText(words.result.clean);
});
