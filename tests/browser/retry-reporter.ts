// Lists the retried tests in the output folder, for CI's final table (crates/xtask/src/testing/retries.rs).
import { appendFileSync, mkdirSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { FullConfig, Reporter, Suite, TestCase } from '@playwright/test/reporter';

function describe(test: TestCase): string {
  const result = test.outcome() === 'flaky' ? 'flaky' : 'failed';
  // The title path starts with the root suite, the project and the file.
  const title = test.titlePath().slice(3).join(' › ');
  return `retried, ${result}: ${basename(test.location.file)}:${test.location.line} › ${title}\n`;
}

export default class RetryReporter implements Reporter {
  private projects: Suite[] = [];

  onBegin(_config: FullConfig, root: Suite): void {
    this.projects = root.suites;
  }

  onEnd(): void {
    for (const suite of this.projects) {
      // A serial group also repeats the tests that passed.
      const retried = suite.allTests().filter((test) => test.results.length > 1 && ['flaky', 'unexpected'].includes(test.outcome()));
      const folder = suite.project()?.outputDir;
      if (!folder || retried.length === 0) continue;
      mkdirSync(folder, { recursive: true });
      appendFileSync(join(folder, 'retried.txt'), retried.map(describe).join(''));
    }
  }
}
