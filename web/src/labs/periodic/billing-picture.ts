// The picture of a decision: which replica sends each invoice around a fault, and how many the customer receives.
import { css, html, nothing, type TemplateResult } from 'lit';
import type { Day, PeriodicView, WorldView } from '../../core/types/periodic.ts';
import { headline } from '../../ui/decision/headline.ts';
import { captionOf } from '../../ui/decision/step.ts';
import type { Choice, DecisionWords } from '../../ui/decision/table.ts';
import type { Player } from '../../ui/player.ts';
import { keepInView } from '../../ui/stop-layout.ts';
import type { Text } from '../../ui/text/en.ts';
import { replicas } from './decisions.ts';
import { axis, type Lane, lanesPicture, patterns, sentAt } from './lanes.ts';
import { leaseMarks } from './lease-marks.ts';
import { valueOf as settingOf } from './lessons.ts';
import { AROUND_NOON, FREEZE, periodsOf, timeAt } from './playback.ts';
import type { Sight } from './sight.ts';
import { clock, DAY, type Units } from './units.ts';
import type { Invoices, PeriodicText } from './words.en.ts';

export const billingStyles = css`
  .card.billing {
    gap: 0.25rem;
    padding-block: 0.5rem;
  }
  .periods {
    --icon: clamp(0.75rem, 1.9cqi, 1.3rem);
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 32rem), 1fr));
    gap: clamp(0.125rem, 1cqi, 1rem) 2rem;
    font-size: clamp(0.75rem, 1.4cqi, 0.95rem);
    line-height: 1.15;
  }
  .period {
    display: grid;
    align-content: start;
  }
  .period:not(:only-child) {
    margin-block-start: -3px;
  }
  .period:only-child {
    --icon: clamp(1rem, 1.9cqi, 1.3rem);
  }
  .period .lanes {
    grid-template-columns: 5em minmax(0, 1fr);
    align-items: center;
  }
  .billing:not(.editable) .picture {
    cursor: default;
  }
  .period .picture text {
    stroke: none;
  }
  .period .run.ran {
    fill: color-mix(in srgb, var(--line-strong) 40%, var(--card));
  }
  .period .picture .aside {
    font-weight: 400;
  }
  .period :is(.renewal, .renews) {
    fill: var(--pass);
  }
  .period .expired {
    fill: var(--held-ink);
  }
  .period .axis-label {
    font-size: inherit;
    font-weight: 700;
    color: var(--ink);
  }
  .billing .replays-hint {
    font-size: clamp(0.75rem, 1.4cqi, 0.95rem);
    line-height: 1.4;
    color: var(--ink-soft);
  }
  @container (width >= 700px) {
    .period .lanes > svg {
      zoom: 1.3;
    }
    .period .lanes {
      grid-template-columns: 5.5rem minmax(0, 1fr);
    }
  }
  .billing .cause {
    justify-self: center;
  }
  .track {
    position: relative;
  }
  .track > * {
    position: absolute;
    white-space: nowrap;
    translate: -50%;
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
    min-height: 1.4em;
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

const dayOf = (view: PeriodicView): Day => (view.worlds[0] as WorldView).day;

/** Duplicate and missing invoices from midnight until `time`. */
function wrongBy(view: PeriodicView, time: number): number {
  const { counts, runs, missed } = dayOf(view);
  if (time >= DAY) return counts.effects_again + counts.missed;
  return runs.filter(({ effect, until }) => effect === 'again' && until <= time).length + missed.filter(({ due }) => due <= time).length;
}

export function invoicesOf(view: PeriodicView, units: Units): Invoices {
  const { counts, leads } = dayOf(view);
  const gaps = leads.slice(1).map(({ from }, index) => from - (leads[index]?.until ?? from));
  return { duplicated: counts.effects_again, missing: counts.missed, leaderless: units.time(Math.max(0, ...gaps)) };
}

export const decisionWords = ({ decision }: Choice, words: PeriodicText): DecisionWords<Invoices> =>
  decision === replicas ? words.decisions.replicas : words.decisions.frozen;

/** The slots that were due in a period, each with the invoices that the customer received and the time of the last. */
function slotsIn(world: WorldView, { from, span }: Sight, time: number): { due: number; at: number; count: number }[] {
  const { runs, missed } = world.day;
  const slots = new Map(missed.filter(({ due }) => due <= time).map(({ due }) => [due, { due, at: due, count: 0 }]));
  for (const run of runs.filter(({ effect }) => effect === 'first' || effect === 'again')) {
    const sent = sentAt(run, world);
    if (sent > time) continue;
    const { at = 0, count = 0 } = slots.get(run.due) ?? {};
    slots.set(run.due, { due: run.due, at: Math.max(at, sent), count: count + 1 });
  }
  return [...slots.values()].filter(({ due, at }) => due >= from && at < from + span).sort((one, other) => one.due - other.due);
}

function periodPicture({ view, crash, choice }: Billing, period: Sight, time: number, words: PeriodicText, units: Units): TemplateResult {
  const { from, span } = period;
  const until = from + span;
  const world = view.worlds[0] as WorldView;
  const { turns, day } = world;
  const { billing } = words;
  const at = (second: number) => `inset-inline-start: ${((second - from) / span) * 100}%`;
  const runs = day.runs.filter((run) => run.due >= from && run.until < until && run.effect !== 'none');
  const isFirstDecision = period === AROUND_NOON;
  const lanes = isFirstDecision ? [...Array(settingOf(view, 'replicas')).keys()] : [...new Set(day.leads.map(({ replica }) => replica))];
  const slots = slotsIn(world, period, time);
  const hasTokens = period === FREEZE && settingOf(view, 'fenced') > 0;
  const resent = hasTokens ? billing.retried : billing.sendsAgain;
  const outcome = (): string => {
    if (slots.some(({ count }) => count > 1)) return isFirstDecision ? billing.allSend : resent;
    if (slots.some(({ count }) => count === 0)) return isFirstDecision ? billing.nobodyLeft : billing.noLeader(invoicesOf(view, units));
    if (runs.some(({ effect }) => effect === 'known')) return words.legend.known;
    return runs.some(({ effect }) => effect === 'fenced') ? billing.rejected : billing.once;
  };
  const isWrong = slots.some(({ count }) => count !== 1);
  const description = [
    ...turns
      .filter((it) => it.at >= from && it.at < Math.min(until, time))
      .map((it) => `${clock(it.at)} ${words.turn[it.fault]((it.replica ?? 0) + 1, units.time(it.seconds ?? 0))}`),
    `${billing.received}: ${slots.map(({ due, count }) => `${clock(due)} ×${count}`).join(', ')}`,
  ];
  const lease = (rows: Lane[]) => leaseMarks(world, rows, settingOf(view, 'renewal'), time, words);
  // Before a choice, naming the missed renewals would rule an option out.
  const freezeLabel = choice.option ? billing.frozen : words.marks.pause;
  const frame = { time, shown: lanes, freezeLabel, hasTokens, isDense: !isFirstDecision, closeUp: period === FREEZE ? lease : undefined };
  const title = period === FREEZE ? billing.noon : billing.evening;
  const choose = (second: number, replica: number) => crash?.(replica, second);
  return html`<div class="period">
    ${axis(period, isFirstDecision ? '' : title)}
    ${lanesPicture(world, { replicas: settingOf(view, 'replicas'), sight: period, at: time, says: description.join(' '), choose, frame }, words)}
    <div class="lanes" aria-hidden="true">
      <b>${billing.received}</b>
      <div class="track received">${slots.map((it) => html`<b class=${it.count === 1 ? '' : 'wrong'} .style=${at(it.at)}>${it.count}</b>`)}</div>
    </div>
    <p class="outcome ${isWrong ? 'wrong' : ''}">${time < until ? nothing : `${isWrong ? '✕' : '✓'} ${outcome()}`}</p>
  </div>`;
}

interface Billing {
  choice: Choice;
  player: Player;
  /** The cause of step 1, or the replays of an option. */
  controls: unknown;
  /** Only while Experiment is open. */
  crash: ((replica: number, at: number) => void) | undefined;
  view: PeriodicView;
  /** The decision's failure, while an option is shown. */
  unfixed: PeriodicView | undefined;
}

export function billingPicture(billing: Billing, words: PeriodicText, units: Units, text: Text): TemplateResult {
  const { choice, view, unfixed, player, controls, crash } = billing;
  const isStart = choice.phase === 'start';
  const time = timeAt(choice.decision, isStart ? 0 : player.position);
  const tone = wrongBy(view, DAY) > 0 ? ('bad' as const) : ('good' as const);
  const top = {
    label: words.billing.headline,
    value: units.count(isStart ? 0 : wrongBy(view, time)),
    tone: time < DAY ? undefined : tone,
    caption: `${captionOf(choice, decisionWords(choice, words))}${settingOf(view, 'idempotent') ? ` ${words.replays.labels.idempotent}` : ''}`,
    was: unfixed && units.count(wrongBy(unfixed, DAY)),
  };
  const periods = periodsOf(choice.decision).slice(0, isStart ? 1 : undefined);
  return html`<div class="card billing ${crash ? 'editable' : ''}" @click=${player.onTap}>
    ${patterns} ${headline(top, text, player)}
    <div class="periods" ${keepInView()}>${periods.map((period) => periodPicture(billing, period, time, words, units))}</div>
    ${controls}
  </div>`;
}
