// Plays the envelope's way to each new result. The core has already computed that result, so any press can interrupt it.
import type { LitElement, ReactiveController } from 'lit';
import type { LabScreen } from '../../core/view.ts';
import type { Geometry } from '../../ui/diagram/geometry.ts';
import { animateAlong } from '../../ui/diagram/motion.ts';
import { type Leg, travelOf } from '../../ui/diagram/travel.ts';
import { decisionPace, Player } from '../../ui/player.ts';
import type { LabRun } from './run.ts';

export class Travel implements ReactiveController {
  readonly #host: LitElement;
  readonly #player: Player;
  #legs: Leg[] = [];
  #animated: Leg | undefined;
  #animation: Animation | undefined;

  /** The run's screens at the previous result and at the latest. */
  #screens: (LabScreen | undefined)[] = [];

  constructor(host: LitElement) {
    this.#host = host;
    this.#player = new Player(host);
    host.addController(this);
  }

  /** Undefined at rest. */
  get leg(): Leg | undefined {
    return this.#legs[this.#player.position];
  }

  /** Whether the consumer has finished an attempt on this way. */
  get hasAttempted(): boolean {
    return this.#legs.slice(0, this.#player.position + 1).some(({ attempt }) => attempt === 'ended');
  }

  /** What the counters and the gates' controls show until the envelope arrives. */
  get before(): LabScreen | undefined {
    return this.leg && this.#screens[0];
  }

  start({ screen, moved, movedIn = screen, options }: LabRun, geometry: Geometry): void {
    this.#screens = [this.#screens[1], screen];
    this.#legs = movedIn && !options.hidesDiagram ? travelOf(moved, movedIn, geometry) : [];
    this.#player.play(decisionPace(this.#legs.map(({ pause }) => pause)));
  }

  readonly skip = (): void => {
    if (this.leg) this.#player.skip();
  };

  hostUpdated(): void {
    const { leg } = this;
    if (leg === this.#animated) return;
    this.#animated = leg;
    this.#animation?.cancel();
    const message = this.#host.renderRoot.querySelector('.message');
    if (leg && message) this.#animation = animateAlong(message, leg.from, leg.routes, leg.to, this.#player.duration);
  }
}
