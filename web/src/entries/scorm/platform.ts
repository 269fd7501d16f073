// Saves the learner's progress on the course platform, and retries with backoff until the platform confirms it.
//
// A player may answer reads from a copy that another tab has outdated, so only what this session adds is ever written. A page that
// knows its copy to be outdated does not even commit without new work, because a commit may send that copy again.
import type { Backup } from './backup.ts';
import { Outbox } from './outbox.ts';
import type { Runtime } from './runtime.ts';
import { pointsOf, Score } from './score.ts';
import { linesOf, type Packed, type Progress, SolvedWork, SUSPEND_DATA } from './suspend-data.ts';

const FIRST_RETRY_MS = 1000;
const MAX_RETRY_MS = 60_000;

export type SaveState =
  /** `omitted` are this session's codes that did not fit. `receipts` counts the exercises whose codes did not fit earlier. */
  | { kind: 'saved'; score: number; omitted: string[]; receipts: number }
  /** `unread`: the stored progress could not be loaded either. */
  | { kind: 'unsaved' | 'unread'; codes: string[] }
  /** Another page has saved since, and this one has nothing to add. */
  | { kind: 'outdated'; score: number }
  | { kind: 'loading' };

interface Listener {
  /** Receives stored lines for the lab to verify. */
  restore(lines: string[]): void;
  show(state: SaveState): void;
}

export class Platform {
  readonly #runtime: Runtime;
  readonly #set: string;
  readonly #work: SolvedWork;
  readonly #listener: Listener;
  readonly #outbox: Outbox;
  readonly #score: Score;
  readonly #backup: Backup | undefined;
  /** The record at the first read. */
  #initial: string[] = [];
  /** The backup's codes that the lab was given. */
  #recovered: string[] = [];
  /** The codes that are not new work: those of the record and the backup, and those that this page has saved. */
  readonly #settled: string[] = [];
  /** The stored lines that the lab was given; undefined until a read succeeds. */
  #restored: Set<string> | undefined;
  #failures = 0;
  #retry: ReturnType<typeof setTimeout> | undefined;

  constructor(runtime: Runtime, set: string, listener: Listener, backup?: Backup) {
    this.#backup = backup;
    this.#runtime = runtime;
    this.#set = set;
    this.#work = new SolvedWork(set);
    this.#listener = listener;
    this.#outbox = new Outbox(runtime, set);
    this.#score = new Score(runtime, this.#outbox);
  }

