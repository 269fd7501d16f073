// The main lab's cases: their choices, anchors and stored progress. Every case's outcomes are tested natively.
import type { Page } from '@playwright/test';
import { cases, mainCases } from '../../../web/src/labs/lifecycle/views/cases/cases.ts';
import { deadLetter } from '../../../web/src/labs/lifecycle/views/cases/decisions.ts';
import { words as enSource } from '../../../web/src/labs/lifecycle/views/cases/words.en.ts';
import { words as thSource } from '../../../web/src/labs/lifecycle/views/cases/words.th.ts';
import { gates } from '../../../web/src/ui/gates.ts';
import { faults } from '../axe.ts';
import { choose } from '../decision.ts';
import { expect, Lab, test, turnTo } from '../lab.ts';
import { displayed } from '../words.ts';

const [en, th] = [displayed(enSource), displayed(thSource)];

test.use({ isNew: true });

const expectCase = (page: Page, name: string): Promise<void> => expect(page.locator('[data-case]')).toHaveAttribute('data-case', name);

async function press(page: Page, ...actions: string[]): Promise<void> {
  for (const action of actions) await page.locator(`[data-action=${action}]`).filter({ visible: true }).press('Enter');
}

test('case 1 takes five presses, and two more cause the double charge', { tag: '@gate' }, async ({ lab, page }) => {
  const { steps } = lab.guide;
  await expect(page.locator('.experiment, .counters, [data-action=undo], [data-action=reset]')).toHaveCount(0);
  const sentences = [lab.words.opening[0], en.first.question, en.first.right.words, steps.redrive[1], steps.consume[1], steps.done[1]];
  for (const sentence of sentences) {
    await expect(page.locator('.dock')).toContainText(sentence ?? '?');
    await expect(lab.coins).toHaveCount(sentence === steps.done[1] ? 1 : 0);
    await expect(page.locator('.dock .control-bar button')).toHaveCount(sentence === en.first.question ? 0 : 1);
    await (sentence === en.first.question ? choose(page, deadLetter.right) : lab.forward.click());
  }
  await expect(page.locator('.dock .control-bar button')).toHaveText([en.actions.hold, en.actions.unchecked]);
  for (const words of [lab.words.noGates, lab.words.bank.noReply]) await expect(lab.picture).toContainText(words);
  await lab.button(en.actions.unchecked).click();
  await expect(lab.coins).toHaveText(['100', '100']);
  await expect(lab.outcome).toHaveText('฿200');
  await expect(lab.picture).toContainText(lab.words.wouldRefuse(4));
  await expect(page.locator('.checkpoint .off')).toHaveCount(8);

  await lab.forward.click();
  await expect(lab.state).toHaveText('HELD');
  await lab.expectState('HELD:unknown_effect');
  await expect(page.locator('.checkpoint .off')).toHaveCount(0);
  await expect(lab.coins).toContainClass('unknown');
});

