// The picture of a decision: which replica sends each invoice around a fault, and how many the customer receives.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Day, PeriodicView, WorldView } from '../../core/types/periodic.ts';
import { headline } from '../../ui/decision/headline.ts';
import { captionOf } from '../../ui/decision/step.ts';
import type { Choice, DecisionWords } from '../../ui/decision/table.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import type { Text } from '../../ui/text/en.ts';
import { replicas } from './decisions.ts';
import { valueOf as settingOf } from './lessons.ts';
import { clock, DAY, type Units } from './units.ts';
import type { Invoices, PeriodicText } from './words.en.ts';

export const billingStyles = css`
  .card.billing {
    gap: 0.25rem;
    padding-block: 0.5rem;
  }
  .periods {
    --row: clamp(2rem, 6cqi, 4.5rem);
    --icon: clamp(0.75rem, 1.9cqi, 1.3rem);
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 24rem), 1fr));
    gap: 0.5rem 2rem;
    font-size: clamp(0.75rem, 1.4cqi, 0.95rem);
    line-height: 1.15;
  }
  .period {
    display: grid;
    gap: 2px;
    align-content: start;
  }
  .period:only-child {
    --row: clamp(2.75rem, 6cqi, 4.5rem);
    --icon: clamp(1rem, 1.9cqi, 1.3rem);
  }
  .tracks {
    display: grid;
    grid-template-columns: 5em minmax(0, 1fr);
    gap: 2px 0.3rem;
    align-items: center;
  }
  .track {
    position: relative;
    height: 1.25em;
  }
  .track > * {
    position: absolute;
    white-space: nowrap;
    translate: -50%;
  }
  .track.times {
    color: var(--ink-soft);
  }
  .track.server {
    height: var(--row);
    overflow: hidden;
    background: var(--page);
    border-radius: 6px;
  }
  .track .state {
    inset-block: 0;
    box-sizing: border-box;
    padding: 1px 0.3em;
    translate: none;
  }
  .state[data-state='leader'] {
    background: var(--pass-soft);
  }
  .state[data-state='frozen'] {
    background: var(--aside-soft);
    border: 1px solid var(--aside);
  }
  .state[data-state='crashed'] {
    background: repeating-linear-gradient(135deg, var(--line) 0 2px, var(--card) 2px 8px);
    border-inline-start: 3px solid var(--ink);
  }
  .invoice {
    inset-block-end: calc((var(--row) - var(--icon) - 1.1em) / 2);
    width: var(--icon);
    height: var(--icon);
    line-height: var(--icon);
    text-align: center;
    background: var(--strong);
    border-radius: 2px 40% 2px 2px;
  }
  .invoice[data-effect='again'] {
    background: var(--held);
  }
  .invoice[data-effect='fenced'] {
    color: var(--pass);
    background: var(--card);
    outline: 2px solid var(--pass);
  }
  .track.received {
    height: calc(var(--icon) + 0.3rem);
    font-size: var(--icon);
    line-height: calc(var(--icon) + 0.3rem);
    color: var(--pass);
  }
  .received .wrong {
    padding-inline: 0.2em;
    color: var(--card);
    background: var(--held);
    border-radius: 4px;
  }
  .period .outcome {
    font-size: 1.1em;
    font-weight: 700;
    line-height: 1.4;
    color: var(--pass);
    text-align: end;
  }
  .period .outcome.wrong {
    color: var(--held-ink);
  }
`;

/** A part of the day, in seconds from midnight. */
interface Period {
  from: number;
  until: number;
  /** The seconds between the labels of the axis. */
  step: number;
}

const AROUND_NOON: Period = { from: 42_450, until: 44_370, step: 300 };
const FREEZE: Period = { from: 43_100, until: 43_420, step: 60 };
const EVENING: Period = { from: 63_750, until: 69_240, step: 1800 };

const dayOf = (view: PeriodicView): Day => (view.worlds[0] as WorldView).day;

export function invoicesOf(view: PeriodicView, units: Units): Invoices {
  const { counts, leads } = dayOf(view);
  const gaps = leads.slice(1).map(({ from }, index) => from - (leads[index]?.until ?? from));
  return { duplicated: counts.effects_again, missing: counts.missed, leaderless: units.time(Math.max(0, ...gaps)) };
}

export const decisionWords = ({ decision }: Choice, words: PeriodicText): DecisionWords<Invoices> =>
  decision === replicas ? words.decisions.replicas : words.decisions.frozen;

/** The slots that were due in a period, each with the invoices that the customer received and the time of the last. */
function slotsIn({ runs, missed }: Day, { from, until }: Period): { due: number; at: number; count: number }[] {
  const slots = new Map(missed.map(({ due }) => [due, { due, at: due, count: 0 }]));
  for (const run of runs.filter(({ effect }) => effect === 'first' || effect === 'again')) {
    const { at = 0, count = 0 } = slots.get(run.due) ?? {};
    slots.set(run.due, { due: run.due, at: Math.max(at, run.until), count: count + 1 });
  }
  return [...slots.values()].filter(({ due, at }) => due >= from && at < until).sort((one, other) => one.due - other.due);
}

