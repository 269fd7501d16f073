// The cron analyzer's worker. It keeps the latest analysis for drag previews and reports.
import source from 'core:cron';
import init, { type CronAnalyzer, decode_utf16 } from 'bindings/cron.js';
import { isRefused } from '../../core/refused.ts';
import type { CronAnalysis, CronMessages, Failure, Preview } from '../../core/types/cron.ts';
import type { ReportFormat, ReportOptions } from '../../core/types/report.ts';
import { expose } from '../../core/worker-replies.ts';
import type { Language } from '../../ui/text/language.ts';
import { analyze } from './cron-core.ts';
import type { CronOptions } from './cron-options.ts';
import type { Source } from './form.ts';

export interface FileContents {
  /** The text of a UTF-16 file. */
  decoded: string | undefined;
  /** The file with automatic fixes, if it needs any. */
  fixed: Uint8Array<ArrayBuffer> | undefined;
  /** The file after jobs were moved. */
  proposed: Uint8Array<ArrayBuffer> | undefined;
}

/** All that the page shows after an action. */
export interface Snapshot {
  analysis: CronAnalysis;
  isIncomplete: boolean;
  messages: Record<Language, CronMessages>;
  contents: FileContents[];
}

let latest: CronAnalyzer | undefined;

function snapshot(inputs: Source[], options: CronOptions): Snapshot | Failure {
  try {
    const analyzer = analyze(inputs, options);
    latest?.free();
    latest = analyzer;
    return {
      analysis: analyzer.result(),
      isIncomplete: analyzer.is_incomplete(),
      messages: { en: analyzer.messages('en'), th: analyzer.messages('th') },
      contents: inputs.map(({ content }, file) => ({
        decoded: decode_utf16(content),
        fixed: analyzer.fixed(file)?.slice(),
        proposed: analyzer.proposed(file)?.slice(),
      })),
    };
  } catch (error) {
    if (isRefused(error) && 'messages' in error.detail) return error.detail as Failure;
    throw error;
  }
}

const methods = {
  analyze: snapshot,
  /** The latest analysis with one job moved; undefined if that job is gone. */
  preview: (key: number, by: number): Preview | undefined => latest?.preview(key, by),
  report: (format: ReportFormat, options: Partial<ReportOptions>): string | undefined => latest?.report(format, options),
};

export type CronWorker = typeof methods;

expose(init({ module_or_path: source() }), methods);
