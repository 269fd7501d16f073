// What the dock says about two workers.
import type { OverlapView } from '../../../core/types/delivery.ts';
import type { Announcement } from '../../../ui/answer.ts';
import { tones } from '../wording.ts';
import type { DeliveryText } from '../words.en.ts';
import { workerName } from './sequence.ts';
import type { WorkersText } from './words.en.ts';

export function lastStep({ trace, steps }: OverlapView, own: WorkersText, words: DeliveryText): string {
  const last = trace.at(-1);
  const step = last && steps[last.at]?.step;
  if (!step) return own.start;
  if (last.result === 'redelivered') return own.challenge;
  return `${own.ran(own.worker(workerName(last.worker)), words.step[step])} ${own.result[last.result]}`;
}

function explanation(view: OverlapView, own: WorkersText, words: DeliveryText): string {
  const { verdict, ending } = view.shared;
  if (verdict === 'exact') {
    if (!view.has_overlapped) return own.alone;
    if (view.worst?.verdict !== 'exact') return own.lucky;
    return view.trace.some(({ result }) => result === 'rolled_back') ? own.uniqueKey : own.safe;
  }
  if (!view.has_overlapped) return words.verdict[verdict];
  const passed = new Set(view.trace.filter(({ result }) => result === 'not_found').map(({ worker }) => worker));
  if (ending === 'paid_twice' && passed.size === 2) return own.race;
  return own.explained[ending] ?? words.verdict[verdict];
}

/** Why a worker cannot take a step. */
export function refusalOf({ workers }: OverlapView, worker: number, own: WorkersText): Announcement {
  return { code: '', words: own.cannot[workers[worker]?.status ?? 'finished'](workerName(worker), workerName(1 - worker)), tone: '' };
}

export function resultOf(view: OverlapView, own: WorkersText, words: DeliveryText): Announcement {
  const { verdict, ending } = view.shared;
  if (verdict === 'running') return { code: '', words: lastStep(view, own, words), tone: '' };
  const isLucky = verdict === 'exact' && view.worst?.verdict !== 'exact';
  return { code: '', words: own.outcome(words.ending[ending], explanation(view, own, words)), tone: isLucky ? '' : tones[verdict] };
}