function periodPicture(view: PeriodicView, period: Period, words: PeriodicText, units: Units): TemplateResult {
  const { from, until, step } = period;
  const { turns, day } = view.worlds[0] as WorldView;
  const { billing } = words;
  const percent = (time: number) => ((Math.min(Math.max(time, from), until) - from) / (until - from)) * 100;
  const at = (time: number) => `inset-inline-start: ${percent(time)}%`;
  const state = (name: string, label: string, start: number, end: number) =>
    start < until && end > from
      ? html`<span class="state" data-state=${name} .style=${`${at(start)}; width: ${percent(end) - percent(start)}%`}>${label}</span>`
      : nothing;
  const leads = day.leads.filter((lead) => lead.from < until && lead.until > from);
  const runs = day.runs.filter((run) => run.due >= from && run.until < until && run.effect !== 'none');
  const lane = (replica: number) => {
    const isOwn = (it: { replica: number | null }) => it.replica === replica;
    return html`<span>${words.replica(replica + 1)}</span>
      <div class="track server">
        ${leads.filter(isOwn).map((it) => state('leader', billing.leader(settingOf(view, 'fenced') ? it.term : null), it.from, it.until))}
        ${turns.filter(isOwn).map((it) => (it.seconds ? state('frozen', billing.frozen, it.at, it.at + it.seconds) : state('crashed', billing.crashed, it.at, DAY)))}
        ${runs.filter(isOwn).map(({ effect, until }) => html`<b class="invoice" data-effect=${effect} .style=${at(until)}>${effect === 'fenced' ? '✕' : ''}</b>`)}
      </div>`;
  };
  const isFirstDecision = period === AROUND_NOON;
  const lanes = isFirstDecision ? [...Array(settingOf(view, 'replicas')).keys()] : leads.map(({ replica }) => replica).sort();
  const times = Array.from({ length: DAY / step }, (_, index) => index * step).filter((time) => time > from && time < until - step / 3);
  const slots = slotsIn(day, period);
  const outcome = (): string => {
    if (slots.some(({ count }) => count > 1)) return isFirstDecision ? billing.allSend : billing.sendsAgain;
    if (slots.some(({ count }) => count === 0)) return isFirstDecision ? billing.nobodyLeft : billing.noLeader(invoicesOf(view, units));
    return runs.some(({ effect }) => effect === 'fenced') ? billing.rejected : billing.once;
  };
  const isWrong = slots.some(({ count }) => count !== 1);
  const description = [
    ...turns
      .filter((it) => it.at >= from && it.at < until)
      .map((it) => `${clock(it.at)} ${words.turn[it.fault]((it.replica ?? 0) + 1, units.time(it.seconds ?? 0))}`),
    `${billing.received}: ${slots.map(({ due, count }) => `${clock(due)} ×${count}`).join(', ')}`,
  ];
  return html`<div class="period">
    ${isFirstDecision ? nothing : html`<b>${period === FREEZE ? billing.freezeTitle : billing.crashTitle}</b>`}
    <div class="tracks" role="img" aria-label=${description.join(' ')}>
      <span></span>
      <div class="track times">${times.map((time) => html`<span .style=${at(time)}>${clock(time)}</span>`)}</div>
      ${lanes.map(lane)}
      <b>${billing.received}</b>
      <div class="track received">${slots.map((it) => html`<b class=${it.count === 1 ? '' : 'wrong'} .style=${at(it.at)}>${it.count}</b>`)}</div>
    </div>
    <p class="outcome ${isWrong ? 'wrong' : ''}">${isWrong ? '✕' : '✓'} ${outcome()}</p>
  </div>`;
}

interface Billing {
  choice: Choice;
  view: PeriodicView;
  /** The decision's failure, while an option is shown. */
  unfixed: PeriodicView | undefined;
}

export function billingPicture({ choice, view, unfixed }: Billing, words: PeriodicText, units: Units, text: Text): TemplateResult {
  const wrongIn = (run: PeriodicView) => dayOf(run).counts.effects_again + dayOf(run).counts.missed;
  const top = {
    label: words.billing.headline,
    value: units.count(wrongIn(view)),
    tone: wrongIn(view) > 0 ? ('bad' as const) : ('good' as const),
    caption: captionOf(choice, decisionWords(choice, words)),
    was: unfixed && units.count(wrongIn(unfixed)),
  };
  const periods = choice.decision === replicas ? [AROUND_NOON] : [FREEZE, EVENING];
  return html`<div class="card billing">
    ${headline(top, text)}
    <div class="periods" ${keepInView()}>${periods.map((period) => periodPicture(view, period, words, units))}</div>
  </div>`;
}
