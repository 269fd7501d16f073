// Every refusal of the main lab rings the fact that failed, and nothing else.
import type { Page } from '@playwright/test';
import { cases } from '../../../web/src/labs/lifecycle/views/cases/cases.ts';
import { choose } from '../decision.ts';
import { expect, test, turnTo } from '../lab.ts';
import { windows } from '../stop-window.ts';

/** Runs in the page: the gate and the words of everything that has an outline. A control counts as what it has selected. */
function readRings(elements: Element[]): string[] {
  const wordsOf = (ringed: Element): string => {
    const inputs = [...ringed.querySelectorAll<HTMLInputElement>('[type=radio]:checked, [type=checkbox]')];
    const labels = inputs.map((it) => `${it.checked ? '' : 'not '}${it.closest('label')?.textContent?.trim()}`);
    return labels.join(', ') || (ringed.textContent ?? '').replace('+1', '').replace(/\s+/g, ' ').trim();
  };
  const rings = elements.filter((it) => !it.matches(':focus, .selected') && getComputedStyle(it).outlineStyle === 'solid');
  return rings.map((it) => `${it.closest<HTMLElement>('.gate')?.dataset['gate']}: ${wordsOf(it)}`);
}

const expectRings = (page: Page, expected: string[], context: string) =>
  expect.poll(() => page.locator('.gate *').evaluateAll(readRings), { message: context }).toEqual(expected);

const candidate = (schema: number) => `e${Buffer.from(`{"schema_version":${schema}}`).toString('base64url')}`;

const READY = 'c~s1-2~a~f';
const OTHER_ID = 'ib3RoZXI';

/** The steps to each refusal, and its rings. `<NEW>` is what the mode calls a candidate. */
const REFUSALS: Record<string, string[]> = {
  d: ['quarantined: Was READY'],
  'o~d': ['quarantined: Was RETRY'],
  'c~d~a~d': ['quarantined: Already HELD'],
  [`${READY}~d~d`]: ['quarantined: Was REDRIVEN'],
  [`${READY}~d~k~d`]: ['quarantined: Was SUCCEEDED'],
  'c~d': ['approval: Not yet'],
  'c~a~d': ['remediation: v1, not v2, not Fixed'],
  'c~a~f~d': ['remediation: v1, not v2'],
  'c~a~s1-2~d': ['remediation: not Fixed'],
  [`${READY}~${candidate(3)}~d`]: ['remediation: v1, v2, not v3'],
  [`c~a~${candidate(1)}~d`]: ['remediation: not Fixed'],
  [`${READY}~u~d`]: ['known_effect: Unknown'],
  [`${READY}~n12~d`]: ['age: 12 of 12 ticks'],
  [`${READY}~${OTHER_ID}~d`]: ['identity: Changed'],
  [`${READY}~x~d`]: ['body: Changed'],
  [`c~a~f~${candidate(1)}~d`]: ['body: Fails: The <NEW> differs'],
  [`${READY}~x~${candidate(1)}~d`]: ['body: Fails: <CHANGED> · candidate differs'],
  [`${READY}~d~k~qqua~d`]: ['redrive_budget: 1 of 1 used'],
  // A receive checks two gates.
  [`${OTHER_ID}~c`]: ['identity: Changed'],
  'x~c': ['body: Changed'],
  // The final gates.
  [`${READY}~d~s1~k`]: ['remediation: v1, not v2'],
  [`${READY}~d~u~k`]: ['known_effect: Unknown'],
  [`${READY}~d~n12~k`]: ['age: 12 of 12 ticks'],
  [`${READY}~d~${OTHER_ID}~k`]: ['identity: Changed'],
  [`${READY}~d~x~k`]: ['body: Changed'],
  // What has been put right since has no ring.
  'c~d~a': [],
  'c~a~d~f': ['remediation: v1, not v2'],
};

const CASE_RINGS: Record<string, string> = {
  known_effect: 'known_effect: Earlier: Unknown',
  age: 'age: 12 of 12 ticks',
  body: 'body: Changed',
  final: 'age: 12 of 12 ticks',
  remediation: 'remediation: Reads v1',
  approval: 'approval: Not yet',
  quarantined: 'quarantined: Was RETRY',
  identity: 'identity: Changed',
  redrive_budget: 'redrive_budget: 1 of 1 used',
};

for (const size of ['phone', 'laptop'] as const)
  test.describe(`on a ${size}`, () => {
    test.use({ viewport: windows[size] });

    for (const [mode, options, name, changed] of [
      ['Free play', 'f', 'candidate', 'The body hash changed'],
      ['the agent’s Free play', 'af', 'new call', 'The call changed'],
    ] as const)
      test(`every refusal of ${mode} rings the fact that failed`, async ({ lab, page }) => {
        for (const [steps, rings] of Object.entries(REFUSALS)) {
          await turnTo(page, `1.lifecycle.${steps}..${options}`);
          await expect(lab.state).toHaveText('HELD');
          const expected = rings.map((it) => it.replace('<NEW>', name).replace('<CHANGED>', changed));
          await expectRings(page, expected, steps);
        }
      });

    test('the agent’s timeout rings the unknown side effect', async ({ lab, page }) => {
      await turnTo(page, '3.lifecycle.c~s1-2~a~f~u..aq');
      await page.locator('[data-action=unchecked]').click();
      await lab.forward.click();
      await expectRings(page, ['known_effect: Earlier: Unknown'], 'timeout');
    });

    test('every case’s refusal rings the fact that failed', async ({ lab, page }) => {
      for (const { name, anchor } of cases.filter(({ correct }) => correct === 'hold')) {
        await turnTo(page, anchor);
        await page.locator('[data-action=unchecked]').click();
        await lab.forward.click();
        await expectRings(page, [CASE_RINGS[name] ?? '?'], name);
      }
    });
  });

test.describe('on a laptop, which shows the gates under the first question', () => {
  test.use({ viewport: windows.laptop });

  for (const [link, reads] of [
    ['1.lifecycle.c', 'Reads v1'],
    ['1.lifecycle.c..a', 'Accepts v1'],
  ] as const)
    test(`the wrong fixes of ${link} ring what failed, and claim no work`, async ({ lab, page }) => {
      await turnTo(page, link);
      await choose(page, 'resend');
      await expectRings(page, [`remediation: ${reads}`], 'resend');
      await choose(page, 'rewrite');
      await expectRings(page, ['body: Changed'], 'rewrite');
      const remediation = page.locator('.gate[data-gate=remediation]');
      await expect(remediation.locator('.reading')).toHaveText(`${reads} ${lab.words.inputs.candidateVersion('1')}`);
      await expect(remediation).not.toContainText(/fixed/i);
    });
});

test('HELD is called final, and a new redrive is suggested only after gate 2 or 3', async ({ lab, page }) => {
  const earlier = { 'c~d~a': 2, 'c~d~d': 2, 'c~a~d': 3, [`${READY}~u~d`]: 0, [`${READY}~n12~d`]: 0, [`${READY}~d~s1~k`]: 0, d: 0 };
  for (const [steps, gate] of Object.entries(earlier)) {
    await turnTo(page, `1.lifecycle.${steps}~d..f`);
    const advice = gate ? ` A real team would fix what gate ${gate} refused, and request a new redrive.` : '';
    await expect(lab.answer, steps).toHaveText(
      `HELD:not_quarantined Refused at gate 1 (Quarantined). HELD is final in this model.${advice}`,
    );
  }
});
