// What is seen of a crontab: its week, who meets whom, and its jobs moved apart.
import { CrontabLab } from 'bindings/crontab.js';
import { type Demand, nameOf, placesOf } from './demand.ts';
import type { CrontabView, EntryView, Lane, Refusal as CrontabRefusal, Spread as SpreadView, WeekView } from '../../engine/types/crontab.ts';
import { isRefused } from '../../engine/refused.ts';
import { DAY, mondayAt, type Zone, zoneOf } from '../../engine/zones.ts';

/** What a person knows of a job, as it was typed; what is empty is 1. */
export interface Known {
  minutes: string;
  weight: string;
  isPinned: boolean;
  /** The job that it waits for, by its name, or what was typed in place of its line; empty where it waits for none. */
  after: string;
}

/** What is looked at. */
export interface Looking {
  from: Blob | Uint8Array;
  hasUser: boolean;
  /** Debian's cron runs it, and not cronie. */
  isDebian: boolean;
  /** No job needs another one: their order may change. */
  isFree: boolean;
  /** The zone of the machine that runs cron. */
  zone: string;
  /** The first day, counted from 1970-01-01. */
  firstDay: number;
  /** Which of the week's days is shown, from 0; none: that of the worst minute. */
  day: number | undefined;
  /** By the names of the jobs. */
  known: ReadonlyMap<string, Known>;
  bound: string;
  maxShift: string;
  isSpread: boolean;
  /** By how many minutes a person moved jobs, by their places; a spread does without. */
  shifts: ReadonlyMap<string, number>;
}

/** The crontab again, after its jobs were spread or moved by hand, and its week. */
export interface Spread {
  view: SpreadView;
  bytes: Uint8Array<ArrayBuffer>;
  week: WeekView;
  lanes: Lane[];
}

export interface Looked {
  crontab: CrontabView;
  /** By which what is known of each entry is kept. */
  names: string[];
  firstDay: number;
  day: number;
  bound: number;
  week: WeekView;
  /** The jobs that meet in the worst minute of the day, and others while there is room. */
  lanes: Lane[];
  /** Lines of jobs of which something was typed that nobody can count with. */
  badLines: number[];
  badTerms: CrontabRefusal | null;
  /** Why the jobs cannot be spread in the order that was asked for. */
  badOrder: CrontabRefusal | null;
  /** The crontab as cron takes it, where something had to be mended. */
  mended: Uint8Array<ArrayBuffer> | null;
  spread: Spread | null;
  /** When one of the clocks is changed next after this week, and that week's Monday. */
  change: { second: number; zone: string; monday: number } | null;
}

/** The most of a file that is looked at: more than the core reads, so that it says so itself. */
const ENOUGH = 1_000_000;

/** Jobs that are drawn one by one. */
const MOST_LANES = 8;

/** Lines without a job that are drawn among them. */
const MOST_FAULTS = 2;

/** How far ahead a clock change is looked for. */
const AHEAD = 400 * DAY;

function namesOf(entries: EntryView[]): string[] {
  const seen = new Map<string, number>();
  return entries.map(({ command }) => {
    const count = (seen.get(command) ?? 0) + 1;
    seen.set(command, count);
    return nameOf(command, count);
  });
}

/** What is no whole number is out of every bound. */
const count = (text: string): number => (text.trim() === '' ? 1 : /^\d{1,9}$/.test(text.trim()) ? Number(text) : 2 ** 32 - 1);

/** Why the core refuses something; null when it does not. */
function refusal(ask: () => unknown): CrontabRefusal | null {
  try {
    ask();
    return null;
  } catch (error) {
    if (isRefused(error)) return error.code as CrontabRefusal;
    throw error;
  }
}

/** Who reads a crontab, and how. */
type Reader = Pick<Looking, 'hasUser' | 'isDebian'>;