  /** Call it before the lab starts. */
  load(): void {
    if (!this.#read()) this.#finish({ kind: 'unread', codes: [] });
  }

  report(progress: Progress): void {
    this.#work.add(progress);
    this.#backup?.keep(this.#work.lacking(this.#work.codes, this.#initial));
    this.save();
  }

  /** The learner's codes in this browser that the record lacks, but that may be of another course or attempt. */
  get offered(): string[] {
    const known = this.#restored && [...this.#restored, ...this.#recovered, ...this.#work.codes];
    return known ? this.#work.lacking(this.#backup?.unanswered ?? [], known) : [];
  }

  answerOffer(isAccepted: boolean): void {
    const { offered } = this;
    this.#backup?.noteAnswer();
    if (!isAccepted) return;
    this.#backup?.keep(offered);
    this.#recovered.push(...offered);
    this.#listener.restore([...(this.#restored ?? []), ...this.#recovered]);
  }

  /** Repeats a failed save now. */
  retry(): void {
    if (this.#failures > 0) this.save();
  }

  /** Call it when the page is shown again. It gives the lab what the learner has solved meanwhile in this browser. */
  resume(): void {
    if (!this.#restored || !this.#backup?.isSuperseded) return;
    this.#recover([...this.#restored]);
    this.#listener.restore([...this.#restored, ...this.#recovered]);
  }

  end(): void {
    // Moodle and Open edX can confirm a save that they lost, and a learner who has finished has no reason to launch again.
    if (this.#backup?.hasLatestSave) this.#outbox.repeat();
    this.save();
    clearTimeout(this.#retry);
    if (!this.#isOutdated) this.#runtime.close();
  }

  get #isOutdated(): boolean {
    // A frame that was loaded again knows only that the backup has more, until its lab has verified that.
    const isCatchingUp = this.#runtime.isReloaded(this.#set) && this.#recovered.length > 0 && !this.#work.count([]);
    return (isCatchingUp || Boolean(this.#backup?.isSuperseded)) && this.#outbox.isIdle && this.#newWork.length === 0;
  }

  get #newWork(): string[] {
    const verified = this.#settled.filter((line) => this.#work.has(line));
    return this.#work.lacking(this.#work.codes, verified);
  }

  save(): void {
    const stored = this.#read();
    const count = this.#work.count(stored ?? []);
    if (stored && this.#isOutdated) {
      this.#finish(count ? { kind: 'outdated', score: pointsOf(count) } : { kind: 'loading' });
      return;
    }
    this.#score.begin();
    // Without the stored lines, a write could erase them, and the count is only a lower bound.
    const packed = stored && count && this.#write(stored);
    const hasAdded = stored !== undefined && packed?.lines !== stored;
    const score = count && this.#score.report(count, { isEmpty: stored?.length === 0, hasAdded });
    if (!this.#outbox.isIdle) this.#backup?.noteSave();
    // Moodle and Open edX confirm a commit that never reaches their server.
    const isCommitted = this.#outbox.commit(globalThis.navigator?.onLine !== false);
    if (stored && !count) this.#finish({ kind: 'loading' });
    else if (stored && packed && score !== undefined && isCommitted) {
      this.#settled.push(...this.#newWork);
      this.#finish({ kind: 'saved', score, omitted: packed.omitted, receipts: this.#work.receipted(stored).length });
    } else this.#finish({ kind: this.#restored ? 'unsaved' : 'unread', codes: this.#work.codes });
  }

  /** Undefined if the read failed. */
  #read(): string[] | undefined {
    const text = this.#runtime.open() ? this.#runtime.get(SUSPEND_DATA) : undefined;
    if (text === undefined) return undefined;
    // This package never empties the value, so an empty read after a full one is a failure without an error code.
    const lines = text ? linesOf(text) : [...(this.#restored ?? [])];
    if (!this.#restored) this.#begin(lines);
    const all = [...lines, ...this.#recovered];
    const hasNewLines = (this.#restored ? lines : all).some((line) => !this.#restored?.has(line) && !this.#work.has(line));
    this.#restored = new Set([...(this.#restored ?? []), ...lines]);
    if (hasNewLines) this.#listener.restore(all);
    return lines;
  }

  #begin(record: string[]): void {
    const runtime = this.#runtime;
    this.#initial = record;
    this.#backup?.adopt(record);
    if (!runtime.isReloaded(this.#set)) this.#backup?.noteRecord(record, (code) => this.#work.lacking([code], record).length === 0);
    this.#recover(record);
    // This page may never commit, but the platform may when it closes the session itself.
    if (this.#isOutdated) runtime.set(runtime.version.exit, 'suspend');
  }

  #recover(record: string[]): void {
    this.#recovered = this.#work.lacking(this.#backup?.codes ?? [], record);
    this.#settled.push(...record, ...this.#recovered);
  }

  /** Returns `stored` itself if there is nothing to add. Reads the value back, because a platform may cut it and still report success. */
  #write(stored: string[]): Packed | undefined {
    if (!this.#work.addsTo(stored, this.#restored ?? [])) return { lines: stored, omitted: [] };
    const before = stored.join('\n');
    // A lower limit must not push out what the platform has already accepted.
    const limits = this.#runtime.version.limits.filter((limit, index) => index === 0 || before.length <= limit);
    for (const limit of limits) {
      const packed = this.#work.pack(stored, Math.max(limit, before.length));
      if (packed.lines.every((line) => stored.includes(line))) return { ...packed, lines: stored };
      const text = (this.#backup?.marked(packed.lines, limit) ?? packed.lines).join('\n');
      if (!this.#outbox.set(SUSPEND_DATA, text)) continue;
      const written = this.#runtime.get(SUSPEND_DATA);
      if (written === undefined) return undefined;
      if (linesOf(written).join('\n') === text) return packed;
      const isCut = written !== '' && written !== before && text.startsWith(written);
      if (isCut) this.#outbox.set(SUSPEND_DATA, before);
    }
    return undefined;
  }

  #finish(state: SaveState): void {
    clearTimeout(this.#retry);
    if (state.kind === 'unsaved' || state.kind === 'unread') {
      // Jitter keeps a class that lost the platform together from retrying together.
      const delay = Math.min(MAX_RETRY_MS, FIRST_RETRY_MS * 2 ** this.#failures++) * (1 - Math.random() / 2);
      this.#retry = setTimeout(() => this.save(), delay);
    } else {
      this.#failures = 0;
    }
    this.#listener.show(state);
  }
}
