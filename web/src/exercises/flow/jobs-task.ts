// Two questions of each job: who will read its messages, and whether anybody will read back.
import { html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { FlowLevelsText } from './words.en.ts';

/** What is said of a job. */
export interface Said {
  others: boolean;
  past: boolean;
}

/** As a submission says it. */
export const letterOf = ({ others, past }: Said): string => (others ? (past ? 'b' : 'o') : past ? 'p' : 'n');

export function jobsTask(
  jobs: string[],
  titles: Record<string, string>,
  said: Said[],
  say: (at: number, said: Said) => void,
  words: FlowLevelsText,
): TemplateResult {
  const box = (label: string, at: number, question: keyof Said) => {
    const all = said[at] ?? { others: false, past: false };
    return html`<label class="check">
      <input type="checkbox" .checked=${live(all[question])} @change=${(event: Event) => say(at, { ...all, [question]: (event.target as HTMLInputElement).checked })} />
      <span>${label}</span>
    </label>`;
  };
  return html`<section class="card jobs" aria-label=${words.jobs}>
    <div class="grid">
      ${jobs.map(
        (job, at) => html`<fieldset>
          <legend>${titles[job]}</legend>
          ${box(words.others, at, 'others')} ${box(words.past, at, 'past')}
        </fieldset>`,
      )}
    </div>
  </section>`;
}
