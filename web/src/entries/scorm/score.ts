// Reports the score and the completion status, and only when that raises them.
//
// Open edX's player answers every read of a score or a status with an empty string. There, the score is also noted in the location
// element as `dlqg1.SCORE`, so that a later session knows what it must not lower.
//
// `SCORE` is from 0 to 100. Without that note, the next solved exercise sets the score from the stored codes.
import type { Outbox } from './outbox.ts';
import type { Runtime } from './runtime.ts';

/** An LMS sets `passed` itself when the score reaches its mastery score. */
const FINAL_STATUSES = ['passed', 'completed'];

export const NOTE_PREFIX = 'dlqg1.';

export const pointsOf = ({ solved, total }: { solved: number; total: number }): number => Math.round((100 * solved) / total);

/** A different score that is the same grade: Moodle's gradebook keeps five decimals. */
export const equivalentScore = (points: number): string => (points + (points < 100 ? 1e-6 : -1e-6)).toFixed(6);

const numberIn = (text = ''): number | undefined => (Number.isNaN(Number.parseFloat(text)) ? undefined : Number.parseFloat(text));

export class Score {
  readonly #runtime: Runtime;
  readonly #outbox: Outbox;
  /** The status says that no score was ever reported, so an empty score is zero. */
  #isUnscored = false;
  /** A higher score is due, and the platform has not accepted all of its elements yet. */
  #isDue = false;

  constructor(runtime: Runtime, outbox: Outbox) {
    this.#runtime = runtime;
    this.#outbox = outbox;
  }

  /** SCORM 1.2 marks a part as completed if its session ends as `not attempted`. */
  begin(): void {
    for (const [element, open] of this.#runtime.version.statuses.slice(0, 1)) {
      const status = this.#runtime.get(element);
      this.#isUnscored ||= status === 'not attempted' || status === 'unknown';
      if (status === 'not attempted') this.#runtime.set(element, open);
    }
  }

  /** Returns the platform's score afterwards, or undefined if a call failed. `hasAdded`: this save has new codes. */
  report(count: { solved: number; total: number }, { isEmpty, hasAdded }: { isEmpty: boolean; hasAdded: boolean }): number | undefined {
    const raw = this.#runtime.get(`${this.#runtime.version.score}.raw`);
    if (raw === undefined) return undefined;
    const known = numberIn(raw) ?? (isEmpty ? undefined : this.#noted()) ?? (this.#isUnscored ? 0 : undefined);
    const points = pointsOf(count);
    if (known !== undefined && points < Math.floor(known)) return Math.round(known);
    // The last exit's two commits arrived out of order, or only the first did.
    const isEquivalent = known === Number(equivalentScore(points));
    this.#isDue ||= known === undefined ? hasAdded : points > known || isEquivalent;
    if (this.#isDue && !this.#writeScore(points, known)) return undefined;
    if (!this.#writeStatuses(count.solved === count.total, isEquivalent)) return undefined;
    this.#isDue = false;
    return points;
  }

  #noted(): number | undefined {
    const note = this.#runtime.get(this.#runtime.version.location);
    return note?.startsWith(NOTE_PREFIX) ? numberIn(note.slice(NOTE_PREFIX.length)) : undefined;
  }

  #writeScore(points: number, known: number | undefined): boolean {
    const { score, hasScaledScore, location } = this.#runtime.version;
    // SCORM 1.2 does not require a platform to have these two.
    this.#outbox.set(`${score}.min`, '0');
    this.#outbox.set(`${score}.max`, '100');
    // The raw score is last, because a later session takes it as proof of the others.
    const isAccepted =
      (!hasScaledScore || this.#outbox.set(`${score}.scaled`, String(points / 100))) && this.#outbox.set(`${score}.raw`, String(points));
    const isUnread = numberIn(this.#runtime.get(`${score}.raw`)) === undefined;
    if (isUnread) this.#outbox.set(location, NOTE_PREFIX + (isAccepted ? points : (known ?? 0)));
    if (isAccepted) this.#isUnscored = false;
    return isAccepted;
  }

  /** Open edX publishes the grade when a status is set, so a new score always comes with its statuses. */
  #writeStatuses(isComplete: boolean, isEquivalent: boolean): boolean {
    if (!this.#isDue && !isComplete) return true;
    const results = this.#runtime.version.statuses.map(([element, open, done]) => {
      const status = this.#runtime.get(element);
      if (status === undefined) return false;
      const isFinal = FINAL_STATUSES.includes(status) && !(isEquivalent && isComplete);
      if (isFinal || (status === '' && !this.#isDue)) return true;
      return this.#outbox.set(element, isComplete ? done : open);
    });
    return results.every(Boolean);
  }
}
