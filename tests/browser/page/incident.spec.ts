// Playing the incident drills: the reference's clicks, the dialogs, the keyboard, and what stays in view during a redrive.
import type { Locator, Page } from '@playwright/test';
import { words as wordsSource } from '../../../web/src/labs/incident/words.en.ts';
import { texts } from '../../../web/src/ui/text/language.ts';
import { faults } from '../axe.ts';
import { DrillPlayer, selectEveryGroup } from '../drill-player.ts';
import { referenceLink } from '../drill-reference.ts';
import { expect, Lab, testOf, turnTo } from '../lab.ts';
import { ensureConsole } from '../quiz-player.ts';
import { expectStopFits, windows } from '../stop-window.ts';
import { displayed } from '../words.ts';

const words = displayed(wordsSource);

const test = testOf('incident', ensureConsole);

const action = (page: Page, name: string) => page.locator(`[data-action=${name}]`);
const answer = (page: Page, value: string) => page.locator(`dialog [value=${value}]`);
const result = (page: Page) => page.getByRole('status', { name: texts.en.answer.title });
const clock = (page: Page) => page.locator('.clock time');
const due = (page: Page) => page.locator('dlq-panel .due');
const holdTime = (page: Page) => new Lab(page, 'en').holdTime();

/** Operates a control by its key. The focus must stay in the lab or its panel afterwards. */
async function press(control: Locator): Promise<void> {
  await control.press(' ');
  await expect(control.page().locator(':is(dlq-lab-incident, dlq-panel) :focus').first()).toBeVisible();
}

async function redriveEveryGroup(page: Page): Promise<void> {
  await selectEveryGroup(page);
  await action(page, 'redrive').click();
  await answer(page, 'none').check();
  await page.getByRole('radio', { name: /^All \d/ }).check();
  await action(page, 'confirm').click();
}

/** The costliest variants of their kind, with the steps that make them so. */
const COSTLIEST = [
  { name: 'a second bug and idempotency keys', variant: 'payments-v2-43', steps: /~i.*~k.*~s~g-/ },
  { name: 'a short TTL', variant: 'payments-v2-70', steps: /~e.*~i.*~k.*~e/ },
];

for (const { name, variant, steps } of COSTLIEST) {
  test(`the reference passes payments-v2 with ${name} in at most 36 clicks`, async ({ page, opened }) => {
    expect(await referenceLink(variant)).toMatch(steps);
    await opened(variant);
    await holdTime(page);
    const player = new DrillPlayer(page);
    await player.play(variant);
    await expect(page.locator('.verdict.passed')).toBeVisible();
    expect(player.presses).toBeLessThanOrEqual(36);
    // The last drill leads on to no drill of version 1.
    await expect(page.locator('[data-forward]')).not.toHaveAttribute('data-action', 'next-entry');
  });
}

for (const drill of ['first-incident-v2', 'missing-row', 'expired-keys', 'agent-v2', 'payments-v2']) {
  test(`${drill} is passed by keyboard in the console`, { tag: drill === 'payments-v2' ? '@gate' : [] }, async ({ page, opened }) => {
    await opened(`${drill}-1`);
    await holdTime(page);
    const passed = page.evaluate(
      () => new Promise((resolve) => addEventListener('dlq-lab-level-passed', (event) => resolve((event as CustomEvent).detail))),
    );
    await new DrillPlayer(page, press).play(`${drill}-1`);
    expect(await passed).toEqual({ level: drill, code: expect.stringContaining(`dlq1.${drill}.2.`) });
    await expect(page.locator('.verdict')).toBeFocused();
  });
}

test('a drill of version 1 earns its code, with a reload in the middle', async ({ page, opened }) => {
  await page.clock.install();
  await opened('first-incident-1');
  for (const name of ['read-logs', 'read-deploys', 'deploy_fix', 'read_database', 'request_report']) await press(action(page, name));
  await expect(clock(page)).toHaveText('18:00');

  await test.step('a reload resumes, and an earlier address is no undo', async () => {
    await opened();
    await expect(clock(page)).toHaveText('18:00');
    await turnTo(page, '1.incident.l...first-incident-1');
    await expect(clock(page)).toHaveText('18:00');
  });

  await press(page.getByRole('button', { name: /Report: charged/ }));
  await press(action(page, 'archive'));
  await expect(action(page, 'confirm')).toHaveAccessibleDescription(words.needsReason);
  expect(await faults(page)).toEqual([]);
  await press(answer(page, 'already_done'));
  await press(action(page, 'confirm'));
  await redriveEveryGroup(page);
  await page.clock.runFor(8000);
  await expect(page.locator('.verdict.passed')).toBeVisible();
  expect(await page.evaluate(() => localStorage.getItem('dlq-lab-incident'))).toContain('dlq1.first-incident.1.');
});

