// A track read at any moment.
import type { Track } from './flow-answers.ts';
import type { Gauge, Stand } from '../../core/types/flow.ts';

/** The columns of the whole world, then three of each lane. */
const column = { value: 0, delayed: 1, dead: 2, stuck: 3, lanes: 4 };
const OF_LANE = 3;

/** A lane at a moment: messages that came and were done so far, and that wait. */
export interface Lane {
  came: number;
  waits: number;
  /** Its worker; null where there are several, or none. */
  worker: number | null;
}

/** What it was last set to. */
const latest = <T>(changes: [number, T][], frame: number): T | undefined => changes.findLast(([from]) => from <= frame)?.[1];

export class Frames {
  readonly view: Track['view'];
  readonly mechanism: Track['mechanism'];
  readonly snapshots: Track['snapshots'];
  readonly settings: Track['settings'];
  /** Milliseconds from the start of the run. */
  readonly from: number;
  readonly until: number;
  readonly #step: number;
  readonly #columns: Uint32Array;
  #most: number | undefined;
  /** `dlq`: the value is the DLQ's depth instead of the gauge. `lag`: the lag in time is shown beside the gauge. */
  readonly #reading: 'dlq' | 'lag' | undefined;

  constructor({ view, columns, mechanism, snapshots, settings }: Track, reading?: 'dlq' | 'lag') {
    this.#reading = reading;
    this.view = view;
    this.mechanism = mechanism;
    this.snapshots = snapshots;
    this.settings = settings;
    this.#columns = columns;
    this.#step = view.step / 1000;
    this.from = view.from / 1000;
    this.until = this.from + (view.frames - 1) * this.#step;
  }

  get gauge(): Gauge {
    return this.view.gauge;
  }

  /** Of every frame what the gauge read. */
  get values(): Uint32Array {
    return this.#column(this.#reading === 'dlq' ? column.dead : column.value);
  }

  hasSameValues({ values }: Frames): boolean {
    return this.values.every((value, frame) => value === values[frame]);
  }

  /** The API's rate limit, if the gauge counts calls. */
  get capacity(): number | null {
    return this.gauge === 'calls' ? this.view.calm : null;
  }

  /** The most that the gauge read. */
  get most(): number {
    return (this.#most ??= this.values.reduce((most, value) => Math.max(most, value), 0));
  }

  /** When the calls peak, if the gauge counts calls. */
  get overloadAt(): number | undefined {
    return this.capacity === null ? undefined : this.time(this.values.indexOf(this.most));
  }

  get lanes(): number {
    return this.view.owners.length;
  }

  #column(place: number): Uint32Array {
    const { frames } = this.view;
    return this.#columns.subarray(place * frames, (place + 1) * frames);
  }

  /** The frame that shows a moment. */
  frame(time: number): number {
    return Math.max(0, Math.min(this.view.frames - 1, Math.floor((time - this.from) / this.#step + 1e-6)));
  }

  #read(place: number, time: number): number {
    return this.#column(place)[this.frame(time)] ?? 0;
  }

  value(time: number): number {
    return this.values[this.frame(time)] ?? 0;
  }

  /** The age of the oldest waiting message, in milliseconds, where the scenario is about it. */
  lag(time: number): number | undefined {
    return this.#reading === 'lag' ? this.snapshots[this.frame(time)]?.lag : undefined;
  }

  /** Its last frame is earlier than this time, and stands in for it. */
  isOver(time: number): boolean {
    return time > this.until + this.#step;
  }

  /** Nothing has gone wrong yet. */
  isCalm(time: number): boolean {
    return this.view.calm !== null && this.value(time) <= this.view.calm;
  }

  delayed(time: number): number {
    return this.#read(column.delayed, time);
  }

  dead(time: number): number {
    return this.#read(column.dead, time);
  }

  /** Workers that hold on to a message that always fails. */
  stuck(time: number): number {
    return this.#read(column.stuck, time);
  }

  lane(lane: number, time: number): Lane {
    const first = column.lanes + lane * OF_LANE;
    const worker = latest(this.view.owners[lane] ?? [], this.frame(time)) ?? null;
    return { came: this.#read(first, time), waits: this.#read(first + 1, time), worker };
  }

  peakBacklog(lane: number): number {
    return Math.max(...this.#column(column.lanes + lane * OF_LANE + 1));
  }

  /** What the workers call is broken. */
  isBroken(time: number): boolean {
    return latest(this.view.broken, this.frame(time)) ?? false;
  }

  workers(time: number): Stand[] {
    const frame = this.frame(time);
    return this.view.workers.map((changes) => latest(changes, frame) ?? 'gone');
  }

  /** When a frame was, in milliseconds from the start of the run. */
  time(frame: number): number {
    return this.from + frame * this.#step;
  }

  /** The stretches of time in which something was so. */
  stretches<T>(changes: [number, T][], is: (value: T) => boolean): [from: number, until: number][] {
    return changes.flatMap(([frame, value], at) => (is(value) ? [[this.time(frame), this.time(changes[at + 1]?.[0] ?? this.view.frames - 1)] as [number, number]] : []));
  }
}
