// The main lab's first view and its state diagram: what is visible, legible and highlighted.
import type { Locator } from '@playwright/test';
import { expect, Lab, readyLink, redriveGates, speak, test, turnTo } from '../lab.ts';

test.use({ viewport: { width: 1280, height: 800 } });

const STATES = ['READY', 'RETRY', 'QUARANTINED', 'HELD', 'SUCCEEDED', 'REDRIVEN'];

/** The elements that are not entirely in the viewport. */
const outOfView = (elements: Locator) =>
  elements.evaluateAll((all) =>
    all.flatMap((element) => {
      const { top, bottom, left, right, height } = element.getBoundingClientRect();
      return height > 0 && top >= 0 && left >= 0 && bottom <= innerHeight && right <= innerWidth
        ? []
        : [`${element.textContent?.trim()} ends at ${bottom}`];
    }),
  );

/** The labels that are too small, leave the card, or overlap a label, a box, an arrow or the message. */
const illegibleLabels = (lab: Lab) =>
  lab.picture.evaluate((diagram: SVGSVGElement) => {
    const matrix = diagram.getScreenCTM() as DOMMatrix;
    const card = (diagram.closest('.card') as Element).getBoundingClientRect();
    // A text's box includes the leading above and below its glyphs.
    const inkOf = (element: Element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      const leading = element.matches('text') ? height * 0.2 : 0;
      return new DOMRect(x, y + leading, width, height - 2 * leading);
    };
    const overlap = (a: DOMRect, b: DOMRect) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    // The first screen's large figures take the room of the parts that are not drawn yet.
    const drawn = <Part extends Element>(selector: string) =>
      [...diagram.querySelectorAll<Part>(selector)].filter((it) => it.checkVisibility({ opacityProperty: true }));
    const arrowPoints = drawn<SVGPathElement>('.edge').flatMap((arrow) =>
      Array.from({ length: arrow.getTotalLength() / 4 }, (_, index) => {
        const { x, y } = arrow.getPointAtLength(index * 4).matrixTransform(arrow.getScreenCTM() as DOMMatrix);
        return new DOMRect(x, y);
      }),
    );
    const labels = drawn('text:not(.number, .money text)');
    const obstacles = [...labels, ...drawn('.state, .tile, .message, .money, .attempt')];
    return labels.flatMap((label) => {
      const ink = inkOf(label);
      const ownBox = label.matches('.attempts') ? diagram.querySelector('[data-state=RETRY]') : label.closest('.state');
      const problems = obstacles
        .filter((other) => other !== ownBox && !other.contains(label) && overlap(ink, inkOf(other)))
        .map((other) => `overlaps ${other.textContent?.trim() || 'the message'}`);
      // The arrow to the DLQ passes behind RETRY.
      if (!ownBox?.matches('[data-state=RETRY]') && arrowPoints.some((point) => overlap(ink, point))) problems.push('overlaps an arrow');
      if (ink.left < card.left || ink.right > card.right) problems.push('leaves the card');
      if (Number.parseFloat(getComputedStyle(label).fontSize) * matrix.a < 12) problems.push('is too small');
      return problems.map((problem) => `${label.textContent} ${problem}`);
    });
  });

