// Operating the main lab: the challenges, Hold, going back after a refusal, gate 4, and one core call per action.
import { words as cases } from '../../../web/src/labs/lifecycle/views/cases/words.en.ts';
import { expect, Lab, readyLink, test, turnTo } from '../lab.ts';

test('each challenge waits for its solution, and Reset returns to its start', async ({ lab }) => {
  await lab.picker.selectOption('story-refused');
  const challenges = [
    ['refused', () => lab.change('identity'), 'redrive'],
    ['expires_in_flight', () => lab.press('redrive').then(() => lab.clock(12)), 'consume'],
    ['transient', () => lab.press('receive_once').then(() => lab.supports(2)), 'receive_once'],
  ] as const;
  await test.step('a run that misses the goal is not solved', async () => {
    await lab.press('redrive');
    await lab.press('consume');
    await expect(lab.forward).toHaveText(lab.text.actions.again);
  });
  for (const [challenge, prepare, move] of challenges) {
    const { goal, lesson } = cases.challenges[challenge];
    await lab.clock(12);
    await lab.press('receive_cycle');
    await lab.move('reset').click();
    await prepare();
    await expect(lab.task).toContainText(goal);
    await expect(lab.due).toHaveText(cases.solve);
    await expect(lab.forward).toHaveCount(0);
    await lab.press(move);
    await expect(lab.task).toContainText(`${cases.solved} ${lesson}`);
    if (challenge !== 'transient') await lab.forward.click();
  }
  await expect(lab.forward).toHaveAttribute('data-action', 'next-page');
});

test('on a phone, three taps on the same spot of Free play’s Receive lead to the DLQ', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const lab = new Lab(page, 'en');
  await lab.open();
  await lab.picker.selectOption('story-free');
  const { x, y, width, height } = await lab.move('receive_once').evaluate((button) => button.getBoundingClientRect());
  for (const state of ['RETRY', 'RETRY', 'QUARANTINED']) {
    await page.mouse.click(x + width * 0.75, y + height / 2);
    await lab.expectState(state);
  }
});

