// The check of one selection of files: its queue, its results and their rows. The Teach page loads it on request.

import { codeLanguages } from '../../core/code-language.ts';
import { writeLink } from '../../labs/code/link.ts';
import type { TaskName } from '../../labs/code/tasks.ts';
import type { Selection } from '../../tools/config/selection.ts';
import type { Language } from '../../ui/text/language.ts';
import { Checker, type Job, type JobResult } from './checker.ts';
import { type Finding, findingOf, taskTitle } from './finding.ts';
import { planOf, readSubmissions, type Submission, type TaskChoice, taskOf } from './submissions.ts';
import { gradingWords } from './words.en.ts';

export interface FileRow extends Finding {
  file: string;
  task: string;
  language: string;
  /** The other files with the same source; empty if there is none. */
  identical: string;
  /** The code lab's fragment: null if the source does not fit, and undefined if the lab cannot check the file. */
  link: string | null | undefined;
}

/** A busy machine or a lost connection can cause these, so they deserve another attempt. */
function isTransient(result: JobResult): boolean {
  if (result.kind === 'problem') return result.problem !== 'python_unavailable';
  return result.kind === 'cancelled' || (result.kind === 'failure' && ['timeout', 'blocked', 'python_start'].includes(result.failure.code));
}

/** A job, which identical files share, and what is known about it. */
interface Entry {
  job: Job;
  link: string | null;
  result?: JobResult | undefined;
}

export class ClassCheck {
  /** The percentage of Python that has loaded, while it loads. */
  download: number | undefined;

  readonly #selection: Selection;
  readonly #onChange: () => void;
  readonly #entries = new Map<string, Entry[]>();
  #submissions: Submission[] | undefined;
  #current: Entry | undefined;

  constructor(selection: Selection, onChange: () => void) {
    this.#selection = selection;
    this.#onChange = onChange;
  }

  /** False until the files have been read. */
  get isRead(): boolean {
    return this.#submissions !== undefined;
  }

  /** Checks the files that have no result yet. Rejects if the checker does not load, or if `signal` aborts. */
  async run(choice: TaskChoice, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    const finished = new AbortController();
    const stop = () => {
      finished.abort();
      this.#current = undefined;
      this.download = undefined;
    };
    signal.addEventListener('abort', stop);
    const onDownload = (percent: number | undefined) => {
      if (finished.signal.aborted || percent === this.download) return;
      this.download = percent;
      this.#onChange();
    };
    try {
      const checker = new Checker(finished.signal);
      await checker.ready();
      this.#submissions ??= await readSubmissions(this.#selection, checker);
      for (const entry of this.#queue(choice)) {
        signal.throwIfAborted();
        if (entry.result) continue;
        this.#current = entry;
        this.#onChange();
        entry.result = await checker.check(entry.job, onDownload);
      }
    } finally {
      signal.removeEventListener('abort', stop);
      if (!signal.aborted) stop();
    }
  }

  /** Whether a file is unchecked, or has a result that {@link forgetTransient} would remove. */
  hasRemaining(choice: TaskChoice): boolean {
    return !this.isRead || this.#queue(choice).some(({ result }) => !result || isTransient(result));
  }

  forgetTransient(): void {
    for (const entry of [...this.#entries.values()].flat()) if (entry.result && isTransient(entry.result)) entry.result = undefined;
  }

  rows(choice: TaskChoice, language: Language): FileRow[] {
    const { unknown, andMore } = gradingWords[language];
    const titleOf = (task: TaskName | undefined) => (task ? taskTitle(task, language) : unknown);
    return (this.#submissions ?? []).map((submission) => {
      const plan = planOf(submission, choice);
      const entry = this.#entryToOpen(submission, choice);
      const progress = entry?.result ?? (entry === this.#current ? ({ kind: 'checking' } as const) : undefined);
      const [copy, ...others] = submission.copies.filter((other) => other !== submission);
      return {
        ...findingOf(plan.kind === 'job' ? progress : plan, language),
        file: submission.name,
        task: titleOf(taskOf(submission, choice)),
        language: submission.language ? codeLanguages[submission.language].name : unknown,
        identical: copy && others.length > 0 ? andMore(copy.name, others.length) : (copy?.name ?? ''),
        link: entry?.link,
      };
    });
  }

  /** A file for a different task opens under its own. */
  #entryToOpen(submission: Submission, choice: TaskChoice): Entry | undefined {
    const plan = planOf(submission, { ...choice, scope: 'unknown' });
    return plan.kind === 'job' ? this.#entryOf(plan.job) : undefined;
  }

  /** Python goes last, so that its download delays no other file. */
  #queue(choice: TaskChoice): Entry[] {
    const isPython = ({ job }: Entry) => Number(job.language === 'python');
    return (this.#submissions ?? [])
      .map((submission) => planOf(submission, choice))
      .flatMap((plan) => (plan.kind === 'job' ? [this.#entryOf(plan.job)] : []))
      .sort((a, b) => isPython(a) - isPython(b));
  }

  #entryOf(job: Job): Entry {
    const entries = this.#entries.get(job.source) ?? [];
    const known = entries.find((entry) => entry.job.task === job.task && entry.job.language === job.language);
    if (known) return known;
    const entry = { job, link: writeLink(job) };
    this.#entries.set(job.source, [...entries, entry]);
    return entry;
  }
}
