// Runs a redrive in the worker, and reads from it what the redrive's picture shows.
import { FlowLab } from 'bindings/flow.js';
import { type FiguresView, type FlowView, type InterventionView, type Parameter, type Series, series } from '../../core/types/flow.ts';

/** The orders of one interval. */
export interface Bar {
  /** Live orders that arrived in it, and those of them that were late. */
  live: number;
  late: number;
  /** Old orders that were redriven in it, and those in the DLQ at its start. */
  redriven: number;
  inDlq: number;
}

/** Times are in milliseconds, and rates per second. */
export interface RedriveRun {
  action: InterventionView | undefined;
  backlog: number;
  liveRate: number;
  capacity: number;
  /** A live order is late after this time. */
  liveLimit: number;
  deadline: number;
  lateLive: number;
  /** Old orders that are still in the DLQ at the deadline. */
  lateOld: number;
  interval: number;
  bars: Bar[];
}

const INTERVAL = 30_000;

const EVENTS_PER_CALL = 1_000_000;

/** Arrival times are estimated for whole columns, so a bar can get more late orders than it has. The excess is its neighbour's. */
function moveExcess(bars: Bar[]): void {
  let excess = 0;
  for (const bar of [...bars.toReversed(), ...bars]) {
    const late = bar.late + excess;
    bar.late = Math.min(late, bar.live);
    excess = late - bar.late;
  }
}

function read(lab: FlowLab, deadline: number): RedriveRun {
  const { settings, worlds } = lab.view() as FlowView;
  const { totals, column: micros } = lab.figures(0) as FiguresView;
  const setting = (name: Parameter) => settings.find(({ code }) => code === name)?.value ?? 0;
  const of = (name: Series) => [...lab.series(0, series.indexOf(name))];
  const [column, backlog, dead, ages] = [micros / 1000, setting('letters'), of('dead'), of('age50')];
  const inDlqAt = (time: number) => dead[Math.round(time / column) - 1] ?? backlog;
  const bars = Array.from({ length: setting('length') / INTERVAL }, (_, index) => {
    const inDlq = inDlqAt(index * INTERVAL);
    return { live: 0, late: 0, redriven: Math.max(0, inDlq - inDlqAt((index + 1) * INTERVAL)), inDlq };
  });
  const add = (kind: 'live' | 'late', time: number, count: number) => {
    const bar = bars[Math.max(0, Math.floor(time / INTERVAL))];
    if (bar) bar[kind] += count;
  };
  for (const [index, count] of of('produced').entries()) add('live', index * column, count);
  // The core counts a late order when it finishes, and the picture shows it where it arrived.
  for (const [index, count] of of('late').entries()) add('late', (index + 0.5) * column - (ages[index] ?? 0), count);
  moveExcess(bars);
  return {
    action: worlds[0]?.turns.at(-1),
    backlog,
    liveRate: setting('rate') / 60,
    capacity: (setting('workers') * 1_000_000) / setting('service'),
    liveLimit: setting('promise'),
    deadline,
    lateLive: totals.late,
    lateOld: inDlqAt(deadline),
    interval: INTERVAL,
    bars,
  };
}

/** It uses a lab of its own, so the one under Experiment stays where it is. */
export function runRedrive(link: string, deadline: number): RedriveRun {
  const lab = new FlowLab();
  try {
    lab.open(link);
    lab.prepare(true);
    while (!lab.run(0, EVENTS_PER_CALL));
    return read(lab, deadline);
  } finally {
    lab.free();
  }
}
