// A job of a crontab in a person's hand: the week is asked about many times a second while it is moved.
import type { CrontabLab } from 'bindings/crontab.js';
import { type Looking, opened } from './crontab-look.ts';
import type { Held } from '../../engine/types/crontab.ts';

/** Where a job is moved to, by minutes from where its line has it. */
export interface Grip {
  line: number;
  by: number;
  /** The day that is looked at, from 0. */
  day: number;
}

/** The week while a job is moved, with the load of each of its minutes. */
export interface HeldWeek extends Held {
  line: number;
  minutes: Uint32Array;
}

/** The core's side of it. */
export class HeldJob {
  readonly #lab: CrontabLab;
  readonly #bound: number;

  private constructor(lab: CrontabLab, bound: number) {
    this.#lab = lab;
    this.#bound = bound;
  }

  /** Takes the job of a line; what was moved before stays moved. */
  static async take(looking: Looking, line: number): Promise<HeldJob> {
    const { lab, bound } = await opened(looking);
    lab.take(line);
    return new HeldJob(lab, bound);
  }

  move({ line, by, day }: Grip): HeldWeek {
    const held = this.#lab.held(by, day, this.#bound) as Held;
    return { ...held, line, minutes: this.#lab.minutes_held() };
  }

  drop(): void {
    this.#lab.free();
  }
}
