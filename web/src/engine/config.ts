// The package's `analyzeConfig`.
import source from 'core:settings';
import init, { ConfigAnalyzer } from 'bindings/settings.js';
import { compile } from './core.ts';
import { defined, type Inputs, toFiles } from './inputs.ts';
import type { ReportFormat, ReportLanguage, ReportOptions } from './types/report.ts';
import type { ConfigOptions as AllOptions, ConfigResult, DiagnosticText } from './types/settings.ts';

export type ConfigOptions = Partial<AllOptions>;

export interface ConfigAnalysis extends ConfigResult {
  /** The report that `dlq-lab config` prints. */
  report(format?: ReportFormat, options?: Partial<ReportOptions>): string;
  /** The diagnostics as sentences: `messages()[q][d]` describes `queues[q].diagnostics[d]`. */
  messages(language?: ReportLanguage): DiagnosticText[][];
}

/** @internal */
export async function analyzeConfig(inputs: Inputs, options: ConfigOptions): Promise<ConfigAnalysis> {
  await compile(init, source);
  const analyzer = new ConfigAnalyzer(...toFiles(inputs), defined(options));
  const result: ConfigResult = analyzer.result();
  return {
    ...result,
    report: (format = 'text', options = {}) => analyzer.report(format, defined(options)),
    messages: (language = 'en') => analyzer.messages(language),
  };
}
