// An author's own scenario: the form, the name of its side effect, and Reset in every lab that takes settings.
import type { Page } from '@playwright/test';
import { words as guide } from '../../../web/src/labs/lifecycle/guide/words.en.ts';
import { form } from '../../../web/src/labs/lifecycle/scenario/words.en.ts';
import { faults } from '../axe.ts';
import { expect, Lab, replace, test, testOf, turnTo, whole } from '../lab.ts';

const NAME = '<b>Email</b> sent';

/** Puts an element without the site's navigation, as a host page has it, in place of the page's own. */
async function embed(page: Page, lab: string, start: string): Promise<void> {
  await page.evaluate(
    (properties) =>
      new Promise((ready) => {
        const element = Object.assign(document.createElement('dlq-lab'), properties, { compact: true });
        element.addEventListener('dlq-lab-link', (event) => {
          element.dataset['link'] = (event as CustomEvent<{ link: string }>).detail.link;
        });
        element.addEventListener('dlq-lab-ready', () => ready(undefined));
        document.querySelector('dlq-lab')?.replaceWith(element);
      }),
    { lab, start },
  );
}

test('a message that was started without schema_version is offered the field', async ({ page }) => {
  const lab = new Lab(page, 'en');
  await page.goto('./#scenario');
  await whole(page);
  const body = page.getByRole('dialog', { name: form.title }).locator('textarea');
  await body.fill('{"to":"malee"}');
  await lab.button(form.start).click();
  await lab.press('receive_cycle');
  await expect(lab.task).toHaveText(guide.steps.noSchema.join(' '));
  await lab.button(guide.actions.addSchema).click();
  await expect(body).toHaveValue('{"schema_version":2,"to":"malee"}');
  await lab.button(form.start).click();
  await lab.press('receive_cycle');
  await expect(lab.button(guide.actions.deploy('2'))).toBeVisible();
});

test('an author starts their own scenario, and Reset returns to it', async ({ page }) => {
  const lab = new Lab(page, 'en');
  await page.goto('./#scenario');
  await whole(page);
  const dialog = page.getByRole('dialog', { name: form.title });
  const field = (name: keyof typeof form.fields) => dialog.getByLabel(form.fields[name][0] ?? '', { exact: true });
  const outlook = dialog.getByRole('status');
  const expectBeginning = async () => {
    await lab.expectState('READY');
    await expect(lab.operation).toHaveText('email-41');
    await expect(page.locator('dl.counters')).toContainText(/0 of 5.*0 of 2/s);
    await expect(page.locator('.stage')).toContainText(NAME);
    await expect(lab.gate('age').getByRole('slider')).toHaveAttribute('max', '32');
  };

  await test.step('an error names its field and keeps the text', async () => {
    await field('side_effect').fill('x'.repeat(61));
    await field('body').fill('{“to”: “มาลี”}');
    await field('ttl').fill('30s');
    await lab.button(form.start).click();
    await expect(field('side_effect')).toBeFocused();
    await expect(field('ttl')).toHaveAccessibleDescription(`TTL: ${form.invalid.ttl}`);
    await expect(field('ttl')).toHaveValue('30s');
    await expect(dialog.locator('[aria-invalid=true]')).toHaveCount(3);
    expect(await faults(page)).toEqual([]);
    await field('side_effect').fill(NAME);
    await field('ttl').fill('30');
    await field('receive_budget').fill('5');
    await field('redrive_budget').fill('2');
  });
  await test.step('a body that would not teach a redrive has a fix', async () => {
    await lab.button(form.fixes.quotes).click();
    await expect(outlook).toContainText(form.outlook.noSchema);
    await lab.button(form.fixes.schema).click();
    await expect(field('body')).toHaveValue('{"schema_version":2,"to":"มาลี"}');
    await replace(field('body'), `{"schema_version":1,"text":"${'ก'.repeat(1800)}"}`);
    await expect(field('body')).toHaveAccessibleDescription(/5430 bytes/);
    await lab.button(form.fixes.shorten).click();
    await expect(outlook).toContainText(form.outlook.succeeds('1'));
    await lab.button(form.fixes.consumer('2')).click();
    await expect(outlook).toContainText(form.outlook.redrivable(5, '1'));
  });
  await field('ttl').press('Enter');
  await expect(lab.move('share')).toBeFocused();
  await expectBeginning();

  await test.step('its link has two cases, which never mention a payment', async () => {
    await expect(page).toHaveURL(/#4\.lifecycle/);
    // Without its option, the link does not open in Free play.
    const shared = new URL(page.url()).hash.slice(1).replace('..f.', '...');
    await lab.picker.selectOption('story');
    await turnTo(page, shared);
    await lab.press('receive_cycle');
    for (const action of ['work', 'work', 'work', 'redrive', 'consume', 'next', 'unchecked', 'show-gated', 'reset', 'hold']) {
      await page.locator(`[data-action=${action}]`).click();
      for (const part of ['.board', '.dock'])
        await expect(page.locator(part)).not.toContainText(/charge|payment|provider|bank|order|video|customer|฿|100/i, {
          useInnerText: true,
        });
      if (action === 'unchecked') await expect(page.locator('.outcome')).toHaveText(`2 × “${NAME}”`);
    }
    await expect(await lab.panel('note')).toContainText(`“${NAME}”: ALREADY HAPPENED`);
    await expect(page).toHaveURL(/#5\.lifecycle\.c~s1-2~f~a~happened~hold\.\.\.p5-2-30\./);
  });

  const link = new URL(page.url()).hash.slice(1);
  await test.step('the site has a way back, and a link brings the scenario again', async () => {
    await lab.picker.selectOption('story');
    await expect(lab.operation).toHaveText('video-review-17');
    await expect(lab.outcome).toContainText('฿');
    await turnTo(page, link);
    await lab.restart();
    await expectBeginning();
  });
  await test.step('a compact element keeps a gate that its author turned off', async () => {
    await embed(page, 'lifecycle', link.replace('p5-2-30', 'p5-2-30~r2'));
    await lab.restart();
    await expectBeginning();
    await expect(page.locator('dlq-lab')).toHaveAttribute('data-link', /^4\.lifecycle\.{4}p5-2-30~r2\./);
  });
});

for (const [name, start, change] of [
  ['workflow', '1.workflow....status-and-key', 'step'],
  ['workflow', '1.workflow.p~s3~p~s3~p~s3~c~p~s3~p~s2~x...status-before', 'undo'],
  ['walls', '4.lifecycle....p5-2-30~r2.ib3JkZXItNDE.RW1haWwgc2VudA', 'next'],
] as const) {
  testOf(name)(`Reset in an embedded ${name} lab returns to the author's start after ${change}`, async ({ page, opened }) => {
    const lab = new Lab(page, 'en');
    await opened(start);
    await embed(page, name, start);
    await lab.move(change).click();
    await expect(page.locator('dlq-lab')).not.toHaveAttribute('data-link', start);
    await lab.move('reset').click();
    await expect(page.locator('dlq-lab')).toHaveAttribute('data-link', start);
  });
}
