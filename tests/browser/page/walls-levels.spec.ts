// The levels of the three walls: each is solved as a learner would, and a wrong way is explained.
import type { Page } from '@playwright/test';
import { en } from '../../../web/src/ui/text/en.ts';
import { check, codeField, due, forward } from '../exercise.ts';
import { expect, testOf, turnTo } from '../lab.ts';
import { storiesOf, wallsLevelsTexts, wallsTexts } from '../words.ts';

const test = testOf('walls-levels');

const walls = wallsTexts.en;
const stories = storiesOf('walls-levels').en;

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

const expectPassed = async (page: Page, level: string) => {
  await expect(page.getByText(stories[level]?.done ?? '')).toBeVisible();
  await expect(codeField(page)).toHaveValue(new RegExp(`^dlq1\\.${level}\\.`));
};

test('one wall says yes and the next one no; from then on a learner is led from level to level', async ({ page, opened }) => {
  await opened('yes-then-no');
  await test.step('a refusal for another cause does not reproduce the rollback', async () => {
    for (const name of [en.moves.redrive, walls.deeds.body, en.moves.consume]) await press(page, name);
    await expect(page.getByText(stories['yes-then-no']?.wrong['other-cause'] ?? '')).toBeVisible();
    await press(page, en.actions.reset);
  });
  await press(page, en.moves.redrive);
  await expect(page.getByText(walls.prompts.change)).toBeVisible();
  await press(page, walls.deeds.schema);
  await expect(page.getByText(walls.prompts.consume)).toBeVisible();
  await press(page, en.moves.consume);
  await expectPassed(page, 'yes-then-no');
  await expect(page.getByText(walls.rolledBack)).toBeVisible();
  await test.step('a gate of wall 2 is missed by nobody, one of wall 3 is', async () => {
    await turnTo(page, 'one-gate-out');
    const gate = page.getByRole('switch').last();
    await gate.click();
    await check(page);
    await expect(page.getByText(stories['one-gate-out']?.wrong['caught'] ?? '')).toBeVisible();
    await gate.click();
    await press(page, walls.wall(3, walls.walls.consume));
    await gate.click();
    await expect(gate).not.toBeChecked();
    await check(page);
    await expectPassed(page, 'one-gate-out');
  });
  await test.step('the places that are left are marked row by row', async () => {
    await turnTo(page, 'where-to');
    for (const viewport of [{ width: 390, height: 844 }, { width: 1280, height: 800 }]) {
      await page.setViewportSize(viewport);
      await expect(page.getByRole('grid')).toBeInViewport({ ratio: 0.99 });
      const [grid, dock] = [await page.getByRole('grid').boundingBox(), await page.locator('.dock').first().boundingBox()];
      if (viewport.width < 1200) expect((grid?.y ?? Infinity) + (grid?.height ?? 0)).toBeLessThanOrEqual(dock?.y ?? 0);
      else expect((dock?.x ?? Infinity) + (dock?.width ?? 0)).toBeLessThanOrEqual(grid?.x ?? 0);
    }
    await expect(forward(page)).toHaveCount(0);
    await expect(due(page)).toHaveText(wallsLevelsTexts.en.due.paint);
    const row = (age: string) => press(page, walls.mark(`${walls.age} ${age}`));
    for (const age of ['4–7', '8–11', '12+']) await row(age);
    await check(page);
    await expect(page.getByText(stories['where-to']?.wrong['younger'] ?? '')).toBeVisible();
    await row('4–7');
    await check(page);
    await expectPassed(page, 'where-to');
  });
});
