// What a decision shows of its day: a few minutes around the fault, one row for each event.
import type { Effect } from '../../core/types/periodic.ts';
import type { ActorState, Cell, EventRow } from '../../ui/decision/event-table.ts';
import type { Choice } from '../../ui/decision/table.ts';
import { replicas as firstDecision } from './decisions.ts';
import { valueOf as settingOf } from './lessons.ts';
import type { TimedView, TimedWorld } from './periodic-client.ts';
import { clock, DAY } from './units.ts';
import type { Invoices, PeriodicText } from './words.en.ts';

type Words = PeriodicText['billing'];
type Period = [from: number, until: number];

export interface BillingRow extends Partial<Invoices>, Omit<EventRow, 'time'> {
  at: number;
  /** Of a row that stands for several scheduled runs. */
  until?: number;
  isFreeze?: boolean;
}

const NOON = DAY / 2;
const MINUTE = 60;
const BEFORE_CRASH: Period[] = [[NOON - 20 * MINUTE, NOON]];
const AROUND_CRASH: Period[] = [[NOON, NOON + 15 * MINUTE]];
const FREEZE: Period[] = [[NOON, NOON + 5 * MINUTE]];
/** From the freeze to its invoice, and from the evening's crash to the next leader. */
const FREEZE_THEN_CRASH: Period[] = [
  [NOON + 10, NOON + 5 * MINUTE],
  [NOON + 361 * MINUTE, NOON + 422 * MINUTE],
];

/** Only an option that the question's crash puts to the test shows that crash. */
function periodsOf({ decision, option }: Choice): Period[] {
  if (decision === firstDecision) return option === 'single' || option === 'lease' ? AROUND_CRASH : BEFORE_CRASH;
  return option === 'longer' ? FREEZE_THEN_CRASH : FREEZE;
}

function inColumn(column: number, cell: Cell): Cell[] {
  const cells: Cell[] = [];
  cells[column] = cell;
  return cells;
}

function statesAt(at: number, columns: number, { turns, day }: TimedWorld): (ActorState | undefined)[] {
  const leader = day.leads.findLast(({ from }) => from <= at)?.replica;
  return Array.from({ length: columns }, (_, replica) => {
    const last = turns.findLast((turn) => turn.replica === replica && turn.at <= at);
    if (last?.fault === 'die') return 'crashed';
    if (last?.fault === 'pause' && at < last.at + (last.seconds ?? 0)) return 'frozen';
    return replica === leader ? 'leading' : undefined;
  });
}

interface Attempt {
  at: number;
  replica: number;
  effect: Effect;
  /** Its replica was frozen between the run's start and this attempt. */
  hasWoken: boolean;
  /** The fencing token that it carries. */
  token: number;
}

function attemptsOf({ day, timings, turns }: TimedWorld): Attempt[] {
  return day.runs.flatMap(({ replica, effect, from }, index) => {
    const at = timings.effects[index];
    if (typeof at !== 'number') return [];
    const hasWoken = turns.some((turn) => turn.fault === 'pause' && turn.replica === replica && turn.at >= from && turn.at <= at);
    const token = day.leads.findLast((lead) => lead.replica === replica && lead.from <= from)?.term ?? 0;
    return [{ at, replica, effect, hasWoken, token }];
  });
}

/** The replicas that send in the same second share a row. */
function sendingRow(attempts: Attempt[], customer: number, sender: (attempt: Attempt) => Cell, words: Words): BillingRow {
  const [{ at, replica, effect, token }] = attempts as [Attempt];
  const duplicated = attempts.filter((it) => it.effect === 'again').length;
  const cells: Cell[] = [];
  for (const attempt of attempts) cells[attempt.replica] = sender(attempt);
  const results: Partial<Record<Effect, string>> = { fenced: words.rejected(token), known: words.skipped, again: words.duplicate };
  cells[customer] = { sign: 'mark', tone: duplicated > 0 ? 'bad' : 'good', text: results[effect] ?? words.copies(attempts.length) };
  return { at, cells, duplicated, arrow: [replica, customer] };
}

