// Every job of the crontab: when it starts, and what a person knows of how long it runs and whether it may be moved.
import { css, html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { EntryView } from '../../engine/types/crontab.ts';
import type { Known, Looked } from './crontab-look.ts';
import type { CrontabText } from './texts.ts';
import { commandOf, isCut, type Format } from './format.ts';

export const jobsStyles = css`
  .jobs ol {
    list-style: none;
    margin: 0;
    padding: 0;
  }
  .jobs li {
    display: grid;
    gap: 0.3rem;
    padding-block: 0.6rem;
    border-block-start: 1px solid var(--line);
  }
  .jobs .named {
    display: flex;
    flex-wrap: wrap;
    gap: 0.1rem 0.75rem;
    align-items: center;
  }
  .jobs .known {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25rem 1rem;
    align-items: center;
  }
  .known .field {
    display: inline-flex;
    gap: 0.5rem;
    align-items: center;
  }
  .known .field input {
    width: 4.5rem;
  }
`;

/** Jobs that are listed at first, and that each press adds. */
export const PART = 40;

/** What is known of a job that nobody has told of. */
export const nothingKnown: Known = { minutes: '1', weight: '1', isPinned: false, after: '' };

interface Actions {
  know(name: string, known: Known): void;
  more(): void;
  toLine(line: number): void;
}

export function jobsPanel(looked: Looked, known: ReadonlyMap<string, Known>, listed: number, doing: Actions, words: CrontabText, say: Format): TemplateResult {
  const { entries } = looked.crontab;
  const rest = entries.length - listed;
  return html`<section class="card jobs" aria-label=${words.jobs}>
    <h2>${words.jobs} (${say.count(entries.length)})</h2>
    <p class="note">${entries.length > 0 ? words.jobsLead : words.noJobs}</p>
    <ol>
      ${entries.slice(0, listed).map((entry, at) => {
        const name = looked.names[at] ?? '';
        return job(looked, entry, known.get(name) ?? nothingKnown, { ...doing, know: (known) => doing.know(name, known) }, words, say);
      })}
    </ol>
    ${rest > 0 ? html`<div class="buttons"><button @click=${doing.more}>${words.more(say.count(rest))}</button></div>` : nothing}
  </section>`;
}

const lineOf = (after: string, { names, crontab }: Looked): string => String(crontab.entries[names.indexOf(after)]?.line ?? after);

/** The name of the job in a line; what was typed where there is none. */
const nameAt = (typed: string, { names, crontab }: Looked): string => names[crontab.entries.findIndex(({ line }) => String(line) === typed.trim())] ?? typed;

function job(
  looked: Looked,
  entry: EntryView,
  known: Known,
  doing: { know(known: Known): void; toLine(line: number): void },
  words: CrontabText,
  say: Format,
): TemplateResult {
  const { week, badLines } = looked;
  const { line, schedule, zone, user } = entry;
  const at = words.line(say.count(line));
  const isBad = badLines.includes(line);
  const number = (part: 'minutes' | 'weight') => html`<label class="field">
    <span>${words[part]}<span class="unseen"> ${at}</span></span>
    <input
      type="text"
      inputmode="numeric"
      autocomplete="off"
      aria-invalid=${isBad ? 'true' : 'false'}
      aria-describedby=${isBad ? `bad-${line}` : nothing}
      .value=${live(known[part])}
      @input=${(event: Event) => doing.know({ ...known, [part]: (event.target as HTMLInputElement).value })}
    />
  </label>`;
  // The job that it waits for is kept by name while lines come and go.
  const after = lineOf(known.after, looked);
  const starts = week.starts.find((it) => it.line === line);
  const said = entry.is_at_reboot
    ? words.reboot
    : entry.is_never
      ? words.neverStarts
      : week.unplaced.includes(line)
        ? words.unplaced
        : words.perWeek(say.count(starts?.count ?? 0));
  return html`<li>
    <div class="named">
      <button @click=${() => doing.toLine(line)}>${at}</button>
      <code><strong>${schedule}</strong></code>
      ${commandOf(entry)}
    </div>
    ${isCut(entry) ? html`<details><summary>${words.whole}</summary><pre tabindex="0" role="region" aria-label=${`${words.whole}, ${at}`}>${entry.command}</pre></details>` : nothing}
    <span class="note">${said}${zone === null ? nothing : html` · <code class="command">${zone}</code>`}${user === null ? nothing : html` · ${words.user(user)}`}</span>
    ${entry.is_at_reboot
      ? nothing
      : html`<div class="known">
          ${number('minutes')} ${number('weight')}
          <label class="field">
            <span>${words.afterLine}<span class="unseen"> (${at})</span></span>
            <input type="text" inputmode="numeric" autocomplete="off" .value=${live(after)} @input=${(event: Event) => doing.know({ ...known, after: nameAt((event.target as HTMLInputElement).value, looked) })} />
          </label>
          <label class="check">
            <input type="checkbox" .checked=${live(known.isPinned)} @change=${(event: Event) => doing.know({ ...known, isPinned: (event.target as HTMLInputElement).checked })} />
            <span>${words.pinned}<span class="unseen"> ${at}</span></span>
          </label>
        </div>`}
    ${isBad ? html`<p class="problem" id=${`bad-${line}`} role="alert">${words.refusals.demand_out_of_range} ${words.kept}</p>` : nothing}
  </li>`;
}
