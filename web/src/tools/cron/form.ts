// Everything that the user has entered, and its conversion to the core's options.
import type { Cron } from '../../core/types/cron.ts';
import { type CronOptions, parseCount } from './cron-options.ts';
import { sample, sampleJobs, sampleMinutes } from './examples.ts';

export interface Source {
  /** Empty for typed text. */
  name: string;
  /** Kept beside the text, because a text box normalizes line endings. */
  content: Uint8Array;
  text: string;
}

/** Numbers are kept as typed, so that an invalid one stays in its field. */
export interface JobForm {
  minutes: string;
  weight: string;
  pinned: boolean;
  /** The ID of the job that must finish first, or empty. */
  after: string;
}

export interface Form {
  sources: Source[];
  /** The input is the sample, or was edited from it. Only then do its durations apply, because another job can have the same command. */
  isSample: boolean;
  zone: string;
  system: string | null;
  hasUser: boolean;
  /** The cron that runs a crontab; null until the user says. */
  cron: Cron | null;
  /** A date in the selected week; null for the current week. */
  week: string | null;
  /** The selected weekday; null for that of the peak. */
  day: number | null;
  maxLoad: string;
  maxShift: string;
  reorder: boolean;
  spread: boolean;
  /** By job ID, so that settings follow a job when its line number changes. */
  jobs: ReadonlyMap<string, JobForm>;
  /** Manual moves in minutes, by job ID. */
  shifts: ReadonlyMap<string, number>;
}

export const defaultJob: JobForm = { minutes: '1', weight: '1', pinned: false, after: '' };

/** Applied with any new input, so that it is shown as written. */
export const asWritten: Pick<Form, 'spread' | 'shifts' | 'week' | 'day'> = { spread: false, shifts: new Map(), week: null, day: null };

/** More than the core accepts, so that it still reports an oversized file. */
const MAX_FILE_BYTES = 1_000_000;

export const textSource = (text: string, name = ''): Source => ({ name, text, content: new TextEncoder().encode(text) });

export async function fileSource(file: File): Promise<Source> {
  const content = new Uint8Array(await file.slice(0, MAX_FILE_BYTES).arrayBuffer());
  return { name: file.name, content, text: new TextDecoder().decode(content) };
}

export const initialForm = (zone: string): Form => ({
  ...asWritten,
  sources: [textSource(sample)],
  isSample: true,
  zone,
  system: null,
  hasUser: false,
  cron: null,
  maxLoad: '1',
  maxShift: '90',
  reorder: false,
  jobs: new Map(),
});

/** By job ID. */
export function jobSettings({ isSample, jobs }: Form): ReadonlyMap<string, JobForm> {
  if (!isSample) return jobs;
  return new Map([...sampleJobs.map((id) => [id, { ...defaultJob, minutes: sampleMinutes }] as const), ...jobs]);
}

export function toOptions(form: Form): CronOptions {
  const { zone, system, cron, week, day, reorder, spread } = form;
  const settings = [...jobSettings(form)].map(([job, { minutes, weight, pinned, after }]) => ({
    job,
    minutes: parseCount(minutes),
    weight: parseCount(weight),
    pinned,
    after: after ? [after] : [],
  }));
  return {
    zone,
    system,
    week,
    day,
    reorder,
    spread,
    debian: cron === 'debian',
    cronie: cron === 'cronie',
    has_user: form.hasUser,
    typed: form.sources.every(({ name }) => name === ''),
    max_load: parseCount(form.maxLoad),
    max_shift: parseCount(form.maxShift),
    jobs: [...settings, ...[...form.shifts].map(([job, shift]) => ({ job, shift }))],
    lenient: true,
  };
}
