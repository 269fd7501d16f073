// One message on the line of time: what its queue shows, and each delivery of it below; the steps as a list say the same.
import { css, html, nothing, svg, type TemplateResult } from 'lit';
import type { Event, Step } from '../../core/types/config.ts';
import type { SettingsText } from './words.en.ts';

export const pictureStyles = css`
  .run {
    table-layout: fixed;
    width: 100%;
    border-collapse: collapse;
  }
  .run th {
    width: 4.6rem;
    font-weight: 400;
    font-size: 0.85rem;
    text-align: start;
    border: 0;
    padding: 0 0.3rem 0 0;
  }
  .run td {
    height: 1.8rem;
    padding: 0;
    border: 0;
    text-align: center;
    background: linear-gradient(var(--line-strong), var(--line-strong)) center / calc(100% + 1px) 2px no-repeat;
  }
  .run td.hidden {
    background: repeating-linear-gradient(90deg, var(--line-strong) 0 4px, transparent 4px 9px) center / 100% 2px no-repeat;
  }
  .run .labels td {
    height: auto;
    font-size: 0.75rem;
    vertical-align: top;
    color: var(--ink-soft);
  }
  @container (width < 560px) {
    .run .labels span {
      writing-mode: vertical-rl;
    }
  }
  .run td.none {
    background: none;
  }
  .run td.bar {
    background: linear-gradient(var(--idle), var(--idle)) center / calc(100% + 1px) 1.1rem no-repeat;
  }
  .run tr.again td.bar {
    background: linear-gradient(var(--held-soft), var(--held-soft)) center / calc(100% + 1px) 1.1rem no-repeat;
  }
  .run .ahead > * {
    visibility: hidden;
  }
  .run td.ahead {
    background: none;
  }
  .run.gone td > svg {
    opacity: 0.4;
  }
  .run.gone td:is(.bar, .hidden) {
    background: none;
  }
  .run.gone tr:first-child td {
    background: repeating-linear-gradient(90deg, var(--line-strong) 0 4px, transparent 4px 9px) center / 100% 2px no-repeat;
  }
  .run svg {
    width: 1.6rem;
    height: 1.6rem;
    vertical-align: middle;
  }
  .run .disc {
    fill: var(--card);
    stroke: var(--strong);
    stroke-width: 1.5;
  }
  .run .bad .disc {
    fill: var(--held-soft);
    stroke: var(--held);
  }
  .run .coin .disc {
    fill: var(--coin);
    stroke: var(--coin-edge);
  }
  .run .mark {
    fill: none;
    stroke: var(--ink);
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .run .coin .mark {
    stroke: #4a3103;
  }
  .run .bad .mark {
    stroke: var(--held-ink);
  }
`;

const CROSS = 'M8 8l8 8M16 8l-8 8';
const CLOCK = 'M12 7v5l3 3';

/** What is drawn for each event. */
const marks: Record<Event, string> = {
  received: 'M12 7v9M8 12l4 4 4-4',
  turned_away: 'M7 12h10M7 12l4-4M7 12l4 4',
  started: 'M10 8l6 4-6 4z',
  worked: 'M12 7v10M15 9h-4a2 2 0 0 0 0 3h2a2 2 0 0 1 0 3H9',
  settled: 'M7 12l4 4 6-7',
  failed: CROSS,
  neighbour_failed: CROSS,
  killed: 'M13 6l-4 7h6l-4 6',
  lease_ended: CLOCK,
  given_up: 'M7 9h10v7H7zM7 9l5 4 5-4',
  age_ended: CLOCK,
  letter_age_ended: CLOCK,
  looked_at: 'M6 12q6-7 12 0q-6 7-12 0M12 11v2',
  filtered_out: 'M7 8h10l-4 5v4l-2-1v-3z',
  overflowed: 'M7 15h10M12 13V6M9 9l3-3 3 3',
};

const bad: readonly Event[] = ['turned_away', 'failed', 'neighbour_failed', 'killed', 'lease_ended', 'age_ended', 'letter_age_ended', 'filtered_out', 'overflowed'];

const sign = (event: Event, isAgain: boolean): TemplateResult =>
  html`<svg viewBox="0 0 24 24" class=${event === 'worked' ? (isAgain ? 'coin again' : 'coin') : bad.includes(event) ? 'bad' : ''}>
    ${svg`<circle class="disc" cx="12" cy="12" r="10.5"></circle><path class="mark" d=${marks[event]}></path>`}
  </svg>`;

/** Whether the queue hides the message after each step. */
function hidden(run: Step[]): boolean[] {
  let isHidden = false;
  return run.map(({ event }) => {
    if (event === 'received') isHidden = true;
    if (event === 'lease_ended') isHidden = false;
    return isHidden;
  });
}

/** `shown` steps have happened; a run that `isGone` would have happened, and is drawn with a broken line. */
export function runPicture(run: Step[], { shown, isGone }: { shown: number; isGone: boolean }, words: SettingsText['run']): TemplateResult {
  const deliveries = Math.max(...run.map(({ delivery }) => delivery));
  const away = hidden(run);
  const ahead = (at: number) => (at < shown ? '' : ' ahead');
  const lane = (delivery: number) => {
    const own = run.flatMap((step, at) => (step.delivery === delivery ? [at] : []));
    const [from = 0, to = 0] = [own[0], own.at(-1)];
    return html`<tr class=${delivery > 1 ? 'again' : ''}>
      <th>${words.delivery(delivery)}</th>
      ${run.map((step, at) => html`<td class=${`${at < from || at > to ? 'none' : 'bar'}${ahead(at)}`}>${step.delivery === delivery ? sign(step.event, delivery > 1) : nothing}</td>`)}
    </tr>`;
  };
  return html`<table class=${isGone ? 'run gone' : 'run'} aria-hidden="true">
      <tr>
        <th>${words.queue}</th>
        ${run.map((step, at) => html`<td class=${`${away[at] ? 'hidden' : ''}${ahead(at)}`}>${step.delivery === 0 ? sign(step.event, false) : nothing}</td>`)}
      </tr>
      ${Array.from({ length: deliveries }, (_, at) => lane(at + 1))}
      <tr class="labels">
        <th></th>
        ${run.map(({ event }, at) => html`<td class="none${ahead(at)}"><span>${words.labels[event]}</span></td>`)}
      </tr>
    </table>
    <ol class="unseen" aria-label=${isGone ? words.prevented : words.title}>
      ${run.map(({ event, delivery }) => html`<li>${delivery > 0 ? `${words.delivery(delivery)}: ` : ''}${words.events[event]}</li>`)}
    </ol>`;
}
