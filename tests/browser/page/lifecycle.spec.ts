// The lifecycle lab by role and name: the course's way, every HELD code, and what must not be possible.
import { expect, finalGates, Lab, redriveGates, speak, test, turnTo } from '../lab.ts';
import type { Gate, HoldReason } from '../../../web/src/core/view.ts';

/** Leads the open lab to where steps have led, as a link writes them. */
const after = (lab: Lab, steps: string) => turnTo(lab.page, `1.lifecycle.${steps}`);

/** Quarantined, the cause fixed for schema 2, approved; and with that, redriven. */
const ready = 'c~s1-2~a~f';
const redriven = `${ready}~d`;

async function expectHeld(lab: Lab, reason: HoldReason, why = lab.text.answer.why[reason]): Promise<void> {
  await lab.expectState(`HELD:${reason}`);
  await expect(lab.answer).toContainText(why);
}

/** The gates before this one let the message pass, and those after it were not asked. */
const expectStop = (lab: Lab, panel: 'redrive' | 'final', gates: Gate[], stop: number) =>
  lab.expectVerdicts(panel, gates, gates.map((_, at) => (at < stop ? 'passed' : at === stop ? 'stopped' : 'not_reached')));

test("the course's way: READY to QUARANTINED to REDRIVEN to SUCCEEDED, with totals 3 and then 4", async ({ lab }) => {
  const { counters, answer } = lab.text;
  await test.step('a passing fault heals between two receives', async () => {
    await lab.press('receive_once');
    await expect(lab.answer).toContainText(lab.words.attemptFailed(1, 3));
    await lab.supports(2);
    await lab.press('receive_once');
    await expect(lab.answer).toContainText(answer.moved.SUCCEEDED);
    await expect(lab.counter('total')).toHaveText('2');
    await lab.restart();
  });
  await lab.press('receive_cycle');
  await expect(lab.answer).toContainText(answer.moved.QUARANTINED);
  await expect(lab.counter('cycle')).toHaveText(counters.of(3, 3));
  await expect(lab.counter('total')).toHaveText('3');
  const depth = (await lab.panel('record')).locator('dl > div').filter({ hasText: lab.text.record.depth }).getByRole('definition');
  await expect(depth).toHaveText('1');
  await lab.freePlay();
  await lab.approve();
  await lab.supports(2);
  await lab.fix();
  await lab.press('redrive');
  await expect(lab.answer).toContainText(answer.moved.REDRIVEN);
  await lab.expectVerdicts('redrive', redriveGates, Array(8).fill('passed'));
  await expect(lab.counter('cycle')).toHaveText(counters.of(0, 3));
  await expect(lab.counter('total')).toHaveText('3');
  await expect(lab.counter('redrives')).toHaveText(counters.of(1, 1));
  await expect(depth).toHaveText('0');
  await lab.press('consume');
  await expect(lab.answer).toContainText(answer.moved.SUCCEEDED);
  await lab.expectVerdicts('final', finalGates, Array(5).fill('passed'));
  await expect(lab.counter('total')).toHaveText('4');
  await speak(lab.page, 'th');
  const thai = new Lab(lab.page, 'th');
  await expect(thai.answer).toContainText(thai.text.answer.moved.SUCCEEDED);
  await thai.expectVerdicts('final', finalGates, Array(5).fill('passed'));
  await expect(thai.counter('total')).toHaveText('4 ครั้ง');
});

const stops: [HoldReason, number, (lab: Lab) => Promise<void>, string?][] = [
  ['approval_required', 1, (lab) => lab.approve(false)],
  ['unfixed', 2, (lab) => lab.fix(false), '(Remediation). The cause is not marked as fixed.'],
  ['unfixed', 2, (lab) => lab.supports(2, false), '(Remediation). The consumer does not support this schema.'],
  ['unknown_effect', 3, (lab) => lab.effectUnknown()],
  ['expired', 4, (lab) => lab.clock(12)],
  ['operation_id_changed', 5, (lab) => lab.operationId('other-operation')],
  ['body_changed', 6, (lab) => lab.change('body')],
  ['body_changed', 6, (lab) => lab.candidate('{"schema_version":2,"video_id":"OTHER"}'), 'The candidate body differs from the original.'],
];

