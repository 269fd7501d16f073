// From a drill's debrief to dead-letter triage, where the same incident is decided with the tool's own controls.
import { readFileSync } from 'node:fs';
import { test } from '@playwright/test';
import { words } from '../../../web/src/labs/incident/handoff/words.en.ts';
import { faults } from '../axe.ts';
import { expect, whole } from '../lab.ts';
import { benchTexts } from '../words.ts';

const bench = benchTexts.en;

/** It has superseded work and a short TTL, and no copies. */
const VARIANT = 'payments-3';

test('the debrief opens its incident in triage, whose controls reach the same decisions', async ({ page }) => {
  // The learner reads no evidence, redrives everything and closes the incident.
  await page.goto(`./incident.html?lang=en#1.incident.x~c...${VARIANT}`);
  await page.locator('[data-action=full-debrief]').click();
  await page.getByText(words.title).click();
  await page.getByText(words.files, { exact: true }).click();
  const started = page.waitForEvent('download');
  await page.getByRole('button', { name: words.download('export.json') }).click();
  const { Messages: messages } = JSON.parse(readFileSync(await (await started).path(), 'utf8')) as { Messages: unknown[] };

  await page.getByRole('link', { name: words.open }).click();
  const totals = page.locator('.result h3');
  await expect(totals).toHaveText(bench.result.decided('0', String(messages.length)));
  await expect(page.getByText(bench.drill.name(VARIANT))).toBeVisible();
  await expect(page.getByLabel(bench.terms.now, { exact: true })).toHaveValue('2026-03-02T17:40:00Z');
  await expect(page).toHaveURL(new RegExp(`bench\\.html.*#1\\.incident\\..*${VARIANT}$`));

  const labels = await page.locator('.group th').allTextContents();
  for (const evidence of ['cancelled', 'done_by_support', 'expired', 'provider.status: not_']) expect(labels.join()).toContain(evidence);
  let eligible = 0;
  for (const [index, label] of labels.entries()) {
    if (!/not_made|status: not_/.test(label)) continue;
    const group = page.locator('.group').nth(index);
    await group
      .getByRole('radiogroup', { name: bench.terms.fixed })
      .getByRole('radio', { name: bench.answers.yes, exact: true })
      .press(' ');
    await group
      .getByRole('radiogroup', { name: bench.terms.effect })
      .getByRole('radio', { name: bench.answers.none, exact: true })
      .press(' ');
    if (!/cancelled|done_by_support|expired/.test(label))
      eligible += Number(
        await group.locator('.size').evaluate((cell) => [...cell.childNodes].find((node) => node instanceof Text)?.textContent),
      );
  }
  const counts = [String(eligible), String(messages.length - eligible)] as const;
  await expect(totals).toHaveText(bench.result.ready(...counts));
  await page.getByRole('button', { name: bench.result.approve, exact: true }).click();
  await expect(totals).toHaveText(bench.result.decided(...counts));
  await whole(page);
  expect(await faults(page)).toEqual([]);

  // The address names the drill only while its export is open.
  await page.getByRole('button', { name: bench.files.another }).click();
  await expect(page).not.toHaveURL(/#/);
  await page.evaluate(() => {
    location.hash = '1.incident.?...payments-1';
  });
  await expect(page.getByRole('alert')).toContainText('link');
});

test('triage opens a variant and a run of version 2', async ({ page }) => {
  for (const [link, variant] of [
    ['payments-v2-7', 'payments-v2-7'],
    ['2.incident.l..p.agent-v2-1', 'agent-v2-1'],
  ] as const) {
    await page.goto(`./bench.html?lang=en#${link}`);
    await expect(page.getByText(bench.drill.name(variant))).toBeVisible();
    await expect(page.locator('.result h3')).toHaveText(new RegExp(bench.result.decided('0', '[1-9]\\d+')));
  }
});
