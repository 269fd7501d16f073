// Every run that a stop draws as a sequence diagram is legible, and shows the side effects that the core counts.
import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import type { Item, OverlapView, ScreenView } from '../../../web/src/core/types/delivery.ts';
import type { Screen } from '../../../web/src/core/types/patterns.ts';
import type { RowView } from '../../../web/src/core/types/timers.ts';
import { checkInPage } from '../code-driver.ts';
import { coreModule } from '../core-module.ts';
import { allDecisions, causeFailure, choose } from '../decision.ts';
import { expect, test, turnTo, whole } from '../lab.ts';
import { drawnCount, expectLegible } from '../sequence-judge.ts';
import { windows } from '../stop-window.ts';

/** By the kind of thing and its actor, how many the core has after a link's run. */
type Totals = Record<string, number>;

const payments = (items: Item[]): number => items.filter(({ amount, outcome }) => amount !== null && outcome !== 'missing').length;

const TOTALS: Record<string, (link: string) => Promise<Totals>> = {
  async delivery(link) {
    const { DeliveryLab } = await coreModule('delivery');
    if (link.startsWith('2.')) {
      const { shared, strategy } = DeliveryLab.overlap(link) as OverlapView;
      return { coin: strategy.startsWith('set') ? 0 : payments(shared.items) };
    }
    const { effect, ledger, messages } = (new DeliveryLab().open(link) as ScreenView).view;
    const paid = ledger.accounts.slice(0, messages.length).reduce((sum, { effects }) => sum + effects, 0);
    return { coin: typeof effect === 'string' && effect.endsWith('set') ? 0 : paid };
  },
  async patterns(link) {
    const { stores } = new (await coreModule('patterns')).PatternsLab(link).open(link, true).at(-1) as Screen;
    const count = (store: string) => stores.find(({ kind }) => kind === store)?.items.length;
    const read = count('downstream');
    return { coin: count('bank') ?? 0, parcel: count('shipments') ?? 0, ...(read === undefined ? {} : { 'message downstream': read }) };
  },
  async timers(link) {
    const { rows } = new (await coreModule('timers')).TimersLab().open(link).view as { rows: RowView[] };
    return { 'message customers': rows.reduce((sum, { rings, absorbed }) => sum + rings + absorbed, 0) };
  },
  workflow: async (link) => ({ coin: new (await coreModule('workflow')).PayoutTimeoutLab().open(link).view.payouts }),
};

const linkInAddress = (page: Page): string => decodeURIComponent(new URL(page.url()).hash.slice(1)).split('/')[0] ?? '';

async function expectTotals(page: Page, link: string): Promise<void> {
  for (const [name, total] of Object.entries((await TOTALS[link.split('.')[1] ?? '']?.(link)) ?? {})) {
    const [kind, actor] = name.split(' ') as ['coin', string?];
    expect.soft(await drawnCount(page, kind, actor), `${name} in ${link}`).toBe(total);
  }
}

async function expectRun(page: Page, link: string): Promise<void> {
  await expectLegible(page, link);
  await expectTotals(page, link);
  const overflow = await page.locator('.stop > .picture').evaluate((picture) => picture.scrollHeight - picture.clientHeight);
  expect.soft(overflow, `what is below the window in ${link}`).toBe(0);
}

/** Presses each control of step 1 in turn. */
async function playCauses(page: Page): Promise<void> {
  const causes = page.locator('.seq-control [data-cause]');
  for (const id of await causes.evaluateAll((all) => all.map((it) => it.getAttribute('data-cause')))) {
    const before = linkInAddress(page);
    await page.locator(`[data-cause="${id}"]`).click();
    await expect.poll(() => linkInAddress(page)).not.toBe(before);
    await expectRun(page, linkInAddress(page));
    await page.locator('[data-action=undo]').dispatchEvent('click');
    await expect.poll(() => linkInAddress(page)).toBe(before);
    await expectLegible(page, `step 1 after cause ${id}`);
  }
}

