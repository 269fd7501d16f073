// What the clocks' values are in words: steps, stamps, and what became of writes.
import type { Answer, Change, ClockEvent, Fate, PathStepView, Stamp, WriterView } from '../../engine/types/clocks.ts';
import type { Announcement } from '../../parts/answer.ts';
import type { ClocksText } from './texts.ts';

export const letterOf = (writer: number): string => 'ABC'.charAt(writer);

/** Whose step it is. */
export const writerOf = (action: string): number => Number(action.charAt(1));

/** A number that may be negative. */
export const signed = (number: number): string => String(number).replace('-', '−');

/** Writes are counted from 0, and read from 1. */
export const numbersOf = (writes: number[], words: ClocksText): string => writes.map((write) => write + 1).join(words.and);

export const isLost = (fate: Fate | undefined): boolean => fate === 'newest_lost' || fate === 'concurrent_lost';

export const signs: Record<Fate, string> = { sent: '…', current: '✓', superseded: '✓', refused: '!', conflict: '+', concurrent_lost: '✕', newest_lost: '✕' };

export const tones: Record<Fate, Announcement['tone']> = { sent: '', current: 'good', superseded: 'good', refused: '', conflict: '', concurrent_lost: 'held', newest_lost: 'held' };

/** What happens to a clock, by the letter that a link has for it. */
export const eventOf: Record<string, ClockEvent> = { d: 'drift', b: 'step_back', l: 'leap_stepped', s: 'leap_smeared', z: 'suspend' };

/** What happens to a clock by an action: its name, and what the clock does; none where it is another action. */
export function eventWords(action: string, words: ClocksText): readonly [name: string, does: string] | undefined {
  const event = eventOf[action.charAt(0)];
  if (event) return words.clocks[event] as [string, string];
  if (!action.startsWith('o')) return undefined;
  const offset = Number(action.slice(2));
  const { right, ahead, behind } = words.off;
  const says = offset === 0 ? right : offset > 0 ? ahead(offset) : behind(-offset);
  return [words.set.name(says), words.set.does(says)];
}

/** By what a write is put in order: as it stands beside its mark, and in words. */
export function stampWords(stamp: Stamp, words: ClocksText): { short: string; long: string } {
  const { stamp: say } = words;
  if ('wall_clock' in stamp) return { short: signed(stamp.wall_clock), long: say.wall_clock(signed(stamp.wall_clock)) };
  if ('version' in stamp) return { short: `v${stamp.version}`, long: say.version(stamp.version) };
  if ('counter' in stamp) return { short: String(stamp.counter), long: say.counter(stamp.counter) };
  if ('vector' in stamp) {
    return { short: stamp.vector.join(','), long: say.vector(stamp.vector.map((known, writer) => `${letterOf(writer)} ${known}`).join(', ')) };
  }
  return stamp.arrival === null ? { short: '', long: words.unnumbered } : { short: `#${stamp.arrival}`, long: say.arrival(stamp.arrival) };
}

export const measuredWords = ({ stopwatch: { wall, monotonic, boottime } }: WriterView, words: ClocksText): string =>
  words.measured(signed(wall), String(monotonic), String(boottime));

/** The write that a step sends or that arrives by it: while one is on its way, its writer makes no other. */
export const writeOf = ({ action, view }: PathStepView): number => view.writes.findLastIndex(({ writer }) => writer === writerOf(action));

/** What would become of a writer's next write. */
export function wouldWords(write: number, fate: Fate, { would, fates }: ClocksText): string {
  if (fate === 'current') return would.stay(write + 1);
  return fate === 'newest_lost' ? would.go(write + 1) : would.be(write + 1, fates[fate]);
}

/** A step in words: what was done, what whoever did it heard, and what nobody heard. */
export function stepWords(step: PathStepView, words: ClocksText): string {
  const { action, view } = step;
  const letter = action.charAt(0);
  const { told } = words;
  if (letter === '' || letter === 't') return told.passed(view.now, view.writers.map(({ wall }, writer) => `${letterOf(writer)} ${signed(wall)}`).join(', '));
  const writer = words.writer(letterOf(writerOf(action)));
  const event = eventWords(action, words);
  if (event) return words.clockDoes(writer, event[1]);
  if (letter === 'r') return told.read(writer, numbersOf(view.record, words));
  if (letter === 'g') return told.started(writer);
  if (letter === 'h') return told.stopped(writer, measuredWords(view.writers[writerOf(action)] as WriterView, words));
  const write = view.writes[writeOf(step)];
  if (letter === 'w' && write) return told.sent(writer, writeOf(step) + 1, stampWords(write.stamp, words).long);
  return arrivalWords(step, writer, words);
}

function arrivalWords(step: PathStepView, writer: string, words: ClocksText): string {
  const { answer, changes, view } = step;
  const { told } = words;
  const write = writeOf(step);
  if (answer === 'stale') return told.stale(writer, write + 1);
  if (answer === 'conflict') return told.conflict(numbersOf(view.record, words));
  const arrives = isLost(view.writes[write]?.fate) ? told.dropped(writer, write + 1) : told.kept(writer, write + 1);
  return `${arrives} ${lostWords(changes, words)}`.trim();
}

/** What was lost by a step, and why; empty where nothing was. */
export function lostWords(changes: Change[], words: ClocksText): string {
  const lost = changes.filter(({ fate }) => isLost(fate));
  if (lost.length === 0) return '';
  const why = lost.some(({ fate }) => fate === 'newest_lost') ? words.why.newest_lost : words.why.concurrent_lost;
  return `${words.lost(numbersOf(lost.map(({ write }) => write), words), lost.length > 1)} ${why}`;
}

/** What the last step came to, for the line under the picture. */
export function toldOf(step: PathStepView, words: ClocksText): Announcement {
  const lost = step.changes.find(({ fate }) => isLost(fate));
  if (lost) return { code: '', words: stepWords(step, words), tone: 'held' };
  return { code: '', words: stepWords(step, words), tone: step.answer === 'ok' ? 'good' : '' };
}

export const codeOf = (answer: Answer): string => (typeof answer === 'string' ? answer : `refused:${answer.refused}`);

/** What was done, in short, for the timeline. */
export function actionWords(action: string, words: ClocksText): string {
  const letter = action.charAt(0);
  if (letter === 't') return words.pass;
  const event = eventWords(action, words);
  const known: Record<string, string> = { r: words.read, w: words.write, a: words.arrive, g: words.startWatch, h: words.stopWatch };
  return `${letterOf(writerOf(action))}: ${event?.[0] ?? known[letter] ?? ''}`;
}
