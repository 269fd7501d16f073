// Lists the failed tests in the file that `cargo xtask ci` names, for its report and for `--failed` (crates/xtask/src/ci/rerun.rs).
import { writeFileSync } from 'node:fs';
import type { FullConfig, FullResult, Reporter, Suite, TestCase } from '@playwright/test/reporter';
import { nameOf } from './duration-reporter.ts';

export default class FailureReporter implements Reporter {
  private tests: TestCase[] = [];
  private hasOtherError = false;

  onBegin(_config: FullConfig, root: Suite): void {
    this.tests = root.allTests();
  }

  onError(): void {
    this.hasOtherError = true;
  }

  onEnd({ status }: FullResult): void {
    const file = process.env['DLQ_LAB_FAILED'];
    if (!file || status !== 'failed' || this.hasOtherError) return;
    // This includes the tests that could not start.
    const failed = this.tests.filter((test) => test.results.at(-1)?.status !== test.expectedStatus);
    writeFileSync(file, failed.map((test) => `${nameOf(test)}\n`).join(''));
  }
}
