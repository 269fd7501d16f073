// Predict first: the learner says where a move leads before it is done, and is told why when it leads elsewhere.
import { en } from '../../../web/src/ui/text/en.ts';
import { expect, Lab, readyLink, test, turnTo } from '../lab.ts';

const { done } = en.timeline;

const predicting = (lab: Lab) => lab.page.getByRole('checkbox', { name: lab.text.predict.show });

const question = (lab: Lab, move: 'redrive' | 'receive_once' | 'consume') =>
  lab.page.getByRole('region', { name: lab.text.predict.ask(lab.text.moves[move]) });

const say = async (lab: Lab, move: 'redrive' | 'receive_once' | 'consume', code: string) => {
  await lab.move(move).click();
  await question(lab, move).getByRole('button').filter({ has: lab.page.getByText(code, { exact: true }) }).click();
};

test('a learner says first where a move leads, and is told why it leads elsewhere', async ({ lab }) => {
  await lab.experiment();
  await test.step('a wrong prediction names the gate that decides and the setting that would make it right', async () => {
    const { predict, prediction, gates, answer } = lab.text;
    await turnTo(lab.page, readyLink);
    await lab.clock(12);
    await predicting(lab).check();
    await say(lab, 'redrive', 'HELD:body_changed');
    await lab.expectState('HELD:expired');
    await expect(lab.answer).toContainText(predict.wrong('HELD:body_changed'));
    await expect(lab.answer).toContainText(prediction.decided(`${answer.gate(5)} (${gates.names.age})`));
    await expect(lab.answer).toContainText(prediction.under('HELD:body_changed', [done({ clock: 0 }), done({ body: '2' })].join(', ')));
    await expect(lab.page.locator('.tally')).toHaveText(predict.tally(0, 1));
    await expect(await lab.panel('note')).toContainText('HELD:expired');
  });
  await test.step('a right prediction is told so, and an answer out of reach has no setting', async () => {
    const { predict, prediction } = lab.text;
    await turnTo(lab.page, readyLink);
    await predicting(lab).check();
    await say(lab, 'redrive', 'SUCCEEDED');
    await expect(lab.answer).toContainText(prediction.never('SUCCEEDED'));
    await say(lab, 'consume', 'SUCCEEDED');
    await expect(lab.answer).toContainText(predict.right);
    await expect(lab.page.locator('.tally')).toHaveText(predict.tally(1, 2));
  });
  await test.step('nothing gives the answer away, and leaving the question does nothing', async () => {
    const { page, text } = lab;
    await turnTo(lab.page, readyLink);
    await predicting(lab).check();
    await lab.clock(12);
    await expect(lab.answer).not.toContainText('HELD');
    await expect(lab.picture.locator('.edge.ahead, .edge.refusal, .passed, .stopped')).toHaveCount(0);
    await expect(page.locator('.gate:not(:has(.verdict))')).toHaveCount(8);
    await expect(page.locator('.gate.decides')).toHaveCount(0);
    await expect(lab.task).toHaveCount(0);
    await lab.panel('words');
    await expect(page.getByText(text.twin.possible)).toHaveCount(0);
    await lab.move('redrive').click();
    await expect(question(lab, 'redrive').getByRole('button').first()).toBeFocused();
    await page.keyboard.press('Escape');
    await expect(question(lab, 'redrive')).toHaveCount(0);
    await expect(lab.move('redrive')).toBeFocused();
    await expect(lab.counter('redrives')).toHaveText(text.counters.of(0, 1));
    // A turned control makes the question another: it is asked anew.
    await lab.move('redrive').click();
    await lab.approve(false);
    await expect(question(lab, 'redrive')).toHaveCount(0);
    await predicting(lab).uncheck();
    await expect(page.getByText(text.twin.possible)).toBeVisible();
  });
});

test('it goes by keys alone, and a link carries what the learner switched on', async ({ lab, browser }) => {
  await lab.experiment();
  await test.step('p switches it on, a letter asks, Enter says', async () => {
    const { page, text } = lab;
    await lab.forward.focus();
    await page.keyboard.press('p');
    await expect(predicting(lab)).toBeChecked();
    await page.keyboard.press('o');
    await expect(question(lab, 'receive_once').getByRole('button').first()).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(lab.move('receive_once')).toBeFocused();
    await lab.expectState('RETRY');
    await expect(lab.answer).toContainText(text.predict.right);
    // Something else done while the question is open takes the question away, and not the keys.
    await page.keyboard.press('o');
    await page.keyboard.press('t');
    await expect(question(lab, 'receive_once')).toHaveCount(0);
    await expect(lab.move('receive_once')).toBeFocused();
    await page.keyboard.press('b');
    await lab.expectState('RETRY');
  });
  await lab.restart();
  await test.step('another page opens with the same switched on, and a link without options switches nothing', async () => {
    const { page, text } = lab;
    await predicting(lab).check();
    await lab.option(text.lab.showPicture, false);
    const link = await (await lab.panel('share')).getByRole('textbox', { name: text.share.link }).inputValue();
    expect(link).toMatch(/#1\.lifecycle\.\.\.ph$/);
    await expect(page).toHaveURL(link);
    const other = await browser.newPage({ locale: 'en-US' });
    await other.goto(link);
    await new Lab(other, 'en').experiment();
    await expect(other.getByRole('checkbox', { name: text.predict.show })).toBeChecked();
    await expect(other.locator('svg.diagram')).toHaveCount(0);
    await other.evaluate(() => void (location.hash = '1.lifecycle.c'));
    await expect(other.getByRole('status', { name: text.answer.title })).toContainText('QUARANTINED');
    await expect(other.getByRole('checkbox', { name: text.predict.show })).toBeChecked();
    await other.close();
  });
});
