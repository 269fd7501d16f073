// Appends each test's duration to the file that `cargo xtask ci` names (crates/xtask/src/durations.rs).
import { appendFileSync } from 'node:fs';
import type { Reporter, TestCase, TestResult } from '@playwright/test/reporter';

export default class DurationReporter implements Reporter {
  onTestEnd(test: TestCase, { duration }: TestResult): void {
    const file = process.env['DLQ_LAB_DURATIONS'];
    // The title path starts with the root suite and the project.
    const name = test.titlePath().slice(2).join(' › ');
    if (file) appendFileSync(file, `${duration / 1000}\t${name}\n`);
  }
}
