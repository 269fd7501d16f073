// The words of the levels of timers, clocks and workflows in English.
import type { End } from './schedule-levels-view.ts';
import { counted } from '../../text/counted.ts';

export const words = {
  ends: (end: string) => `The run ends: ${end}.`,
  avoids: (ends: string) => `No run ends so: ${ends}.`,
  end: {
    open: 'not over yet',
    once: 'each rang once',
    absorbed: 'rang again, and the constraint made it once',
    dead_letter: 'put aside among the dead letters',
    silent: 'a timer will never ring, and nobody is told',
    doubled: 'something happened twice',
    current: 'kept',
    superseded: 'replaced by a write that had seen it',
    refused: 'refused, and the writer told',
    conflict: 'two values, and a reader has to choose',
    concurrent_lost: 'one of two concurrent writes is lost, and nobody is told',
    newest_lost: 'the newer write is lost behind an older one, and nobody is told',
    done_once: 'done, each step once',
    compensated: 'undone, as it should be',
    stuck: 'stuck for good',
    half_done: 'neither done nor undone',
  } satisfies Record<End, string>,
  choose: 'Choose in the lab, then try every run.',
  chosen: 'Chosen:',
  tryAll: 'Try every run',
  found: 'Runs that end otherwise:',
  run: (end: string, length: number) => `${end}, in ${counted(length, 'step')}`,
  play: 'Play this run',
  notReplayed: 'What was done here cannot be replayed. Begin this level again.',
  notAllowed: 'This level is about another choice than that. Begin it again.',
};