test.describe('on a first visit', () => {
  test.use({ isNew: true });

  test('1280 x 800 shows six states, eight gates with their controls, the actions and the navigation', async ({ lab: { page } }) => {
    for (const language of ['en', 'th'] as const) {
      await speak(page, language);
      const lab = new Lab(page, language);
      const [states, gates] = [lab.picture.locator('.state .name'), page.locator('li[data-gate]')];
      const navigation = page.getByRole('navigation').first().getByRole('link');
      await expect(states).toHaveText(STATES);
      await expect(gates).toContainText(redriveGates.map((gate) => lab.text.gates.names[gate]));
      // Gates 1 and 8 depend on the run alone.
      await expect(gates.filter({ has: page.locator('input') })).toHaveCount(6);
      await expect(gates.locator('.verdict'), 'no verdict before the DLQ').toHaveCount(0);
      await expect(page.locator('.dock .control-bar button')).toHaveText([lab.words.deliver]);
      for (const part of [lab.forward, lab.message, lab.task]) await expect(part).toBeInViewport({ ratio: 1 });
      expect(await outOfView(states.or(gates).or(navigation).or(lab.outcome).or(lab.picker)), language).toEqual([]);
      await expect(navigation).toHaveCount(5);
    }
    const lab = new Lab(page, 'th');
    const icons = lab.picture.locator('.checkpoint [data-icon]');
    await expect(icons).toHaveCount(8);
    await test.step('pointing at an icon or focusing it shows its sentence', async () => {
      const pointed = page.locator('.gate.explained');
      await icons.nth(2).hover();
      await expect(pointed).toHaveAttribute('data-gate', 'remediation');
      await lab.task.hover();
      await expect(pointed).toHaveCount(0);
      await icons.first().press('ArrowRight');
      await expect(pointed).toHaveAttribute('data-gate', 'approval');
    });
    await test.step('on a phone, a press on a gate shows its row', async () => {
      await page.setViewportSize({ width: 390, height: 844 });
      await expect(lab.picture).toContainClass('narrow');
      await icons.nth(4).click();
      await expect(page.locator('li[data-gate]:visible')).toHaveAttribute('data-gate', 'age');
    });
  });
});

/** Runs that show every label, and the arrows that appear only when taken. */
const RUNS = [
  '1.lifecycle...a',
  '1.lifecycle...af',
  '1.lifecycle.c...p5-2-30',
  '1.lifecycle.o~d',
  '1.lifecycle.o~x~o',
  '3.lifecycle.c..o',
  `3.${readyLink.slice(2)}~u~d~k..e.p3-1-12~r4~f1`,
  `${readyLink}~u~d`,
  `${readyLink}~d~n12~k`,
  `${readyLink}~d~k`,
  'story4',
];

test('no label of the diagram overlaps another, a box or an arrow', async ({ lab: { page } }) => {
  for (const language of ['en', 'th'] as const) {
    await speak(page, language);
    const lab = new Lab(page, language);
    for (const width of [390, 880, 1280]) {
      await page.setViewportSize({ width, height: 844 });
      await expect(lab.picture).toContainClass(width === 390 ? 'narrow' : 'wide');
      for (const run of RUNS) {
        await lab.picker.selectOption('story');
        await turnTo(page, run);
        const where = `${language}, ${run}, ${width} px`;
        await expect(lab.picture.locator('.state .name')).toHaveText(STATES);
        expect.soft(await illegibleLabels(lab), where).toEqual([]);
        expect.soft(await page.evaluate(() => document.documentElement.scrollWidth), where).toBeLessThanOrEqual(width);
      }
    }
  }
});

test('the path taken and the next outcome are drawn, and the eight gates stay when the final ones appear', async ({ lab }) => {
  const toDlq = ['READY RETRY', 'RETRY RETRY', 'RETRY QUARANTINED'];
  const drawn = (tone: string) =>
    lab.picture.locator(`[data-tone=${tone}]`).evaluateAll((all) => all.map((it) => it.getAttribute('data-transition')));
  const expectArrows = (tone: string, expected: string[]) => expect.poll(() => drawn(tone)).toEqual(expected);
  await lab.freePlay();
  await expectArrows('taken', []);
  await expectArrows('ahead', ['READY RETRY']);
  await lab.press('receive_cycle');
  await expectArrows('taken', toDlq);
  await expectArrows('refusal', ['QUARANTINED HELD']);
  await turnTo(lab.page, readyLink);
  await expectArrows('ahead', ['QUARANTINED REDRIVEN']);
  const before = await lab.gate('age').boundingBox();
  await lab.press('redrive');
  await expect(lab.state).toHaveText('REDRIVEN');
  await expect(lab.page.locator('li[data-gate]')).toHaveCount(8);
  expect(await lab.gate('age').boundingBox()).toEqual(before);
  await lab.picture.locator('.checkpoint.consume > g').first().click();
  await expect(lab.picture).toContainText('Known effect · Age · Identity · Body · Schema');
  await expectArrows('ahead', ['REDRIVEN SUCCEEDED']);
  await lab.clock(12);
  await lab.press('consume');
  await expectArrows('taken', [...toDlq, 'QUARANTINED REDRIVEN', 'REDRIVEN HELD']);
  await expect(lab.picture).toContainText('5. Age');
});