test.describe('the decision of case 1', () => {
  test('each wrong option fails on a copy, and the right one is a step of the learner’s run', async ({ lab, page }) => {
    await expect(page.locator('.takeaway')).toHaveCount(0);
    await lab.press('receive_cycle');
    await page.evaluate(() => addEventListener('dlq-lab-step', () => document.body.classList.add('stepped')));
    await expect(page.locator('[data-forward], .takeaway')).toHaveCount(0);

    await choose(page, 'resend');
    await expect(lab.answer).toContainText(en.first.wrong.resend.why);
    await expect(lab.state).toHaveText('HELD');
    await expect(page.locator('.checkpoint .stopped')).toHaveAttribute('data-icon', 'remediation');

    await choose(page, 'rewrite');
    await expect(lab.answer).toContainText(en.first.wrong.rewrite.why);
    await expect(page.locator('.checkpoint .stopped')).toHaveAttribute('data-icon', 'body');
    await expect(page.locator('[data-option] .result')).toHaveText(['✕ Gate 3', '✕ Gate 7']);
    await expect(page.locator('.gate :is(button, input, select)')).toHaveCount(0);
    await expect(page.locator('body')).not.toContainClass('stepped');
    expect(await faults(page)).toEqual([]);

    await choose(page, 'deploy');
    await expect(lab.answer).toContainText(en.first.right.verdict);
    await expect(page).toHaveURL(new RegExp(`#${deadLetter.options[deadLetter.right]}$`));
    await expect(page.locator('body')).toContainClass('stepped');
    await expect(lab.counter('total')).toHaveText('3');
    await expect(lab.forward).toBeFocused();
    await expect(page.locator('.takeaway')).toHaveCount(1);
    await lab.press('redrive');
    await lab.expectState('HELD:approval_required');
  });

  test('Share and a poll get the learner’s run while a copy is shown, and Undo returns to it', async ({ lab, page }) => {
    await turnTo(page, deadLetter.failure);
    await choose(page, 'rewrite');
    const dialog = await lab.panel('share');
    await expect(dialog).toContainText(en.first.notShared);
    await expect(dialog.getByRole('link', { name: lab.text.poll.open })).toHaveAttribute('href', /\.1\.lifecycle\.c\.new$/);
    await lab.close();
    await lab.move('undo').click();
    await expect(page.locator('.state.current .name')).toHaveText('QUARANTINED');
    await expect(lab.due).toHaveText(en.first.question);
  });

  test('nothing gives its answer away, before or after a wrong option', async ({ lab, page }) => {
    const hints = page.locator('[data-forward], .gate :is(button, input, select), .edge.ahead, .edge.refusal, .takeaway');
    await lab.forward.click();
    await expect(lab.due).toHaveText(en.first.question);
    await expect(hints).toHaveCount(0);
    await choose(page, 'resend');
    await expect(hints).toHaveCount(0);
  });

  test('its first choice is scored, and Continue resumes the case until it is finished', async ({ lab, page }) => {
    await lab.forward.click();
    await choose(page, 'resend');
    await turnTo(page, 'story-continue');
    await expectCase(page, 'dead_letter');
    await lab.forward.click();
    await choose(page, 'deploy');
    await press(page, 'work', 'redrive', 'consume', 'next');
    await turnTo(page, 'story-recap');
    await expect(lab.answer).toHaveText(en.score(0, 1, 0, 0));
    await turnTo(page, 'story-continue');
    await expectCase(page, 'known_effect');
  });

  test('it is not asked while the learner predicts', async ({ lab, page }) => {
    await turnTo(page, `${deadLetter.failure}..p`);
    await expect(lab.forward).toHaveAttribute('data-action', 'redrive');
    await expect(page.locator('[data-decision]')).toHaveCount(0);
  });
});

