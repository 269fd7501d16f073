// Commits the session's values, and sends them again after a failed commit and at the exit.
//
// Some players, such as Moodle's for SCORM 1.2, send only the values that differ from the last commit, even if that commit was lost. A plain retry
// then succeeds with nothing in it. So a retry first commits a slightly different value, and then the real one.
import type { Runtime } from './runtime.ts';
import { equivalentScore, NOTE_PREFIX } from './score.ts';
import { respelled, SUSPEND_DATA } from './suspend-data.ts';

/** An older save is not repeated, because the learner may have worked on another device since. */
const REPEAT_WITHIN_MS = 5 * 60_000;

export class Outbox {
  readonly #runtime: Runtime;
  readonly #set: string;
  readonly #startedAt = performance.now();
  /** The values that were set since the last commit. */
  readonly #pending = new Map<string, string>();
  /** Every value that this session has set, and when it last set one. That clock also runs while the device sleeps. */
  readonly #values = new Map<string, string>();
  #setAt = 0;

  constructor(runtime: Runtime, set: string) {
    this.#runtime = runtime;
    this.#set = set;
  }

  set(element: string, value: string): boolean {
    const isAccepted = this.#runtime.set(element, value);
    if (!isAccepted) return false;
    this.#pending.set(element, value);
    this.#values.set(element, value);
    this.#setAt = Date.now();
    return true;
  }

  /** Whether the next commit has no progress to send. */
  get isIdle(): boolean {
    return this.#runtime.unconfirmed(this.#set).size + this.#pending.size === 0;
  }

  /** Makes the next commit send the session's values again, if the last of them is recent. A failed commit is retried anyway. */
  repeat(): void {
    const runtime = this.#runtime;
    const elapsed = Date.now() - this.#setAt;
    if (!this.isIdle || elapsed < 0 || elapsed > REPEAT_WITHIN_MS) return;
    // Another device may have added to a value since.
    const values = [...this.#values].map(([element, sent]) => [element, runtime.get(element) || sent] as const);
    if (runtime.version.sendsOnce) {
      for (const [element, value] of values) runtime.set(element, this.#equivalent(element, value));
      runtime.commit();
    }
    for (const [element, value] of values) runtime.set(element, value);
  }

  /** `isReachable` is false if the player's confirmation cannot be true. */
  commit(isReachable: boolean): boolean {
    const runtime = this.#runtime;
    const { sessionTime, formatTime, exit } = runtime.version;
    const lost = runtime.unconfirmed(this.#set);
    const { isIdle } = this;
    const isResent = this.#change(lost);
    const seconds = Math.round((performance.now() - this.#startedAt) / 1000);
    runtime.set(sessionTime, formatTime(Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60));
    // Without `suspend`, an LMS may start the next session with an empty record, even if the lab never loaded in this one.
    const isSuspended = runtime.set(exit, 'suspend');
    const isConfirmed = runtime.commit() && isSuspended && isResent && (isReachable || isIdle);
    if (isConfirmed) lost.clear();
    else for (const [element, value] of this.#pending) lost.set(element, value);
    this.#pending.clear();
    return isConfirmed;
  }

  /** Makes the player see the elements as changed, and returns whether it does. */
  #change(lost: Map<string, string>): boolean {
    const runtime = this.#runtime;
    if (lost.size === 0) return true;
    const values = [...lost].map(([element, sent]) => {
      // Another tab may have added to the value since.
      const value = this.#pending.get(element) || runtime.get(element) || sent;
      return { element, value, interim: this.#interim(element, value) };
    });
    // Open edX shows a read only the first of several values set in a row, so the codes go first and the location is not read back.
    values.sort((a, b) => Number(b.element === SUSPEND_DATA) - Number(a.element === SUSPEND_DATA));
    const isChanged = (element: string, value: string) => element === runtime.version.location || runtime.get(element) !== value;
    const results = values.map(
      ({ element, value, interim }) => interim === undefined || (runtime.set(element, interim) && isChanged(element, value)),
    );
    // If this commit fails too, the real values still differ from what the player last tried to send.
    runtime.commit();
    for (const { element, value } of values) results.push(runtime.set(element, value));
    return results.every(Boolean);
  }

  /** Unlike an interim value, it is no lower: the requests of a closing page can arrive in any order, and nothing retries them. */
  #equivalent(element: string, value: string): string {
    const { score, location } = this.#runtime.version;
    if (element === SUSPEND_DATA) return respelled(value);
    if (element === location) return NOTE_PREFIX + equivalentScore(Number(value.slice(NOTE_PREFIX.length)));
    if (element === `${score}.raw`) return equivalentScore(Number(value));
    return value === 'completed' ? 'passed' : value;
  }

  /** A different value that loses no codes if it stays, and that the next launch corrects if it is lower. Undefined if the value is not worth one. */
  #interim(element: string, value: string): string | undefined {
    const { score, statuses, location } = this.#runtime.version;
    // Moodle compares scores as numbers, so `8.0` would not differ from `8`.
    const nudged = (text: string, max: number) => (Number(text) + (Number(text) < max ? max : -max) / 10_000).toFixed(max === 1 ? 4 : 2);
    if (element === SUSPEND_DATA) return respelled(value);
    if (element === location) return NOTE_PREFIX + nudged(value.slice(NOTE_PREFIX.length), 100);
    if (element === `${score}.raw`) return nudged(value, 100);
    if (element === `${score}.scaled`) return nudged(value, 1);
    return statuses.find(([name, , done]) => name === element && value === done)?.[1];
  }
}
