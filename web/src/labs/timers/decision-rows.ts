// The rows of the decision's picture: what the worker does, and what becomes of each timer.
import type { Scene, ScreenView } from '../../core/types/timers.ts';
import type { Cell, EventRow } from '../../ui/decision/event-table.ts';
import { eventOf } from './lane-events.ts';
import { clock, timerOf } from './wording.ts';
import type { TimersText } from './words.en.ts';

export interface TimerRow extends EventRow {
  /** A timer's job runs in this row. */
  run?: 'first' | 'again';
  isCrash?: boolean;
}

type Words = TimersText['events'];

const forTimer = (timer: number, worker: Cell, cell: Cell): Cell[] => Object.assign([worker], { [timer + 1]: cell });

/** `hasLeases` is false where a lease has no effect on the run, and would give the answer away. */
function rowsOfScene(scenes: Scene[], index: number, hasLeases: boolean, words: Words): Omit<TimerRow, 'time'>[] {
  const { answer, status, holders, leases, worker } = scenes[index] as Scene;
  const event = eventOf(answer);
  const timer = answer ? timerOf(answer) : 0;
  const [before, after] = [scenes[index - 1], scenes[index + 1]].map((it) => eventOf(it?.answer ?? null));
  const isRecovering = scenes.slice(0, index).some((it) => it.answer === 'died');
  const isUnharmed = scenes.every((it) => it.answer !== 'died');
  const wasSent = (it: string | undefined) => it === 'rang' || it === 'absorbed';
  const marksFirst = scenes.map((it) => eventOf(it.answer)).find((it) => it === 'marked' || wasSent(it)) === 'marked';

  if (event === 'died') return [{ isCrash: true, cells: [{ sign: 'crash', text: words.crash, tone: 'bad' }] }];
  if (event === 'locked' && (isUnharmed || after === 'died'))
    return [{ cells: [{ text: words.polls }, ...status.map((text) => ({ text }))] }];
  if (event === 'claimed') {
    const isReclaim = scenes[index - 1]?.status.includes('CLAIMED');
    const action = isReclaim ? words.reclaims : !isRecovering ? words.claims : worker === 0 ? words.restartClaims : words.standbyClaims;
    const claim = (lease: number | null = null) => (hasLeases && lease !== null ? `CLAIMED\n${words.until(clock(lease))}` : 'CLAIMED');
    return [{ cells: [{ text: action }, ...holders.map((holder, it) => (holder === null ? undefined : { text: claim(leases[it]) }))] }];
  }
  // A send and the DONE of the same timer share a row, unless a crash comes between them.
  if (event === 'marked' && !wasSent(marksFirst ? after : before))
    return [{ cells: forTimer(timer, { text: words.marks(timer + 1) }, { text: 'DONE' }) }];
  if (!wasSent(event)) return [];
  const isDone = marksFirst || after === 'marked';
  const run = event === 'absorbed' ? 'again' : 'first';
  const action = (marksFirst ? words.marksAndSends : isDone ? words.sendsAndMarks : words.sends)(timer + 1);
  const result: Cell = { sign: 'message', text: run === 'again' ? words.again : words.sent, tone: run === 'again' ? 'partial' : 'good' };
  return [{ run, cells: forTimer(timer, { text: action }, result) }];
}

export function decisionRows({ scenes, view }: ScreenView, option: string | undefined, words: Words): TimerRow[] {
  const rows: TimerRow[] = scenes.flatMap(({ now }, index) =>
    rowsOfScene(scenes, index, option !== 'done', words).map((row) => ({ ...row, time: clock(now) })),
  );
  const lost = view.rows.map(({ verdict }): Cell | undefined =>
    verdict === 'silent' ? { sign: 'mark', text: words.lost, tone: 'bad' } : undefined,
  );
  if (lost.some(Boolean))
    rows.push({ time: clock(view.now), cells: [{ text: option === 'standby' ? words.standbyFinds : words.restartFinds }, ...lost] });
  return rows;
}
