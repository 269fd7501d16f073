// The main lab's first view and its state diagram: what is visible, legible and highlighted.
import type { Locator } from '@playwright/test';
import { expect, finalGates, Lab, readyLink, redriveGates, speak, test, turnTo } from '../lab.ts';

test.use({ viewport: { width: 1280, height: 800 } });

const STATES = ['READY', 'RETRY', 'SUCCEEDED', 'QUARANTINED', 'REDRIVEN', 'HELD'];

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
    const card = (diagram.parentElement as Element).getBoundingClientRect();
    // A text's box includes the leading above and below its glyphs.
    const inkOf = (element: Element) => {
      const { x, y, width, height } = element.getBoundingClientRect();
      const leading = element.matches('text') ? height * 0.2 : 0;
      return new DOMRect(x, y + leading, width, height - 2 * leading);
    };
    const overlap = (a: DOMRect, b: DOMRect) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    const arrowPoints = [...diagram.querySelectorAll<SVGPathElement>('.edge')].flatMap((arrow) =>
      Array.from({ length: arrow.getTotalLength() / 4 }, (_, index) => {
        const { x, y } = arrow.getPointAtLength(index * 4).matrixTransform(matrix);
        return new DOMRect(x, y);
      }),
    );
    const labels = [...diagram.querySelectorAll(':scope > text, .state text')];
    const obstacles = [...labels, ...diagram.querySelectorAll('.state, .checkpoint, .message')];
    return labels.flatMap((label) => {
      const ink = inkOf(label);
      const problems = obstacles
        .filter((other) => !other.contains(label) && overlap(ink, inkOf(other)))
        .map((other) => `overlaps ${other.textContent?.trim() || 'the message'}`);
      if (arrowPoints.some((point) => overlap(ink, point))) problems.push('overlaps an arrow');
      if (ink.left < card.left || ink.right > card.right) problems.push('leaves the card');
      if (Number.parseFloat(getComputedStyle(label).fontSize) * matrix.a < 12) problems.push('is too small');
      return problems.map((problem) => `${label.textContent} ${problem}`);
    });
  });

/** The states at both ends of each matching arrow. */
const arrows = (lab: Lab, selector: string) =>
  lab.picture.locator(selector).evaluateAll((paths: SVGPathElement[]) =>
    paths.map((path) => {
      const states = [...(path.ownerSVGElement?.querySelectorAll<SVGGElement>('.state') ?? [])];
      const stateAt = (length: number) => {
        const point = path.getPointAtLength(length);
        const isNear = ({ x, y, width, height }: DOMRect) =>
          point.x > x - 4 && point.x < x + width + 4 && point.y > y - 4 && point.y < y + height + 4;
        return states.find((state) => isNear(state.getBBox()))?.getAttribute('data-state');
      };
      return `${stateAt(0)} > ${stateAt(path.getTotalLength())}`;
    }),
  );

test.describe('on a first visit', () => {
  test.use({ isNew: true });

  test('1280 x 800 shows six states, eight gates with their controls, the actions and the navigation', async ({ lab: { page } }) => {
    for (const language of ['en', 'th'] as const) {
      await speak(page, language);
      const lab = new Lab(page, language);
      const [states, gates] = [lab.picture.locator('.state'), page.locator('li[data-gate]')];
      const navigation = page.getByRole('navigation').first().getByRole('link');
      await expect(states).toHaveText(STATES);
      await expect(gates).toContainText(redriveGates.map((gate) => lab.text.gates.names[gate]));
      // Gates 1 and 8 depend on the run alone.
      await expect(gates.filter({ has: page.locator('input') })).toHaveCount(6);
      await expect(gates.getByRole('img'), 'no verdict before the DLQ').toHaveCount(0);
      await expect(page.locator('.dock .control-bar button')).toHaveText([lab.words.deliver]);
      for (const part of [lab.forward, lab.message, lab.task]) await expect(part).toBeInViewport({ ratio: 1 });
      expect(await outOfView(states.or(gates).or(navigation).or(lab.customer).or(lab.picker)), language).toEqual([]);
      await expect(navigation).toHaveCount(5);
    }
    const lab = new Lab(page, 'th');
    const icons = lab.picture.locator('.checkpoint [data-icon]');
    await expect(icons).toHaveCount(8);
    await test.step('pointing at an icon or focusing it highlights its row', async () => {
      const pointed = page.locator('.gate.pointed');
      await icons.nth(2).hover();
      await expect(pointed).toHaveAttribute('data-gate', 'remediation');
      await lab.task.hover();
      await expect(pointed).toHaveCount(0);
      await icons.first().press('ArrowRight');
      await expect(pointed).toHaveAttribute('data-gate', 'approval');
    });
    await test.step('on a phone, the gates keep their icons', async () => {
      await page.setViewportSize({ width: 390, height: 844 });
      await expect(lab.picture).toContainClass('narrow');
      await expect(icons.locator('path')).toHaveCount(8);
    });
  });
});

