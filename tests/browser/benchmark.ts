// What the browser benchmarks share: the workload size, and the native report that they compare with.

/** Selects the size of a workload: `cargo xtask ci bench` runs each benchmark once at a tiny size. */
export const sized = <Size>(full: Size, smoke: Size): Size => (process.env['DLQ_LAB_BENCH_SIZE'] === 'smoke' ? smoke : full);

/** The numbers that a pattern captures. No match is an error, so that a changed text cannot turn a ratio into NaN. */
export function numbersIn(text: string, pattern: RegExp): number[] {
  const match = pattern.exec(text);
  if (!match) throw new Error(`${pattern} does not match:\n${text}`);
  return match.slice(1).map((number) => Number(number.replaceAll(',', '')));
}

/** Numbers from what tests/native/bench.rs printed in this run. */
export function nativeNumbers(pattern: RegExp): number[] {
  const report = process.env['DLQ_LAB_BENCH_NATIVE'];
  if (!report) throw new Error('No native report. Run `cargo xtask bench`, or set DLQ_LAB_BENCH_NATIVE to the output of `cargo speed`.');
  return numbersIn(report, pattern);
}
