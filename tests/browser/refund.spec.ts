// The double refund, and with it the decision step that all labs share.
import { refund } from '../../web/src/labs/refund/decisions.ts';
import { HOLD_MOMENT, moments } from '../../web/src/labs/refund/runs.ts';
import { words } from '../../web/src/labs/refund/words.en.ts';
import { words as thai } from '../../web/src/labs/refund/words.th.ts';
import { words as navigation } from '../../web/src/site/text/navigation.en.ts';
import { choose, expectOptions } from './decision.ts';
import { expect, openExperiment, speak, testOf, whole } from './lab.ts';

const test = testOf('refund');

test('each fix of the refund pays what its sentence says', async ({ page, opened }) => {
  await opened();
  await expectOptions(page, refund, {
    failure: { figure: '200 baht', says: 'The bank paid 200 baht instead of 100' },
    transaction: { figure: '200 baht', says: 'so it pays 200 baht', result: 'Pays 200' },
    marked: { figure: '0 baht', says: 'gets 0 baht', result: 'Pays 0' },
    keyed: { figure: '100 baht', says: 'pays 100 baht once' },
  });
});

test('the other options still run after the right one, and Undo and Reset lead back', async ({ page, opened }) => {
  const [figure, options] = [page.locator('.figure'), page.locator('[data-option]')];
  await page.setViewportSize({ width: 1024, height: 700 });
  await opened();
  await choose(page, 'keyed');
  await expect(options).toHaveCount(0);
  await page.locator('[data-action=systems]').click();
  await expect(page.getByText(words.takeaway.systems.Stripe)).toBeInViewport();
  await page.locator('[data-action=others]').press('Enter');
  await expect(options.first()).toBeFocused();
  await choose(page, 'marked');
  await expect(figure).toHaveText('0 baht');
  await expect(page.locator('[data-forward]')).toHaveAttribute('data-action', 'next-page');
  await page.locator('[data-action=undo]').click();
  await expect(figure).toHaveText('100 baht');
  await page.locator('[data-action=reset]').click();
  await expect(options).toHaveText(Object.values(words.decision.options).map(({ label }) => label));
  await expect(page.locator('[data-forward], .takeaway')).toHaveCount(0);
});

test('only choosing the right option finishes the stop', async ({ page }) => {
  const visit = async (address: string) => {
    await page.goto(address);
    await whole(page);
  };
  const done = page.locator('.path .done a');
  await visit(`./refund.html#${refund.options['keyed']}`);
  await page.locator('[data-forward]').click();
  await expect(page).toHaveURL(/delivery\.html/);
  await visit('./refund.html');
  await choose(page, 'marked');
  await visit('./learn.html');
  await expect(done).toHaveCount(0);
  await visit('./refund.html');
  await choose(page, 'keyed');
  await visit('./learn.html');
  await expect(done).toHaveText([navigation.stops.refund]);
});

test('a link that is no option opens under Experiment, and leads back to the question', async ({ page, opened }) => {
  await opened('1.delivery.s3~x~s4...key-call-id');
  await expect(page.locator('.figure')).toHaveText('200 baht');
  await expect(page.getByRole('radio', { name: words.variants.random })).toBeChecked();
  await page.getByRole('radio', { name: words.moments.called, exact: true }).check();
  await expect(page.locator('.figure')).toHaveText('100 baht');
  await expect(page).toHaveURL(/#1\.delivery\.s3\.\.\.key-call-id$/);
  await page.locator('[data-forward]').click();
  await expect(page.locator('[data-option]')).toHaveCount(3);
});

test('without a key, the right place to hold the call links to the main lab', async ({ page, opened }) => {
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  const link = page.getByRole('link', { name: words.hold });
  await opened();
  await openExperiment(page);
  for (const moment of moments) {
    await press(words.options[moment]);
    await expect(page.getByText(words.feedback[moment])).toBeVisible();
    await expect(link).toHaveCount(moment === HOLD_MOMENT ? 1 : 0);
  }
  await press(words.options[HOLD_MOMENT]);
  await expect(link).toHaveAttribute('href', /#1\.lifecycle\./);
  await speak(page, 'th');
  await expect(page.getByText(thai.feedback[HOLD_MOMENT])).toBeVisible();
});
