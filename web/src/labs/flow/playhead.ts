// Maps the player's frames to simulated time, so that playback can start and pause at any millisecond of a run.
import type { ReactiveControllerHost } from 'lit';
import { Player } from '../../ui/picture/player.ts';

const FRAME_MILLISECONDS = 25;

export class Playhead {
  readonly #player: Player;
  #times = [0];
  #isReported = true;

  /** `onPause` is called once each time that playback stops. */
  constructor(host: ReactiveControllerHost, onPause: (at: number) => void) {
    this.#player = new Player(host);
    host.addController({
      hostUpdated: () => {
        if (this.isPlaying || this.#isReported) return;
        this.#isReported = true;
        onPause(Math.round(this.at));
      },
    });
  }

  get at(): number {
    return this.#times[this.#player.position] ?? 0;
  }

  /** Where playback is paused, or will pause. */
  get target(): number {
    return this.#times.at(-1) ?? 0;
  }

  get isPlaying(): boolean {
    return this.#player.isPlaying;
  }

  readonly onTap = (event: Event): void => this.#player.onTap(event);

  seek(at: number): void {
    this.#start([at]);
  }

  /** `pace` gives the simulated time per unit of real time. */
  play(from: number, until: number, pace: (at: number) => number): void {
    const times = [];
    for (let at = from; at < until; at += pace(at) * FRAME_MILLISECONDS) times.push(at);
    this.#start([...times, until]);
  }

  #start(times: number[]): void {
    this.#times = times;
    this.#isReported = false;
    this.#player.play(times.slice(1).fill(FRAME_MILLISECONDS));
  }
}
