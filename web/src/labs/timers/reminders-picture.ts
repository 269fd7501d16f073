// The picture of the decision: each reminder's way from the crash to the customer, and the SQL that decides it.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { RowView, Scene, ScreenView, TimersView } from '../../core/types/timers.ts';
import { headline } from '../../ui/decision/headline.ts';
import { captionOf } from '../../ui/decision/step.ts';
import type { Choice } from '../../ui/decision/table.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import type { Text } from '../../ui/text/en.ts';
import { decisionQuery } from './sql-panel.ts';
import { clock } from './wording.ts';
import type { Reminders, TimersText } from './words.en.ts';

export const reminderStyles = css`
  .card.reminders {
    gap: 0.25rem;
    padding: 0.5rem 0.75rem;
  }
  .reminders .evidence {
    display: grid;
    gap: 0.25rem 2rem;
    align-items: center;
  }
  .ways {
    font-size: clamp(0.75rem, 1.5cqi, 1.05rem);
    line-height: 1.3;
    table-layout: fixed;
    border-spacing: 0 0.3em;
    border-collapse: separate;
  }
  .ways :is(th, td),
  .ways thead th {
    position: relative;
    padding: 0;
    font-size: inherit;
    vertical-align: middle;
    text-align: center;
    border: 0;
  }
  .ways tr > :first-child {
    width: 5.2em;
    text-align: start;
  }
  .ways td + td {
    padding-inline-start: 1.2em;
  }
  .ways tbody td + td::before {
    position: absolute;
    inset-block-start: 50%;
    inset-inline-start: 0.15em;
    content: '→' / '';
    translate: 0 -50%;
  }
  .ways .box {
    display: grid;
    place-content: center;
    min-height: clamp(2.4rem, 9cqi, 6.5rem);
    background: var(--aside-soft);
    border: 1.5px solid var(--aside);
    border-radius: 8px;
  }
  .ways .box.idle {
    background: var(--page);
    border-color: var(--line-strong);
  }
  .ways .box.sent {
    color: var(--pass);
    background: var(--pass-soft);
    border-color: var(--pass);
  }
  .ways .box.lost {
    font-weight: 700;
    color: var(--held-ink);
    background: var(--held-soft);
    border-color: var(--held);
  }
  .ways code {
    font-size: inherit;
  }
  .reminders .sql pre {
    font-size: clamp(0.75rem, 1.25cqi, 0.9rem);
    line-height: 1.35;
  }
  .reminders mark {
    text-decoration: none;
    background: var(--aside-soft);
  }
  @container (width >= 900px) {
    .reminders .evidence {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }
`;

const isLost = ({ verdict }: RowView): boolean => verdict === 'silent';

export const remindersOf = ({ rows }: TimersView): Reminders => ({ all: rows.length, lost: rows.filter(isLost).length });

function ways({ scenes, view }: ScreenView, { reminders: words }: TimersText): TemplateResult {
  const crash = scenes.find(({ answer }) => answer === 'died') as Scene;
  const way = (row: RowView, timer: number) => {
    const isClaimed = crash.status[timer] === 'CLAIMED';
    const expiry = isClaimed ? (crash.leases[timer] ?? null) : null;
    const sending = scenes.find(({ answer }) => answer && typeof answer === 'object' && 'rang' in answer && answer.rang === timer);
    const poll = row.attempts > 1 ? (['sent', words.reclaimed] as const) : ([isLost(row) ? 'lost' : 'idle', words.skipped] as const);
    return html`<tr>
      <th scope="row">${words.reminder(timer + 1)}</th>
      <td>
        <span class="box ${isClaimed ? '' : 'idle'}"><code>${crash.status[timer]}</code> ${expiry === null ? nothing : words.until(clock(expiry))}</span>
      </td>
      <td><span class="box ${poll[0]}">${poll[1]}</span></td>
      <td><span class="box ${sending ? 'sent' : 'lost'}">${sending ? `✓ ${words.sent(clock(sending.now))}` : `✕ ${words.neverSent}`}</span></td>
    </tr>`;
  };
  const steps = [words.crash(clock(crash.now)), words.poll(clock(view.now)), words.customer];
  return html`<table class="ways">
    <thead><tr><td></td>${steps.map((step) => html`<th scope="col">${step}</th>`)}</tr></thead>
    <tbody>${view.rows.map(way)}</tbody>
  </table>`;
}

/** `unfixed` is the decision's failure. */
export function remindersPicture(choice: Choice, screen: ScreenView, unfixed: TimersView, words: TimersText, text: Text): TemplateResult {
  const { all, lost } = remindersOf(screen.view);
  const top = {
    label: words.reminders.headline(all),
    value: String(lost),
    tone: lost > 0 ? ('bad' as const) : ('good' as const),
    caption: captionOf(choice, words.decision),
    was: choice.option && String(remindersOf(unfixed).lost),
  };
  return html`<div class="card reminders">
    ${headline(top, text)}
    <div class="evidence" ${keepInView()}>${ways(screen, words)} ${decisionQuery(screen.view, unfixed, words)}</div>
  </div>`;
}
