// Plays the envelope's way to each new result. The core has already computed that result, so any press can interrupt it.
import type { LitElement, ReactiveController } from 'lit';
import type { LabScreen } from '../../../../core/view.ts';
import type { Geometry } from '../../../../ui/diagram/geometry.ts';
import { animateAlong } from '../../../../ui/diagram/motion.ts';
import { type Leg, travelOf } from '../../../../ui/diagram/travel.ts';
import { decisionPace, Player } from '../../../../ui/picture/player.ts';
import type { LabRun, Playback } from '../../run.ts';

export class Travel implements ReactiveController {
  readonly #host: LitElement;
  readonly #player: Player;
  #legs: Leg[] = [];
  #playback: Playback | undefined;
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

  /** What the counters and the gates' inputs show during the current move. */
  get before(): LabScreen | undefined {
    return this.leg && (this.#screenBefore(0) ?? this.#screens[0]);
  }

  /** What the consumer and the bank show, until that is the result. */
  get downstream(): LabScreen | undefined {
    if (this.#screenBefore(0)) return this.#screenBefore(this.leg?.attempt === 'ended' ? 1 : 0);
    return this.#legs.slice(0, this.#player.position + 1).some(({ attempt }) => attempt === 'ended') ? undefined : this.before;
  }

  /** In a prepared run, the screen before the current move or a later one. */
  #screenBefore(ahead: number): LabScreen | undefined {
    const { before = [] } = this.#playback ?? {};
    return this.leg && before[before.length - this.leg.remaining.length + ahead];
  }

  start({ screen, playback, options }: LabRun, geometry: Geometry): void {
    this.#screens = [this.#screens[1], screen];
    this.#playback = playback;
    this.#legs = playback && !options.hidesDiagram ? travelOf(playback.moved, playback.screen, geometry) : [];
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
