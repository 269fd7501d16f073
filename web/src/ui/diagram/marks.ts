// What the picture of a run says, from the core's screen: the arrows, the one refusal, the gates' marks, gate 1's reading and the coins.
import type { Gate, LabScreen, StateName, Transition, Verdict } from '../../core/view.ts';
import type { GateRowName } from './geometry.ts';

/** What a case knows about a run, beyond the core's screen. */
export interface Staging {
  /** Nothing runs the gates. */
  hasNoGates?: boolean | undefined;
  /** The earlier attempt is a call that timed out. */
  isTimeout?: boolean | undefined;
}

/** One time that the side effect ran, or may have. */
export interface Coin {
  cause: 'timeout' | 'earlier' | 'delivery' | 'redrive';
  isUnknown: boolean;
}

/** Where the message is, as gate 1 reads it. `refused` has the state that the gate saw. */
export type Quarantine = { is: 'notYet' | 'never' | 'inside' | 'held' | 'left' } | { is: 'refused'; state: StateName };

export interface Marks {
  /** The only refusal that is marked. */
  refusal: Transition | undefined;
  /** The arrows that were taken, without any earlier refusal. */
  path: Transition[];
  verdicts: Record<GateRowName, Verdict[]>;
  quarantine: Quarantine;
  /** It is HELD because the consumer failed, and not because a gate refused. */
  hasFailedAgain: boolean;
  /** The earlier attempt's comes first. */
  coins: Coin[];
  /** The inputs that failed when the side effect last ran, but that no gate checked. Gate 4's has a coin instead. */
  unchecked: Gate[];
}

function quarantineOf({ view: { record }, moments, refusal }: LabScreen): Quarantine {
  if (record.state === 'QUARANTINED') return { is: 'inside' };
  if (refusal?.refused_by === 'quarantined') return { is: 'refused', state: refusal.from };
  if (record.state === 'HELD') return { is: 'held' };
  if (moments.some(({ place, state }) => place === 'behind' && (state === 'QUARANTINED' || state === 'HELD'))) return { is: 'left' };
  return { is: record.state === 'READY' || record.state === 'RETRY' ? 'notYet' : 'never' };
}

function coinsOf({ effect, accepted }: LabScreen, { isTimeout }: Staging): Coin[] {
  const earlier: Coin[] = effect === 'none' ? [] : [{ cause: isTimeout ? 'timeout' : 'earlier', isUnknown: effect === 'unknown' }];
  return [...earlier, ...accepted.map(({ at }): Coin => ({ cause: at === 'receive' ? 'delivery' : 'redrive', isUnknown: false }))];
}

export function marksOf(screen: LabScreen, staging: Staging = {}): Marks {
  const { view, accepted } = screen;
  const refusal = screen.refusal ?? undefined;
  // A receive checks two of the redrive's gates, and has no row of its own.
  const refusedIn = refusal?.at === 'consume' ? 'consume' : 'redrive';
  const verdictsOf = (row: GateRowName): Verdict[] =>
    (row === 'redrive' ? view.redrive_gates : view.final_gates).map(({ gate, verdict }) => {
      if (row === refusedIn && gate === refusal?.refused_by) return 'stopped';
      if (staging.hasNoGates) return 'off';
      return verdict === 'stopped' ? 'not_reached' : verdict;
    });
  return {
    refusal,
    path: [...screen.path.filter(({ refused_by }) => !refused_by), ...(refusal ? [refusal] : [])],
    verdicts: { redrive: verdictsOf('redrive'), consume: verdictsOf('consume') },
    quarantine: quarantineOf(screen),
    hasFailedAgain: view.record.hold !== null && !refusal,
    coins: coinsOf(screen, staging),
    unchecked: accepted.at(-1)?.unchecked.filter((gate) => gate !== 'known_effect') ?? [],
  };
}
