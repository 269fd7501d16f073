// The package's `analyzeCron`.
import source from 'core:cron';
import init from 'bindings/cron.js';
import { compile } from '../../core/core.ts';
import { defined, type Inputs } from '../../core/inputs.ts';
import type { CronAnalysis as CronData, CronMessages } from '../../core/types/cron.ts';
import type { ReportFormat, ReportLanguage, ReportOptions } from '../../core/types/report.ts';
import { analyze } from '../../tools/cron/cron-core.ts';
import type { CronOptions } from '../../tools/cron/cron-options.ts';

export interface CronAnalysis extends CronData {
  /** Whether `dlq-lab cron` would exit with a status other than 0. */
  hasProblems: boolean;
  /** The report that `dlq-lab cron` prints. */
  report(format?: ReportFormat, options?: Partial<ReportOptions>): string;
  /** Descriptions and diagnostics as sentences, in the order of `jobs` and `files`. They are not redacted. */
  messages(language?: ReportLanguage): CronMessages;
  /** The input at this index with its automatic fixes, if it needs any. */
  fixed(file?: number): Uint8Array | undefined;
  /** The input at this index after its jobs were moved, if there is a `proposal`. */
  proposed(file?: number): Uint8Array | undefined;
}

/** @internal */
export async function analyzeCron(inputs: Inputs, options: CronOptions): Promise<CronAnalysis> {
  await compile(init, source);
  const analyzer = analyze(inputs, options);
  const data: CronData = analyzer.result();
  return {
    ...data,
    hasProblems: analyzer.has_problems(),
    report: (format = 'text', options = {}) => analyzer.report(format, defined(options)),
    messages: (language = 'en') => analyzer.messages(language),
    fixed: (file = 0) => data.files[file] && analyzer.fixed(file),
    proposed: (file = 0) => data.files[file] && analyzer.proposed(file),
  };
}
