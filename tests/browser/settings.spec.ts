// The settings lab as a reviewer uses it: from the first accident to the changed line, and to their own settings.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Page } from '@playwright/test';
import { en } from '../../web/src/text/en.ts';
import { expect, replace, testOf } from './lab.ts';
import { settingsTexts } from './words.ts';

const words = settingsTexts.en;

const test = testOf('settings', (page, language) => expect(verdict(page, settingsTexts[language].verdict)).toBeVisible());

const verdict = (page: Page, name = words.verdict) => page.getByRole('region', { name, exact: true });

const says = (page: Page) => verdict(page).getByRole('status', { name: en.answer.title, exact: true });

const field = (page: Page) => page.getByRole('region', { name: words.title, exact: true }).getByRole('textbox');

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

const settings = (name: string) => readFileSync(fileURLToPath(new URL(`../settings/${name}`, import.meta.url)), 'utf8');

test('the example is handled twice after a minute, and its changed line ends that; then one’s own settings are judged', async ({ page, opened }) => {
  await opened();
  const example = await field(page).inputValue();
  await expect(says(page)).toHaveText('If the handler runs longer than 60 seconds, the message is processed twice.');
  await expect(verdict(page).locator('ins')).toContainText('visibility_timeout_seconds = 1800');
  await press(page, words.apply);
  await expect(verdict(page).getByRole('heading')).toHaveText(words.none);
  await expect(field(page)).toHaveValue(/visibility_timeout_seconds = 1800/);
  await test.step('a longer lease on the slider ends the finding, and its line can be copied', async () => {
    await replace(field(page), example);
    const slider = page.getByRole('slider');
    await slider.press('End');
    await expect(says(page)).toHaveText(words.gone('12 hours'));
    await expect(verdict(page).locator('ins')).toContainText('visibility_timeout_seconds = 43200');
  });
  await test.step('one question is asked, and its answer adds what it said', async () => {
    await replace(field(page), settings('13-answer-not-asked-for.tf'));
    await expect(says(page)).toHaveText(/One failure also redelivers messages of the same batch/);
    const question = page.getByRole('region', { name: words.ask, exact: true });
    await expect(question.getByRole('heading')).toHaveText(words.questions['handler_answers'] ?? '');
    await question.getByRole('button', { name: words.yes, exact: true }).click();
    await expect(says(page)).toHaveText(/partial batch responses, so failed messages are deleted/);
  });
  await test.step('Undo restores what Reset replaced, and the config enters the address only on Share', async () => {
    await press(page, en.actions.reset);
    await expect(field(page)).toHaveValue(example);
    await press(page, en.actions.undo);
    await expect(field(page)).toHaveValue(settings('13-answer-not-asked-for.tf'));
    await expect(says(page)).toHaveText(/One failure also redelivers messages of the same batch/);
    await expect(page).not.toHaveURL(/#./);
    await press(page, en.actions.share);
    await expect(page.getByRole('dialog').getByRole('textbox').first()).toHaveValue(/settings\.html.*#./);
    await press(page, en.actions.close);
    await replace(field(page), example);
    await expect(page).not.toHaveURL(/#./);
  });
  await test.step('what is no settings says what is wrong, and keeps the text', async () => {
    await replace(field(page), 'resource "aws_sqs_queue" "a" {\n  visibility_timeout_seconds = (30\n');
    await expect(page.getByRole('alert')).toContainText(words.refusals.ends_too_early);
    await expect(field(page)).toHaveValue(/aws_sqs_queue/);
  });
  await test.step('another system is judged as well: a queue of RabbitMQ', async () => {
    await replace(field(page), settings('31-quorum-meets-four.json'));
    await expect(says(page)).toHaveText('A message is deleted after 21 failed attempts, and no DLQ keeps it.');
  });
});

test('a source connector is not told to skip records, and a file without a queue is not clean', async ({ page, opened }) => {
  await opened();
  await replace(field(page), settings('advice/source-connector.json'));
  await expect(verdict(page)).toContainText('Only sink connectors have a DLQ.');
  await expect(page.getByRole('button', { name: words.apply, exact: true })).toHaveCount(0);
  await replace(field(page), settings('advice/function-fix.yaml'));
  await expect(verdict(page)).toContainText('execution role needs sqs:SendMessage');
  await press(page, words.apply);
  await expect(verdict(page).getByRole('heading')).toHaveText(words.none);
  await replace(field(page), "import { Job } from 'bullmq';\n");
  await expect(page.getByRole('alert')).toContainText(words.refusals.not_recognized);
});
