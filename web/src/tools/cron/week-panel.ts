// The load on each day of the week, and the effect of daylight saving time.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { DayView, WeekView } from '../../core/types/cron.ts';
import { clockTime, command, DAY_MINUTES, isoDate } from './format.ts';
import { strip } from './strip.ts';
import { jobName, loads, type View } from './view.ts';

export const weekStyles = css`
  .days {
    display: grid;
    gap: 0.25rem;
  }
  .days button,
  .days .hours {
    display: grid;
    grid-template-columns: 4.8rem minmax(0, 1fr) 7.5rem;
    gap: 0 0.6rem;
    align-items: center;
    width: 100%;
    padding: 0.3rem 0.6rem;
    text-align: start;
    font-size: 0.9rem;
    font-variant-numeric: tabular-nums;
    border: 1.5px solid transparent;
  }
  .days button .shape {
    height: 1.6rem;
  }
  .days [aria-pressed='true'] {
    border-color: var(--hand);
    font-weight: 700;
  }
  .days [aria-pressed='true'] .shape {
    height: 4.5rem;
  }
  .days .end {
    text-align: end;
  }
  .days .hours {
    box-sizing: border-box;
    padding-block: 0;
    color: var(--ink-soft);
    font-size: 0.8rem;
  }
  .hours .scale {
    grid-column: 2;
    height: 1.3rem;
  }
  .week table {
    max-width: 30rem;
  }
  .week :is(th, td) {
    text-align: end;
    border-block-end: 1px solid var(--line);
  }
  .week th:first-child {
    text-align: start;
  }
  @container (max-width: 479px) {
    .days button {
      grid-template-columns: minmax(0, 1fr) auto;
    }
    .days .hours {
      grid-template-columns: minmax(0, 1fr);
    }
    .days .shape {
      grid-row: 2;
      grid-column: 1 / -1;
    }
    .hours .end {
      display: none;
    }
    .hours .scale {
      grid-column: 1;
    }
  }
`;

export function weekPanel(view: View): TemplateResult {
  const { format } = view;
  const { week, first_day: firstDay, clock_change: change } = view.analysis;
  const words = view.words.week;
  const [first, last] = [week.days[0], week.days.at(-1)];
  const weekButton = (label: string, week: string | null) =>
    html`<button @click=${() => view.change({ week, day: null })}>${label}</button>`;
  return html`<section class="card week" aria-label=${words.title}>
    <header>
      <h2>${words.title}: ${first && last ? format.range(first.date, last.date) : nothing}</h2>
      <div class="buttons">
        ${weekButton(words.previous, isoDate(firstDay - 7))} ${weekButton(words.current, null)} ${weekButton(words.next, isoDate(firstDay + 7))}
      </div>
    </header>
    <div class="days">
      <div class="hours" aria-hidden="true">
        <span class="scale">${[3, 9, 15, 21].map((hour) => html`<span .style=${`left: ${(hour * 100) / 24}%`}>${clockTime(hour * 60)}</span>`)}</span>
        <span class="end">${words.peak}</span>
      </div>
      ${week.days.map((day, index) => dayButton(view, day, index))}
    </div>
    <details><summary>${words.byHour}</summary>${hourTable(view)}</details>
    ${affectedJobs(view)}
    <div class="buttons">
      <p class="note">${change ? words.nextChange(format.dayIn(change.second, change.zone), change.zone) : words.noChange}</p>
      ${change ? weekButton(words.showChange, change.week) : nothing}
    </div>
  </section>`;
}

function dayButton({ analysis, words, format, change }: View, { date, peak }: DayView, day: number): TemplateResult {
  const [time, load] = [clockTime(peak.minute), format.count(peak.load)];
  const updated = analysis.proposal?.week.days[day]?.peak;
  const figures = updated ? `${load} → ${format.count(updated.load)}` : `${load} (${time})`;
  return html`<button aria-pressed=${day === analysis.day} @click=${() => change({ day })}>
    <span>${format.shortDay(date)}</span>
    <span class="shape">${strip(loads(analysis), day * DAY_MINUTES, (day + 1) * DAY_MINUTES)}</span>
    <span class="end">${peak.load > 0 ? html`<span class="unseen">${words.week.peak}</span> ${figures}` : words.week.noRuns}</span>
  </button>`;
}

function affectedJobs({ analysis, words: { week: words }, format: { count } }: View): unknown {
  const items = (analysis.proposal ?? analysis).week.touched.map(({ line, skipped, moved, twice }) => {
    const effects = [skipped && words.skipped(count(skipped)), moved && words.delayed(count(moved)), twice && words.repeated(count(twice))];
    return html`<li>${command(jobName(analysis, line))}: ${effects.filter(Boolean).join(', ')}</li>`;
  });
  return items.length > 0 ? html`<p><strong>${words.affected}</strong></p><ul class="bullets">${items}</ul>` : nothing;
}

/** The text equivalent of the selected day's chart. */
function hourTable({ analysis: { week, day, proposal }, words: { week: words }, format }: View): TemplateResult {
  const rows = Array.from({ length: 24 }, (_, hour) => {
    const start = day * DAY_MINUTES + hour * 60;
    const cell = ({ minutes }: WeekView) => html`<td>${format.count(Math.max(0, ...minutes.slice(start, start + 60)))}</td>`;
    return html`<tr><th scope="row">${clockTime(start)}</th>${cell(week)}${proposal ? cell(proposal.week) : nothing}</tr>`;
  });
  const headings = [words.hour, words.peak, ...(proposal ? [words.updated] : [])];
  return html`<table>
    <thead><tr>${headings.map((heading) => html`<th scope="col">${heading}</th>`)}</tr></thead>
    <tbody>${rows}</tbody>
  </table>`;
}
