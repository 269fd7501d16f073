// On a phone, case 1 starts with the queue, the consumer and the bank. This keeps track of the diagram's other parts.
import type { StateName, Transition } from '../../../../core/view.ts';
import { LATER_PARTS, type LaterPart } from '../../../../ui/diagram/parts.ts';
import type { Leg } from '../../../../ui/diagram/travel.ts';

export class Reveal {
  /** A state that a wrong option has led to stays, although that run is rewound. */
  readonly #reached = new Set<StateName>();
  /** The run's count of opened links when the case's first screen was shown. */
  #openedAt: number | undefined;

  /** The case is at its first screen. */
  restart(opened: number): void {
    this.#reached.clear();
    this.#openedAt = opened;
  }

  /** False for a run that a link has opened, which did not come from that screen. */
  isFollowing(opened: number): boolean {
    return opened === this.#openedAt;
  }

  /** Records how far the envelope has come along `path`, and returns the parts that are still ahead of it. */
  advance(path: Transition[], leg: Leg | undefined): LaterPart[] {
    const ahead = leg?.remaining ?? [];
    const isAhead = ({ from, to }: Transition): boolean => ahead.some((it) => it.from === from && it.to === to);
    for (const transition of path) if (!isAhead(transition)) this.#reached.add(transition.to);
    // The first question is asked as soon as the message is in the DLQ.
    return LATER_PARTS.filter((part) => !this.#reached.has(part === 'gates' ? 'QUARANTINED' : part));
  }
}
