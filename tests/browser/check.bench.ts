// The exhaustive check in Node and in Chromium beside the native one, of one model in one run. Results are asserted, times only printed.
import { readFileSync } from 'node:fs';
import { nativeNumbers, numbersIn, sized } from './benchmark.ts';
import { expect, openExperiment, test, whole } from './lab.ts';
import { checkTexts } from './words.ts';
import { target } from '../../web/build/target.ts';

const words = checkTexts.en;

const bounds = sized({ receives: 10, redrives: 5, ttl: 60 }, { receives: 2, redrives: 2, ttl: 8 });

/** The wide rules of tests/native/bench.rs, as a link writes them. */
const WIDE = `p${bounds.receives}-${bounds.redrives}-${bounds.ttl}~vaq`;

async function inNode(states: number): Promise<number> {
  const { initSync, CheckLab } = await import(`${target}/bindings/check.js`);
  initSync({ module: readFileSync(`${target}/bindings/check_bg.wasm`) });
  let best = 0;
  for (let round = 0; round < sized(3, 1); round++) {
    const check = new CheckLab(WIDE);
    const start = performance.now();
    while (!check.run());
    best = Math.max(best, check.progress().states / (performance.now() - start));
    expect(check.progress().states).toBe(states);
    check.free();
  }
  return best;
}

test('the check in wasm beside the native one, and the page meanwhile', async ({ page }) => {
  test.setTimeout(300_000);
  const [states = 0, compiled = 0] = nativeNumbers(/check of wide rules: (\d+) states.*?; (\d+) thousand states\/s/);
  const node = await inNode(states);
  await page.goto('./check.html?lang=en');
  await expect(page.getByRole('status', { name: words.result })).toHaveText(words.holds('3,360'));
  // The element's own worker; the page's main thread is watched for long tasks.
  const tasks = await page.evaluateHandle(() => {
    const tasks: number[] = [];
    new PerformanceObserver((list) => tasks.push(...list.getEntries().map(({ duration }) => duration))).observe({ type: 'longtask' });
    return tasks;
  });
  await whole(page);
  await openExperiment(page);
  for (const [name = ''] of [words.variant.consume_returns, words.variant.resets_age]) await page.getByRole('checkbox', { name }).check();
  for (const bound of ['receives', 'redrives', 'ttl'] as const) await page.getByRole('slider', { name: words[bound] }).fill(String(bounds[bound]));
  const result = page.getByRole('region', { name: words.invariants });
  await expect(result).toContainText(`Checked ${states.toLocaleString('en')} states`);
  const [milliseconds = 0] = numbersIn(await result.innerText(), /in ([\d.]+) ms/);
  const perSecond = states / milliseconds;
  const longest = Math.max(0, ...(await tasks.jsonValue()));
  const line = (name: string, speed: number) => `${name} ${Math.round(speed)} thousand states/s, ${(speed / compiled).toFixed(2)} of native (budget 0.5)`;
  console.log(`check of wide rules: native ${compiled} thousand states/s; ${line('Node', node)}; ${line('Chromium worker', perSecond)}`);
  console.log(`longest task of the page meanwhile: ${Math.round(longest)} ms (budget 50; 0 is none above it)`);
});
