// Check your code: from each starter to a pass, errors, drafts and shared code.
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { words as editing } from '../../../web/src/labs/code/editing/words.en.ts';
import { words as thaiEditingSource } from '../../../web/src/labs/code/editing/words.th.ts';
import { words } from '../../../web/src/labs/code/words.en.ts';
import { words as thaiSource } from '../../../web/src/labs/code/words.th.ts';
import { texts } from '../../../web/src/ui/text/language.ts';
import { solutionOf } from '../code-driver.ts';
import { forward, pick } from '../exercise.ts';
import { expect, speak, testOf, turnTo } from '../lab.ts';
import { playToTakeaway } from '../solvers/guided.ts';
import { expectStopFits, windows } from '../stop-window.ts';
import { displayed } from '../words.ts';

const thaiEditing = displayed(thaiEditingSource);
const thai = displayed(thaiSource);

const test = testOf('code', (page) => expect(editor(page)).toBeVisible());

const editor = (page: Page) => page.locator('.editor').getByRole('textbox');
const action = (page: Page, name: string) => page.locator(`[data-action=${name}]`);
const verdict = (page: Page) => page.locator('.verdict');

/** Replaces the whole document. `fill` would select only the lines that CodeMirror has rendered. */
async function write(page: Page, source: string): Promise<void> {
  await editor(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(source);
}

async function check(page: Page, expected: string): Promise<void> {
  await action(page, 'check').press('Enter');
  await expect(verdict(page)).toHaveAttribute('data-verdict', expected, { timeout: 60_000 });
}

test('the state machine: a broken invariant, then a difference, then a pass', async ({ page, opened }) => {
  test.slow();
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await opened();
  await expect(editor(page)).toContainText('// TODO: operation_id_changed (record.operation_id, record.original_operation_id)');
  await check(page, 'failed');
  await expect(verdict(page)).not.toContainText(words.changes.since);
  await expect(verdict(page)).toContainText(editing.gates.summary(1, 15));
  for (const part of ['.finding', '.dock', '.diagram']) await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
  await expect(page.locator('.editor')).toBeInViewport();
  await page.locator('.invariants li', { hasText: words.messages.invariants.success_is_intact }).getByRole('button').click();
  await expect(page.locator('.finding')).toBeFocused();
  // It plays to the end by itself, and shows what the learner's code did beside what the course does.
  await expect(page.locator('.state.goal .name')).toHaveText('HELD', { timeout: 30_000 });
  await expect(page.locator('.diverged .state.current .name')).toHaveText('SUCCEEDED');
  await expect(page.locator('li', { hasText: words.lifecycle.firstWrong })).toContainText('receiveCycle');
  await expect(page.getByRole('row', { name: /^state/ }).getByRole('cell')).toHaveText(['"HELD"', '"SUCCEEDED"']);
  await action(page, 'step').click();
  await expect(page.locator('.state.current .name')).toHaveText('READY');

  // The first TODO leaves the same invariants broken, so the verdict must say what it did fix.
  const starter = readFileSync(new URL('../../../crates/tools/codecheck/starters/lifecycle.js', import.meta.url), 'utf8');
  const firstGates = `if (record.operation_id !== record.original_operation_id) return hold(record, 'operation_id_changed');
  if (bodyHash(record.body) !== record.original_hash) return hold(record, 'body_changed');`;
  const { success_is_intact, redrive_from_quarantine } = words.messages.invariants;
  const row = (invariant: string) => page.locator('.invariants li', { hasText: invariant });
  const edited = starter.replace('record.receives_this_cycle = 0;', `${firstGates}\n  $&`);
  await write(page, edited);
  await check(page, 'failed');
  await expect(verdict(page)).toContainText(words.changes.one.longerRun(success_is_intact));
  await expect(page.locator('[data-gate=works] code')).toHaveText(['operation_id_changed', 'body_changed', 'not_quarantined']);
  await write(page, edited.replace("return hold(record, 'not_quarantined');", '{}'));
  await check(page, 'failed');
  await expect(row(redrive_from_quarantine)).toContainText(words.changes.labels.regressed);

  const solution = readFileSync(new URL('../../code/lifecycle.js', import.meta.url), 'utf8');
  await write(page, solution.replace('approval_required', 'unapproved'));
  await expect(verdict(page)).toContainText(words.verdict.stale);
  await check(page, 'failed');
  await expect(page.locator('.finding')).toHaveText(words.messages.verdicts.differs);
  await expect(page.locator('[data-status=broken]')).toHaveCount(0);
  await expect(row(success_is_intact)).toContainText(words.changes.labels.fixed);
  // Only the eight that were broken count as fixed, not those that were undecided.
  await expect(verdict(page)).toContainText(words.changes.counts.fixed(8));

  await write(page, solution);
  await check(page, 'passed');
  await expect(page.locator('[data-status=holds]')).toHaveCount(14);
  await expect(page.locator('.bounds')).toContainText('a TTL of 12 ticks');
});

test('the agent labs lead to the tool exercise, whose runs show the rewording and then the refusal', async ({ page }) => {
  for (const address of ['./delivery.html?lang=en#agent', './?lang=en#1.lifecycle...a']) {
    await page.goto(address);
    if (address.includes('lifecycle')) await page.locator('details.experiment > summary').click();
    else await playToTakeaway(page);
    await page.getByRole('link', { name: 'Code the agent’s tool' }).click();
    await expect(page).toHaveURL(/code\.html.*#agent-tool/);
  }
  await check(page, 'failed');
  await expect(page.locator('.wording')).toContainText(['Arrived broken', 'Item was damaged']);
  await expect(page.locator('[data-actor=broker]')).toHaveText('Agent');
  await expect(page.locator('.run-cause')).toContainText('The model reworded reason');
  await write(page, solutionOf('ack-order'));
  await check(page, 'failed');
  await expect(page.locator('.sequence')).toContainText(words.handler.refused('IdempotencyError'));
  await expect(page.locator('.run-cause')).toHaveText(words.handler.causes.arguments_changed);
});

test('from the chapter, each handler fails as its task says and passes with the solution on the page', { tag: '@gate' }, async ({
  page,
}) => {
  test.slow();
  await page.goto('./learn.html?lang=en#idempotency');
  await page.locator('#idempotency').getByRole('button', { name: 'Go deeper' }).click();
  await page.getByRole('link', { name: 'Handler exercises' }).click();
  const violations = [
    ['ack-order', 'lost'],
    ['idempotency-key', 'duplicated'],
    ['key-expiry', 'duplicated'],
    ['inbox', 'duplicated'],
    ['lock-order', 'deadlock'],
    ['no-keys', 'duplicated'],
  ] as const;
  for (const [index, [task, violation]] of violations.entries()) {
    if (index > 0) await forward(page).press('Enter');
    await check(page, 'failed');
    await expect(verdict(page)).toContainText(words.handler.violations[violation].meaning);
    await expect(page.locator('.sequence')).toContainText('Broker to Worker 1: Deliver');
    if (task === 'idempotency-key') await expect(page.locator('.sequence li[data-tone=bad] .money')).toHaveText([/: 200$/]);
    if (task === 'ack-order') {
      await expect(page.locator('.panel select')).toContainText(`Lost: ${words.handler.ackTimedOut}`);
      await page.locator('.panel select').selectOption('Lost: worker crash');
      await expect(page.locator('.sequence li')).toContainText(['Deliver r1', 'broker.ack()', words.handler.events.crash]);
    }
    await page.getByRole('radio', { name: words.panels.hint }).press(' ');
    await page.getByText(words.solution).press('Enter');
    await write(page, await page.locator('.panel pre').innerText());
    await check(page, 'passed');
    await expect(page.locator('.lesson')).toContainText(displayed(words.tasks[task].takeaway).replaceAll('`', ''));
    await expect(page.locator('.lesson')).toBeInViewport({ ratio: 0.99 });
    await expect(forward(page)).toHaveAttribute('data-action', /^next-/);
    await expect(page.locator('.bounds + p')).toHaveText(words.handler.teachingTool);
  }
  await speak(page, 'th');
  await expect(page.locator('.panel')).toContainText(thai.handler.held);

  await page.goto('./practice.html?lang=en');
  await expect(page.locator('#handlers small')).toHaveText(violations.map(() => 'Passed after viewing the solution'));
  await expect(page.locator('#handlers .done')).toHaveCount(0);
});

test.describe('on a Thai phone', () => {
  test.use({ language: 'th', viewport: windows.phone, hasTouch: true, isMobile: true });

  test('the panel leads from the failing run to the hint, the code and the next stop', async ({ page, opened }) => {
    const expectInView = async (selector: string) => {
      await expect(page.locator(selector)).toBeInViewport({ ratio: 0.99 });
      await expectStopFits(page, true);
    };
    await opened('idempotency-key');
    await expectInView('.task');
    await forward(page).tap();
    await expectInView('.failing-run > .changed');
    await expectInView('.sequence li:last-child');
    await expect(forward(page)).toHaveText(thaiEditing.edit);
    await action(page, 'hint').tap();
    await expectInView('.hint-panel');
    await forward(page).tap();
    await expectInView('.editor');
    await expect(forward(page)).toHaveText(thaiEditing.checkAgain);
    await write(page, solutionOf('idempotency-key'));
    await forward(page).tap();
    await expectInView('.lesson');
    await expect(forward(page)).toHaveAttribute('data-action', 'next-page');
    await expect(action(page, 'download')).toBeHidden();
  });
});

test('the editor grows with its code', async ({ page, opened }) => {
  await opened('state-machine');
  expect((await page.locator('.editor').boundingBox())?.height).toBeGreaterThan(page.viewportSize()?.height ?? Infinity);
  expect(await page.locator('.cm-scroller').evaluate((scroller) => scroller.scrollHeight - scroller.clientHeight)).toBeLessThanOrEqual(1);
});

test('after a failed check, the forward button returns to the first TODO', async ({ page, opened }) => {
  await page.setViewportSize(windows.phone);
  await opened('state-machine');
  await check(page, 'failed');
  await expect(page.locator('.finding')).toBeInViewport({ ratio: 0.99 });
  await forward(page).press('Enter');
  await expect(editor(page)).toBeFocused();
  await expect(page.locator('.cm-line', { hasText: 'TODO: operation_id_changed' })).toBeInViewport({ ratio: 0.99 });
});

test('in Python, a key that two refunds share is named at its call, and an error ends its run', async ({ page }) => {
  test.slow();
  await page.goto('./code.html?lang=en#idempotency-key');
  const solution = solutionOf('idempotency-key', 'python');
  await write(page, solution.replace('key=refund_id', 'key="r1"'));
  await check(page, 'failed');
  await expect.soft(page.locator('.run-cause')).toContainText('r2 shares r1’s idempotency key');
  await expect.soft(page.locator('.seq-step[data-tone=bad]')).toHaveText([/payments\.refund\(r2, \d+, key: r1\)/]);
  await expect.soft(page.locator('.cm-marked')).toContainText('key="r1"');

  await write(page, 'def handler(msg, api):\n    api.db.get("r1")\n    msg.body["nope"]\n');
  await check(page, 'could_not_check');
  await expect(page.locator('.seq-step').last().locator('.thrown')).toHaveText(
    `${words.handler.threw("KeyError: 'nope'")} ${words.line(3)}`,
  );
});

test('pasted Python is checked as Python, counts as a pass, and leaves the JavaScript draft', async ({ page }) => {
  test.slow();
  // Not `opened`, which allows no request after the page has loaded.
  await page.goto('./code.html?lang=en#inbox');
  const passes: unknown[] = [];
  await page.exposeFunction('onPass', (pass: unknown) => passes.push(pass));
  await page.evaluate(() =>
    addEventListener('dlq-lab-code-passed', (event) => Reflect.get(window, 'onPass')((event as CustomEvent).detail)),
  );
  const language = (name: string) => page.getByRole('radio', { name });
  await write(page, '// mine');
  await write(page, 'def handler(msg, api):\n    api.broker.ack(missing)\n');
  await check(page, 'could_not_check');
  await expect(language('Python')).toBeChecked();
  await expect(page.locator('.code-notice')).toHaveText(editing.notices.switched('Python'));
  await expect(page.locator('.cm-marked')).toContainText('missing');

  const source = solutionOf('inbox', 'python');
  await page.locator('input[type=file]').setInputFiles({ name: 'mine.py', mimeType: 'text/plain', buffer: Buffer.from(source) });
  await expect(page.locator('.code-notice')).toContainText(editing.undoRestores('Python'));
  await check(page, 'passed');
  await expect.poll(() => passes).toEqual([{ task: 'inbox', language: 'python' }]);
  await expect(page.locator('.picker option:checked')).toContainText(`(${editing.passes.own})`);
  await page.getByText(editing.handIn, { exact: true }).click();
  const [download] = await Promise.all([page.waitForEvent('download'), action(page, 'download').click()]);
  expect(download.suggestedFilename()).toBe('inbox.py');
  expect(readFileSync(await download.path(), 'utf8')).toBe(`# dlq-lab task: inbox\n${source}`);

  await action(page, 'share').click();
  const link = new URL(await page.locator('.share input').inputValue()).hash.slice(1);
  expect(link).toMatch(/^2\.code\.inbox\.python\./);
  await page.keyboard.press('Escape');
  await language('JavaScript').check();
  await expect(editor(page)).toHaveText('// mine');
  await turnTo(page, link);
  await expect(language('Python')).toBeChecked();
  await check(page, 'passed');
  await expect(page.locator('.panel')).toContainText(editing.notRecorded);
  expect(passes).toHaveLength(1);

  await page.goto('./practice.html?lang=en');
  await expect(page.locator('#handlers .badge')).toHaveText('1 of 8 passed (self-reported)');
  await page.getByRole('link', { name: 'Hand in' }).click();
  await expect(page.locator('.total')).toContainText('0 of 7');
});

test('by keyboard: an error marks its line, Tab leaves the editor, and Cancel returns the focus', async ({ page, opened }) => {
  await opened('ack-order');
  for (const line of ['const = 1;', 'null["<i>text</i>"];']) {
    await write(page, `async function handler() {\n${line}\n}`);
    await expect(page.locator('.cm-marked')).toHaveCount(0);
    await page.keyboard.press('ControlOrMeta+Enter');
    await expect(page.locator('.cm-marked')).toHaveText(line);
    await expect(verdict(page)).toContainText(/Could not check.*Line 2/);
  }
  await expect(verdict(page)).toContainText('<i>text</i>');
  await page.keyboard.press('Tab');
  await expect(page.getByRole('radio', { name: words.panels.result })).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(action(page, 'replay')).toBeFocused();
  await page.keyboard.press('Tab');
  await expect(action(page, 'check')).toBeFocused();
  // Within one task, so that the check cannot finish first.
  await action(page, 'check').evaluate(async (button: HTMLElement) => {
    const root = button.getRootNode() as ShadowRoot;
    button.click();
    const find = () => root.querySelector<HTMLElement>('progress ~ * [data-action=cancel]');
    for (let microtask = 0; microtask < 100 && !find(); microtask++) await Promise.resolve();
    const cancel = find();
    cancel?.focus();
    cancel?.click();
  });
  await expect(verdict(page)).toHaveText(words.verdict.cancelled);
  await expect(action(page, 'check')).toBeFocused();
});

test('a draft survives Reset, a reload and a link with other code', async ({ page, opened }) => {
  await opened('inbox');
  await write(page, '// shared โค้ด');
  await action(page, 'share').click();
  const link = new URL(await page.locator('.share input').inputValue()).hash.slice(1);
  await page.keyboard.press('Escape');
  await expect(page).toHaveURL(/#inbox$/);
  await write(page, '// mine');
  await action(page, 'reset').click();

  await opened(link);
  await editor(page).press('x');
  await expect(editor(page)).toHaveText('// shared โค้ด');
  await expect(verdict(page)).toHaveAttribute('data-verdict', 'idle');
  await page.getByRole('button', { name: words.shared.back }).click();
  await expect(editor(page)).toContainText('db.transaction');
  await action(page, 'undo').click();
  await expect(editor(page)).toHaveText('// mine');

  await turnTo(page, link);
  await page.getByRole('button', { name: words.shared.adopt }).click();
  await expect(editor(page)).toHaveText('// shared โค้ด');
  await action(page, 'undo').click();
  for (const broken of [link.slice(0, -4), link.replace('1.', '2.'), 'constructor']) {
    await turnTo(page, 'inbox');
    await turnTo(page, broken);
    await expect(page.getByRole('alert')).toHaveText(texts.en.errors.of.link_broken({}));
  }
  expect(await page.evaluate(() => localStorage.getItem('dlq-lab-code-v1'))).toBe('inbox=%2F%2F+mine');
});

test('with blocked storage, the page warns and keeps drafts while it is open', async ({ page, opened }) => {
  await page.addInitScript(() =>
    Object.defineProperty(window, 'localStorage', {
      get() {
        throw new DOMException('blocked', 'SecurityError');
      },
    }),
  );
  await opened('inbox');
  await write(page, '// mine');
  await expect(page.locator('.unsaved p')).toHaveText([texts.en.unsaved.notSaved, texts.en.unsaved.copyDraft]);
  await pick(page, 'state-machine');
  await expect(editor(page)).toContainText('receiveCycle');
  await turnTo(page, 'inbox');
  await expect(editor(page)).toHaveText('// mine');
});

test('on a phone the API reference is one tap from the first screen, and the code one tap back', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await page.goto('./code.html?lang=en#idempotency-key');
  await page.getByRole('button', { name: 'API reference' }).click();
  await expect(page.getByText('payments.refund(body, { key })')).toBeInViewport();
  await page.locator('[data-action=edit]').click();
  await expect(page.locator('.editor')).toBeInViewport();
  await expect(page.locator('#editor-help')).toBeHidden();
});
