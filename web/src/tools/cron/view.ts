// What the panels render from: the form, and the analysis in the current language.
import { html, nothing, type TemplateResult } from 'lit';
import type { CronAnalysis, CronJob, CronMessages, Preview } from '../../core/types/cron.ts';
import type { FileContents } from './crontab-worker.ts';
import type { Form } from './form.ts';
import { type Formatter, truncate } from './format.ts';
import type { Loads } from './strip.ts';
import type { CrontabText } from './words.en.ts';

export interface Editor {
  form: Form;
  words: CrontabText;
  /** Changes the form and analyzes it. */
  change(change: Partial<Form>): void;
}

export interface View extends Editor {
  analysis: CronAnalysis;
  isIncomplete: boolean;
  messages: CronMessages;
  contents: FileContents[];
  format: Formatter;
  /** Selects a line in the text box. */
  reveal(location: Location): void;
}

export interface Location {
  file: number;
  line: number;
}

/** How much of a long list is shown. */
export interface Paging {
  limit: number;
  more(): void;
}

export const jobByKey = ({ jobs }: CronAnalysis, key: number): CronJob | undefined => jobs.find((job) => job.key === key);

export function jobName(analysis: CronAnalysis, key: number): string {
  const job = jobByKey(analysis, key);
  return truncate(job?.command || job?.schedule || '');
}

export const hasMissingDependency = ({ option_errors, files }: CronAnalysis, job: CronJob): boolean =>
  option_errors.some(({ code, file, line }) => code === 'no_such_entry' && line === job.line && (file ?? '') === files[job.file]?.name);

export const locationName = ({ analysis: { files }, words }: View, { file, line }: Location): string =>
  files.length > 1 ? `${files[file]?.name}:${line}` : words.line(String(line));

export const locationButton = (view: View, location: Location): TemplateResult =>
  html`<button class="location" @click=${() => view.reveal(location)}>${locationName(view, location)}</button>`;

export const moreButton = ({ words, format }: View, total: number, { limit, more }: Paging): unknown =>
  total > limit ? html`<div class="buttons"><button @click=${more}>${words.more(format.count(total - limit))}</button></div>` : nothing;

/** One job, or a week without runs, is described in words instead. */
export const hasChart = ({ jobs, week }: CronAnalysis): boolean => jobs.length > 1 && week.peak.load > 0;

export const loadLimit = (analysis: CronAnalysis): number => analysis.max_load ?? 1;

export function loads(analysis: CronAnalysis, preview?: Preview): Loads {
  const { week, proposal } = analysis;
  const bound = loadLimit(analysis);
  const most = Math.max(week.peak.load, bound, proposal?.week.peak.load ?? 0, preview?.held.load ?? 0);
  return { before: week.minutes, after: preview?.minutes ?? proposal?.week.minutes, bound, most };
}

/** The sentences for rejected options with one of these codes, optionally for one job. */
export const optionErrors = ({ analysis, messages }: View, codes: string[], job?: string): string[] =>
  messages.option_errors.filter((_, index) => {
    const error = analysis.option_errors[index];
    return error && codes.includes(error.code) && (job === undefined || error.value === job);
  });
