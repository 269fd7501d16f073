// The sandbox's time limits for a loop, on a simulated clock: a few pauses are not an endless loop, but slow iterations are.
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from '@playwright/test';
import { loadPyodide } from 'pyodide';
import { Guard } from '../../../web/src/labs/code/sandbox/guard.ts';

const ITERATIONS = 500;
const pausesAt = (...iterations: number[]) => Array.from({ length: ITERATIONS }, (_, at) => (iterations.includes(at) ? 5 : 0));

/** The seconds that each iteration takes. */
const finishing = [pausesAt(), pausesAt(0), pausesAt(100), pausesAt(20, 200, 400)];
const slow = [0.02, 0.2].map((seconds) => Array<number>(ITERATIONS).fill(seconds));

/** Runs a loop on line 2. Returns the line that the guard blamed, or 0, and the seconds that had passed. */
type RunLoop = (durations: number[]) => [line: number, seconds: number];

/** `timeout` is when the checker would give up on the sandbox, without a line. */
function expectOnlySlowLoopsToStop(run: RunLoop, timeout: number) {
  expect(finishing.map((durations) => run(durations)[0])).toEqual([0, 0, 0, 0]);
  for (const [line, seconds] of slow.map(run)) {
    expect(line).toBe(2);
    expect(seconds).toBeLessThan(timeout);
  }
}

test('JavaScript is stopped for slow iterations, and not for a few pauses', () => {
  expectOnlySlowLoopsToStop((durations) => {
    let [blamed, seconds] = [0, 0];
    const report = ({ line = 0 }) => (blamed = line);
    const guard = new Guard(3, report, () => seconds * 1000);
    try {
      guard.enter(0, 2);
      for (const duration of durations) {
        guard.iterate(0);
        seconds += duration;
      }
    } catch (error) {
      expect(error).toEqual(new RangeError('loop'));
    }
    return [blamed, seconds];
  }, 8);
});

const PYTHON_DRIVER = String.raw`
import contextlib

def monotonic():
    return learner["seconds"]

learner = {"seconds": 0}
guard = Guard()

def run(durations):
    learner.update(seconds=0, durations=json.loads(durations))
    code = compile("\nfor duration in durations:\n    seconds += duration", FILENAME, "exec")
    guard.stopped_at = None
    guard.watch(code)
    guard.start_request()
    with contextlib.suppress(Stop):
        exec(code, learner)
    return json.dumps([guard.stopped_at or 0, learner["seconds"]])

run`;

test('Python is stopped for slow iterations, and not for a few pauses such as imports', async () => {
  const host = readFileSync(new URL('../../../web/src/labs/code/sandbox/python_host.py', import.meta.url), 'utf8');
  const indexURL = fileURLToPath(new URL('../../../node_modules/pyodide/', import.meta.url));
  const run = (await loadPyodide({ indexURL })).runPython(host + PYTHON_DRIVER);
  expectOnlySlowLoopsToStop((durations) => JSON.parse(run(JSON.stringify(durations))), 15);
});
