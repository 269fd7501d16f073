// The page's client of the crontab worker.
import workerUrl from 'core:crontab/crontab-worker';
import type { Refusal as CrontabRefusal } from '../../engine/types/crontab.ts';
import type { Grip, HeldWeek } from './crontab-hand.ts';
import type { Looked, Looking } from './crontab-look.ts';
import type { Question } from './crontab-worker.ts';
import { Remote } from '../../engine/remote.ts';

export class Crontabs extends Remote<Question> {
  constructor() {
    super(workerUrl);
  }

  /** Reads a crontab and looks at a week of it; a code where it is none that is read. */
  look(looking: Looking): Promise<Looked | CrontabRefusal> {
    return this.ask(looking) as Promise<Looked | CrontabRefusal>;
  }

  /** Moves a job; `taken` is the crontab, where a hand has just taken it. */
  move(grip: Grip, taken?: Looking): Promise<HeldWeek> {
    return this.ask(taken ? { grip, taken } : { grip }) as Promise<HeldWeek>;
  }
}
