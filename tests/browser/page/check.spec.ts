// The model checker as a view of the main lab: what it verifies, how it plays counterexamples, and its links and events.
import { expect, type Locator, type Page } from '@playwright/test';
import { texts } from '../../../web/src/ui/text/language.ts';
import { openExperiment, testOf, whole } from '../lab.ts';
import { expectStopFits, windows } from '../stop-window.ts';
import { checkTexts } from '../words.ts';

const text = texts.en;
const words = checkTexts.en;
const { names } = text.gates;

const verdict = (page: Page) => page.getByRole('status', { name: words.result });

const state = (page: Page) => page.getByRole('status', { name: text.answer.title }).locator('code');

const region = (page: Page, name: string) => page.getByRole('region', { name });

const history = (page: Page) => page.getByRole('list', { name: text.timeline.line }).getByRole('button');

const checkbox = (page: Page, legend: string, name = '') => page.getByRole('group', { name: legend }).getByRole('checkbox', { name });

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

const test = testOf('check', (page) => expect(verdict(page)).toBeVisible());

async function expectReset(page: Page): Promise<void> {
  await expect(verdict(page)).toHaveText(words.holds('3,360'));
  await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(13);
  await expect(state(page)).toHaveText('READY');
  await expect(history(page)).toHaveCount(1);
}

test('it starts with all gates on, says what it verified, and plays what each gate prevents', async ({ page, opened }) => {
  await opened();
  await openExperiment(page);
  await expectReset(page);
  const invariants = region(page, words.invariants);
  const coverage = region(page, words.coverage);
  const budgetNeverDecides = words.neverDecides(words.redriveGate(8, names.redrive_budget));
  await expect(invariants.getByText(words.holding, { exact: true })).toHaveCount(12);
  await expect(invariants).toContainText('80,400');
  await expect(invariants).toContainText(words.proves.holds);
  await expect(coverage).toContainText(budgetNeverDecides);
  await expect(coverage).toContainText(words.neverRejects);
  await expect(page.getByText('Required:')).toBeHidden();
  await page.getByText(words.reveal).click();
  await expect(page.locator('.necessity details p')).toContainText([
    'Required: Quarantined, Approval, all final gates.',
    'Covered by a final gate: Remediation, Known effect, Age, Identity, Body.',
    'Backup: Redrive budget',
  ]);
  await test.step('the forward button plays a double charge, then the same steps with every gate on', async () => {
    await button(page, words.demo).click();
    await expect(page.locator('.control-bar .primary')).toBeFocused();
    await button(page, words.toResult).click();
    await expect(verdict(page)).toContainText(words.chargedTwice);
    await expect(page.locator('.outcome.bad b')).toHaveText('฿200');
    await button(page, words.restore).click();
    await expect(page.locator('.state.current .name')).toHaveText('HELD');
    await expect(page.locator('[data-forward]')).toHaveAttribute('data-action', 'next-page');
  });
  await test.step('a row of the table sets the switches, the verdict and the diagram', async () => {
    await page.getByText(words.tableLead).click();
    const row = (name: string) => page.getByRole('row').filter({ has: page.getByRole('rowheader', { name, exact: true }) });
    await expect(page.getByText(words.waiting)).toHaveCount(0);
    await expect(row(words.redriveGate(5, names.age))).toContainText(words.caught(words.finalGate(5, names.age)));
    await expect(row(words.redriveGate(8, names.redrive_budget))).toContainText(words.caught(words.redriveGate(1, names.quarantined)));
    await expect(row(words.finalGate(5, names.age))).toContainText(words.wrong.success_is_alive);
    const pair = row(words.and(words.redriveGate(6, names.identity), words.finalGate(6, names.identity)));
    await pair.getByRole('button', { name: words.play(7) }).press('Enter');
    await expect(verdict(page)).toContainText(words.wrong.success_is_intact);
    for (const part of [verdict(page), page.locator('svg.diagram')]) await expect(part).toBeInViewport({ ratio: 0.99 });
    await expect(page.locator('.control-bar .primary')).toBeFocused();
    await expect(checkbox(page, words.finalGates, names.identity)).not.toBeChecked();
    await expect(history(page)).toHaveCount(1 + 7);
  });
  await test.step('a transition can be played', async () => {
    await page.getByText(words.edges).click();
    await coverage.getByRole('button', { name: 'Redrive in REDRIVEN: HELD:not_quarantined' }).click();
    await history(page).last().click();
    await expect(state(page)).toHaveText('HELD:not_quarantined');
  });
  await test.step('a consume that returns to the DLQ lets the redrive budget decide', async () => {
    await button(page, text.actions.reset).click();
    await checkbox(page, words.variants, words.variant.consume_returns[0]).check();
    await expect(verdict(page)).toContainText(words.breaks(1));
    await expect(coverage).not.toContainText(budgetNeverDecides);
    await expect(coverage).not.toContainText(words.neverRejects);
  });
  await test.step('a large search can be stopped, and one that reaches the limit verifies nothing', async () => {
    await checkbox(page, words.variants, words.variant.resets_age[0]).check();
    const bound = (name: string) => page.getByRole('slider', { name });
    await bound(words.receives).fill('30');
    await bound(words.redrives).fill('10');
    await stopOnceShown(bound(words.ttl), 120, words.stop);
    await expect(verdict(page)).toHaveText(words.stopped);
    await expect(page.getByRole('progressbar')).toHaveCount(0);
    await button(page, words.again).click();
    await button(page, text.actions.share).click();
    await button(page, text.actions.close).click();
    await expect(invariants).toContainText(/5,000,\d\d\d/, { timeout: 200_000 });
    await expect(invariants.getByText(words.holding, { exact: true })).toHaveCount(0);
  });
});

