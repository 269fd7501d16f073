// A copy of a learner's codes in this browser, for when the platform confirms a save that never reached its server, or shows an old record.
//
// SCORM names neither the course nor the attempt. So a record gets a random marker, the line `dlqm1.RANDOM` of its suspend data, and
// each copy belongs to one marker. Format version 1 is a query string: `MARKER=CODE` for each code, and `answered=MARKER` once the
// learner has accepted or refused that copy. Version 2, under the same key, adds `recorded.MARKER=LINE` for what a launch found in the
// record, and `saved=RANDOM`, which changes at each save. Each version can read the other.
import { localStore, storageKeys } from '../../core/storage.ts';
import type { HistoryEntry } from './history-entry.ts';

const MARKER_PREFIX = 'dlqm1.';
const ANSWERED = 'answered';
const RECORDED_PREFIX = 'recorded.';
const SAVED = 'saved';
/** The oldest copies beyond this number are dropped. */
const MAX_COPIES = 8;

const random = (): string => crypto.getRandomValues(new Uint32Array(1)).join('');
const isMarker = (line: string): boolean => line.startsWith(MARKER_PREFIX);
const markersIn = (copies: URLSearchParams): string[] =>
  [...new Set([...copies.keys()].map((name) => name.replace(RECORDED_PREFIX, '')))].filter(isMarker);
const copiesAt = (key: string): URLSearchParams => new URLSearchParams(localStore.read(key) ?? '');
const lastSaveAt = (key: string): string => copiesAt(key).get(SAVED) ?? '';

export class Backup {
  readonly #learner: string;
  readonly #key: string;
  readonly #entry: HistoryEntry | undefined;
  #marker: string;
  /** The latest save that the player's copy of the record can include. */
  #lastSave: string;
  /** Every set's latest save, as of this page's own. */
  #allSaves: string | undefined;

  private constructor(learner: string, key: string, entry: HistoryEntry | undefined) {
    this.#learner = learner;
    this.#key = key;
    this.#entry = entry;
    this.#marker = entry?.cached?.marker ?? MARKER_PREFIX + random();
    this.#lastSave = entry?.cached?.lastSave ?? lastSaveAt(key);
  }

  /** Undefined without storage, or without an ID that keeps learners apart. */
  static open(learner: string | undefined, set: string, entry?: HistoryEntry): Backup | undefined {
    const key = learner && storageKeys.scormBackup(learner, set);
    return key && localStore.write(key, (stored) => stored) ? new Backup(learner, key, entry) : undefined;
  }

  /** Adopts the record's marker, if it has one. */
  adopt(record: string[]): void {
    this.#marker = record.find(isMarker) ?? this.#marker;
    this.#entry?.remember({ marker: this.#marker, lastSave: this.#lastSave });
  }

  /** All that this browser knows of the record. */
  get codes(): string[] {
    return this.#codesIn(this.#copies());
  }

  /** The record's lines with a marker, if there is room for one. */
  marked(lines: string[], limit: number): string[] {
    const marked = [...lines, this.#marker];
    return lines.some(isMarker) || marked.join('\n').length > limit ? lines : marked;
  }

  /** The codes that may belong to another course or attempt, that no launch has found there, and that the learner has not answered for. */
  get unanswered(): string[] {
    const copies = this.#copies();
    return [...new Set(this.#others(copies).flatMap((marker) => copies.getAll(marker)))];
  }

  /** Those codes are not offered again. Their own record still gets them. */
  noteAnswer(): void {
    this.#edit((copies) => {
      for (const marker of this.#others(copies)) copies.append(ANSWERED, marker);
    });
  }

  /** What the server's record has is not offered elsewhere. It is kept for a page that shows an older record. */
  noteRecord(record: string[], isRecorded: (code: string) => boolean): void {
    if (!record.includes(this.#marker)) return;
    const recorded = RECORDED_PREFIX + this.#marker;
    this.#edit((copies) => {
      for (const line of [...record.filter((it) => !isMarker(it)), ...copies.getAll(this.#marker).filter(isRecorded)]) {
        if (!copies.has(recorded, line)) copies.append(recorded, line);
        copies.delete(this.#marker, line);
      }
    });
  }

  keep(codes: string[]): void {
    this.#edit((copies) => {
      const kept = this.#codesIn(copies);
      for (const code of codes.filter((it) => !kept.includes(it))) {
        copies.append(this.#marker, code);
        copies.delete(ANSWERED, this.#marker);
      }
      for (const marker of markersIn(copies)
        .slice(0, -MAX_COPIES)
        .filter((it) => it !== this.#marker)) {
        copies.delete(marker);
        copies.delete(RECORDED_PREFIX + marker);
        copies.delete(ANSWERED, marker);
      }
    });
  }

  /** Tells the learner's other pages that this one has sent progress. */
  noteSave(): void {
    this.#edit((copies) => copies.set(SAVED, random()));
    this.#lastSave = lastSaveAt(this.#key);
    this.#allSaves = this.#savesOfEverySet();
  }

  /** Whether another page has saved this set since the player got its copy of the record, or since this page saved. */
  get isSuperseded(): boolean {
    return this.#lastSave !== lastSaveAt(this.#key);
  }

  /** Whether this page made the learner's latest save of any set. In Open edX, the parts of a package share a record. */
  get hasLatestSave(): boolean {
    return this.#allSaves === this.#savesOfEverySet();
  }

  #savesOfEverySet(): string {
    const isBackup = (key: string) => key === storageKeys.scormBackup(this.#learner, key.split(':')[1] ?? '');
    return localStore.keys().filter(isBackup).map(lastSaveAt).filter(Boolean).sort().join();
  }

  #codesIn(copies: URLSearchParams): string[] {
    return [...copies.getAll(RECORDED_PREFIX + this.#marker), ...copies.getAll(this.#marker)];
  }

  #others(copies: URLSearchParams): string[] {
    return markersIn(copies).filter((marker) => marker !== this.#marker && !copies.has(ANSWERED, marker));
  }

  #copies(): URLSearchParams {
    return copiesAt(this.#key);
  }

  #edit(change: (copies: URLSearchParams) => void): void {
    const copies = this.#copies();
    change(copies);
    localStore.write(this.#key, copies.toString());
  }
}
