// The drill's debrief: what it explains, and which passes earn a completion code.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import type { IncidentDebriefElement } from '../../../web/src/labs/incident/debrief/debrief.ts';
import { words as wordsSource } from '../../../web/src/labs/incident/debrief/words.en.ts';
import { faults } from '../axe.ts';
import { forward } from '../exercise.ts';
import { expect, testOf, turnTo } from '../lab.ts';
import { displayed } from '../words.ts';

const words = displayed(wordsSource);

const test = testOf('incident');

const showFull = (page: Page) => page.getByRole('button', { name: words.analysis }).click();

test('the debrief explains a harm, and only a first attempt earns a code', async ({ page, opened }) => {
  // The learner deploys a fix, redrives everything without gates and waits.
  await opened('1.incident.l~f~x~w...first-incident-1');
  const debrief = page.locator('dlq-incident-debrief');
  await expect(page.locator('.verdict')).toHaveText(/^\d+ \w+ were \w+ twice$/);
  expect(await faults(page)).toEqual([]);
  await showFull(page);
  await expect(debrief).toBeFocused();
  await expect(debrief.locator('.criteria .notMet b')).toHaveText(['5 operations duplicated', /^\d+ operations without gates/]);
  await expect(debrief.locator('[data-complication]')).toHaveCount(2);
  await expect(debrief.locator('.criteria li')).toHaveCount(4);
  const duplicated = debrief.locator('[data-kind=duplicated]');
  await expect(duplicated).toContainText(/17:52: you skipped the gates in a redrive that included \d+ operations/);
  await expect(duplicated).toContainText(words.bases.timeout);
  await expect(duplicated.locator('.advice li')).toHaveText([words.advice.request_report, words.advice.archive_done]);
  await expect(debrief.locator('[data-kind=no_gates] .advice').first()).toContainText(words.advice.query_database);
  await expect(debrief.locator('.comparison .own td')).toHaveText(['12 min', '13 min', '5', '0', '17 min']);
  await expect(duplicated.getByRole('link')).toHaveAttribute('href', /cases\.html.*#charge-timeout$/);
  expect(await faults(page)).toEqual([]);

  await debrief.getByText(words.note.title).click();
  const started = page.waitForEvent('download');
  await debrief.getByRole('button', { name: words.note.download }).click();
  expect(readFileSync(await (await started).path(), 'utf8')).toMatch(
    /- \[ \] Nothing duplicated, lost or unwanted: [\s\S]*## Decisions\n\n- 17:52 Deployed a fix\n/,
  );

  const reference = await debrief.evaluate(
    ({ screen }: IncidentDebriefElement) => screen.debrief?.comparisons.find(({ strategy }) => strategy === 'reference')?.link ?? '',
  );
  await duplicated.getByRole('button', { name: words.findings.replay('17:52') }).click();
  await expect(debrief).toHaveCount(0);

  // Winning steps earn nothing at a variant whose debrief was seen, even without the link's practice option.
  const graded = reference.replace('..p.', '...');
  await turnTo(page, graded);
  await expect(page.getByText(words.noCode.practice)).toBeVisible();

  // The same link keeps its code after a reload if it is this browser's first attempt.
  const stored = new URLSearchParams({ 'first.first-incident-1': `ended:${graded}` }).toString();
  await page.evaluate((value) => localStorage.setItem('dlq-lab-incident-v1', value), stored);
  await opened(graded);
  await expect(page.locator('.picker')).toHaveValue('first-incident');
  await expect(forward(page)).toHaveAttribute('data-action', 'next-entry');
  await expect(page.locator('.hand-in-link')).toHaveAttribute('href', /practice\.html.*#codes$/);
  await expect(page.locator('.hand-in-form')).toHaveCount(0);
  await expect(page.locator('.hand-in input[readonly]')).toHaveValue(/^dlq1\.first-incident\./);

  await page.getByRole('button', { name: words.newVariant }).click();
  await expect(page).toHaveURL(/[#.]first-incident-(?!1$)\d+$/);
});

test('a failed short incident shows its lesson and a harmed message, and calls only a guess a guess', async ({ page, opened }) => {
  // The learner reads the logs, states "no side effect" for every message and redrives them all.
  await page.setViewportSize({ width: 390, height: 844 });
  await opened('2.incident.l~a0~m0-1~e0-0~r0-60-20-0~w...expired-keys-1');
  const debrief = page.locator('dlq-incident-debrief');
  await expect(page.getByText(words.takeaways['expired-keys'].rule)).toBeInViewport();
  await expect(forward(page)).toHaveAttribute('data-action', 'replay');
  await expect(page.locator('.fates')).toContainText(words.fates.lucky);
  await showFull(page);
  await expect(debrief.locator('.example')).toContainText('Idempotency-Key=');
  await expect(debrief.locator('.example .harm li')).toHaveCount(2);
  await expect(debrief.locator('[data-kind=duplicated] .advice li')).toHaveText([words.advice.look_up, words.advice.archive_done]);
  await expect(debrief.locator('.cases > li', { hasText: words.findings.guess })).toContainText(words.bases.key_expired);
  await expect(debrief.locator('.cases > li', { hasText: words.bases.key_kept }).locator('.advice li')).toHaveText([words.advice.repeat]);
  await expect(debrief.locator('.debrief').first()).not.toContainText(/checkpoint|dual write|superseded/i);
  expect(await faults(page)).toEqual([]);
});

test('stopping the failures late fails version 2, and the follow-up ignores archive labels', async ({ page, opened }) => {
  // The learner waits half an hour, deploys a fix, and archives everything as expired.
  await opened('2.incident.w6~l~f~a0~z0-3...first-incident-v2-1');
  const debrief = page.locator('dlq-incident-debrief');
  await showFull(page);
  await expect(debrief.locator('.criteria .notMet').last()).toContainText(words.criteria.stopCounts(42));
  await expect(debrief.locator('.example .harm')).toHaveText(words.example.neverExecuted);
  await expect(debrief.locator('pre')).toContainText(/\d+ archived operations took effect/);
  await expect(debrief.locator('pre')).not.toContainText('expired unfinished');
  await expect(debrief.locator('.debrief')).not.toContainText(/cutoff|fallback|idempotency|checkpoint/i);

  await debrief.locator('[data-kind=late_stop] summary').click();
  await debrief.getByRole('button', { name: words.findings.replayFromAlert }).click();
  await expect(page.locator('.clock time')).toHaveText('17:40');
});
