// The options of a cron analysis.
import type { CronOptions as AllOptions, CronJobOptions } from '../../core/types/cron.ts';
import { plainDigits } from '../../ui/shell/typed-number.ts';

/** `now` and `zone` default to this machine's clock and time zone. */
export type CronOptions = Partial<Omit<AllOptions, 'jobs'>> & { jobs?: (Pick<CronJobOptions, 'job'> & Partial<CronJobOptions>)[] };

/** This machine's IANA time zone, or UTC if it has none. */
export function localZone(): string {
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  return zone && zone !== 'Etc/Unknown' ? zone : 'UTC';
}

const OUT_OF_RANGE = 2 ** 32 - 1;

/** Reads a typed whole number. Empty text is 1, and other text becomes a value that the core rejects. */
export function parseCount(text: string): number {
  const digits = plainDigits(text) || '1';
  return /^\d{1,9}$/.test(digits) ? Number(digits) : OUT_OF_RANGE;
}
