// Time travel, what a move would do, and links: by role and name, as a learner and a teacher use them.
import { en } from '../../../web/src/ui/text/en.ts';
import { expect, Lab, readyLink, test, turnTo } from '../lab.ts';

const line = (lab: Lab) => lab.page.getByRole('list', { name: lab.text.timeline.line });

const steps = (lab: Lab) => line(lab).getByRole('button');

const here = (lab: Lab) => lab.page.locator('[aria-current=step]');

const { done } = en.timeline;

test('whoever goes back and does something else keeps the branch that was left, and lays both side by side', async ({ lab }) => {
  await lab.experiment();
  await test.step('the branch that was left is still there', async () => {
    const { timeline } = lab.text;
    await turnTo(lab.page, readyLink);
    await lab.approve(false);
    await lab.press('redrive');
    await lab.expectState('HELD:approval_required');
    await lab.move('undo').click();
    await expect(lab.answer).toContainText(timeline.at(done({ approved: false })));
    await lab.approve();
    await lab.press('redrive');
    await lab.expectState('REDRIVEN');
    const branch = lab.page.getByRole('list', { name: timeline.branch(done({ approved: false })) });
    await expect(branch.getByRole('button')).toHaveCount(1);
    await branch.getByRole('button', { name: timeline.moment(done('redrive'), 'HELD:approval_required') }).click();
    await lab.expectState('HELD:approval_required');
    await expect(lab.counter('redrives')).toHaveText(lab.text.counters.of(0, 1));
  });
  await test.step('both lie side by side, with the step at which they part and what differs at their ends', async () => {
    const { timeline, compare, record, counters } = lab.text;
    await turnTo(lab.page, readyLink);
    await lab.clock(12);
    await lab.press('redrive');
    await lab.move('undo').click();
    await lab.move('undo').click();
    await lab.press('redrive');
    const compareWith = lab.page.getByRole('button', { name: timeline.compare });
    await compareWith.click();
    const panel = lab.page.getByRole('region', { name: compare.title });
    await expect(panel).toContainText(compare.part(done({ remediation_fixed: true }), done('redrive'), done({ clock: 12 })));
    const row = (name: string) => panel.getByRole('row').filter({ has: lab.page.getByRole('rowheader', { name }) });
    await expect(row(record.state).getByRole('cell')).toHaveText(['REDRIVEN', 'HELD:expired']);
    await expect(row(record.state)).toContainText(compare.differs);
    await expect(row(counters.redrives).getByRole('cell')).toHaveText([counters.of(1, 1), counters.of(0, 1)]);
    await expect(row(lab.text.gates.title).getByRole('cell')).toHaveText([compare.verdicts(8, ''), compare.verdicts(4, `5 ${lab.text.gates.names.age}`)]);
    await expect(row(record.operationId)).not.toContainText(compare.differs);
    await expect(panel.getByRole('heading')).toBeFocused();
    await panel.getByRole('button', { name: compare.close }).click();
    await expect(panel).toHaveCount(0);
    await expect(compareWith).toBeFocused();
  });
});