/** Does something with a crontab, and lets it go. */
function reading<Answer>(bytes: Uint8Array, { hasUser, isDebian }: Reader, use: (lab: CrontabLab) => Answer): Answer {
  const lab = new CrontabLab(bytes, hasUser);
  try {
    if (isDebian) lab.run_on_debian();
    return use(lab);
  } finally {
    lab.free();
  }
}

/** The week that the core is asked about. */
interface Week {
  firstDay: number;
  /** The clock of the machine that runs cron. */
  home: Zone;
  others: [string, Zone][];
  demands: Demand[];
}

/** Looks at a week, its load against a bound. */
function weekOf(lab: CrontabLab, { firstDay, home, others, demands }: Week, bound: number): WeekView {
  lab.ask(firstDay);
  for (const [name, { offsets }] of [['', home] as const, ...others]) {
    lab.set_clock(name, BigInt64Array.from(offsets, ([from]) => BigInt(from)), Int32Array.from(offsets, ([, ahead]) => ahead));
  }
  for (const { line, minutes, weight, isPinned } of demands) lab.add_demand(line, minutes, weight, isPinned);
  return lab.week(bound) as WeekView;
}

/** The first change of any of the clocks from a second on. */
function nextChange(names: string[], from: number, home: string): Looked['change'] {
  const changes = names.flatMap((zone) => {
    const [, next] = zoneOf(zone, from, from + AHEAD)?.offsets ?? [];
    return next ? [{ second: next[0], zone, monday: mondayAt(home, next[0]) }] : [];
  });
  return changes.sort((one, other) => one.second - other.second)[0] ?? null;
}

interface Terms {
  bound: number;
  maxShift: number;
}

/** What the core refuses of the numbers that were typed: a job that never starts tells it at once. */
function tried(demands: Demand[], terms: Terms): Pick<Looked, 'badLines' | 'badTerms'> {
  return reading(new TextEncoder().encode('@reboot job\n'), { hasUser: false, isDebian: false }, (lab) => {
    const isRefusedOne = ({ minutes, weight, isPinned }: Demand) => {
      lab.ask(0);
      lab.add_demand(1, minutes, weight, isPinned);
      return refusal(() => lab.week(0)) !== null;
    };
    const badLines = demands.filter(isRefusedOne).map(({ line }) => line);
    lab.ask(0);
    return { badLines, badTerms: refusal(() => lab.spread(terms.bound, terms.maxShift)) };
  });
}

/** All that a week is asked about, as it was said. */
interface Asked {
  crontab: CrontabView;
  names: string[];
  terms: Terms;
  week: Week;
  /** The jobs that wait for another one, by their lines. */
  after: [line: number, after: number][];
  bad: Pick<Looked, 'badLines' | 'badTerms'>;
}

function asked(lab: CrontabLab, looking: Looking): Asked {
  const { zone, firstDay, known } = looking;
  const typed = { bound: count(looking.bound), maxShift: count(looking.maxShift) };
  const crontab = lab.view() as CrontabView;
  const near = (name: string) => zoneOf(name, (firstDay - 7) * DAY, (firstDay + 14) * DAY);
  const others = crontab.zones.flatMap((name): [string, Zone][] => {
    const clock = near(name);
    return clock ? [[name, clock]] : [];
  });
  const names = namesOf(crontab.entries);
  const demands = crontab.entries.flatMap(({ line }, at): Demand[] => {
    const { minutes, weight, isPinned } = known.get(names[at] ?? '') ?? {};
    return minutes === undefined || weight === undefined ? [] : [{ line, minutes: count(minutes), weight: count(weight), isPinned: isPinned ?? false }];
  });
  const bad = tried(demands, typed);
  const after = crontab.entries.flatMap(({ line }, at): [line: number, after: number][] => {
    const wanted = known.get(names[at] ?? '')?.after;
    // What names no job is line 0, which the core refuses.
    return wanted ? [[line, crontab.entries[names.indexOf(wanted)]?.line ?? 0]] : [];
  });
  const week = { firstDay, home: near(zone) ?? { offsets: [[0, 0]] }, others, demands: demands.filter(({ line }) => !bad.badLines.includes(line)) } satisfies Week;
  return { crontab, names, terms: bad.badTerms ? { ...typed, bound: 1 } : typed, week, after, bad };
}

