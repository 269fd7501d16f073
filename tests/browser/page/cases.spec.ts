// The triage cases: every verdict, completion codes, the way from Practice, links and events.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { exerciseNames } from '../../../web/build/labs.ts';
import type { Gate } from '../../../web/src/core/view.ts';
import type { CaseName, CaseStory } from '../../../web/src/labs/triage-cases/texts.ts';
import { words } from '../../../web/src/labs/triage-cases/words.en.ts';
import { type Language, texts } from '../../../web/src/ui/text/language.ts';
import { codeField, forward, openHandIn, pick } from '../exercise.ts';
import { expect, speak, testOf, whole } from '../lab.ts';

const test = testOf('cases');

const read = (path: string) => readFileSync(new URL(`../../../${path}`, import.meta.url));
const stories = (language: Language): Record<CaseName, CaseStory> =>
  JSON.parse(`${read(`web/src/labs/triage-cases/stories.${language}.json`)}`);
const reasons = (language: Language): Record<string, string> =>
  JSON.parse(`${read(`crates/tools/report/messages/triage.${language}.json`)}`).why;
const action = (page: Page, name: string) => page.locator(`[data-action=${name}]`);

/** The one gate that holds each case, and why; null where a redrive is right. */
const expected: Record<CaseName, [Gate, string] | null> = {
  'charge-timeout': ['known_effect', 'effect_unknown'],
  'consumer-upgrade': null,
  'retry-all': ['approval', 'approval_unknown'],
  'rejected-shipment': ['quarantined', 'not_dead'],
  'provider-report': null,
  'weekend-release': ['remediation', 'schema_not_supported'],
  'ten-reminders': ['known_effect', 'second_copy'],
  'arrived-today': ['age', 'too_old'],
  'receive-count': null,
  'second-redrive': ['remediation', 'within_dedupe_window'],
  'message-id': ['identity', 'id_changes_on_redrive'],
  'json-viewer': ['body', 'body_is_another'],
  'management-api': ['body', 'body_cut'],
  'four-day-outage': null,
  'second-fix': null,
  'edit-and-retry': ['body', 'two_bodies'],
  'death-count': ['redrive_budget', 'budget_used_up'],
  'tool-timeout': ['known_effect', 'effect_unknown'],
  'workflow-history': ['quarantined', 'no_message'],
  'rate-limit': null,
  'pending-approval': ['age', 'too_old'],
  'tool-call-id': ['identity', 'id_changes_on_redrive'],
};

test('every case has the same evidence count in both languages', () => {
  const counts = (language: Language) => Object.entries(stories(language)).map(([name, { evidence }]) => [name, evidence.length]);
  expect(Object.keys(stories('en'))).toEqual(exerciseNames('cases'));
  expect(counts('th')).toEqual(counts('en'));
});

test('always holding for one gate earns three codes, each case fails at most one gate, and a second answer earns nothing', async ({
  page,
  opened,
}) => {
  test.slow();
  await opened();
  const why = reasons('en');
  for (const [name, hold] of Object.entries(expected)) {
    await expect(forward(page)).toHaveCount(0);
    await action(page, 'hold').press('Enter');
    await page.locator('[data-answer=known_effect]').press('Enter');
    await expect(page.locator('.lesson p')).toHaveText(stories('en')[name as CaseName].takeaway);
    const failing = await page
      .locator('[data-gate]:not([data-status=passes])')
      .evaluateAll((rows) => rows.map((row) => [row.getAttribute('data-gate'), row.querySelector('small')?.textContent]));
    expect.soft(failing, name).toEqual(hold ? [[hold[0], why[hold[1]]]] : []);
    if (name === 'arrived-today') await expect(page.locator('.banner')).toContainText(words.coreFinished);
    if (name !== 'tool-call-id') await forward(page).press('Enter');
  }
  await expect(page.locator('.banner')).toContainText(words.finished(3, 22));
  await action(page, 'reset').press('Enter');
  await expect(page.getByRole('heading', { name: stories('en')['charge-timeout'].title })).toBeFocused();
  await expect(page.locator('.banner')).toHaveText(`${words.prompt} ${words.stakes.solved}`);
  await pick(page, 'consumer-upgrade');
  await expect(page.locator('.banner')).toContainText(words.stakes.missed);
  await action(page, 'redrive').click();
  await expect(page.locator('.banner')).toHaveText(`${words.correct} ${words.redrive} ${words.notEarned}`);
  await expect(page.locator('.picker :checked')).toContainText(words.reviewed);
  await expect(codeField(page)).toHaveCount(0);
  await expect(page.getByText('3 of 22 solved')).toBeVisible();
});

test('a double click on Next does not answer the next case', async ({ page, opened }) => {
  await opened();
  await action(page, 'redrive').click();
  await forward(page).click();
  await action(page, 'redrive').dispatchEvent('click', { detail: 2 });
  await whole(page);
  await expect(page.locator('.banner')).toHaveText(`${words.prompt} ${words.stakes.open}`);
});

test('a case opens from Practice, hides its verdict until the choice, and reports the step and the code', async ({ page }) => {
  await page.goto('./practice.html?lang=en');
  // Version 1 of the course position marks the case as answered, and has no code.
  await page.evaluate(() => localStorage.setItem('dlq-lab-course-v1', 'case.provider-report=1'));
  await page.getByRole('link', { name: stories('en')['provider-report'].title }).click();
  await expect(page.locator('.case pre')).toContainText('chg-318,not_charged');
  await expect(page.locator('[data-status=hidden]')).toHaveCount(8);
  await expect(page.locator('.lesson')).toHaveCount(0);
  const steps = await page.evaluateHandle(() => {
    const steps: unknown[] = [];
    for (const type of ['step', 'level-passed']) addEventListener(`dlq-lab-${type}`, (event) => steps.push((event as CustomEvent).detail));
    return steps;
  });
  await expect(page.locator('.banner')).toContainText(words.stakes.open);
  await action(page, 'redrive').click();
  await expect(page.locator('.banner')).toHaveText(`${words.correct} ${words.redrive} ${words.earned}`);
  await expect(codeField(page)).toBeHidden();
  await openHandIn(page);
  await expect(codeField(page)).toBeVisible();

  await pick(page, 'arrived-today');
  await action(page, 'redrive').click();
  await expect(page.locator('.banner')).toContainText(words.incorrect);
  await expect(page).toHaveURL(/#arrived-today$/);
  expect(await steps.jsonValue()).toEqual([
    { answer: 'redrive', link: 'provider-report', predicted: 'redrive' },
    { level: 'provider-report', code: await page.evaluate(() => localStorage.getItem('dlq-lab-cases')) },
    { answer: 'expired', link: 'arrived-today', predicted: 'redrive' },
  ]);
  await speak(page, 'th');
  await expect(page.locator('[data-status=fails] b')).toContainText(texts.th.gates.names.age);
  await expect(page.locator('.banner')).toContainText(`${reasons('th')['too_old']}`);
});
