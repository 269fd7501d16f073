// Plays the current branch step by step, as the model checker does with a counterexample.
import type { ReactiveController, ReactiveControllerHost } from 'lit';
import { wide } from '../../../../ui/diagram/geometry.ts';
import { travelOf } from '../../../../ui/diagram/travel.ts';
import { isMotionReduced, Player } from '../../../../ui/picture/player.ts';
import type { LabRun } from '../../run.ts';

/** The time to read a step's result, in milliseconds. */
const PAUSE = 900;

/** Clock ticks come in long rows. */
const TICK_PAUSE = 150;

export class Replay implements ReactiveController {
  isPlaying = false;
  /** Each step is a run of one frame, because the core gives the next only when it is taken. */
  readonly #player = new Player({ requestUpdate: () => queueMicrotask(() => this.#advance()) });
  /** The count of the result that is being shown. */
  #count = 0;
  readonly #host: ReactiveControllerHost;
  readonly #run: LabRun;

  constructor(host: ReactiveControllerHost, run: LabRun) {
    this.#host = host;
    this.#run = run;
    host.addController(this);
  }

  /** Any command of the user ends the replay. */
  hostUpdate(): void {
    if (this.isPlaying && this.#run.count !== this.#count) this.pause();
  }

  hostDisconnected(): void {
    this.pause();
  }

  /** Continues from the current step, or starts again at the end of the branch. */
  play(): void {
    if (!this.#run.canRedo) this.#run.jump(0);
    this.#schedule();
  }

  pause(): void {
    this.isPlaying = false;
    this.#player.pause();
    this.#host.requestUpdate();
  }

  #advance(): void {
    if (!this.isPlaying || !this.#player.isAtEnd) return;
    this.#run.forward();
    this.#schedule();
  }

  #schedule(): void {
    this.pause();
    const run = this.#run;
    const { screen } = run;
    this.#count = run.count;
    if (!run.canRedo) return;
    const isTick = screen?.moments.some(({ place, action }) => place === 'here' && action === 'tick');
    const legs = screen && !isMotionReduced() ? travelOf(screen.moved, screen, wide) : [];
    this.#player.show([isTick ? TICK_PAUSE : legs.reduce((sum, { pause }) => sum + pause, PAUSE)], 0);
    this.#player.resume();
    this.isPlaying = true;
  }
}
