// The two sets of drills share a page, but not their progress, their embeds or their gradebook columns.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { words as gradebook } from '../../../web/src/teach/gradebook/words.en.ts';
import { leaveBrief } from '../drill-player.ts';
import { referenceCode, referenceLink } from '../drill-reference.ts';
import { expect, test, whole } from '../lab.ts';

async function open(page: Page, address: string): Promise<void> {
  await page.goto('about:blank');
  await page.goto(address);
  await whole(page);
}

/** Replaces the page by an element as a host would create it, and returns the detail of its first event of a type. */
const embed = (page: Page, properties: Record<string, string>, type: string): Promise<unknown> =>
  page.evaluate(
    ({ properties, type }) =>
      new Promise((resolve) => {
        const lab = Object.assign(document.createElement('dlq-lab'), properties);
        lab.addEventListener(`dlq-lab-${type}`, ({ detail }: CustomEventInit) => resolve(detail));
        document.body.replaceChildren(lab);
      }),
    { properties, type },
  );

test('the page opens the first incident, tells a drill from a variant, and resumes an attempt', async ({ page }) => {
  await open(page, 'incident.html');
  await expect(page).toHaveURL(/#first-incident-v2-\d+$/);
  await expect(page.locator('.picker option')).toHaveCount(8);
  for (const drill of ['payments', 'payments-v2']) {
    await page.goto(`incident.html#${drill}`);
    await expect(page).toHaveURL(new RegExp(`#${drill}-\\d+$`));
  }
  await open(page, 'incident.html#payments-v2-7');
  await leaveBrief(page);
  await page.locator('[data-action=wait]').click();
  for (const address of ['', '#payments-v2', '#payments-v2-7', '#2.incident....payments-v2-7']) {
    await open(page, `incident.html${address}`);
    await expect(page, address).toHaveURL(/#2\.incident\.w\.\.\.payments-v2-7$/);
  }
});

test('a pass on the page is stored and shared under its own set', async ({ page }) => {
  await open(page, 'incident.html');
  for (const [set, variant] of Object.entries({ incident: 'first-incident-1', 'incident-v2': 'first-incident-v2-2' })) {
    // The reference's run, as this browser's first attempt, without the minutes that end its last redrive.
    const link = (await referenceLink(variant)).replace(/~t\d*([^t]*)\.\.p\./, '$1...');
    await page.evaluate((attempt) => localStorage.setItem('dlq-lab-incident-v1', attempt), `first.${variant}=open:${link}`);
    await open(page, `incident.html#${variant}`);
    const wait = page.locator('[data-action=wait]');
    while (await wait.isVisible()) await wait.click();
    await expect(page.locator('.picker option:checked')).toContainText('✓');
    await page.locator('[data-action=share]').click();
    await expect(page.locator('.share input')).toHaveValue(new RegExp(`/incident\\.html[^#]*#${variant}$`));
    await expect(page.locator('dlq-share textarea')).toHaveValue(new RegExp(`lab=${set}&`));
  }
  await open(page, 'practice.html');
  await expect(page.locator(':is(#drills, #incident) .badge')).toHaveText(['1 of 5 solved', '1 of 3 solved']);
  expect(await page.evaluate(() => ({ ...localStorage }))).toMatchObject({
    'dlq-lab-incident': expect.stringMatching(/^dlq1\.first-incident\.1\.\S+$/),
    'dlq-lab-incident-v2': expect.stringMatching(/^dlq1\.first-incident-v2\.2\.\S+$/),
  });
});

test('an embedded set offers, resumes and scores only its own drills', async ({ page }) => {
  const sets = [
    { lab: 'incident', total: 3, own: 'agent-1', other: 'agent-v2-1', first: /^first-incident-\d+$/ },
    { lab: 'incident-v2', total: 5, own: 'agent-v2-1', other: 'agent-1', first: /^first-incident-v2-\d+$/ },
  ];
  for (const { own } of sets) await open(page, `incident.html#${own}`);
  for (const { lab, total, own, other, first } of sets) {
    expect(await embed(page, { lab }, 'link')).toEqual({ link: own });
    expect(await embed(page, { lab, learner: 'new' }, 'link')).toEqual({ link: expect.stringMatching(first) });
    expect(await embed(page, { lab, start: other }, 'error')).toMatchObject({ code: 'link_broken' });
    const code = await referenceCode(own);
    const solved = `${code}\n${await referenceCode(other)}`;
    expect(await embed(page, { lab, solved }, 'progress')).toEqual({ solved: 1, total, codes: [code] });
    await expect(page.locator('.picker option')).toHaveCount(total);
  }
});

test('the gradebook has columns for each set, and lists identical codes with their variant', async ({ page }) => {
  const [earlier, code] = [await referenceCode('agent-3'), await referenceCode('agent-v2-7')];
  await open(page, 'teach.html');
  const card = page.locator('#codes');
  await card.getByRole('textbox', { name: gradebook.field }).fill(`Name\tCodes\nMalee\t${earlier} ${code}\nAnan\t${code}`);
  await card.getByRole('combobox', { name: gradebook.assign.label }).selectOption(gradebook.assign.submitted);
  await card.getByRole('button', { name: gradebook.grade, exact: true }).click();
  await expect(card.getByRole('list', { name: gradebook.lists.shared })).toContainText('variant 7: Malee, Anan');
  const [file] = await Promise.all([page.waitForEvent('download'), card.getByRole('button', { name: gradebook.downloadGrades }).click()]);
  const csv = readFileSync(await file.path(), 'utf8');
  expect(csv).toContain('"Total (of 2)","On-call incidents (of 1)","Incident drill (of 1)"');
  expect(csv).toContain('"Malee","","2","1","1","1","7","1","3"');
  expect(csv).toContain('"Anan","","1","1","0","1","7","0",""');
});
