// A hand on a bar of the picture: it takes a job, moves it by pointer or by keys, and lets it go.
import type { HeldWeek } from './crontab-hand.ts';
import type { Taken } from './picture-panel.ts';

/** A pointer moves a job by so many minutes at a time, where the picture is wide enough for no less. */
const SNAP = 5;

/** By how many minutes a key moves a job; with Shift it is one. */
const keys: Record<string, number> = { ArrowLeft: -5, ArrowDown: -5, ArrowRight: 5, ArrowUp: 5, PageDown: -60, PageUp: 60 };

interface Week {
  /** A hand takes a job: what is asked next is asked of the crontab as it is now. */
  take(): void;
  /** The week with a job at another place. */
  move(line: number, by: number): Promise<HeldWeek>;
  show(held: HeldWeek): void;
  /** The job is let go elsewhere. */
  settle(held: HeldWeek): void;
  /** The job is let go where it was. */
  rest(held: HeldWeek): void;
  fail(error: unknown): void;
}

export class Hand {
  readonly #week: Week;
  /** The job, and where it was when it was taken. */
  #taken: Taken | undefined;
  #wanted = 0;
  #held: HeldWeek | undefined;
  #isAsking = false;
  #isDropped = false;
  /** A pointer holds it. */
  #isPointed = false;

  constructor(week: Week) {
    this.#week = week;
  }

  get isBusy(): boolean {
    return this.#taken !== undefined;
  }

  readonly take = (event: PointerEvent, taken: Taken): void => {
    if (event.button !== 0 || this.#taken) return;
    const grip = event.currentTarget as HTMLElement;
    const width = grip.parentElement?.clientWidth ?? 1;
    const snap = taken.span > width / 4 ? SNAP : 1;
    grip.setPointerCapture(event.pointerId);
    this.#isPointed = true;
    this.#begin(taken);
    const start = event.clientX;
    const move = ({ clientX }: PointerEvent) => {
      const minutes = ((clientX - start) / width) * taken.span;
      this.#pull(taken.by + Math.round(minutes / snap) * snap);
    };
    const held = new AbortController();
    const end = (event: PointerEvent) => {
      held.abort();
      // Where the page was scrolled instead, the job goes back.
      if (event.type === 'pointercancel') this.#pull(taken.by);
      else move(event);
      this.#isPointed = false;
      this.drop();
    };
    // The picture is drawn anew meanwhile, and may lose the bar.
    addEventListener('pointermove', move, { signal: held.signal });
    addEventListener('pointerup', end, { signal: held.signal });
    addEventListener('pointercancel', end, { signal: held.signal });
  };

  readonly key = (event: KeyboardEvent, taken: Taken): void => {
    const step = keys[event.key];
    if (event.ctrlKey || event.metaKey || event.altKey || (step === undefined && event.key !== 'Home')) return;
    event.preventDefault();
    if (!this.#taken) this.#begin(taken);
    // `Home` is where its line has it.
    this.#pull(step === undefined ? 0 : (this.#isAsking ? this.#wanted : (this.#held?.by ?? taken.by)) + (event.shiftKey ? Math.sign(step) : step));
  };

  /** A bar that loses the focus to the one that a pointer takes lets nothing go. */
  readonly drop = (): void => {
    if (!this.#taken || this.#isPointed) return;
    this.#isDropped = true;
    if (!this.#isAsking) this.#end();
  };

  #begin(taken: Taken): void {
    this.#taken = taken;
    this.#wanted = taken.by;
    this.#held = undefined;
    this.#isDropped = false;
    this.#week.take();
    // What nobody can move says so when it is only touched.
    this.#pull(taken.by);
  }

  /** Asks where the job comes to stand; what is wanted meanwhile is asked next, and only the last of it. */
  #pull(by: number): void {
    this.#wanted = by;
    if (!this.#isAsking) void this.#ask();
  }

  async #ask(): Promise<void> {
    this.#isAsking = true;
    try {
      for (let asked: number | undefined; this.#taken && asked !== this.#wanted; ) {
        asked = this.#wanted;
        this.#held = await this.#week.move(this.#taken.line, asked);
        this.#week.show(this.#held);
      }
    } catch (error) {
      this.#taken = undefined;
      this.#week.fail(error);
    }
    this.#isAsking = false;
    if (this.#isDropped) this.#end();
  }

  #end(): void {
    const [held, taken] = [this.#held, this.#taken];
    this.#taken = undefined;
    this.#isDropped = false;
    if (!held || !taken) return;
    if (held.by === taken.by) this.#week.rest(held);
    else this.#week.settle(held);
  }
}