test('a redrive is HELD by each gate that does not pass, with its reason', { tag: '@gate' }, async ({ lab }) => {
  const { counters, answer } = lab.text;
  await test.step('gate 1 refuses a message that is still retrying', async () => {
    await lab.press('receive_once');
    await lab.press('redrive');
    await expectHeld(lab, 'not_quarantined');
    await expectStop(lab, 'redrive', redriveGates, 0);
  });
  await lab.freePlay();
  for (const [reason, gate, turn, why] of stops) {
    await after(lab, ready);
    await turn(lab);
    await lab.press('redrive');
    await expectHeld(lab, reason, why);
    await expectStop(lab, 'redrive', redriveGates, gate);
    await expect(await lab.panel('note')).toContainText(answer.next[reason]);
    await expect(lab.counter('redrives')).toHaveText(counters.of(0, 1));
    await expect(lab.counter('total')).toHaveText('3');
  }
  await test.step('a second redrive is refused', async () => {
    await after(lab, redriven);
    await lab.key('d');
    await lab.key('d');
    await expectHeld(lab, 'not_quarantined', 'HELD is final in this model.');
  });
  await test.step('beyond the budget gate 8 holds it, which no way of the course leads to', async () => {
    await lab.situation('budget_used');
    await lab.press('redrive');
    await expectHeld(lab, 'replay_limit');
    await expectStop(lab, 'redrive', redriveGates, 7);
    await expect(lab.counter('redrives')).toHaveText(counters.of(1, 1));
  });
  await test.step('tick 11 redrives and tick 12 holds', async () => {
    await after(lab, ready);
    await lab.clock(11);
    await expect(lab.gate('age')).toContainText(lab.text.facts.age(11, 12));
    await lab.press('redrive');
    await lab.expectState('REDRIVEN');
    await after(lab, `${ready}~n11`);
    await lab.button(lab.text.actions.tick).click();
    await expect(lab.gate('age')).toContainText(lab.text.facts.age(12, 12));
    await lab.press('redrive');
    await expectHeld(lab, 'expired');
  });
});

test('outside the DLQ the Redrive shortcut warns first, and then gate 1 refuses', async ({ lab }) => {
  await expect(lab.move('redrive')).toHaveCount(0);
  await lab.key('d');
  await expect(lab.answer).toContainText(lab.words.notInDlq);
  await lab.expectState('READY');
  await lab.key('d');
  await expectHeld(lab, 'not_quarantined');
});

const finalStops: [HoldReason, (lab: Lab) => Promise<void>][] = [
  ['unknown_effect', (lab) => lab.effectUnknown()],
  ['expired', (lab) => lab.clock(12)],
  ['operation_id_changed', (lab) => lab.change('identity')],
  ['body_changed', (lab) => lab.body('{"schema_version":2,"video_id":"MUTATED"}')],
  ['unfixed', (lab) => lab.supports(2, false)],
];

test('a consume is HELD by each final gate that does not pass, before anything is counted', async ({ lab }) => {
  await lab.freePlay();
  for (const [gate, [reason, turn]] of finalStops.entries()) {
    await after(lab, redriven);
    await turn(lab);
    await lab.press('consume');
    await expectHeld(lab, reason);
    await expectStop(lab, 'final', finalGates, gate);
    await expect(lab.counter('total')).toHaveText('3');
    await expect(lab.counter('cycle')).toHaveText(lab.text.counters.of(0, 3));
  }
  await test.step('a receive cycle cannot stand in for the final gate', async () => {
    await after(lab, redriven);
    await lab.clock(12);
    await lab.press('receive_cycle');
    await expect(lab.answer).toContainText(lab.text.answer.unchanged('REDRIVEN'));
    await expect(lab.counter('total')).toHaveText('3');
    await lab.press('consume');
    await expectHeld(lab, 'expired');
  });
});