test('states and gates keep their names at 390 and 700 px, and no diagram labels overlap', async ({ lab: { page } }) => {
  for (const language of ['en', 'th'] as const) {
    await speak(page, language);
    const lab = new Lab(page, language);
    for (const scenario of ['story', '1.lifecycle...a']) {
      await lab.picker.selectOption(scenario);
      for (const width of [390, 700, 1280]) {
        const where = `${language}, ${scenario}, ${width} px`;
        await page.setViewportSize({ width, height: 844 });
        // The layout follows one frame after the size is reported.
        await page.evaluate(async () => {
          for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
        });
        await expect(lab.picture.locator('.state text:visible')).toHaveText(STATES);
        for (const toggle of await page.locator('.all-gates[aria-expanded=false]').all()) await toggle.click();
        await expect(page.locator('li[data-gate] b:visible')).toContainText(redriveGates.map((gate) => lab.text.gates.names[gate]));
        await expect(lab.picture.locator(':scope > text:visible'), 'the arrows and two queues').toHaveCount(width === 390 ? 8 : 9);
        expect.soft(await illegibleLabels(lab), where).toEqual([]);
        expect.soft(await page.evaluate(() => document.documentElement.scrollWidth), where).toBeLessThanOrEqual(width);
      }
    }
  }
});

test('the path taken and the next outcome are highlighted, and the final gates follow a redrive', async ({ lab }) => {
  const toDlq = ['READY > RETRY', 'RETRY > RETRY', 'RETRY > QUARANTINED'];
  const expectArrows = (tone: string, expected: string[]) => expect.poll(() => arrows(lab, `.edge.${tone}`)).toEqual(expected);
  await lab.picker.selectOption('story-free');
  for (const width of [1280, 390]) {
    await lab.page.setViewportSize({ width, height: 844 });
    if (width === 390) await lab.button(lab.words.allGates(5)).click();
    await lab.restart();
    await expectArrows('taken', []);
    await expectArrows('ahead', ['READY > RETRY']);
    await lab.press('receive_cycle');
    await expectArrows('taken', toDlq);
    await expectArrows('refusal', ['QUARANTINED > HELD']);
    await turnTo(lab.page, readyLink);
    await expectArrows('ahead', ['QUARANTINED > REDRIVEN']);
    await lab.press('redrive');
    await expect(lab.picture.locator('.state.current')).toHaveText('REDRIVEN');
    const gates = lab.page.getByRole('region', { name: lab.text.gates.finalTitle }).getByRole('listitem');
    await expect(gates).toHaveCount(5);
    await expect(gates).toContainText(finalGates.map((gate, index) => `${'45673'[index]}. ${lab.text.gates.names[gate]}`));
    const icons = lab.picture.locator('.checkpoint.consume [data-icon]');
    expect(await icons.evaluateAll((all) => all.map((icon) => icon.getAttribute('data-icon')))).toEqual(finalGates.with(4, 'remediation'));
    await expectArrows('ahead', ['REDRIVEN > SUCCEEDED']);
    await lab.clock(12);
    await lab.press('consume');
    await expectArrows('taken', [...toDlq, 'QUARANTINED > REDRIVEN', 'REDRIVEN > HELD']);
  }
});