test('the dialogs have no default answer, and gate 4 waits for one', async ({ page, opened }) => {
  await opened('agent-v2-1');
  const confirm = action(page, 'confirm');
  await page.locator('.lane').first().click();
  await action(page, 'redrive').click();
  await expect(page.locator('dialog .gates')).toBeHidden();
  await page.getByText(words.gates.title).click();
  await expect(page.locator('dialog .gate:visible')).toHaveCount(8);
  await expect(page.locator('.gate.pending')).toHaveAttribute('data-gate', 'approval');
  await press(confirm);
  await expect(page.locator('.gate.unanswered')).toHaveAttribute('data-gate', 'known_effect');
  expect(await faults(page)).toEqual([]);
  await answer(page, 'none').check();
  await expect(confirm).toHaveAccessibleDescription(words.redrive.needsRecovery);
  await page.keyboard.press('Escape');
  await expect(action(page, 'redrive')).toBeFocused();
  await action(page, 'redrive').click();
  await expect(page.locator('dialog .answers :checked')).toHaveCount(0);
  await expect(confirm).toHaveAccessibleDescription(words.redrive.needsEffect);
  await page.keyboard.press('Escape');

  await test.step('a decision applies to the checked group while another is open', async () => {
    await page.locator('.lane').nth(1).click();
    for (const name of ['more-options', 'select-several']) await action(page, name).click();
    await page.locator('.group button').nth(2).click();
    await action(page, 'hold').click();
    await expect(confirm).toBeDisabled();
    await answer(page, 'no_fix').check();
    await confirm.click();
    await expect(page.locator('.group .decision')).toHaveCount(1);
    await expect(page.locator('.group').nth(1)).toContainText('held by you');
  });
});

test('forward leads to the deploys until the cause is fixed, and the hint and the log explain a missing row', async ({ page, opened }) => {
  await opened('payments-v2-7');
  for (const name of ['read-logs', 'read-deploys']) await action(page, name).click();
  await action(page, 'close-sheet').click();
  await expect(page.locator('[data-forward]')).toHaveText(words.forward.showDeploys);
  for (const name of ['read_database', 'request_report']) await action(page, name).click();
  for (const name of ['show-deploys', 'deploy_fix']) await action(page, name).click();
  await expect(due(page)).toHaveText(words.forward.whatNow);
  await action(page, 'hint').click();
  await expect(page.getByRole('note')).toContainText(words.noRow.accountAndTime);
  await page
    .locator('.group', { hasText: /timeout/i })
    .first()
    .click();
  await page.locator('[data-open=log]').click();
  await expect(page.locator('.token').first()).toContainText(/account=\w+: our/);
});

test('the stop limit is shown until it is met, and a complaint pauses the redrive', async ({ page, opened }) => {
  await opened('first-incident-v2-1');
  await holdTime(page);
  await expect(page.locator('.brief')).toContainText(words.stopLimit(30));
  await expect(page.locator('.clock .limit')).toHaveText(words.stopWithin(30));
  for (const name of ['read-logs', 'read-deploys', 'deploy_fix']) await action(page, name).click();
  await expect(page.locator('.clock .limit')).toHaveCount(0);
  await redriveEveryGroup(page);
  const complaint = page.locator('.post.complaint');
  while ((await complaint.count()) === 0) await page.clock.fastForward(2000);
  const time = (await clock(page).textContent()) ?? '';
  await page.clock.fastForward(60_000);
  await expect(clock(page)).toHaveText(time);
  await expect(complaint).toBeInViewport();
  await expect(page.locator('[data-forward]')).toHaveText(words.progress.stopSending);
  await expect(page.getByRole('button', { name: /^Stop/ })).toHaveCount(1);
  await page.locator('[data-forward]').click();
  await expect(result(page)).toContainText(/\d+ not sent/);
});

