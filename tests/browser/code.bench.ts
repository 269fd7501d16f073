// A full check of each task's solution, from the click to the verdict. Results are asserted, times only printed.
import { readFileSync } from 'node:fs';
import { sized } from './benchmark.ts';
import { checkInPage, solutionOf } from './code-driver.ts';
import { expect, test, whole } from './lab.ts';
import { pythonSolutionOf } from './python-sources.ts';

const ROUNDS = sized(5, 1);
const TASKS = [
  'state-machine',
  'inbox',
  ...sized(['ack-order', 'idempotency-key', 'key-expiry', 'lock-order', 'no-keys', 'agent-tool'], []),
];

for (const task of TASKS) {
  test(`a full code check of ${task}`, async ({ page }) => {
    await page.goto(`./code.html?lang=en#${task}`);
    await page.getByRole('textbox').waitFor();
    await whole(page);
    const longTasks = await page.evaluateHandle(() => {
      const durations: number[] = [];
      const observer = new PerformanceObserver((list) => durations.push(...list.getEntries().map(({ duration }) => duration)));
      addEventListener('click', () => observer.observe({ type: 'longtask' }), { once: true, capture: true });
      return durations;
    });
    const times: number[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      const { verdict, milliseconds } = await page.evaluate(checkInPage, solutionOf(task));
      expect(verdict).toBe('passed');
      times.push(Math.round(milliseconds));
    }
    const median = times.toSorted((a, b) => a - b)[Math.floor(ROUNDS / 2)];
    const longest = Math.round(Math.max(0, ...(await longTasks.jsonValue())));
    console.log(`code check of ${task}: first ${times[0]} ms, median ${median} ms (budget 1000)`);
    console.log(`longest main-thread task: ${longest} ms (budget 50; 0 is none above it)`);
  });
}

test('full code checks in Python', async ({ page }) => {
  test.slow();
  async function time(task: string): Promise<number> {
    await page.goto(`./code.html?lang=en#${task}`);
    const { verdict, milliseconds } = await page.evaluate(checkInPage, pythonSolutionOf(task));
    expect(verdict).toBe('passed');
    return Math.round(milliseconds);
  }
  console.log(`Python's download, start and first check: ${await time('ack-order')} ms`);
  for (const task of sized(TASKS, ['inbox'])) {
    const times: number[] = [];
    for (let round = 0; round < ROUNDS; round++) times.push(await time(task));
    console.log(`Python check of ${task}: median ${times.toSorted((a, b) => a - b)[Math.floor(ROUNDS / 2)]} ms (budget 5000)`);
  }
});

test('full checks of a handler that retries every call forever', async ({ page }) => {
  test.slow();
  for (const [extension, budget] of Object.entries({ js: 1000, py: 5000 })) {
    const source = readFileSync(new URL(`../code/handlers/key-expiry.endless-retry.${extension}`, import.meta.url), 'utf8');
    await page.goto('./code.html?lang=en#key-expiry');
    const times: number[] = [];
    // The first round starts Python.
    for (let round = 0; round <= ROUNDS; round++) {
      const { verdict, milliseconds } = await page.evaluate(checkInPage, source);
      expect(verdict).toBe('passed');
      if (round > 0) times.push(Math.round(milliseconds));
    }
    const median = times.toSorted((a, b) => a - b)[Math.floor(ROUNDS / 2)];
    console.log(`check of an endless retry loop (${extension}): median ${median} ms (budget ${budget})`);
  }
});
