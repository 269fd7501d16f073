// Appends each test's duration to the file that `cargo xtask ci` names (crates/xtask/src/testing/durations.rs).
import { appendFileSync } from 'node:fs';
import type { Reporter, TestCase, TestResult } from '@playwright/test/reporter';

/** The file and the titles. The title path starts with the root suite and the project. */
export const nameOf = (test: TestCase): string => test.titlePath().slice(2).join(' › ');

export default class DurationReporter implements Reporter {
  onTestEnd(test: TestCase, { duration }: TestResult): void {
    const file = process.env['DLQ_LAB_DURATIONS'];
    if (file) appendFileSync(file, `${duration / 1000}\t${nameOf(test)}\n`);
  }
}
