// The page's client of the cron analyzer's worker.
import workerUrl from 'core:crontab/crontab-worker';
import type { CronOptions } from '../../engine/cron-options.ts';
import { Remote } from '../../engine/remote.ts';
import type { CronAnalysis, CronMessages, Failure, Preview } from '../../engine/types/crontab.ts';
import type { ReportFormat, ReportOptions } from '../../engine/types/report.ts';
import type { Language } from '../../text/language.ts';
import type { Source } from './form.ts';

export type { Failure };

export type Question = { id: number } & (
  | { kind: 'analyze'; inputs: Source[]; options: CronOptions }
  | { kind: 'preview'; key: number; by: number }
  | { kind: 'report'; format: ReportFormat; options: Partial<ReportOptions> }
);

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
  messages: Record<Language, CronMessages>;
  contents: FileContents[];
}

export class CronClient extends Remote<Question> {
  constructor() {
    super(workerUrl);
  }

  analyze(inputs: Source[], options: CronOptions): Promise<Snapshot | Failure> {
    return this.ask({ kind: 'analyze', inputs, options }) as Promise<Snapshot | Failure>;
  }

  /** The latest analysis with one job moved; undefined if that job is gone. */
  preview(key: number, by: number): Promise<Preview | undefined> {
    return this.ask({ kind: 'preview', key, by }) as Promise<Preview | undefined>;
  }

  report(format: ReportFormat, options: Partial<ReportOptions>): Promise<string | undefined> {
    return this.ask({ kind: 'report', format, options }) as Promise<string | undefined>;
  }
}