test('the line of time is gone along by keys, and what a move would do is told before it is pressed', async ({ lab }) => {
  await lab.freePlay();
  await lab.experiment();
  await test.step('the arrow keys move in the line, which has one stop for the Tab key', async () => {
    await lab.readyToRedrive();
    await expect(steps(lab)).toHaveText([
      lab.text.timeline.start,
      done('receive_cycle'),
      done({ approved: true }),
      done({ supported: [1, 2] }),
      done({ remediation_fixed: true }),
    ]);
    await expect(line(lab).locator('button[tabindex="0"]')).toHaveCount(1);
    await here(lab).focus();
    await lab.page.keyboard.press('ArrowLeft');
    await lab.page.keyboard.press('ArrowLeft');
    await expect(here(lab)).toBeFocused();
    await expect(here(lab)).toContainText(done({ approved: true }));
    await expect(lab.checkbox('v2')).not.toBeChecked();
    await lab.page.keyboard.press('Home');
    await expect(here(lab)).toContainText(lab.text.timeline.start);
    await expect(lab.counter('total')).toHaveText('0');
    await lab.page.keyboard.press('End');
    await expect(here(lab)).toContainText(done({ remediation_fixed: true }));
    await expect(lab.gate('approval')).toContainText(lab.text.facts.approved(true));
  });
  await test.step('a pasted address is gone to, also when it is pasted again', async () => {
    await turnTo(lab.page, '1.lifecycle.c');
    await lab.expectState('QUARANTINED');
    await lab.press('redrive');
    await expect(lab.answer).toContainText('HELD:');
    await expect(lab.page).toHaveURL(/~d(\.\.f)?$/);
    await turnTo(lab.page, '1.lifecycle.c');
    await lab.expectState('QUARANTINED');
  });
  await test.step('what a move would do is told, and can be switched off', async () => {
    const { preview, moves, gates } = lab.text;
    await turnTo(lab.page, readyLink);
    await lab.clock(12);
    await expect(lab.answer).toContainText(preview.held(moves.redrive, 'HELD:expired', gates.names.age));
    await expect(lab.page.locator('.gate .verdict', { hasText: lab.words.verdicts.passes })).toHaveCount(7);
    await expect(lab.page.locator('.gate.explained[data-gate=age]')).toContainText(lab.words.verdicts.fails);
    await lab.expectState('QUARANTINED');
    await lab.clock(11);
    await expect(lab.answer).toContainText(preview.moved(moves.redrive, 'REDRIVEN'));
    await lab.option(preview.show, false);
    await expect(lab.answer).not.toContainText('REDRIVEN');
    await expect(lab.picture.locator('.edge.ahead, .passed')).toHaveCount(0);
    await expect(await lab.panel('words')).not.toContainText('REDRIVEN');
  });
});

