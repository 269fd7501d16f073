// The horizontal positions in a sequence diagram.
import type { SequenceActor } from './model.ts';

/** Positions and widths are in columns. Each actor has one, with its lifeline in the middle. */
export class Columns {
  readonly #actors: readonly SequenceActor[];

  constructor(actors: readonly SequenceActor[]) {
    this.#actors = actors;
  }

  get count(): number {
    return this.#actors.length;
  }

  actor(id: string): SequenceActor {
    return this.#actors.find((it) => it.id === id) as SequenceActor;
  }

  /** From the left edge, or with `isFromRight` from the right one. */
  x(id: string, isFromRight = false): number {
    const x = this.#actors.indexOf(this.actor(id)) + 0.5;
    return isFromRight ? this.count - x : x;
  }

  /** Whether text beside this lifeline goes to its right, where there is more room. */
  opensRight(id: string): boolean {
    return this.x(id) <= this.count / 2;
  }

  /** The room for that text, up to the next bar or the edge. */
  reach(id: string): number {
    const isFromRight = !this.opensRight(id);
    const bars = this.#actors.filter(({ isProcess }) => isProcess).map((it) => this.x(it.id, isFromRight));
    return Math.min(this.count, ...bars.filter((x) => x > this.x(id, isFromRight))) - this.x(id, isFromRight);
  }
}
