// What each lane shows of a run: the events of a timer or a worker, and the spans between them.
import type { Answer, Scene } from '../../core/types/timers.ts';
import { timerOf } from './wording.ts';

export type MarkKind = 'due' | 'claimed' | 'rang' | 'again' | 'absorbed' | 'failed' | 'nothing' | 'died';

/** `kept`: a worker holds the timer. `orphan`: its row is CLAIMED, but no worker holds it. */
export type SpanKind = 'lease' | 'kept' | 'orphan' | 'alive';

/** Times are in minutes. A fraction only orders the steps within one minute. */
export interface Lane {
  marks: { kind: MarkKind; at: number }[];
  spans: { kind: SpanKind; from: number; until: number }[];
}

interface TimedScene extends Scene {
  from: number;
  until: number;
}

/** Spreads the steps of `workers` over their minute. */
export function timedScenes(scenes: Scene[], workers: number[]): TimedScene[] {
  const stepsIn = (minute: number, end?: number) =>
    scenes.slice(0, end).filter(({ now, worker }) => now === minute && worker !== null && workers.includes(worker)).length;
  const starts = scenes.map(({ now }, index) => now + stepsIn(now, index + 1) / (stepsIn(now) + 1));
  return scenes.map((scene, index) => ({ ...scene, from: starts[index] ?? scene.now, until: starts[index + 1] ?? scene.now + 1 }));
}

export const eventOf = (answer: Answer | null): string | undefined => (typeof answer === 'string' ? answer : Object.keys(answer ?? {})[0]);

function extend(spans: Lane['spans'], kind: SpanKind, { from, until }: TimedScene): void {
  const last = spans.at(-1);
  if (last?.kind === kind && last.until === from) last.until = until;
  else spans.push({ kind, from, until });
}

const TIMER_EVENTS = ['rang', 'absorbed', 'failed', 'marked'] as const;

export function timerLane(timer: number, due: number, scenes: TimedScene[]): Lane {
  const marks: Lane['marks'] = [{ kind: 'due', at: due }];
  const spans: Lane['spans'] = [];
  const leases: Lane['spans'] = [];
  for (const scene of scenes) {
    const { answer, from } = scene;
    const event = answer && timerOf(answer) === timer && TIMER_EVENTS.find((it) => it === eventOf(answer));
    // A minute is too narrow for DONE beside an envelope.
    if (event && event !== 'marked')
      marks.push({ kind: event === 'rang' && marks.some(({ kind }) => kind === 'rang') ? 'again' : event, at: from });
    // A lease has no effect once its row is DONE.
    const lease = leases.at(-1);
    if (event === 'marked' && lease) lease.until = Math.min(lease.until, from);
    const expiry = answer && typeof answer === 'object' && 'claimed' in answer ? answer.claimed.leases[timer] : null;
    if (typeof expiry === 'number') leases.push({ kind: 'lease', from, until: expiry + 1 });
    if (scene.status[timer] === 'CLAIMED') extend(spans, scene.holders[timer] === null ? 'orphan' : 'kept', scene);
  }
  return { marks, spans: [...leases, ...spans] };
}

export function workerLane(worker: number, scenes: TimedScene[]): Lane {
  const { marks, spans }: Lane = { marks: [], spans: [] };
  for (const scene of scenes) {
    const event = eventOf(scene.answer);
    const next = scene.next[worker];
    if (scene.worker === worker && (event === 'died' || event === 'claimed')) marks.push({ kind: event, at: scene.from });
    const isIdleMinute = event === 'passed' && scene.until === scene.now + 1;
    if (isIdleMinute && scene.finds_nothing[worker]) marks.push({ kind: 'nothing', at: scene.now + 0.5 });
    if (next !== 'return') extend(spans, next === 'work' || next === 'mark' ? 'kept' : 'alive', scene);
  }
  return { marks, spans };
}
