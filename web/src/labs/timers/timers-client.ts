// The page's client of the timers lab: a session, the matrix, the cost of a claim, and the memory of a store.
import source from 'core:timers';
import initTimers, { BulkLab, TimersLab } from 'bindings/timers.js';
import { compile } from '../../core/core.ts';
import { SteppedEngine } from '../../core/stepped.ts';
import type { Kind as StoreKind } from '../../core/types/bulk.ts';
import type { IndexVisits, ScreenView, TimersView, VariantRow } from '../../core/types/timers.ts';

/** The link to a variant before anything was done. */
export const startOf = (variant: string): string => `1.timers....${variant}`;

/** A strategy's tables and queries. */
export type StrategySql = Pick<TimersView, 'schema' | 'lines'>;

/** The class of a session; where levels are played, it tries no other runs and counts no visits. */
type Core = (new () => TimersLab) & Partial<typeof TimersLab>;

export class TimersEngine extends SteppedEngine<ScreenView, TimersLab> {
  readonly #core: Core;
  readonly #previews = new Map<string, TimersView>();

  /** A session in a module that has these classes. */
  constructor(core: Core) {
    super(new core());
    this.#core = core;
  }

  static async load(): Promise<TimersEngine> {
    await compile(initTimers, source);
    return new TimersEngine(TimersLab);
  }

  /** What is fair, to the end; null when nothing was left. */
  finish(): ScreenView | null {
    return this.lab.finish() as ScreenView | null;
  }

  /** Does one action, as a link writes it, and lets everything go on for a while. */
  aftermath(action: string): ScreenView {
    return this.lab.aftermath(action) as ScreenView;
  }

  matrix(): VariantRow[] {
    return (this.#core.matrix?.() ?? []) as VariantRow[];
  }

  /** The link to each crash point's run, in which `successor` continues. */
  recoveries(variant: string, successor: number): string[] {
    return this.#core.recoveries?.(variant, successor) ?? [];
  }

  /** The end of any link's run, without affecting the session; throws {@link Refused} when the link is broken. */
  preview(link: string): TimersView {
    const known = this.#previews.get(link);
    if (known) return known;
    const lab = new this.#core();
    const { view } = lab.open(link) as ScreenView;
    lab.free();
    this.#previews.set(link, view);
    return view;
  }

  /** What successive claims visit, of each index; throws {@link Refused} when one of the counts is no number. */
  visits(due: string, batch: string, workers: string): IndexVisits[] {
    return (this.#core.visits?.(due, batch, workers) ?? []) as IndexVisits[];
  }

  /** The memory that each store takes for so many timers, in bytes. */
  bytesFor(timers: string): [StoreKind, number][] {
    return BulkLab.bytes_for(timers) as [StoreKind, number][];
  }
}