test('the address names the moment, and opens it in another page', async ({ lab, browser, language }) => {
  await turnTo(lab.page, readyLink);
  await lab.clock(11);
  await lab.press('redrive');
  await lab.move('undo').click();
  const shared = (await lab.panel('share')).getByRole('textbox', { name: lab.text.share.link });
  await expect(shared).toHaveValue(/#1\.lifecycle\.[A-Za-z0-9._~-]+$/);
  const url = await shared.inputValue();
  await expect(lab.page).toHaveURL(url);
  const other = await browser.newPage({ locale: language === 'th' ? 'th-TH' : 'en-US' });
  await other.goto(url);
  await new Lab(other, language).experiment();
  const current = other.locator('[aria-current=step]');
  await expect(current).toContainText(done({ clock: 11 }));
  await current.press('ArrowRight');
  await expect(current).toContainText(done('redrive'));
  await expect(other).toHaveURL(url.replace(/\.\d+$/, ''));
  await other.close();
});

test('a link that says nothing tells why and leaves the start', async ({ lab }) => {
  for (const [hash, code] of [
    ['1.lifecycle.%3Cscript%3E', 'link_broken'],
    ['1.lifecycle.c~~d', 'link_broken'],
    ['1.lifecycle.c.99', 'link_broken'],
    ['6.lifecycle.c', 'link_newer'],
    ['1.streams.c', 'link_other_lab'],
    [`1.lifecycle.${'c~'.repeat(5000)}`, 'link_too_long'],
  ] as const) {
    await lab.page.evaluate((hash) => void (location.hash = hash), hash);
    await expect(lab.page.getByRole('alert')).toContainText(en.errors.of[code]({ limit: 8000 }));
    await lab.expectState('READY');
    await expect(lab.picture.locator('.attempt.failed, .edge.taken')).toHaveCount(0);
    await lab.press('receive_cycle');
    await expect(lab.page.getByRole('alert')).toHaveCount(0);
    await lab.restart();
  }
  await test.step('one in the middle of a session leaves it where it was, and the address names that moment', async () => {
    await lab.press('receive_cycle');
    await lab.page.evaluate(() => void (location.hash = '1.lifecycle.zzz'));
    await expect(lab.page.getByRole('alert')).toContainText(en.errors.of.link_broken({}));
    await expect(lab.counter('total')).toHaveText('3');
    await expect(lab.page).toHaveURL(/#1\.lifecycle\.c$/);
  });
  await test.step('one pasted just before the address names the present moment is still opened', async () => {
    await lab.restart();
    await lab.press('receive_cycle');
    await lab.page.evaluate(() => {
      location.hash = '1.lifecycle.zzz';
      history.replaceState(null, '', '#1.lifecycle.c');
    });
    await expect(lab.page.getByRole('alert')).toContainText(en.errors.of.link_broken({}));
  });
});

test('each letter does its action, and each prepared situation is one move before an answer', async ({ lab }) => {
  await test.step('a letter does nothing while something is typed', async () => {
    await lab.forward.focus();
    await lab.page.keyboard.press('r');
    await lab.expectState('QUARANTINED');
    await lab.page.keyboard.press('b');
    await expect(lab.counter('total')).toHaveText('0');
    await lab.page.keyboard.press('f');
    await expect(lab.counter('total')).toHaveText('3');
    await lab.page.locator('[data-option=deploy]').click();
    await lab.freePlay();
    await lab.editBodies();
    const id = lab.page.getByRole('textbox', { name: lab.text.controls.operationId });
    await id.focus();
    await lab.page.keyboard.press('t');
    await expect(lab.gate('age')).toContainText(lab.text.facts.age(0, 12));
    await lab.close();
    await lab.page.locator('dlq-panel [data-action=redrive]').focus();
    await lab.page.keyboard.press('?');
    const sheet = lab.page.getByRole('dialog', { name: lab.text.lab.keys });
    await expect(sheet).toBeVisible();
    await sheet.getByRole('button', { name: lab.text.actions.close }).click();
    await expect(sheet).toBeHidden();
  });
  await lab.restart();
  await test.step('the same condition turned again is told again', async () => {
    const tick = lab.button(lab.text.actions.tick);
    for (const now of [1, 2, 3]) {
      await tick.click();
      await expect(lab.answer).toContainText(lab.text.answer.turned(done('tick')));
      await expect(lab.gate('age')).toContainText(lab.text.facts.age(now, 12));
    }
    await lab.press('consume');
    const first = await lab.answer.locator('span').elementHandle();
    await lab.press('consume');
    await expect.poll(async () => first?.evaluate((element) => element.isConnected)).toBe(false);
  });
  await test.step('every prepared situation has its name and opens', async () => {
    await lab.situation('tick_12');
    await lab.press('redrive');
    await lab.expectState('HELD:expired');
    await lab.situation('redriven_rolled_back');
    await lab.press('consume');
    await lab.expectState('HELD:unfixed');
  });
  await lab.restart();
  await test.step('a body too large for a link says so, and the lab goes on', async () => {
    await lab.body(JSON.stringify({ schema_version: 2, note: 'x'.repeat(9000) }));
    await expect(await lab.panel('share')).toContainText(lab.text.share.tooLong);
    await lab.close();
    await expect(lab.page).toHaveURL(/^[^#]*$/);
    await lab.press('receive_cycle');
    await lab.expectState('HELD:body_changed');
  });
});

test.describe('without the picture, in Thai', () => {
  test.use({ language: 'th' });

  test('the whole way is told in words and done by keyboard', async ({ lab }) => {
    const { page, text } = lab;
    await lab.option(text.lab.showPicture, false);
    await expect(lab.picture).toHaveCount(0);
    const words = page.getByRole('region', { name: text.lab.title });
    await lab.forward.focus();
    await page.keyboard.press('r');
    await expect(words).toContainText(text.twin.where('video-review-17', 'QUARANTINED', text.states.QUARANTINED));
    await expect(words).toContainText(text.twin.counted(3, 3, 3, 0, 1));
    await lab.freePlay();
    for (const name of [lab.words.inputs.approved, lab.words.inputs.fixed, 'v2']) await page.getByLabel(name, { exact: true }).press('Space');
    await expect(words).toContainText(text.twin.request(true, true));
    await page.keyboard.press('d');
    await expect(words).toContainText(text.twin.gate(8, text.gates.names.redrive_budget, text.gates.verdicts.passed));
    await page.keyboard.press('c');
    await expect(words).toContainText(text.twin.where('video-review-17', 'SUCCEEDED', text.states.SUCCEEDED));
    await lab.expectState('SUCCEEDED');
  });
});
