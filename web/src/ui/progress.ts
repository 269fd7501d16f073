// Which levels are solved: a list of their codes in this browser, replayed before they count. Nothing else is stored.
//
// Where the browser stores nothing, for example in a sandbox, the page says so. The page around the lab may keep the codes instead.
import { exerciseOf } from '../core/links.ts';
import { localStore } from '../core/storage.ts';
import type { Row } from '../core/types/exercises.ts';

/** The code of each solved level, by its name. */
export type Solved = ReadonlyMap<string, string>;

/** Judges a list of codes, a row for each line. */
type Replay = (list: string) => Row[] | Promise<Row[]>;

const codesIn = (list: string | null): string[] => (list ?? '').split('\n').filter(Boolean);

/** The unverified codes stored under a key, one per line; none where storage is blocked. */
export const storedCodes = (key: string): string => localStore.read(key) ?? '';

/** The same codes as a list. */
export const storedCodeList = (key: string): string[] => codesIn(storedCodes(key));

export class Progress {
  /** Whether the last write succeeded. It fails in a sandboxed frame, and when storage is full. */
  #kept: boolean;
  readonly #place: string | undefined;
  readonly #replay: Replay;
  #solved = new Map<string, string>();
  /** Codes not yet written. Only these are merged into storage, so another tab's additions and resets survive. */
  readonly #unsaved = new Map<string, string>();

  private constructor(place: string | undefined, kept: boolean, replay: Replay) {
    this.#place = place;
    this.#kept = kept;
    this.#replay = replay;
  }

  /** `place` is the storage key, or undefined when a course platform stores the codes; `replay` reads a list of codes. */
  static async read(place: string | undefined, replay: Replay): Promise<Progress> {
    if (place === undefined) return new Progress(place, false, replay);
    const kept = localStore.write(place, (stored) => stored);
    const progress = new Progress(place, kept, replay);
    await progress.#learn(storedCodes(place));
    return progress;
  }

  /** Adds what the page around has kept. */
  async take(list: string): Promise<void> {
    if (!list) return;
    for (const { level, code } of await this.#learn(list)) this.add(level, code);
    this.save();
  }

  /** Applies another tab's write, and returns whether that changed the set of solved exercises. */
  async sync({ key, oldValue, newValue }: StorageEvent): Promise<boolean> {
    if (key !== this.#place) return false;
    const codes = codesIn(newValue);
    const stored = new Set(codes.map(exerciseOf));
    const removed = codesIn(oldValue).map(exerciseOf).filter((level) => !stored.has(level) && this.#solved.has(level));
    for (const level of removed) this.#solved.delete(level);
    const unknown = codes.filter((code) => !this.#solved.has(exerciseOf(code)));
    const added = unknown.length > 0 ? await this.#learn(unknown.join('\n')) : [];
    return removed.length + added.length > 0;
  }

  async #learn(list: string): Promise<Row[]> {
    const valid = (await this.#replay(list)).filter(({ verdict }) => verdict === 'right');
    for (const { level, code } of valid) this.#solved.set(level, code);
    return valid;
  }

  get solved(): Solved {
    return this.#solved;
  }

  get kept(): boolean {
    return this.#kept;
  }

  get isOnPlatform(): boolean {
    return this.#place === undefined;
  }

  get unsavedCodes(): string[] {
    return [...this.#unsaved.values()];
  }

  /** The code is in memory until `save`. */
  add(level: string, code: string): void {
    this.#solved.set(level, code);
    this.#unsaved.set(level, code);
  }

  /** Returns whether every code is stored. */
  save(): boolean {
    if (this.#unsaved.size > 0) this.#keep((stored) => [...new Map([...stored.map((it) => [exerciseOf(it), it] as const), ...this.#unsaved]).values()]);
    return this.#unsaved.size === 0;
  }

  forget(): void {
    this.#solved.clear();
    this.#unsaved.clear();
    this.#keep(() => []);
  }

  #keep(update: (stored: string[]) => string[]): void {
    if (this.#place === undefined) return;
    this.#kept = localStore.write(this.#place, (stored) => update(codesIn(stored)).join('\n'));
    if (this.#kept) this.#unsaved.clear();
  }
}