const STOPS = {
  refund: 'refund.html#',
  crash: 'delivery.html#crash',
  'two-workers': 'delivery.html#two-workers',
  outbox: 'delivery.html#outbox',
  upsert: 'delivery.html#upsert',
  'exactly-once-receipts': 'delivery.html#exactly-once',
  'exactly-once-payments': 'delivery.html#exactly-once',
  'periodic-frozen': 'periodic.html#lead-lost',
  timers: 'timers.html#lease',
  clocks: 'clocks.html#skew',
  workflow: 'workflow.html#timeout',
};

async function visit(page: Page, address: string): Promise<void> {
  await page.goto(`./${address}`);
  await whole(page);
}

for (const [language, window] of [
  ['th', 'phone'],
  ['en', 'laptop'],
] as const) {
  test.describe(`${language}, ${window}`, () => {
    test.use({ language, viewport: windows[window] });

    for (const { id, options, right, start } of allDecisions.filter(({ id }) => id in STOPS)) {
      test(`every option and crash point of ${id} is legible, with the core’s totals`, async ({ page }) => {
        await visit(page, STOPS[id as keyof typeof STOPS]);
        if (start) {
          await expectLegible(page, 'step 1');
          await playCauses(page);
        } else {
          await choose(page, allDecisions.find(({ followUp }) => followUp === id)?.right ?? '');
          await page.locator('[data-forward]').click();
        }
        await causeFailure(page);
        await expectLegible(page, 'the failure');
        for (const option of [...Object.keys(options).filter((it) => it !== right), right]) {
          await choose(page, option);
          await expectRun(page, options[option] as string);
          for (const link of await page
            .locator('button[data-point]')
            .evaluateAll((all) => all.map((it) => it.getAttribute('data-point') ?? ''))) {
            await page.locator(`[data-point="${link}"]`).click();
            await expect(page.locator(`[data-point="${link}"]`)).toHaveAttribute('aria-current', 'true');
            await expectRun(page, link);
          }
        }
      });
    }

    test('the worst run of every strategy of the delivery lab under each fault is legible, with the core’s totals', async ({ page }) => {
      const { DeliveryLab } = await coreModule('delivery');
      const seen = new Set<string>();
      await visit(page, 'delivery.html');
      for (const strategy of [...DeliveryLab.strategies(false), ...DeliveryLab.strategies(true)]) {
        for (const { runs } of DeliveryLab.cells(strategy)) {
          const { link, trace = [] } = runs[0] ? new DeliveryLab().play(runs[0].link) : { link: '' };
          // A run is worth its time if it has a step with a new result.
          const kinds = trace.map(({ step, answer, result, transaction, key }: Record<string, unknown>) =>
            JSON.stringify([DeliveryLab.strategies(true).includes(strategy), step, answer, result, transaction, key === null]),
          );
          if (kinds.every((kind: string) => seen.has(kind))) continue;
          for (const kind of kinds) seen.add(kind);
          await turnTo(page, `${link}/v1~steps`);
          await expectLegible(page, link);
          await expectTotals(page, link);
        }
      }
      expect(seen.size).toBeGreaterThan(50);
    });

    test('the late duplicate of the exercise is legible at every step', async ({ page }) => {
      await visit(page, 'pattern-exercises.html#late-duplicate');
      for (const action of [...Array(12).fill('step'), 'late_duplicate', 'step', 'step', 'step', 'play']) {
        await page.locator(`[data-action=${action}]`).click();
        await expectLegible(page, action);
      }
    });

    test('the failing runs of wrong handlers are legible', async ({ page }) => {
      const folder = new URL('../../code/judge/wrong/', import.meta.url);
      const handlers = readdirSync(folder).filter((name) => /^(inbox|key-expiry|no-keys|agent-tool\.new).*\.js$/.test(name));
      for (const file of ['idempotency-key', 'inbox', ...handlers]) {
        await visit(page, `code.html#${file.split('.')[0]}`);
        if (file.endsWith('.js')) await page.evaluate(checkInPage, readFileSync(new URL(file, folder), 'utf8'));
        else await page.locator('[data-action=check]').click();
        const runs = page.locator('.runs select');
        await expect(runs).toBeVisible();
        for (let index = await runs.locator('option').count(); index-- > 0;) {
          await runs.selectOption({ index });
          await expectLegible(page, `${file}, run ${index}`);
        }
      }
    });
  });
}
