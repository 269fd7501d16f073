// The page's client of the crash lab: a session and the matrix.
import source from 'core:delivery';
import initDelivery, { DeliveryLab } from 'bindings/delivery.js';
import { compile } from '../../core/core.ts';
import { SteppedEngine } from '../../core/stepped.ts';
import type { Cell, DeliveryView, OverlapView, ProspectView, RowName, Run, RunView, ScreenView } from '../../core/types/delivery.ts';

/** The link to a strategy before anything was done. */
export const fresh = (strategy: string): string => `1.delivery....${strategy}`;

export class DeliveryEngine extends SteppedEngine<ScreenView, DeliveryLab> {
  readonly #Lab: typeof DeliveryLab;

  /** The levels bring the class of their own module. */
  constructor(Lab = DeliveryLab) {
    super(new Lab());
    this.#Lab = Lab;
  }

  static async load(): Promise<DeliveryEngine> {
    await compile(initDelivery, source);
    return new DeliveryEngine();
  }

  /** Every strategy of an agent's run, or of a consumer, before anything was done, and its row of the matrix, by trying every run of it. */
  compared(areAgents: boolean): { strategy: RowName; view: DeliveryView; cells: Cell[]; overlap: Run | null }[] {
    const beside = new this.#Lab();
    const compared = (this.#Lab.strategies(areAgents) as RowName[]).map((strategy) => {
      const { view } = beside.open(fresh(strategy)) as ScreenView;
      return { strategy, view, cells: this.cells(strategy), overlap: this.worstOverlap(strategy) };
    });
    beside.free();
    return compared;
  }

  /** A strategy's row of the matrix; throws {@link Refused} when it is none. */
  cells(strategy: string): Cell[] {
    return this.#Lab.cells(strategy) as Cell[];
  }

  /** The worst interleaving of two workers under a strategy; null if none ends. */
  worstOverlap(strategy: string): Run | null {
    return this.#Lab.worst_overlap(strategy) as Run | null;
  }

  /** Two workers at the state that a link names; throws {@link Refused} when the link is invalid. */
  overlap(link: string): OverlapView {
    return this.#Lab.overlap(link) as OverlapView;
  }

  /** Two consumers that die before the same column; the second one may be the one that mends it. */
  accident(before: number, isMended: boolean): RunView[] {
    return this.#Lab.accident(before, isMended) as RunView[];
  }

  /** Begins anew at a link's moment, and takes steps to the end; throws {@link Refused} when the link says nothing. */
  play(link: string): ScreenView {
    return this.lab.play(link) as ScreenView;
  }

  /** How the run could end, and how it will. */
  prospects(): ProspectView[] {
    return this.lab.prospects() as ProspectView[];
  }

  /** Takes steps to the end; null when nothing was left to do. */
  finish(): ScreenView | null {
    return this.lab.finish() as ScreenView | null;
  }

  /** Takes steps until this one is next, and kills the process there. */
  crashBefore(step: number): ScreenView {
    return this.lab.crash_before(step) as ScreenView;
  }
}