test('a case hides its gates until the choice; then they are readings, and Redrive runs them', async ({ page }) => {
  const lab = new Lab(page, 'en');
  await page.addInitScript(() => addEventListener('dlq-lab-step', () => document.body.classList.add('stepped')));
  await page.goto('./?lang=en#story4');
  await expect(lab.due).toHaveText(en.prompt);
  await expect(lab.forward).toHaveCount(0);
  await expect(page.locator('.gate, .money:not(.unknown), .counters, .edge.refusal, .toolbar')).toHaveCount(0);
  await lab.key('d');
  for (const size of [
    { width: 390, height: 844 },
    { width: 1280, height: 800 },
  ]) {
    await page.setViewportSize(size);
    for (const part of ['.task', '.exhibit', '.diagram', '.control-bar']) await expect(page.locator(part)).toBeInViewport({ ratio: 0.99 });
  }
  await press(page, 'hold');
  await expect(lab.answer).toContainText(en.correct);
  await expect(lab.forward).toHaveText(en.actions.redrive);
  await press(page, 'undo', 'unchecked');
  await expect(page.locator('body'), 'deciding a case emits no step').not.toContainClass('stepped');

  await expect(lab.gate('age').locator('.reading')).toHaveText('2 of 12 ticks');
  await expect(page.locator('.gate input')).toHaveCount(0);
  await lab.press('redrive');
  await lab.expectState('HELD:unknown_effect');
  await expect(page.locator('body')).toContainClass('stepped');
  await expect(page).toHaveURL(/#1\.lifecycle\..*~d$/);
  await page.goto('about:blank');
  await page.goto('./?lang=en#story4');
  await expect(lab.picker.locator(':checked'), 'only the first choice counts').toHaveText(/Case 2 of 6.*✓/);
  await turnTo(page, 'story-continue');
  await expectCase(page, 'no_effect');
  await press(page, 'hold');
  await expect(lab.answer).toContainText(en.needless);
  await lab.forward.click();
  await expect(page.locator('.state.current .name')).toHaveText('SUCCEEDED');
});

test('no case marks anything while its question is open', async ({ lab, page }) => {
  for (const { anchor } of cases) {
    await turnTo(page, anchor);
    await expect(lab.message).toBeVisible();
    await expect(page.locator('[data-forward], .primary, .gate, .counters, mark, .edge.refusal, .edge.ahead'), anchor).toHaveCount(0);
    await expect(page.locator('.stopped, .passed, .remark, .money:not(.unknown), [data-transition$=SUCCEEDED]'), anchor).toHaveCount(0);
    await expect(lab.outcome).toHaveText('฿?');
    await expect(lab.picture).toContainText(lab.words.noGates);
  }
});

test('each gate keeps its anchor, and a position stored as a step number resumes at the same gate', async ({ page }) => {
  await page.goto('./?lang=en#story-same-hash');
  await expectCase(page, 'same_hash');
  for (const [index, gate] of gates.entries()) {
    await turnTo(page, `story${index + 1}`);
    await expectCase(page, gate);
  }
  await page.evaluate(() => {
    sessionStorage.setItem('dlq-lab-story', '4');
    document.body.replaceChildren(Object.assign(document.createElement('dlq-lab'), { story: true, compact: true }));
  });
  await expectCase(page, 'age');
});

test.describe('in Thai, by keyboard', () => {
  test.use({ language: 'th' });

  test('the main cases lead to the recap and the next page, and the others follow each other', { tag: '@gate' }, async ({ lab, page }) => {
    const redriveAll = async (group: typeof cases) => {
      await lab.picker.selectOption(group[0]?.anchor ?? '');
      for (const { name, correct, links } of group) {
        await expectCase(page, name);
        if (name === 'known_effect') expect(await faults(page)).toEqual([]);
        await press(page, 'unchecked');
        await expect(lab.answer).toContainText(correct === 'redrive' ? th.correct : (th.cases[name].harm ?? '?'));
        await expect(page.locator('.checkpoint .passed')).toHaveCount(correct === 'redrive' ? 13 : 0);
        await expect(page.locator('.gate.decides')).toHaveCount(correct === 'redrive' ? 0 : 1);
        if (name === 'known_effect') expect(await faults(page)).toEqual([]);
        if (correct === 'hold') await press(page, 'show-gated');
        if (links.recovered) {
          await press(page, 'show-recovered');
          await expect(lab.coins).toHaveCount(1);
        }
        if (name !== cases.at(-1)?.name) await press(page, 'next');
      }
      await expect(lab.forward).toHaveAttribute('data-action', 'next-page');
    };
    await redriveAll(cases.slice(mainCases.length));
    await redriveAll(mainCases);
    await expect(lab.answer).toHaveText(th.score(3, 12, 9, 0));
    expect(await faults(page)).toEqual([]);
  });
});

test('the address follows a challenge’s run, a prediction is an answer due, and story keeps the agent', async ({ page, lab }) => {
  await lab.picker.selectOption('story-refused');
  await lab.press('redrive');
  await expect(page).toHaveURL(/#1\.lifecycle\.c~s1-2~f~a~d$/);
  await page.evaluate(() => {
    localStorage.clear();
    document.body.replaceChildren(Object.assign(document.createElement('dlq-lab'), { story: true, subject: 'agent', predict: true }));
  });
  await expect(lab.picker.locator(':checked')).toContainText(/agent/i);
  await lab.forward.click();
  await expect(lab.due).toHaveText(/in which state/);
  await expect(lab.forward).toHaveCount(0);
});
