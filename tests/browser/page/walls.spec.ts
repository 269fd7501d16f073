// The three walls: the guided example, the table and the picture that move together, and a browser without WebGL.
import type { Page } from '@playwright/test';
import { en as text } from '../../../web/src/ui/text/en.ts';
import { faults } from '../axe.ts';
import { expect, moving, openExperiment, testOf, turnTo } from '../lab.ts';
import { words as omitted } from '../../../web/src/ui/omitted/words.en.ts';
import { expectShared } from '../shared-link.ts';
import { loseContext } from '../lost-context.ts';
import { expectStopFits, windows } from '../stop-window.ts';
import { wallsTexts } from '../words.ts';

const test = testOf('walls');

const words = wallsTexts.en;

const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();

const said = (act: keyof typeof words.acts): string => words.acts[act][0] ?? '';

const told = (page: Page) => page.getByRole('status', { name: text.answer.title });

const race = (page: Page) => page.getByRole('list', { name: words.race.title });

const table = (page: Page) => page.getByRole('grid');

/** A cell of the wall that is shown. */
const cell = (page: Page, lane: keyof typeof words.lanes, age: string) =>
  table(page).getByRole('gridcell', { name: new RegExp(`^${words.lanes[lane]}, age ${age.replace('+', '\\+')}:`) });

/** Colours of the picture as it is on the screen, at places of it: parts of its width and height. */
async function colours(page: Page, places: [number, number][]): Promise<number[][]> {
  const picture = (await page.locator('canvas').screenshot()).toString('base64');
  return page.evaluate(
    async ([picture, places]) => {
      const image = new Image();
      image.src = `data:image/png;base64,${picture}`;
      await image.decode();
      const canvas = new OffscreenCanvas(image.width, image.height);
      const context = canvas.getContext('2d', { willReadFrequently: true }) as OffscreenCanvasRenderingContext2D;
      context.drawImage(image, 0, 0);
      return places.map(([x, y]) => [...context.getImageData(Math.round(x * image.width), Math.round(y * image.height), 1, 1).data.slice(0, 3)]);
    },
    [picture, places] as const,
  );
}

/** One step of the opening: what is told, and the press that leads on. */
async function next(page: Page, act: keyof typeof words.acts): Promise<void> {
  await expect(told(page)).toContainText(said(act));
  await press(page, words.next[act]);
}

