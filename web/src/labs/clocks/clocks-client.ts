// The page's client of the clocks lab: a session and the matrix.
import source from 'core:clocks';
import initClocks, { ClocksLab } from 'bindings/clocks.js';
import type { Duration, Policy, Row, ScreenView } from '../../core/types/clocks.ts';
import { compile } from '../../core/core.ts';
import { SteppedEngine } from '../../core/stepped.ts';

export const LAST_WRITE_WINS: Policy = 'newest-timestamp-wins';

/** Writer B has read what A wrote, and is about to write. */
export const beforeAccident = '2.clocks.t2~w0~a0~r1~t';

/** That run with B's clock off by `offset` ticks, before or after B's write. */
export const skewed = (offset: number, hasWritten: boolean, policy: Policy): string =>
  `${beforeAccident}${offset === 0 ? '' : `~o1${offset}`}${hasWritten ? '~w1~a1' : ''}...${policy}`;

/** Both servers have written before either has read the other's price. B's write is still in flight. */
export const concurrentWrites = '2.clocks.w0~w1~a0';

/** A link to rules, as a link writes them, before anything was done. */
export const fresh = (rules: string): string => `2.clocks....${rules}`;

/** The class of a session; where levels are played, it tries no other runs. */
type Core = (new () => ClocksLab) & Partial<typeof ClocksLab>;

export class ClocksEngine extends SteppedEngine<ScreenView, ClocksLab> {
  readonly #core: Core;

  /** A session in a module that has this class. */
  constructor(core: Core) {
    super(new core());
    this.#core = core;
  }

  static async load(): Promise<ClocksEngine> {
    await compile(initClocks, source);
    return new ClocksEngine(ClocksLab);
  }

  /** The steps to this moment under other rules; throws {@link Refused} when the link would be too long. */
  openUnder(rules: string): ScreenView {
    return this.lab.open_under(rules) as ScreenView;
  }

  /** Sets a writer's clock, as a link writes that, and lets the writer write; the write arrives at once. */
  send(set: string): ScreenView {
    return this.lab.send(set) as ScreenView;
  }

  matrix(): Row[] {
    return (this.#core.matrix?.() ?? []) as Row[];
  }

  durations(): Duration[] {
    return (this.#core.durations?.() ?? []) as Duration[];
  }
}
