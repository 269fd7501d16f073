// The main lab's Free play, and the message that every mode shows.
import { expect, Lab, test, turnTo, whole } from '../lab.ts';

const body = (video: string): string => `{"schema_version":2,"video_id":"${video}"}`;

/** Buttons and inputs only: no shortcut and no link. */
const controls = (lab: Lab): Record<string, () => Promise<unknown>> => ({
  cycle: () => lab.move('receive_cycle').click(),
  redrive: () => lab.move('redrive').click(),
  consume: () => lab.move('consume').click(),
  undo: () => lab.move('undo').click(),
  reset: () => lab.restart(),
  v2: () => lab.supports(2),
  v1: () => lab.supports(2, false),
  approve: () => lab.approve(),
  unapprove: () => lab.approve(false),
  fix: () => lab.fix(),
  unfix: () => lab.fix(false),
  unknown: () => lab.effectUnknown(),
  tick11: () => lab.clock(11),
  tick12: () => lab.clock(12),
  id: () => lab.change('identity'),
  body: () => lab.body(body('MUTATED')),
  otherCandidate: () => lab.candidate(body('OTHER')),
  oldCandidate: () => lab.candidate(body('V-17')),
  example: () => lab.picker.selectOption({ label: lab.text.situations.names.budget_used }),
});

/** The course's Python tests. Each row continues the last, and ends with its receives this cycle, total receives and redrives. */
const SCENARIOS: [steps: string, result: string, cycle: number, total: number, redrives: number][] = [
  ['approve fix redrive', 'HELD:not_quarantined', 0, 0, 0],
  ['reset cycle', 'QUARANTINED', 3, 3, 0],
  ['approve fix redrive', 'HELD:unfixed', 3, 3, 0],
  ['undo v2 unapprove redrive', 'HELD:approval_required', 3, 3, 0],
  ['undo undo unfix redrive', 'HELD:unfixed', 3, 3, 0],
  ['undo undo unknown redrive', 'HELD:unknown_effect', 3, 3, 0],
  ['undo undo tick12 redrive', 'HELD:expired', 3, 3, 0],
  ['undo undo tick11 redrive', 'REDRIVEN', 0, 3, 1],
  ['undo undo id redrive', 'HELD:operation_id_changed', 3, 3, 0],
  ['undo undo otherCandidate redrive', 'HELD:body_changed', 3, 3, 0],
  ['undo undo body oldCandidate redrive', 'HELD:body_changed', 3, 3, 0],
  ['undo undo undo redrive consume', 'SUCCEEDED', 1, 4, 1],
  ['undo body consume', 'HELD:body_changed', 0, 3, 1],
  ['undo undo id consume', 'HELD:operation_id_changed', 0, 3, 1],
  ['undo undo v1 consume', 'HELD:unfixed', 0, 3, 1],
  ['undo undo unknown consume', 'HELD:unknown_effect', 0, 3, 1],
  ['undo undo tick12 cycle', 'REDRIVEN', 0, 3, 1],
  ['consume', 'HELD:expired', 0, 3, 1],
  ['example redrive', 'HELD:replay_limit', 1, 4, 1],
];

test('Free play reproduces every scenario of the course’s tests without a question', async ({ lab, page }) => {
  await lab.button(lab.words.modes.free).click();
  for (const [steps, result, cycle, total, redrives] of SCENARIOS) {
    await test.step(steps, async () => {
      for (const step of steps.split(' ')) await controls(lab)[step]?.();
      await lab.expectState(result);
      await expect(page.locator('.counters dd')).toHaveText([`${cycle} of 3`, `${total}`, `${redrives} of 1`]);
      await expect(lab.due).toHaveCount(0);
    });
  }
});

test('on the first screen, a gate’s control opens Free play with that change, and moves and stores nothing', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 657 });
  const lab = new Lab(page, 'en');
  await lab.open();
  const read = async () => ({
    stored: await page.evaluate(() => JSON.stringify([localStorage, sessionStorage])),
    controls: await page.locator('.gates :is(input, button)').evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON())),
  });
  const before = await read();
  await lab.supports(2);
  await expect(page).toHaveURL(/#1\.lifecycle\.s1-2\.\.f$/);
  await expect(lab.picker).toHaveValue('story-free');
  await lab.approve();
  expect(await read()).toEqual(before);
  await lab.button(lab.words.modes.cases).click();
  await lab.forward.click();
  await expect(lab.state).toHaveText('QUARANTINED');
  await expect(lab.gate('remediation').locator('.reading')).toHaveText(lab.words.inputs.supports('v1'));
  await expect(page.locator('.gates input')).toHaveCount(0);
});

test('Free play survives a reload', async ({ page }) => {
  const lab = new Lab(page, 'en');
  await page.goto('./#story-free');
  await lab.press('receive_cycle');
  await expect(page).toHaveURL(/#1\.lifecycle\.c\.\.f$/);
  await page.reload();
  await whole(page);
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(lab.words.modes.free);
  await expect(lab.due).toHaveCount(0);
});

test('Free play takes the run along, and has it again after another mode', async ({ lab, page }) => {
  await lab.forward.click();
  await lab.button(lab.words.modes.free).click();
  await lab.expectState('QUARANTINED');
  await lab.clock(5);
  for (const mode of ['agent', 'cases'] as const) {
    await lab.button(lab.words.modes[mode]).click();
    await lab.expectState('READY');
    await lab.button(lab.words.modes.free).click();
    await expect(page).toHaveURL(/#1\.lifecycle\.c~n5\.\.f$/);
  }
});

test('the message marks only the field that fails or changed', async ({ lab, page }) => {
  const marks = lab.message.locator('.body-fields mark');
  await expect(marks).toHaveCount(0);
  await turnTo(page, '1.lifecycle.c~a');
  await expect(marks).toHaveText(['"schema_version": 2']);
  await turnTo(page, '1.lifecycle.c~s1-2~x');
  await expect(marks).toHaveText(['"video_id": "V-18"']);
  await lab.body('{"schema_version":2,"video_id":"V-1"}');
  await expect(marks).toHaveText(['"video_id": "V-1"']);
  await lab.body('{"schema_version":2,"video_id":"V-17","z":[9007199254740993,{"<b>":",}"}]}');
  await expect(marks).toHaveText(['"z": [9007199254740993,{"<b>":",}"}]']);
});

test('an agent’s message is its tool and arguments', async ({ lab }) => {
  await lab.button(lab.words.modes.agent).click();
  await expect(lab.message).toContainText('refund_order("amount": "100.00", "order": "1042", "schema_version": 2)');
});