test('a changed body is seen, held wherever it goes, and can be restored', async ({ lab }) => {
  const { controls, facts } = lab.text;
  await lab.freePlay();
  await test.step('one byte changes the hash, and restoring brings it back', async () => {
    await lab.change('body');
    await expect(lab.gate('body')).toContainText(facts.stored(false));
    await lab.editBodies();
    await expect(lab.page.getByRole('textbox', { name: controls.body })).toHaveValue(/V-18/);
    await lab.button(controls.restoreBody).click();
    await lab.close();
    await expect(lab.gate('body')).toContainText(facts.stored(true));
  });
  await test.step('it is held before the first receive', async () => {
    await lab.body('{"schema_version":1,"video_id":"V-17"}');
    await lab.press('receive_cycle');
    await expectHeld(lab, 'body_changed');
    await expect(lab.counter('total')).toHaveText('0');
  });
  await test.step('a candidate with the old body cannot mask it', async () => {
    await after(lab, ready);
    await lab.body('{"schema_version":2,"video_id":"MUTATED"}');
    await lab.candidate('{"schema_version":2,"video_id":"V-17"}');
    await expect(lab.gate('body')).toContainText(facts.candidate(true));
    await lab.press('redrive');
    await expectHeld(lab, 'body_changed');
  });
  await test.step('digits beyond a double are kept', async () => {
    await lab.body('{"id": 9007199254740993}');
    await expect(await lab.panel('record')).toContainText('{"id":9007199254740993}');
  });
});

test('what cannot be is refused where it was typed, and starting over forgets it', async ({ lab }) => {
  const { page, text } = lab;
  const alert = page.getByRole('alert');
  await lab.freePlay();
  await lab.editBodies();
  await test.step('a refused text stays as it was typed, says what and where, and changes nothing', async () => {
    const body = page.getByRole('textbox', { name: text.controls.body });
    for (const [typed, code, place] of [
      ['{"a": 1,}', 'body_not_json', text.errors.place(1, 9)],
      ['[1]', 'body_not_object', 'object'],
      ['{"a": NaN}', 'body_not_finite', text.errors.place(1, 7)],
      ['<img src=x onerror=alert(1)>', 'body_not_json', text.errors.place(1, 1)],
    ] as const) {
      await lab.body(typed);
      for (const words of [text.errors.of[code]({}), place, text.errors.kept]) await expect(alert).toContainText(words);
      await expect(body).toHaveValue(typed);
      await expect(body).toHaveAttribute('aria-invalid', 'true');
      await expect(lab.gate('body')).toContainText(text.facts.stored(true));
    }
    await lab.body('{"schema_version":2,"video_id":"V-17"}');
    await expect(alert).toHaveCount(0);
  });
  await test.step('so are an odd clock and an overlong id', async () => {
    for (const odd of ['-1', '', '1.5', '99999999999']) {
      await lab.clock(odd);
      await expect(alert).toContainText(text.errors.of.bad_argument({}));
      await expect(lab.gate('age')).toContainText(lab.text.facts.age(0, 12));
    }
    await lab.clock('3');
    await expect(alert).toHaveCount(0);
    await expect(page.getByRole('textbox', { name: text.controls.clock })).toHaveValue('3');
    await lab.operationId('ก'.repeat(100));
    await expect(alert).toContainText(text.errors.of.operation_id_too_long({ limit: 256 }));
    await lab.operationId('video-review-17');
    await expect(alert).toHaveCount(0);
    await lab.close();
  });
  await test.step('starting over forgets everything but the language', async () => {
    await after(lab, redriven);
    await lab.editBodies();
    const candidate = page.getByRole('textbox', { name: text.controls.candidate });
    await candidate.fill('half typed');
    await lab.close();
    await lab.restart();
    await expect(lab.answer).toContainText(text.answer.moved.READY);
    await expect(lab.counter('total')).toHaveText('0');
    await lab.editBodies();
    await expect(candidate).toHaveValue('');
    await expect(page.getByRole('radio', { name: lab.words.inputs.approved })).not.toBeChecked();
  });
});