test('Hold leaves the message in the DLQ, moves no counter and opens the note with the missing evidence', async ({ lab }) => {
  const { page, text } = lab;
  await expect(lab.move('hold')).toHaveCount(0);
  await lab.press('receive_cycle');
  const counters = page.locator('.counters dd');
  const before = await counters.allTextContents();
  const expectHold = async () => {
    await expect(lab.answer).toContainText(lab.words.holding);
    await lab.expectState('QUARANTINED');
    await expect(counters).toHaveText(before);
    await expect(lab.picture.locator('.state.current')).toContainText(lab.words.diagram.heldByYou);
    for (const line of [text.note.onHold, text.answer.next.approval_required, text.answer.next.unfixed])
      await expect(lab.note).toContainText(line);
    await expect(lab.note).not.toContainText(text.answer.next.expired);
  };
  await lab.experiment();
  await lab.move('hold').click();
  await expectHold();
  await expect(page).toHaveURL(/#5\.lifecycle\.c~hold$/);
  await test.step('Undo takes back only the hold, and its link restores it', async () => {
    await lab.move('undo').click();
    await expect(lab.note).toHaveCount(0);
    await expect(page).toHaveURL(/#5\.lifecycle\.c~hold\.1$/);
    await turnTo(page, '3.lifecycle.c..o');
    await expectHold();
  });
  await test.step('it can still be redriven', async () => {
    await lab.button(text.note.back).click();
    await lab.approve();
    await expect(await lab.panel('note')).toContainText('#5.lifecycle.c~hold~a');
    await lab.button(text.note.back).click();
    await lab.supports(2);
    await lab.fix();
    await lab.press('redrive');
    await lab.expectState('REDRIVEN');
  });
});

test('Undo after Happened takes back only that finding, and step events keep their answers', async ({ lab, page }) => {
  await turnTo(page, '1.lifecycle.c~a~s1-2~f..f');
  const answers = await page.evaluateHandle(() => {
    const heard: unknown[] = [];
    document.addEventListener('dlq-lab-step', (event) => heard.push((event as CustomEvent<{ answer: unknown }>).detail.answer));
    return heard;
  });
  await lab.effect('unknown');
  await lab.effect('happened');
  await lab.move('undo').click();
  await expect(lab.gate('known_effect')).toContainText(lab.words.effects.unknown);
  await lab.press('hold');
  await lab.press('redrive');
  await lab.expectState('HELD:unknown_effect');
  expect(await answers.jsonValue()).toEqual([
    { turned: { effect_unknown: true } },
    { turned: { effect_unknown: true } },
    { arrived: expect.objectContaining({ action: { effect_unknown: true } }) },
    'hold',
    { held: { at: 'redrive', reason: 'unknown_effect' } },
  ]);
});

test('a refusal for missing work offers another attempt, and one for a fact offers the hold note', async ({ lab }) => {
  await lab.experiment();
  await lab.press('receive_cycle');
  await lab.page.locator('[data-option=deploy]').click();
  await lab.fix(false);
  await lab.press('redrive');
  await lab.approve();
  await lab.fix();
  await lab.expectState('HELD:approval_required');
  await expect(lab.answer).toContainText(lab.words.stillHeld);
  await lab.button(lab.words.rewind).click();
  await lab.expectState('QUARANTINED');
  await expect(lab.page.locator('.branch').getByRole('button', { name: 'HELD:approval_required' }).first()).toBeVisible();
  await lab.press('redrive');
  await lab.expectState('REDRIVEN');
  await test.step('a fact stays refused, and changing it makes a different case', async () => {
    const { blocked, reasons, steps } = lab.guide;
    await lab.change('body');
    await lab.press('consume');
    await expect(lab.answer).toContainText('final gate 7 (Body)');
    await expect(lab.task).toContainText(`${blocked.write_note[0]} ${reasons.gates.body}`);
    await expect(lab.move('rewind')).toHaveCount(0);
    await lab.forward.click();
    await expect(lab.note).toContainText(lab.text.answer.next.body_changed);
    await lab.button(lab.text.note.back).click();
    await lab.change('body', false);
    await expect(lab.task).toContainText(steps.different_case.join(' '));
    await expect(lab.answer).toContainText(lab.words.differentCase);
    await expect(lab.forward).toHaveText(lab.words.writeNote);
    await lab.button(lab.words.exploreCase).click();
    await lab.press('consume');
    await lab.expectState('SUCCEEDED');
    await expect(lab.counter('total')).toHaveText('4');
  });
});

test('gate 4 explains its three outcomes, and passes only without a side effect', async ({ lab }) => {
  const { words, text } = lab;
  for (const [effect, charged, evidence, outcome] of [
    ['unknown', null, text.answer.next.unknown_effect, 'HELD:unknown_effect'],
    ['happened', 1, text.note.reconcile, 'HELD:unknown_effect'],
    ['none', 0, text.note.nothing, 'REDRIVEN'],
  ] as const) {
    await turnTo(lab.page, effect === 'unknown' ? readyLink : `${readyLink}~u`);
    await lab.effect(effect);
    await expect(lab.answer).toContainText(words.effectAdvice[effect]);
    await expect(lab.gate('known_effect')).toContainText(words.effects[effect]);
    await expect(lab.outcome).toHaveText(charged === null ? '฿?' : `฿${charged * 100}`);
    if (effect === 'happened') await expect(lab.page.locator('[aria-current=step]')).toHaveText(words.effects.happened);
    await lab.press('hold');
    await expect(lab.note).toContainText(evidence);
    await lab.press('redrive');
    await lab.expectState(outcome);
  }
  await turnTo(lab.page, '3.lifecycle.c~s1-2~a~f~u~d..e');
  await expect(lab.answer).toContainText(words.effectAdvice.happened);
  await test.step('a receive checks gates 6 and 7, but not gate 4', async () => {
    await turnTo(lab.page, '3.lifecycle.u~s1-2..e');
    await expect(lab.task).toContainText(lab.guide.steps.stop.join(' '));
    await lab.press('receive_once');
    await expect(lab.answer).toContainText(`${words.duplicate.certain} ${words.duplicate.atReceive}`);
    await lab.restart();
    await lab.change('identity');
    await lab.press('receive_once');
    await expect(lab.page.locator('.gate.decides')).toHaveAttribute('data-gate', 'identity');
    await expect(lab.answer).toContainText(words.refusedAt('receive', 'gate 6 (Identity)'));
  });
});

/** Runs in the page before it starts: records each call of a method of the core. */
function recordCoreCalls(): void {
  const calls: string[] = [];
  Object.assign(window, { calls });
  const { instantiateStreaming } = WebAssembly;
  WebAssembly.instantiateStreaming = async (...source) => {
    const { instance, module } = await instantiateStreaming(...source);
    const exports = { ...instance.exports };
    for (const [name, method] of Object.entries(exports)) {
      if (name.startsWith('__') || typeof method !== 'function') continue;
      exports[name] = (...values: unknown[]) => {
        calls.push(name);
        return method(...values);
      };
    }
    return { instance: { exports }, module };
  };
}

test('each action is one call of the core', async ({ page }) => {
  await page.addInitScript(recordCoreCalls);
  const lab = new Lab(page, 'en');
  await lab.open();
  const takeCalls = () => page.evaluate(() => (window as unknown as { calls: string[] }).calls.splice(0));
  const actions = {
    receive: () => lab.press('receive_once'),
    restart: () => lab.restart(),
    cycle: () => lab.press('receive_cycle'),
    hold: () => lab.press('hold'),
    redrive: () => lab.press('redrive'),
    approve: () => lab.approve(),
    deploy: () => lab.supports(2),
    rewind: () => lab.move('rewind').click(),
    work: () => lab.move('work').click(),
    effect: () => lab.effect('happened'),
    clock: () => lab.clock(5),
    undo: () => lab.move('undo').click(),
    redo: () => lab.key('f'),
    scenario: () => lab.picker.selectOption({ label: lab.words.menu.agent }),
    case: () => lab.picker.selectOption('story4'),
  };
  await takeCalls();
  for (const [name, perform] of Object.entries(actions)) {
    const address = page.url();
    await perform();
    // The address is updated last.
    await expect(page).not.toHaveURL(address);
    expect(await takeCalls(), name).toEqual(['lifecyclelab_run']);
  }
});