/** Says which jobs follow each other, and what a person moved; the lab has been asked about the week last. */
function order(lab: CrontabLab, { isFree, shifts }: Looking, { crontab, names, after }: Asked): void {
  if (isFree) lab.free_order();
  for (const [line, leader] of after) lab.add_after(line, leader);
  for (const [at, place] of placesOf(names, crontab.entries).entries()) {
    const [by, entry] = [shifts.get(place), crontab.entries[at]];
    if (by && entry) lab.add_shift(entry.line, by);
  }
}

function looked(bytes: Uint8Array, looking: Looking): Looked {
  return reading(bytes, looking, (lab) => {
    const all = asked(lab, looking);
    const { crontab, names, terms, week, bad } = all;
    const view = weekOf(lab, week, terms.bound);
    const day = looking.day ?? Math.floor(view.peak.minute / 1440);
    const meeting = (view.days[day]?.peak.jobs ?? []).map(({ line }) => line);
    const faults = [...new Set(crontab.faults.map(({ line }) => line))].filter((line) => !crontab.entries.some((entry) => entry.line === line));
    const lines = [...new Set([...meeting, ...crontab.entries.slice(0, MOST_LANES).map(({ line }) => line)])].slice(0, MOST_LANES);
    const lanes = lab.lanes(Uint32Array.from([...lines, ...(crontab.system === 'cron' ? faults.slice(0, MOST_FAULTS) : [])])) as Lane[];
    order(lab, looking, all);
    let spread: Spread | null = null;
    const isMoved = looking.isSpread || placesOf(names, crontab.entries).some((place) => looking.shifts.has(place));
    const badOrder =
      isMoved && !bad.badTerms
        ? refusal(() => {
            const view = (looking.isSpread ? lab.spread(terms.bound, terms.maxShift) : lab.by_hand(terms.bound)) as SpreadView;
            const bytes = lab.bytes() as Uint8Array<ArrayBuffer>;
            spread = reading(bytes, looking, (after) => ({ view, bytes, week: weekOf(after, week, terms.bound), lanes: after.lanes(Uint32Array.from(lines)) as Lane[] }));
          })
        : null;
    return {
      crontab,
      names,
      firstDay: looking.firstDay,
      day,
      bound: terms.bound,
      week: view,
      lanes,
      ...bad,
      badOrder,
      mended: crontab.mends.length > 0 ? (lab.mended() as Uint8Array<ArrayBuffer>) : null,
      spread,
      change: nextChange([looking.zone, ...week.others.map(([name]) => name)], (looking.firstDay + 7) * DAY - (week.home.offsets.at(-1)?.[1] ?? 0), looking.zone),
    };
  });
}

const bytesOf = async ({ from }: Looking): Promise<Uint8Array> => (from instanceof Blob ? new Uint8Array(await from.slice(0, ENOUGH).arrayBuffer()) : from);

/** The crontab with its week, for who asks on; it is to be let go. @internal */
export async function opened(looking: Looking): Promise<{ lab: CrontabLab; bound: number }> {
  const lab = new CrontabLab(await bytesOf(looking), looking.hasUser);
  if (looking.isDebian) lab.run_on_debian();
  const all = asked(lab, looking);
  weekOf(lab, all.week, all.terms.bound);
  order(lab, looking, all);
  return { lab, bound: all.terms.bound };
}

export async function look(looking: Looking): Promise<Looked | CrontabRefusal> {
  const bytes = await bytesOf(looking);
  try {
    return looked(bytes, looking);
  } catch (error) {
    if (isRefused(error)) return error.code as CrontabRefusal;
    throw error;
  }
}
