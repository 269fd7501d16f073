// Each job's description and next run, and its duration, weight and dependency.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { CronJob } from '../../core/types/cron.ts';
import { checkbox } from '../../ui/controls.ts';
import { type Choice, numberField, selectField } from './fields.ts';
import { defaultJob, type JobForm } from './form.ts';
import { command, MAX_COMMAND_LENGTH, truncate } from './format.ts';
import { nextRun } from './status.ts';
import { hasMissingDependency, jobName, locationButton, locationName, moreButton, optionErrors, type Paging, type View } from './view.ts';

export const jobsStyles = css`
  .jobs li {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 27rem), 1fr));
    gap: 0.3rem 1.5rem;
    align-items: center;
    padding-block: 0.6rem;
    border-block-start: 1px solid var(--line);
  }
  .jobs li > :is(p, details) {
    grid-column: 1 / -1;
  }
  .job {
    display: flex;
    gap: 0.75rem;
    align-items: start;
  }
  .job-settings {
    display: flex;
    flex-wrap: wrap;
    gap: 0.3rem 0.75rem;
    align-items: end;
  }
  .job-settings .field {
    flex: 1 0 6.5rem;
  }
  .job-settings .field:has(select) {
    flex: 4 0 9rem;
  }
  .jobs pre {
    max-height: 16rem;
    margin: 0;
    overflow: auto;
    font: 0.85rem/1.5 var(--mono);
    white-space: pre-wrap;
  }
`;

export function jobsPanel(view: View, paging: Paging): TemplateResult {
  const { jobs } = view.analysis;
  const words = view.words.jobs;
  return html`<section class="card jobs" aria-label=${words.title}>
    <header>
      <h2>${words.title} (${view.format.count(jobs.length)})</h2>
      <p class="note">${words.note}</p>
    </header>
    <ol class="plain">${jobs.slice(0, paging.limit).map((job, index) => jobRow(view, job, index, paging.limit))}</ol>
    ${moreButton(view, jobs.length, paging)}
  </section>`;
}

function jobRow(view: View, job: CronJob, index: number, listed: number): TemplateResult {
  const { analysis, form, format } = view;
  const words = view.words.jobs;
  const { description, notes = [] } = view.messages.jobs[index] ?? {};
  const settings = form.jobs.get(job.id) ?? { ...defaultJob, minutes: String(job.minutes) };
  const change = (change: Partial<JobForm>) => view.change({ jobs: new Map(form.jobs).set(job.id, { ...settings, ...change }) });
  const [error] = optionErrors(view, ['demand_out_of_range'], job.id);
  const errorId = error && `job-error-${index}`;
  const location = locationName(view, job);
  const facts = [job.user && words.user(job.user), job.starts !== null && words.runs(format.count(job.starts)), nextRun(view, job)];
  const others = analysis.jobs
    .filter((other, position) => other !== job && (position < listed || other.id === settings.after))
    .map((other): Choice => [other.id, `${locationName(view, other)}: ${truncate(other.command)}`]);
  if (hasMissingDependency(analysis, job)) others.push([settings.after, words.removed]);
  const unmet = analysis.proposal ? [] : analysis.unmet_dependencies.filter(({ second }) => second === job.key);
  const ordering = html`${selectField(words.after, [['', words.none], ...others], settings.after, (after) => change({ after }))}
    ${checkbox(words.pinned, settings.pinned, (pinned) => change({ pinned }))}`;
  const fullCommand = html`<details>
    <summary>${words.command}</summary>
    <pre tabindex="0" role="group" aria-label=${words.command}>${job.command}</pre>
  </details>`;
  return html`<li>
    <div class="job">
      ${locationButton(view, job)}
      <div>
        <p><strong>${description}</strong></p>
        <p>${command(job.schedule)} ${command(job.command)}</p>
        <p class="note">${facts.filter(Boolean).join(' · ')} ${notes.join(' ')}</p>
      </div>
    </div>
    <div class="job-settings" role="group" aria-label=${location}>
      ${numberField(words.duration, settings.minutes, (minutes) => change({ minutes }), errorId)}
      ${numberField(words.weight, settings.weight, (weight) => change({ weight }), errorId)}
      ${others.length > 0 ? ordering : nothing}
    </div>
    ${job.command.length > MAX_COMMAND_LENGTH ? fullCommand : nothing}
    ${errorId ? html`<p class="problem" id=${errorId} role="alert">${error}</p>` : nothing}
    ${unmet.map(({ first }) => html`<p class="problem" role="alert">${words.startsEarly(jobName(analysis, first))}</p>`)}
  </li>`;
}
