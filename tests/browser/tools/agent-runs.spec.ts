// An agent's run among the crash points: one press to the double refund, what stops it, and the questions to take away.
import AxeBuilder from '@axe-core/playwright';
import type { Page } from '@playwright/test';
import { th } from '../../../web/src/ui/text/th.ts';
import { faults } from '../axe.ts';
import { openSimulator, solve } from '../decision.ts';
import { expect, openExperiment, testOf, turnTo } from '../lab.ts';
import { expectShared } from '../shared-link.ts';
import { thaiDrawnAlike } from '../thai-font.ts';
import { agentTexts, deliveryTexts } from '../words.ts';

const test = testOf('delivery');

const start = '1.delivery.s2...run-again';

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

test.describe('in Thai', () => {
  test.use({ language: 'th' });

  test('one press refunds twice, each next press shows what a remedy is worth, and axe finds nothing in it', async ({ page, opened }) => {
    await opened(start);
    const { seen, next, said, checks } = agentTexts.th;
    const { otherWays, strategies: ways, ending } = deliveryTexts.th;
    const told = page.getByRole('status', { name: th.answer.title, exact: true });
    const lane = (way: keyof typeof ways) => page.getByRole('region', { name: ways[way], exact: true });
    await expect(lane('run-again')).toContainText('10,000');
    await press(page, th.actions.crash);
    await expect(lane('run-again')).toContainText(said.ending.paid_twice);
    await expect(lane('run-again')).toContainText('20,000');
    await expect(told).toContainText(seen.again);
    await press(page, next.hash);
    await expect(lane('approved-by-arguments')).toContainText('20,000');
    await expect(told).toContainText(seen.hash);
    // In both themes, with all that can be looked up.
    await openExperiment(page);
    await page.getByText(otherWays(15)).click();
    await page.locator('.checks').getByText(checks).click();
    for (const colorScheme of ['light', 'dark'] as const) {
      await page.emulateMedia({ colorScheme });
      expect(await faults(page), colorScheme).toEqual([]);
    }
    await press(page, next.once);
    await expect(lane('approved-once')).toContainText(ending.held);
    await expect(lane('approved-once')).toContainText('10,000');
    await press(page, next.wording);
    await expect(lane('key-arguments')).toContainText('20,000');
    await expect(told).toContainText(seen.wording);
    await expectShared(page, 'th');
    await press(page, next.named);
    await expect(lane('key-operation-id')).toContainText(said.ending.once);
    await expect(told).toContainText(seen.named);
    expect(await page.evaluate(thaiDrawnAlike)).toEqual([]);
  });
});

test('the crash points lead to a run and back, and its questions are taken along as Markdown, each with its runs', async ({ page, context, opened }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await opened();
  const [agent, words] = [agentTexts.en, deliveryTexts.en];
  await page.locator('.picker').selectOption('agent');
  await expect(page.getByRole('heading', { name: agent.said.title, level: 1 })).toBeVisible();
  await expect(page).toHaveURL(/#1\.delivery\.s2\.\.\.run-again$/);
  await test.step('it has its own matrix, and an order of it the steps of a run', async () => {
    await openExperiment(page);
    await page.getByText(words.otherWays(15)).click();
    await expect(page.locator('.matrix .row')).toHaveCount(15);
    const mislabelled = await new AxeBuilder({ page }).setLegacyMode().withRules('label-content-name-mismatch').analyze();
    expect(mislabelled.violations).toEqual([]);
    const query = page.locator('.matrix .row').filter({ hasText: words.strategies['ask-first'] });
    await expect(query.locator('.held')).toHaveText(`${words.overlap} ${words.short.doubled}`);
    // This one goes wrong although nothing dies.
    await page.locator('.matrix .row').filter({ hasText: words.strategies['node-from-first-line'] }).getByRole('button', { name: words.turn.none }).click();
    await expect(page.getByRole('region', { name: words.strategies['node-from-first-line'], exact: true })).toContainText('20,000');
    await press(page, words.edit);
    const own = page.getByRole('region', { name: words.ownSteps });
    await expect(own.getByRole('button', { name: `+ ${words.column.save}`, exact: true })).toBeVisible();
    await expect(own.getByRole('button', { name: `+ ${words.column.look_up}`, exact: true })).toBeHidden();
    await press(page, `+ ${words.column.ask_person}`);
    await expect(own.getByRole('alert')).toHaveText(agent.said.ownRefused);
    await page.locator('.picker').selectOption('crash');
    await expect(page.getByRole('heading', { name: 'A consumer crashes', level: 1 })).toBeVisible();
    await solve(page);
    await openSimulator(page);
    await expect(page.locator('.matrix .row')).toHaveCount(23);
  });
  await turnTo(page, start);
  const questions = page.locator('.checks');
  await openExperiment(page);
  await questions.getByText(agent.checks).click();
  await questions.getByRole('button', { name: agent.copyChecks }).click();
  await expect(questions.getByRole('status')).toHaveText(words.copied);
  const text = await page.evaluate(() => navigator.clipboard.readText());
  expect(text.match(/^- \[ \] \*\*/gm)).toHaveLength(5);
  const runs = [...text.matchAll(/\[([^\]]+)\]\((\S+)\)/g)].map(([, says = '', address = '']) => ({ says, address }));
  expect(runs).toHaveLength(11);
  for (const { says, address } of runs.filter(({ address }) => address.includes('#1.delivery.'))) {
    await page.goto(address);
    const [code = ''] = Object.entries(words.short).find(([, short]) => short === says) ?? [];
    await expect(page.locator('.dock'), address).toContainText(words.verdict[code as keyof typeof words.verdict]);
  }
  const lifecycle = await context.newPage();
  const [unknown, parked] = runs.filter(({ address }) => address.includes('#1.lifecycle.'));
  for (const [gate, answer] of [[parked, 'QUARANTINED'], [unknown, 'unknown_effect']] as const) {
    await lifecycle.goto(gate?.address ?? '');
    await expect(lifecycle.getByText(answer).filter({ visible: true }).first()).toBeVisible();
  }
});
