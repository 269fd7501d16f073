// How long a frame of the walls takes, each drawn to its last pixel. Results are asserted, times only printed. DLQ_LAB_BESIDE, the address of another
// version of the site, is measured in the same run.
import type { Page } from '@playwright/test';
import { sized } from './benchmark.ts';
import { expect, test, whole } from './lab.ts';

const ROUNDS = sized(3, 1);
const FRAMES = sized(20, 2);

/** Turns the picture by hand, and gives the milliseconds of each frame. */
async function turn(page: Page, site: string): Promise<number[]> {
  await page.goto(`${site}walls.html?lang=en`);
  await whole(page);
  const canvas = page.locator('canvas').first();
  await canvas.hover();
  await page.mouse.down();
  const { times, isRedrawn } = await canvas.evaluate((canvas: HTMLCanvasElement, frames) => {
    const { left, top, width, height } = canvas.getBoundingClientRect();
    const gl = canvas.getContext('webgl2');
    if (!gl) throw new Error('the canvas has no WebGL2 context');
    const pictures = new Set<string>();
    const times = Array.from({ length: frames }, (_, at) => {
      const start = performance.now();
      canvas.dispatchEvent(new PointerEvent('pointermove', { clientX: left + width / 2 + 20 + at * 4, clientY: top + height / 2 }));
      // What is read must have been drawn.
      gl.readPixels(0, 0, 1, 1, gl.RGBA, gl.UNSIGNED_BYTE, new Uint8Array(4));
      const time = performance.now() - start;
      if (at === 0 || at === frames - 1) pictures.add(canvas.toDataURL());
      return time;
    });
    return { times, isRedrawn: pictures.size === 2 };
  }, FRAMES);
  expect(isRedrawn, 'the last frame differs from the first').toBe(true);
  await page.mouse.up();
  return times;
}

test('a frame of the walls', async ({ page }) => {
  test.setTimeout(300_000);
  const sites = ['./', ...(process.env['DLQ_LAB_BESIDE'] ? [process.env['DLQ_LAB_BESIDE']] : [])];
  const times = sites.map((): number[] => []);
  for (let round = 0; round < ROUNDS; round++) {
    for (const [at, site] of sites.entries()) times[at]?.push(...(await turn(page, site)));
  }
  const medians = times.map((all) => all.sort((a, b) => a - b)[Math.floor(all.length / 2)] ?? Number.NaN);
  const [own = Number.NaN, beside] = medians;
  console.log(`a frame of the walls: ${own.toFixed(1)} ms${beside === undefined ? '' : `, ${beside.toFixed(1)} ms beside it: ${(own / beside).toFixed(2)} of it`}`);
});
