// A schedule in plain language, with its next runs.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { CronJob } from '../../core/types/cron.ts';
import { command } from './format.ts';
import type { View } from './view.ts';

export const summaryStyles = css`
  .summary {
    display: grid;
    gap: 0.6rem;
  }
  .meaning {
    padding: clamp(0.6rem, 2cqi, 1.25rem);
    background: color-mix(in srgb, var(--hand) 9%, var(--card));
    border-radius: 10px;
  }
  .meaning .description {
    font-size: clamp(1.2rem, 2.6cqi, 1.75rem);
    font-weight: 700;
  }
  .summary h3 {
    font-size: 0.9rem;
    color: var(--ink-soft);
  }
  .next-runs li {
    display: flex;
    gap: 1rem;
    justify-content: space-between;
    padding-block: clamp(0.25rem, 0.7cqi, 0.5rem);
    font-variant-numeric: tabular-nums;
    border-block-start: 1px solid var(--line);
  }
`;

/** The Jobs panel describes the rest. */
const MAX_JOBS = 2;

export const summaries = (view: View): TemplateResult[] =>
  view.analysis.jobs.slice(0, MAX_JOBS).map((job, index) => summary(view, job, index));

function summary({ analysis, messages, form, format, words }: View, job: CronJob, index: number): TemplateResult {
  const { description, notes = [] } = messages.jobs[index] ?? {};
  const nextRuns = html`<h3>${(form.week ? words.summary.runsFromWeek : words.summary.nextRuns)(analysis.zone)}</h3>
    <ol class="plain next-runs">
      ${job.next_runs.map((run) => html`<li><span>${format.runDay(run)}</span> <strong>${format.runTime(run, job.max_delay_seconds)}</strong></li>`)}
    </ol>`;
  return html`<div class="summary">
    <div class="meaning">
      <p class="description" aria-live="polite">${description}</p>
      <p><strong>${command(job.schedule)}</strong> ${job.command === job.schedule ? nothing : command(job.command)}</p>
    </div>
    ${notes.map((note) => html`<p class="note">${note}</p>`)} ${job.next_runs.length > 0 ? nextRuns : nothing}
  </div>`;
}
