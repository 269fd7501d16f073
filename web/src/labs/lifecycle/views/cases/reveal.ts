// On a phone, case 1 starts with the queue, the consumer and the bank. These transitions keep track of the diagram's other parts.
import type { StateName, Transition } from '../../../../core/view.ts';
import { LATER_PARTS, type LaterPart } from '../../../../ui/diagram/parts.ts';

export interface Reveal {
  /** The run's count of opened links when the case's first screen was shown. */
  readonly openedAt: number;
  /** A state that a wrong option has led to stays, although that run is rewound. */
  readonly reached: readonly StateName[];
}

export const restart = (opened: number): Reveal => ({ openedAt: opened, reached: [] });

/** The envelope has come along `path`, apart from the transitions that are still `ahead`. */
export function advance(reveal: Reveal, path: Transition[], ahead: Transition[]): Reveal {
  const isAhead = ({ from, to }: Transition): boolean => ahead.some((it) => it.from === from && it.to === to);
  return { ...reveal, reached: [...new Set([...reveal.reached, ...path.filter((it) => !isAhead(it)).map(({ to }) => to)])] };
}

/** Undefined for a run that a link has opened, which did not come from the first screen. */
export function unreached({ openedAt, reached }: Reveal, opened: number): LaterPart[] | undefined {
  // The first question is asked as soon as the message is in the DLQ.
  return opened === openedAt ? LATER_PARTS.filter((part) => !reached.includes(part === 'gates' ? 'QUARANTINED' : part)) : undefined;
}
