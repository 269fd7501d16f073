// The package's `analyzeConfig`.
import source from 'core:config';
import init, { ConfigAnalyzer } from 'bindings/config.js';
import { compile } from '../../core/core.ts';
import { defined, type Inputs, toFiles } from '../../core/inputs.ts';
import type { ConfigOptions as AllOptions, ConfigResult, ConfigRule, Diagnostic, DiagnosticText, Fix } from '../../core/types/config.ts';
import type { ReportFormat, ReportLanguage, ReportOptions } from '../../core/types/report.ts';

export type ConfigOptions = Partial<AllOptions>;

/** A changed file, in its original encoding and line ends. It is a valid input. */
export interface FixedFile {
  name: string;
  content: Uint8Array;
}

export interface ConfigFixes {
  /** Only the files that changed. */
  files: FixedFile[];
  applied: Fix[];
  /** The result after the fixes. */
  remaining: ConfigResult;
}

export interface ConfigAnalysis extends ConfigResult {
  /** The report that `dlq-lab config` prints. */
  report(format?: ReportFormat, options?: Partial<ReportOptions>): string;
  /** The diagnostics as sentences: `messages()[q][d]` describes `queues[q].diagnostics[d]`. */
  messages(language?: ReportLanguage): DiagnosticText[][];
  /** Every rule. The `select` and `ignore` options take these IDs. */
  rules(language?: ReportLanguage): ConfigRule[];
  /** Applies the safe fixes to copies of the inputs, as `dlq-lab config --fix` does. The `unsafe_fixes` option adds the others. */
  applyFixes(): ConfigFixes;
  /** Applies the fix of one of this analysis's diagnostics, even an unsafe one. Empty if it has none that edits an input. */
  applyFix(diagnostic: Diagnostic): FixedFile[];
}

const fixedFiles = (entries: [string, Uint8Array][]): FixedFile[] => entries.map(([name, content]) => ({ name, content }));

/** @internal */
export async function analyzeConfig(inputs: Inputs, options: ConfigOptions): Promise<ConfigAnalysis> {
  await compile(init, source);
  const analyzer = new ConfigAnalyzer(...toFiles(inputs), defined(options));
  const result: ConfigResult = analyzer.result();
  // A copy, because the caller may sort or filter the result.
  const diagnostics = result.queues.map((queue) => [...queue.diagnostics]);
  return {
    ...result,
    report: (format = 'text', options = {}) => analyzer.report(format, defined(options)),
    messages: (language = 'en') => analyzer.messages(language).diagnostics,
    rules: (language = 'en') => analyzer.messages(language).rules,
    applyFixes: () => {
      const [files, applied, remaining] = analyzer.apply_fixes();
      return { files: fixedFiles(files), applied, remaining };
    },
    applyFix: (diagnostic) => {
      const queue = diagnostics.findIndex((list) => list.includes(diagnostic));
      if (queue < 0) throw new TypeError('The diagnostic must be one of this analysis.');
      return fixedFiles(analyzer.apply_fix(queue, diagnostics[queue]?.indexOf(diagnostic)));
    },
  };
}