test('it opens a link, animates a counterexample step by step, and resets to one consistent state', async ({ page, opened }) => {
  await page.clock.install();
  await opened('1.lifecycle.c...p3-1-12~f1');
  await openExperiment(page);
  await test.step('a link brings its state and rules, and takes them to the other views', async () => {
    await expect(verdict(page)).toContainText(words.wrong.success_is_known);
    await expect(state(page)).toHaveText('QUARANTINED');
    await expect(checkbox(page, words.finalGates, names.known_effect)).not.toBeChecked();
    for (const name of [text.lab.views.lifecycle, text.lab.views.walls]) {
      await expect(page.locator('dlq-lab-check').getByRole('link', { name })).toHaveAttribute('href', /#1\.lifecycle\.c\.\.\.p3-1-12~f1$/);
    }
    await button(page, text.actions.reset).click();
    await expectReset(page);
  });
  await page.clock.pauseAt(Date.now() + 3_600_000);
  const events = await page.evaluateHandle(() => {
    const details: unknown[] = [];
    for (const type of ['dlq-lab-step', 'dlq-lab-play']) document.addEventListener(type, (event) => details.push((event as CustomEvent).detail));
    return details;
  });
  const approval = checkbox(page, words.redriveGates, names.approval);
  await test.step('turning a gate off plays from the start and keeps the focus', async () => {
    await approval.press('Space');
    await expect(verdict(page)).toHaveText(`${words.breaks(1)} ${words.wrong.success_is_approved}`);
    for (const [step, code] of ['READY', 'QUARANTINED', 'QUARANTINED', 'QUARANTINED', 'REDRIVEN', 'SUCCEEDED'].entries()) {
      await expect(page.getByText(words.step(step, 5))).toBeVisible();
      await expect(state(page)).toHaveText(code);
      await page.clock.fastForward(5000);
    }
    await page.clock.resume();
    await expect(history(page)).toHaveCount(1 + 5);
    await expect(approval).toBeFocused();
    const link = '1.lifecycle.c~s1-2~f~d~k...p3-1-12~r2';
    await expect(page).toHaveURL(({ hash }) => hash === `#${link}`);
    expect(await events.jsonValue()).toEqual([
      { answer: 'done', link: 'p3-1-12~r2' },
      { link, isUnasked: true },
    ]);
    await button(page, text.actions.undo).click();
    await expect(state(page)).toHaveText('REDRIVEN');
    await approval.check();
    await expectReset(page);
  });
  await test.step('it names the gate that still catches the message', async () => {
    await checkbox(page, words.redriveGates, names.remediation).uncheck();
    await expect(verdict(page)).toContainText(words.caught(words.finalGate(3, names.schema)));
    await history(page).last().click();
    await expect(state(page)).toHaveText('HELD:unfixed');
  });
  await test.step('Reset during playback restores the switches, the verdict and the diagram', async () => {
    await button(page, text.actions.play).click();
    await button(page, text.actions.reset).click();
    await page.clock.fastForward(5000);
    await expectReset(page);
  });
  await test.step('a duplicate that no invariant covers is not called verified', async () => {
    await page.evaluate(() => location.assign('#3.lifecycle.u~s1-2~o..e'));
    await expect(verdict(page)).toHaveText(`${words.chargedTwice} ${words.outOfScope}`);
    await button(page, text.actions.reset).click();
  });
  await test.step('a damaged link and bounds that are too large are reported', async () => {
    await page.evaluate(() => location.assign('#1.lifecycle.c...r9'));
    await expect(page.getByRole('alert')).toContainText('damaged');
    await expectReset(page);
    await page.evaluate(() => location.assign('#p200-1-12'));
    await expect(verdict(page)).toHaveText(words.refused);
  });
});

/** Moves a bound, and stops the check of it in the moment in which that can be done, however soon it would be over. */
async function stopOnceShown(slider: Locator, value: number, stop: string): Promise<void> {
  await slider.evaluate(
    (slider: HTMLInputElement, { value, stop }) => {
      slider.value = String(value);
      slider.dispatchEvent(new Event('change'));
      const shadow = slider.getRootNode() as ShadowRoot;
      const observer = new MutationObserver(() => {
        const button = [...shadow.querySelectorAll('button')].find(({ textContent }) => textContent?.trim() === stop);
        if (!button) return;
        observer.disconnect();
        button.click();
      });
      observer.observe(shadow, { childList: true, subtree: true });
    },
    { value, stop },
  );
}

for (const window of ['phone', 'sideways', 'laptop'] as const) {
  test.describe(`in Thai, in the ${window} window`, () => {
    test.use({ language: 'th', viewport: windows[window] });

    testOf('check')('the verdict and the diagram stay in view while the double charge is shown', async ({ page, opened }) => {
      await opened();
      await expectStopFits(page, true);
      for (const action of ['demo', 'result', 'restore']) {
        await page.locator(`[data-action=${action}]`).click();
        await whole(page);
        await expectStopFits(page);
        if (process.env['OUT']) await page.screenshot({ path: `${process.env['OUT']}/check-${window}-${action}.png` });
      }
    });
  });
}

for (const viewport of [{ width: 360, height: 560 }, windows.phone, windows.laptop]) {
  test.describe(`in Thai, at ${viewport.width} px`, () => {
    test.use({ language: 'th', viewport });

    testOf('check')('turning a gate off shows its failing run, and the link that opens it in the lab', async ({ page, opened }) => {
      await opened();
      await page.locator('.gate-switches input').last().uncheck();
      const link = page.getByRole('link', { name: texts.th.lab.views.lifecycle });
      await expect(link).toBeInViewport({ ratio: 0.99 });
      for (const state of await page.locator('.diagram .state').all()) await expect(state).toBeInViewport({ ratio: 0.99 });
      // The link has no position, also while the run still plays.
      const wholeRun = /#1\.lifecycle\.[^.]+\.\.\.p3-1-12~f5$/;
      expect(await link.getAttribute('href')).toMatch(wholeRun);
      await page.locator('[data-action=result]').click();
      await expect(link).toHaveAttribute('href', wholeRun);
    });
  });
}