/** More than two missed runs share a row. */
function missedRows(times: number[], customer: number, words: Words): BillingRow[] {
  const groups = times.length > 2 ? [times] : times.map((time) => [time]);
  return groups.map(([at = 0, ...later]) => ({
    at,
    ...(later.length > 0 ? { until: later.at(-1) ?? at } : {}),
    missing: later.length + 1,
    cells: inColumn(customer, { sign: 'mark', tone: 'bad', text: words.missing(later.length + 1) }),
  }));
}

export interface BillingEvents {
  replicas: number;
  rows: (BillingRow & EventRow)[];
}

export function billingEvents(choice: Choice, view: TimedView, words: Words): BillingEvents {
  const world = view.worlds[0] as TimedWorld;
  const { day, turns, timings } = world;
  const periods = periodsOf(choice);
  const isShown = (at: number) => periods.some(([from, until]) => at >= from && at < until);
  const isFirst = choice.decision === firstDecision;
  const replicas = isFirst ? settingOf(view, 'replicas') : new Set(day.leads.map(({ replica }) => replica)).size;
  const withToken = (text: string, token: number) => (settingOf(view, 'fenced') ? `${text} ${words.token(token)}` : text);
  const sender = ({ hasWoken, token }: Attempt): Cell =>
    isFirst ? { sign: 'message', label: words.sends } : { sign: 'message', text: withToken(hasWoken ? words.wakes : words.sends, token) };

  const [renewals] = timings.renewals;
  const firstLeader = isFirst ? words.leader : `${withToken(words.leader, 1)}\n${words.renews(renewals?.interval ?? 0)}`;
  const attempts = attemptsOf(world).filter(({ at }) => isShown(at));
  // Before a choice, naming the missed renewals would rule an option out.
  const freeze = (at: number) => (attempts.some((it) => it.at <= at) ? words.unrecorded : choice.option ? words.cannotRenew : words.frozen);
  const rows: BillingRow[] = [
    ...(renewals
      ? [{ at: isFirst ? NOON : Math.min(renewals.last, NOON), cells: inColumn(renewals.replica, { text: firstLeader, tone: 'good' }) }]
      : []),
    ...turns.map(({ at, fault, replica }) => ({
      at,
      isFreeze: fault === 'pause',
      cells: inColumn(
        replica ?? 0,
        fault === 'pause' ? { text: freeze(at), tone: 'partial' } : { sign: 'crash', text: words.crash, tone: 'bad' },
      ),
    })),
    ...day.leads.slice(1).map(({ from, replica, term }) => ({
      at: from,
      cells: inColumn(replica, {
        text: isFirst ? words.leader : `${words.expired}\n${withToken(settingOf(view, 'fenced') ? words.leader : words.newLeader, term)}`,
        tone: 'good',
      }),
    })),
    ...[...new Set(attempts.map(({ at }) => at))].map((at) =>
      sendingRow(
        attempts.filter((it) => it.at === at),
        replicas,
        sender,
        words,
      ),
    ),
    ...missedRows(day.missed.map(({ due }) => due).filter(isShown), replicas, words),
  ];
  const timeOf = (at: number) => (periods === FREEZE ? clock(at, true) : clock(at - (at % MINUTE)));
  const shown = rows.filter(({ at }) => isShown(at)).sort((one, other) => one.at - other.at);
  return {
    replicas,
    rows: shown.map((row) => ({
      ...row,
      time: row.until ? `${timeOf(row.at)}–\u200b${timeOf(row.until)}` : timeOf(row.at),
      states: statesAt(row.at, replicas, world),
    })),
  };
}

/** The duplicate and missing invoices in these rows. */
export const invoicesIn = (rows: BillingRow[]): Invoices => ({
  duplicated: rows.reduce((sum, { duplicated = 0 }) => sum + duplicated, 0),
  missing: rows.reduce((sum, { missing = 0 }) => sum + missing, 0),
});