for (const [name, viewport] of Object.entries(windows)) {
  test.describe(`in the ${name} window`, () => {
    test.use({ language: 'th', viewport });

    test('it opens with all three walls in frame and labelled', async ({ page, opened }) => {
      await opened();
      await expectStopFits(page, true);
      await expect(page.locator('canvas')).toBeInViewport({ ratio: 0.99 });
      const names = page.locator('.words .name');
      await expect(names).toHaveText(Object.values(wallsTexts.th.walls).map((wall, index) => wallsTexts.th.wall(index + 1, wall)));
      for (const label of await names.all()) {
        await expect(label).toBeVisible();
        await expect(label).toBeInViewport({ ratio: 0.99 });
      }
      const boxes = await names.or(page.locator('.sign')).evaluateAll((all) => all.map((label) => label.getBoundingClientRect().toJSON() as DOMRect));
      const overlapping = boxes.filter((a) => boxes.some((b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom));
      expect(overlapping).toEqual([]);
      // Nothing is drawn at the left edge, beside the first wall.
      const edge = await colours(page, [0.3, 0.4, 0.5].map((y) => [0.005, y]));
      expect(new Set(edge.map(String)).size).toBe(1);
    });

    test('every step of the guided example fits', async ({ page, opened }) => {
      await opened();
      for (const act of ['passed', 'moved', 'slipped', 'fixed', 'held'] as const) {
        await press(page, wallsTexts.th.next[act]);
        await expect(page.locator('dlq-panel')).not.toContainText(wallsTexts.th.acts[act][0] ?? '');
        await expectStopFits(page);
      }
    });
  });
}

test.describe('with motion', () => {
  test.use(moving);

  test('the primary button leads through the TOCTOU race and then its fix', async ({ page, opened }) => {
    const screens = [windows.phone, windows.laptop] as const;
    const canvas = page.locator('canvas');
    await page.setViewportSize(screens[0]);
    await opened();
    await test.step('task, picture, button and views are the first view, with the axes and all checks labelled', async () => {
      for (const screen of screens) {
        await page.setViewportSize(screen);
        for (const part of [told(page), race(page), canvas, page.getByRole('button', { name: words.next.passed, exact: true }), page.getByRole('group', { name: words.view })]) {
          await expect(part).toBeInViewport({ ratio: 0.99 });
        }
        for (const label of [words.age, words.axes.condition, 'REDRIVEN', words.walls.receive, words.walls.redrive, words.walls.consume]) {
          await expect(page.locator('.words text', { hasText: new RegExp(label) })).toBeVisible();
        }
      }
    });
    // The letter flies, once.
    await next(page, 'passed');
    await expect(race(page)).toContainText(words.race.paid);
    await expect(page.getByRole('group', { name: words.world })).toHaveCount(0);
    await press(page, text.actions.undo);
    await expect(told(page)).toContainText(said('passed'));
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await test.step('a place of the next wall is foretold in the picture, and the table shows the same', async () => {
      await press(page, words.views.wall);
      await press(page, words.table);
      const { width, height } = (await canvas.boundingBox()) as { width: number; height: number };
      const place: [number, number] = [0.57, 0.55];
      await canvas.click({ position: { x: place[0] * width, y: place[1] * height } });
      await expect(table(page).getByRole('gridcell', { name: words.said })).toHaveCount(1);
      // Blue, as it is in the table.
      await expect
        .poll(async () => {
          const [[red = 0, , blue = 0] = []] = await colours(page, [place]);
          return blue - red;
        })
        .toBeGreaterThan(80);
      // The axes point at the cell that they name.
      const column = await page.locator('.column', { hasText: words.heads.id_changed }).boundingBox();
      const row = await page.locator('.age', { hasText: words.ttl(12) }).boundingBox();
      if (column && row) await page.mouse.click(column.x + column.width / 2, row.y + row.height / 2);
      await expect(cell(page, 'id_changed', '12')).toHaveAccessibleName(new RegExp(words.said));
      await cell(page, 'effect_unknown', '5').click();
    });
    await next(page, 'passed');
    await expect(told(page)).toContainText(words.guessed.right);
    await expect(cell(page, 'effect_unknown', '5')).toHaveAccessibleName(new RegExp(words.slips));
    await next(page, 'moved');
    await expect(page).toHaveURL(/~u~k\..*p3-1-12~f1\/v1~guided2$/);
    expect((await expectShared(page)).dialog).toContain(omitted.camera);
    await expect(page.locator('.sign')).toHaveText(words.twice);
    await expect(race(page).locator('b')).toHaveText([words.race.unpaid, words.race.paid, words.race.twice]);
    await next(page, 'slipped');
    await expect(page.locator('.state.now')).toHaveText('REDRIVEN');
    await next(page, 'fixed');
    await expect(page).toHaveURL(/#1\.lifecycle\.c~t3~s1-2~a~f~d~t2~u~k\/v1~guided4$/);
    await expect(page.locator('.sign')).toContainText('HELD');
    await expect(page.locator('[data-forward]')).toHaveAttribute('data-action', 'next-page');
    await next(page, 'held');
    await expect(told(page)).toContainText(words.prompts.redrive);
  });
});

test('one’s own letter: alone or as one of ten thousand, through walls whose gates are taken out, and led by keys', async ({ page, opened }) => {
  await page.addInitScript(() => {
    const { drawArraysInstanced } = WebGL2RenderingContext.prototype;
    Object.assign(window, { drawn: 0 });
    WebGL2RenderingContext.prototype.drawArraysInstanced = function (...given) {
      (window as unknown as { drawn: number }).drawn += 1;
      drawArraysInstanced.apply(this, given);
    };
  });
  await opened('1.lifecycle.c~t3~s1-2~a~f');
  const canvas = page.locator('canvas');
  await test.step('the age axis is clear of a message in the DLQ', async () => {
    const axis = page.locator('.words .age.axis');
    await expect(axis).toBeVisible();
    const message = await page.locator('.words .message').evaluate((envelope) => envelope.getBoundingClientRect().left);
    expect(await axis.evaluate((label) => label.getBoundingClientRect().right)).toBeLessThan(message);
  });
  await test.step('ten thousand letters fly as one band, with the numbers of the flow lab', async () => {
    await openExperiment(page);
    await press(page, words.many);
    await expect(told(page)).toContainText('9,515');
    await expect(canvas).toBeInViewport({ ratio: 0.99 });
    await expect(told(page)).toContainText(words.heldOf(485, words.reasons.unknown_effect));
    await press(page, words.many);
  });
  await press(page, words.views.wall);
  await press(page, words.table);
  await test.step('the table is led by keys, and a cell leads the letter there by a shortest run', async () => {
    await cell(page, 'well', '3').focus();
    for (const key of ['ArrowDown', 'ArrowDown', 'ArrowRight']) await page.keyboard.press(key);
    await expect(cell(page, 'effect_unknown', '5')).toBeFocused();
    await page.keyboard.press('Enter');
    await expect(cell(page, 'effect_unknown', '5')).toHaveAccessibleName(new RegExp(words.here));
    await expect(page).toHaveURL(/#1\.lifecycle\.c~t3~s1-2~a~f~t2~u$/);
    await press(page, words.lives);
    await expect(told(page)).toContainText(words.livesTold(112, 224));
    await press(page, words.lives);
  });
  await turnTo(page, '1.lifecycle.c~t3~s1-2~a~f');
  await test.step('a context that is lost comes back with the same picture, and at rest nothing is drawn', async () => {
    const drawn = () => page.evaluate(() => (window as unknown as { drawn: number }).drawn);
    const before = await canvas.screenshot();
    const count = await drawn();
    expect(count).toBeGreaterThan(0);
    await page.evaluate(() => new Promise<void>((done) => requestAnimationFrame(() => requestAnimationFrame(() => done()))));
    expect(await drawn()).toBe(count);
    await canvas.evaluate(loseContext);
    await expect.poll(async () => (await canvas.screenshot()).equals(before)).toBe(true);
  });
  await test.step('without a gate a second doorway stands open in the table and in the picture, and wall 3 still holds what comes through', async () => {
    const isRed = ([red = 0, green = 0, blue = 0]: number[]) => red > green + 40 && red > blue + 40;
    const across = Array.from({ length: 120 }, (_, at): [number, number] => [at / 120, 0.5]);
    const reds = async () => (await colours(page, across)).filter(isRed).length;
    expect(await reds()).toBe(0);
    await expect(page.getByText(`${words.open(12, 224, 0)} ${words.covers(11)}`)).toBeVisible();
    const gate = page.getByRole('switch', { name: words.gate(text.gates.names.known_effect) });
    await gate.click();
    await expect(gate).toHaveAttribute('aria-checked', 'false');
    await expect(page.getByText(words.open(24, 224, 12))).toBeVisible();
    await expect.poll(reds).toBeGreaterThan(0);
    await press(page, words.deeds.effect);
    await press(page, text.moves.redrive);
    await press(page, text.moves.consume);
    await expect(told(page)).toContainText(words.free.caught(words.reasons.unknown_effect));
  });
});

test('without WebGL there are the tables, a map of the way, and a sentence that says so', async ({ page, opened }) => {
  await page.addInitScript(() => {
    HTMLCanvasElement.prototype.getContext = () => null;
  });
  await opened();
  await expect(page.getByText(words.noPicture)).toBeVisible();
  await expect(table(page)).toBeVisible();
  await expect(page.getByRole('img', { name: words.map('').trim() })).toBeVisible();
  for (const act of ['passed', 'moved', 'slipped', 'fixed'] as const) await next(page, act);
  await expect(told(page)).toContainText(said('held'));
  await expect(cell(page, 'effect_unknown', '5')).toHaveAccessibleName(new RegExp(words.here));
  await expect(race(page)).toContainText(words.race.held);
  await next(page, 'held');
  await test.step('a change before the redrive is not a race, and leads back to the guided example', async () => {
    await press(page, words.deeds.body);
    await press(page, text.moves.redrive);
    await expect(told(page)).toContainText(words.prompts.tooEarly);
    await press(page, words.replay);
    await expect(told(page)).toContainText(said('passed'));
  });
  await openExperiment(page);
  await press(page, words.lives);
  expect(await faults(page)).toEqual([]);
  await test.step('a link of the main lab keeps its state, rules, scenario and decisions on the way back', async () => {
    const back = page.getByRole('link', { name: text.lab.views.lifecycle });
    const linksTo = (link: string) => expect.poll(async () => (await back.getAttribute('href'))?.split('#')[1]).toBe(link);
    const held = '3.lifecycle.c~u..aoe.p3-1-12~r4';
    await turnTo(page, held);
    await linksTo(held);
    await expect(page.getByRole('switch', { name: words.gate(text.gates.names.known_effect) })).not.toBeChecked();
    await press(page, text.actions.tick);
    await linksTo('5.lifecycle.c~happened~hold~t..a.p3-1-12~r4');
    await press(page, text.actions.reset);
    await linksTo('1.lifecycle.c~t3~s1-2~a~f~d..a');
    await turnTo(page, '1.lifecycle.nonsense');
    await expect(page.getByRole('alert')).toHaveText(text.errors.of.link_broken({}));
    await linksTo('1.lifecycle.c~t3~s1-2~a~f~d..a');
  });
});
