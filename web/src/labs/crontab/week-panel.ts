// The load of every day of a week, one under the other; the clock by which it is counted, and whom its changes touch.
import { css, html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Looked } from './crontab-look.ts';
import type { CrontabText } from './texts.ts';
import { commandOf, type Format } from './format.ts';
import { type Loads, strip } from './strip.ts';

export const weekStyles = css`
  .days {
    display: grid;
    gap: 0.25rem;
  }
  .days button,
  .days .hours {
    display: grid;
    grid-template-columns: 4.8rem minmax(0, 1fr) 6.4rem;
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
    border-color: var(--strong);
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
    .hours .scale {
      grid-column: 1;
    }
  }
`;

interface Actions {
  day(day: number): void;
  /** To the week that begins on this day; none: the present one. */
  go(firstDay: number | undefined): void;
  zone(zone: string): void;
}

/** Every zone that the browser names, and the one that is chosen. */
const zonesWith = (zone: string): string[] => [...new Set([zone, 'UTC', ...Intl.supportedValuesOf('timeZone')])].sort();

export function weekPanel(looked: Looked, loads: Loads, zone: string, doing: Actions, words: CrontabText, say: Format): TemplateResult {
  const { week, day, firstDay, change, spread } = looked;
  const [first, last] = [week.days[0], week.days.at(-1)];
  const loadsOf = (at: number) => [`· ${say.count(week.days[at]?.peak.load ?? 0)}`, ...(spread ? [`→ ${say.count(spread.week.days[at]?.peak.load ?? 0)}`] : [])];
  return html`<section class="card week" aria-label=${words.week}>
    <h2>${words.week} ${first && last ? say.days(first.date, last.date) : nothing}</h2>
    <div class="days">
      ${week.days.map(({ date, peak }, at) => {
        const says = peak.load > 0 ? words.dayPeak(say.day(date), say.time(peak.minute), say.count(peak.load)) : words.quiet(say.day(date));
        return html`<button aria-pressed=${at === day ? 'true' : 'false'} aria-label=${says} @click=${() => doing.day(at)}>
          <span>${say.dayOfWeek(date)}</span>
          <span class="shape">${strip(loads, at * 1440, at * 1440 + 1440)}</span>
          <span class="end">${peak.load > 0 ? [say.time(peak.minute), ...loadsOf(at)].join(' ') : '–'}</span>
        </button>`;
      })}
      <div class="hours" aria-hidden="true">
        <span class="scale">${[0, 6, 12, 18, 24].map((hour) => html`<span .style=${`left: ${(hour * 100) / 24}%`}>${hour}</span>`)}</span>
      </div>
    </div>
    <details>
      <summary class="button">${words.byHour}</summary>
      ${hoursOf(looked, words, say)}
    </details>
    <div class="buttons">
      <button @click=${() => doing.go(firstDay - 7)}>${words.weekBefore}</button>
      <button @click=${() => doing.go(undefined)}>${words.thisWeek}</button>
      <button @click=${() => doing.go(firstDay + 7)}>${words.weekAfter}</button>
    </div>
    <label class="field">
      <span>${words.zone}</span>
      <select class="zone" @change=${(event: Event) => doing.zone((event.target as HTMLSelectElement).value)}>
        ${zonesWith(zone).map((name) => html`<option value=${name} .selected=${live(name === zone)}>${name}</option>`)}
      </select>
    </label>
    ${touchedOf(looked, words, say)}
    <div class="buttons">
      <span>${change ? words.change(say.dayAt(change.second, change.zone), change.zone) : words.noChange}</span>
      ${change ? html`<button @click=${() => doing.go(change.monday)}>${words.toChange}</button>` : nothing}
    </div>
  </section>`;
}

/** The jobs that do not start as they say, because a clock is changed. */
function touchedOf({ week, crontab }: Looked, words: CrontabText, say: Format): TemplateResult {
  if (week.touched.length === 0) return html`<p class="note">${words.untouched}</p>`;
  return html`<div class="touched">
    <p><strong>${words.touched}</strong></p>
    <ul>
      ${week.touched.map(({ line, skipped, moved, twice }) => {
        const entry = crontab.entries.find((it) => it.line === line);
        const said = [skipped && words.skipped(say.count(skipped)), moved && words.moved(say.count(moved)), twice && words.twice(say.count(twice))];
        return html`<li>${entry ? commandOf(entry) : nothing} <span class="note">${words.line(say.count(line))}</span> ${words.starts} ${said.filter(Boolean).join(', ')}</li>`;
      })}
    </ul>
  </div>`;
}

/** The day that is shown as a table: of each hour its worst minute. */
function hoursOf({ week, day, spread }: Looked, words: CrontabText, say: Format): TemplateResult {
  const most = (minutes: number[], hour: number) => say.count(Math.max(0, ...minutes.slice(day * 1440 + hour * 60, day * 1440 + hour * 60 + 60)));
  return html`<table>
    <thead>
      <tr>
        <th scope="col">${words.hour}</th>
        <th scope="col">${words.now}</th>
        ${spread ? html`<th scope="col">${words.then}</th>` : nothing}
      </tr>
    </thead>
    <tbody>
      ${Array.from(
        { length: 24 },
        (_, hour) => html`<tr>
          <th scope="row">${say.time(hour * 60)}</th>
          <td>${most(week.minutes, hour)}</td>
          ${spread ? html`<td>${most(spread.week.minutes, hour)}</td>` : nothing}
        </tr>`,
      )}
    </tbody>
  </table>`;
}