test('a redrive stays in view at every width and pauses at its first failure, and closing early fails', async ({ page, opened }) => {
  await page.setViewportSize(windows.phone);
  await opened('2.incident.l~b~p..p.payments-v2-70');
  await action(page, 'more-options').click();
  await page.getByLabel(words.table.bySegment('currency')).check();
  await action(page, 'close-sheet').click();
  const rows = page.locator('.group');
  expect(await rows.count()).toBeGreaterThanOrEqual(12);
  const dockLayout = () => page.locator('.drill-row').boundingBox();
  const layout = await dockLayout();

  await test.step('one tap leads from a group to its evidence, and one back', async () => {
    await rows.last().locator('.lane').click();
    for (const part of ['.open-group', '.attempt']) await expect(page.locator(part)).toBeInViewport({ ratio: 1 });
    // Hovering fails if anything covers it.
    await clock(page).hover();
    expect(await dockLayout()).toEqual(layout);
    expect(await faults(page)).toEqual([]);
    await action(page, 'switch-pane').click();
    await expect(rows.last().locator('.lane')).toBeFocused();
    await expect(rows.last()).toBeInViewport({ ratio: 0.99 });
  });

  // The statement is false: the consumer is still broken.
  await holdTime(page);
  await redriveEveryGroup(page);
  await page.clock.runFor(20_000);
  await page.clock.resume();
  await expect(result(page)).toContainText(/Paused: \d+ messages? failed again/);
  await expect(action(page, 'stop')).toBeFocused();
  expect(await dockLayout()).toEqual(layout);
  for (const width of [1280, 768, 320, 390]) {
    await page.setViewportSize({ width, height: 800 });
    await expect(page.locator('.drill')).toHaveClass(width < 800 ? /narrow/ : /wide/);
    await rows.nth(6).evaluate((row) => row.scrollIntoView());
    for (const part of ['.road', '.clock time', '.result.held, dlq-panel .post', '[data-action=stop]'])
      await expect(page.locator(part), `${part} at ${width} px`).toBeInViewport({ ratio: 0.99 });
  }
  await press(action(page, 'stop'));
  await expect(result(page)).toContainText(/\d+ failed, \d+ not sent/);
  await expect(action(page, 'switch-pane')).toBeFocused();
  await expect(page.locator('.group.open')).toContainText(words.table.failedAgain);
  await expect(page.locator('.group.open')).toBeInViewport({ ratio: 0.99 });
  expect(await faults(page)).toEqual([]);

  await press(action(page, 'close-incident'));
  await expect(page.getByRole('dialog')).toContainText(/\d+ messages are still undecided/);
  await press(action(page, 'confirm'));
  await expect(page.locator('.verdict')).toBeInViewport();
  await press(action(page, 'full-debrief'));
  await expect(page.locator('.findings')).toBeVisible();
  await expect(action(page, 'wait')).toHaveCount(0);
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain('dlq1.');
});

test('the groups and the evidence have headings', async ({ page, opened }) => {
  await opened('first-incident-v2-1');
  await expect(page.locator('.drill h3')).toHaveText([words.table.title, words.panes.evidence]);
});

test('a drill that offers the idempotency key says so for every group, before gate 4 is answered', async ({ page, opened }) => {
  await opened('2.incident.l..p.expired-keys-7');
  for (const lane of await page.locator('.lane').all()) {
    await lane.click();
    await action(page, 'redrive').click();
    await expect(action(page, 'confirm')).toHaveAccessibleDescription(/Redrive only if it did not happen, or is safe to repeat/);
    await page.keyboard.press('Escape');
  }
});

for (const [name, viewport] of Object.entries(windows)) {
  test.describe(`in Thai, ${name}`, () => {
    test.use({ language: 'th', viewport });

    test('every dialog fits the window with its confirm button', async ({ page, opened }) => {
      await opened('2.incident.l..p.agent-v2-1');
      for (const dialog of ['redrive', 'hold', 'archive', 'redrive-all', 'close-incident']) {
        if (dialog === 'redrive-all') await action(page, 'more-options').click();
        await action(page, dialog).click();
        for (const part of ['dialog', 'dialog h2', '[data-action=confirm]'])
          await expect(page.locator(part), `${part} of ${dialog}`).toBeInViewport({ ratio: 1 });
        await page.keyboard.press('Escape');
      }
    });

    test('the groups come into view when a redrive ends', async ({ page, opened }) => {
      // A redrive of every message has started.
      await opened('2.incident.l~f~a0~m0-1~e0-0~r0-60-20-0..p.first-incident-v2-1');
      await action(page, 'next-minute').click();
      await expect(page.locator('.road')).toBeInViewport({ ratio: 0.99 });
      await expectStopFits(page);
      await action(page, 'stop').click();
      await expect(page.locator('.group.open')).toBeInViewport({ ratio: 0.99 });
      await expectStopFits(page);
    });
  });
}

test('a decision in a drill of version 1 emits a step event for each of its parts', async ({ page, opened }) => {
  await opened('1.incident.l~f..p.payments-7');
  await holdTime(page);
  const answers = await page.locator('dlq-lab').evaluateHandle((lab) => {
    const heard: unknown[] = [];
    lab.addEventListener('dlq-lab-step', (event) => heard.push((event as CustomEvent).detail.answer));
    return heard;
  });
  await redriveEveryGroup(page);
  await expect.poll(() => answers.jsonValue()).toEqual(['request_approval', 'state_remediation', 'state_effect', 'redrive']);
});
