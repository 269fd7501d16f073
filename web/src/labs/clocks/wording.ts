// What the clocks' values are in words: steps, stamps, and what became of writes.
import type { Change, ClockEvent, ClocksView, Fate, PathStepView, Stamp, WriterView } from '../../core/types/clocks.ts';
import type { Announcement } from '../../ui/answer.ts';
import type { ClocksText, Edits } from './words.en.ts';

export const letterOf = (writer: number): string => 'ABC'.charAt(writer);

/** Whose step it is. */
export const writerOf = (action: string): number => Number(action.charAt(1));

const TICKS_PER_SECOND = 2;

/** The run starts at 12:00:10, so that every clock stays within that minute. */
const START_SECOND = 10;

/** A duration in seconds; it may be negative. */
export const secondsOf = (ticks: number): string => String(ticks / TICKS_PER_SECOND).replace('-', '−');

export const secondAt = (tick: number): number => START_SECOND + tick / TICKS_PER_SECOND;

export const timeOf = (tick: number): string => `12:00:${secondAt(tick).toFixed(1).padStart(4, '0')}`;

export const skewWords = (offset: number, { off, seconds }: ClocksText): string =>
  offset === 0 ? off.right : (offset > 0 ? off.ahead : off.behind)(seconds(secondsOf(Math.abs(offset))));

/** The value of a write. A later write has a higher price. */
export const priceOf = (write: number, words: ClocksText): string => words.price((write + 1) * 10);

export const pricesOf = (writes: number[], words: ClocksText): string => writes.map((write) => priceOf(write, words)).join(words.and);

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
  const says = skewWords(offset, words);
  return [words.set.name(says), words.set.does(says)];
}

/** The value by which the policy orders a write. */
export function stampWords(stamp: Stamp, words: ClocksText): string {
  const { stamp: say } = words;
  if ('wall_clock' in stamp) return say.wall_clock(timeOf(stamp.wall_clock));
  if ('version' in stamp) return say.version(stamp.version);
  if ('counter' in stamp) return say.counter(stamp.counter);
  if ('vector' in stamp) {
    return say.vector(stamp.vector.map((known, writer) => `${letterOf(writer)} ${known}`).join(', '));
  }
  return stamp.arrival === null ? words.unnumbered : say.arrival(stamp.arrival);
}

export const measuredWords = ({ stopwatch: { wall, monotonic, boottime } }: WriterView, words: ClocksText): string =>
  words.measured(secondsOf(wall), secondsOf(monotonic), secondsOf(boottime));

/** The write that a step sends or that arrives by it: while one is on its way, its writer makes no other. */
export const writeOf = ({ action, view }: PathStepView): number => view.writes.findLastIndex(({ writer }) => writer === writerOf(action));

export const editsOf = ({ writes }: ClocksView): Edits => ({
  lost: writes.filter(({ fate }) => isLost(fate)).length,
  rejected: writes.filter(({ fate }) => fate === 'refused').length,
});

/** What would become of a writer's next write. */
export function wouldWords(write: number, fate: Fate, words: ClocksText): string {
  const { would, fates } = words;
  if (fate === 'current') return would.stay(priceOf(write, words));
  return fate === 'newest_lost' ? would.go(priceOf(write, words)) : would.be(priceOf(write, words), fates[fate]);
}

/** A step in words: what was done, what whoever did it heard, and what nobody heard. */
export function stepWords(step: PathStepView, words: ClocksText): string {
  const { action, view } = step;
  const letter = action.charAt(0);
  const { told } = words;
  if (letter === '' || letter === 't') return told.passed(timeOf(view.now), view.writers.map(({ wall }, writer) => `${letterOf(writer)} ${timeOf(wall)}`).join(', '));
  const writer = words.writer(letterOf(writerOf(action)));
  const event = eventWords(action, words);
  if (event) return words.clockDoes(writer, event[1]);
  if (letter === 'r') return told.read(writer, pricesOf(view.record, words));
  if (letter === 'g') return told.started(writer);
  if (letter === 'h') return told.stopped(writer, measuredWords(view.writers[writerOf(action)] as WriterView, words));
  const write = view.writes[writeOf(step)];
  if (letter === 'w' && write) return told.sent(writer, priceOf(writeOf(step), words), stampWords(write.stamp, words));
  return arrivalWords(step, writer, words);
}

function arrivalWords(step: PathStepView, writer: string, words: ClocksText): string {
  const { answer, changes, view } = step;
  const { told } = words;
  const write = writeOf(step);
  if (answer === 'stale') return told.stale(writer, priceOf(write, words));
  if (answer === 'conflict') return told.conflict(pricesOf(view.record, words));
  const arrives = isLost(view.writes[write]?.fate) ? told.dropped(writer) : told.kept(writer, priceOf(write, words));
  return `${arrives} ${lostWords(changes, words)}`.trim();
}

/** What was lost by a step, and why; empty where nothing was. */
export function lostWords(changes: Change[], words: ClocksText): string {
  const lost = changes.filter(({ fate }) => isLost(fate));
  if (lost.length === 0) return '';
  const why = lost.some(({ fate }) => fate === 'newest_lost') ? words.why.newest_lost : words.why.concurrent_lost;
  return `${words.lost(pricesOf(lost.map(({ write }) => write), words), lost.length > 1)} ${why}`;
}

/** What the last step came to, for the line under the picture. */
export function toldOf(step: PathStepView, words: ClocksText): Announcement {
  const lost = step.changes.find(({ fate }) => isLost(fate));
  if (lost) return { code: '', words: stepWords(step, words), tone: 'held' };
  return { code: '', words: stepWords(step, words), tone: step.answer === 'ok' ? 'good' : '' };
}

/** What was done, in short, for the timeline. */
export function actionWords(action: string, words: ClocksText): string {
  const letter = action.charAt(0);
  if (letter === 't') return words.pass;
  const event = eventWords(action, words);
  const known: Record<string, string> = { r: words.read, w: words.write, a: words.arrive, g: words.startWatch, h: words.stopWatch };
  return `${letterOf(writerOf(action))}: ${event?.[0] ?? known[letter] ?? ''}`;
}
