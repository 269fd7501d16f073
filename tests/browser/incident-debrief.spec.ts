// The drill's debrief: what it explains, and which passes earn a completion code.
import { readFileSync } from 'node:fs';
import type { IncidentDebriefElement } from '../../web/src/labs/incident/debrief/debrief.ts';
import { words } from '../../web/src/labs/incident/debrief/words.en.ts';
import { faults } from './axe.ts';
import { forward, openHandIn } from './exercise.ts';
import { expect, testOf, turnTo } from './lab.ts';

const test = testOf('incident');

test('the debrief explains a harm, and only a first attempt earns a code', async ({ page, opened }) => {
  // The learner deploys a fix, redrives everything without gates and waits.
  await opened('1.incident.l~f~x~w...first-incident-1');
  const debrief = page.locator('dlq-incident-debrief');
  await expect(debrief.getByRole('heading', { level: 2 })).toHaveText(/^Debrief: \d+ \w+ were \w+ twice$/);
  await expect(debrief.locator('.criteria .notMet b')).toHaveText([words.criteria.harm, words.criteria.evidence]);
  await expect(debrief.locator('[data-complication]')).toHaveCount(9);
  const duplicated = debrief.locator('[data-kind=duplicated]');
  await expect(duplicated).toContainText(/17:52: you redrove \d+ operations .* without gates/);
  await expect(duplicated).toContainText(words.bases.timeout.evidence);
  await expect(duplicated).toContainText(words.advice.stillWanted);
  await expect(debrief.locator('.comparison .own td').first()).toHaveText('17');
  await expect(duplicated.getByRole('link')).toHaveAttribute('href', /cases\.html.*#charge-timeout$/);
  expect(await faults(page)).toEqual([]);

  const started = page.waitForEvent('download');
  await debrief.getByRole('button', { name: words.note.download }).click();
  expect(readFileSync(await (await started).path(), 'utf8')).toMatch(/- \[ \] No harm: [\s\S]*## Decisions\n\n- 17:52 Deployed a fix\n/);

  const reference = await debrief.evaluate(
    ({ view }: IncidentDebriefElement) => view.screen.debrief?.comparisons.find(({ strategy }) => strategy === 'reference')?.link ?? '',
  );
  await duplicated.getByRole('button', { name: words.findings.replay('17:52') }).click();
  await expect(debrief).toHaveCount(0);

  // Winning steps earn nothing at a variant whose debrief was seen, even without the link's practice option.
  const graded = reference.replace('..p.', '...');
  await turnTo(page, graded);
  await expect(debrief.getByText(words.noCode.practice)).toBeVisible();

  // The same link keeps its code after a reload if it is this browser's first attempt.
  const stored = new URLSearchParams({ 'first.first-incident-1': `ended:${graded}` }).toString();
  await page.evaluate((value) => localStorage.setItem('dlq-lab-incident-v1', value), stored);
  await opened(graded);
  await expect(page.locator('.picker')).toHaveValue('first-incident');
  await expect(forward(page)).toHaveAttribute('data-action', 'next-page');
  await openHandIn(page);
  await expect(debrief.getByRole('textbox')).toHaveValue(/^dlq1\.first-incident\./);

  await debrief.getByRole('button', { name: words.newVariant }).click();
  await expect(page).toHaveURL(/[#.]first-incident-(?!1$)\d+$/);
});
