// States of the main lab on the site whose picture or sentence is easy to get wrong.
import { expect, moving, test, turnTo } from '../lab.ts';
import { windows } from '../stop-window.ts';

test.use({ viewport: windows.laptop });

test('a second redrive of a HELD message is refused at gate 1, and nowhere else', async ({ lab, page }) => {
  await turnTo(page, '1.lifecycle.c~d~s1-2~a~f~d');
  await expect(lab.answer).toContainText('gate 1 (Quarantined). HELD is final in this model.');
  await expect(page.locator('.gate.decides')).toHaveAttribute('data-gate', 'quarantined');
  await expect(page.locator('[data-transition$=" HELD"]')).toHaveAttribute('data-transition', 'HELD HELD');
});

test('a message in RETRY is left to the queue, and was never in the DLQ', async ({ lab, page }) => {
  await turnTo(page, 'story1');
  await expect(lab.move('hold')).toHaveText('Let the queue retry');
  await lab.move('unchecked').click();
  await expect(lab.gate('quarantined')).toContainText('Never in the DLQ');
  await lab.forward.click();
  await lab.expectVerdicts('redrive', ['quarantined'], ['stopped']);
});

test('gate 4’s control is about an earlier attempt, and so is its coin', async ({ lab, page }) => {
  await turnTo(page, '1.lifecycle.c~s1-2~a~f~d~k..f');
  await expect(lab.gate('known_effect').getByText('Earlier:')).toBeVisible();
  await lab.effect('happened');
  await expect(page.locator('[data-coin] > text')).toHaveText(['earlier', 'redrive']);
  await expect(lab.answer).toContainText('charged twice. Gate 4 let it pass, because nobody had reported that earlier attempt yet.');
});

test('a restored body is shown with its keys in the other order', async ({ lab, page }) => {
  await turnTo(lab.page, 'story-same-hash');
  await expect(page.locator('.exhibit dd')).toHaveText([
    '{"schema_version":2,"video_id":"V-17"}',
    '{"video_id": "V-17", "schema_version": 2}',
  ]);
});

test('the moves of Free play stay still', async ({ lab, page }) => {
  await lab.freePlay();
  const places = () => page.locator('.dock .own button').evaluateAll((all) => all.map((it) => it.getBoundingClientRect().y));
  const first = await places();
  for (const move of ['receive_once', 'receive_once', 'receive_once', 'receive_once', 'redrive', 'redrive'] as const) {
    await lab.move(move).click();
    expect(await places()).toEqual(first);
  }
  await expect(lab.state).toHaveText('HELD');
});

test('Cases returns from Free play to the case that was open', async ({ lab, page }) => {
  await turnTo(page, 'story7');
  for (const mode of ['Free play', 'Cases']) await page.locator('.modes').getByRole('button', { name: mode }).click();
  await expect(lab.picker).toHaveValue('story7');
});

test('an expired order that an ordinary delivery charges is amber, and says why', async ({ lab, page }) => {
  await turnTo(page, '1.lifecycle.s1-2~n14..f');
  await lab.press('receive_cycle');
  await expect(lab.answer).toHaveClass(/partial/);
  await expect(lab.answer).toContainText('It had expired, but was processed. Gate 5 guards only redrives');
  await expect(page.locator('.outcome.doubtful, .diagram.doubtful')).toHaveCount(2);
});

test('a refused candidate is in view, with its reason', async ({ lab, page }) => {
  await turnTo(page, '1.lifecycle.c~a~f..f');
  await lab.candidate('{"schema_version":1}');
  await lab.press('redrive');
  await expect(lab.answer).toContainText('The candidate body differs from the original.');
  await expect(lab.gate('body').getByText('The candidate differs')).toBeInViewport({ ratio: 1 });
  await expect(lab.message.locator('.candidate mark')).toHaveText('"schema_version": 1');
});

test('an exercise that hides its verdicts shows its message, and no remark', async ({ page }) => {
  await page.goto('./levels.html?lang=en#schema-three');
  await expect(page.locator('.message-card')).toBeInViewport({ ratio: 1 });
  await expect(page.locator('.remark')).toHaveCount(0);
});

test('the recap calls a wrong first choice missed', async ({ lab, page }) => {
  await turnTo(page, 'story4');
  await lab.move('unchecked').click();
  await turnTo(page, 'story-recap');
  await expect(page.locator('.recap li', { hasText: 'Missed' })).toContainText('A timeout means');
  await expect(page.locator('.recap svg')).toHaveCount(0);
});

test('a duplicate is named also after the message has left SUCCEEDED', async ({ lab, page }) => {
  await turnTo(page, '1.lifecycle.s1-2~o~d..f');
  await lab.effect('happened');
  await expect(lab.answer).toContainText('The customer was charged twice.');
});

test('a right redrive says that its gates are on, and a state that a link has set says so', async ({ lab, page }) => {
  await turnTo(page, 'story-near-expiry');
  await lab.move('unchecked').click();
  await expect(lab.picture).toContainText('With the gates on, to check your choice');
  await lab.situation('budget_used');
  await lab.freePlay();
  await expect(lab.answer).toContainText('This link has put the message in QUARANTINED');
});

test('with a mouse, the controls are small', async ({ lab }) => {
  expect((await lab.gate('approval').locator('label').first().boundingBox())?.height).toBe(24);
});

test.describe('with motion', () => {
  test.use(moving);

  test('the readings belong to the move that is playing', async ({ lab, page }) => {
    const age = lab.gate('age').locator('.reading');
    await turnTo(page, 'story-no-effect');
    await lab.holdTime();
    await lab.move('hold').click();
    await expect(age).toHaveText('12 of 12 ticks');
    await lab.forward.click();
    await expect(age).toHaveText('4 of 12 ticks');

    await lab.picker.selectOption('story9');
    await lab.move('unchecked').click();
    await lab.let(10_000);
    await lab.forward.click();
    await expect(age).toHaveText('11 of 12 ticks');
    await lab.let(10_000);
    await expect(age).toHaveText('12 of 12 ticks');
  });
});
