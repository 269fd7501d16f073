// How the browser tests run: against the built page, in the Chromium that xtask found.
import { availableParallelism } from 'node:os';
import { defineConfig, devices } from '@playwright/test';

const port = Number(process.env['DLQ_LAB_PORT'] ?? 4173);
const project = process.env['DLQ_LAB_PROJECT'] ?? 'page';
// The journey runs on the development server, and the others on the built site.
const server = project === 'journey' ? 'dev' : 'preview';
const chromium = process.env['CHROMIUM'];
// A test's page lives for seconds on busy cores, where V8's top compiler and parallel garbage collection cost more than they save.
// The journey and the benchmarks keep V8's defaults.
const args = project === 'page' ? ['--js-flags=--no-turbofan,--single-threaded-gc,--min-semi-space-size=16'] : [];
const webServer = {
  // Without `--bypass-lock`, Vite would refuse to start while `cargo xtask serve` or `preview` runs.
  command: `npx vite ${server} --host 127.0.0.1 --port ${port} --strictPort --bypass-lock --logLevel warn`,
  cwd: '../..',
  port,
  reuseExistingServer: false,
};

export default defineConfig({
  testDir: '.',
  // Playwright empties this folder, so each job of `cargo xtask ci` has its own.
  outputDir: `../../test-results/${project === 'page' ? 'pages' : project}`,
  fullyParallel: true,
  forbidOnly: Boolean(process.env['CI']),
  // A test that passes only the second time is listed as flaky, and is a bug to fix.
  retries: Number(process.env['DLQ_LAB_RETRIES'] ?? (process.env['CI'] ? 1 : 0)),
  failOnFlakyTests: Boolean(process.env['GITHUB_ACTIONS']),
  // One more than there are cores: a test often waits.
  workers: availableParallelism() + 1,
  reporter: [['list', { printSteps: false }], ['./retry-reporter.ts'], ['./duration-reporter.ts'], ['./failure-reporter.ts']],
  // Far beyond what a slow machine needs: a test waits for what a user would see, and only a fault uses all of it.
  timeout: 240_000,
  // A single wait that fails costs seconds. One that needs longer, such as for Python to start, says so.
  expect: { timeout: 20_000 },
  use: {
    actionTimeout: 20_000,
    ...devices['Desktop Chrome'],
    baseURL: `http://127.0.0.1:${port}/`,
    locale: 'en-US',
    trace: 'on-first-retry',
    // A picture that plays takes seconds of every test; `moving` in lab.ts is for those that are about it.
    contextOptions: { reducedMotion: 'reduce' },
    launchOptions: chromium ? { args, executablePath: chromium } : { args },
  },
  projects: [
    { name: 'journey', testMatch: '*.journey.ts' },
    { name: 'build', testMatch: '*.build.ts' },
    // Projects start in this order, and these tests take longest.
    { name: 'course', testMatch: 'page/course.spec.ts' },
    { name: 'page', testMatch: '*.spec.ts', testIgnore: 'page/course.spec.ts' },
    { name: 'embed', testMatch: '*.embed.ts' },
    { name: 'pictures', testMatch: '*.pictures.ts' },
    { name: 'bench', testMatch: '*.bench.ts' },
  ],
  // The embed build's test runs before the site is built, and has its own server.
  webServer: project === 'embed' ? [] : [webServer],
});
