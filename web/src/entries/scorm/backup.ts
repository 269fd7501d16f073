// A copy of a learner's new codes in this browser, for when the platform confirms a save that never reached its server.
//
// SCORM names neither the course nor the attempt. So a record gets a random marker, the line `dlqm1.RANDOM` of its suspend data, and
// each copy belongs to one marker. Format version 1 is a query string: `MARKER=CODE` for each code, and `answered=MARKER` once the
// learner has accepted or refused that copy.
import { localStore, storageKeys } from '../../core/storage.ts';

const MARKER_PREFIX = 'dlqm1.';
const ANSWERED = 'answered';
/** The oldest copies beyond this number are dropped. */
const MAX_COPIES = 8;

const isMarker = (line: string): boolean => line.startsWith(MARKER_PREFIX);
const markersIn = (copies: URLSearchParams): string[] => [...new Set(copies.keys())].filter(isMarker);

export class Backup {
  readonly #key: string;
  #marker = MARKER_PREFIX + crypto.getRandomValues(new Uint32Array(1)).join('');

  private constructor(key: string) {
    this.#key = key;
  }

  /** Undefined without storage, or without an ID that keeps learners apart. */
  static open(learner: string | undefined, set: string): Backup | undefined {
    const key = learner && storageKeys.scormBackup(learner, set);
    return key && localStore.write(key, (stored) => stored) ? new Backup(key) : undefined;
  }

  /** Adopts the record's marker, and returns the codes that were kept for it. */
  codesOf(record: string[]): string[] {
    this.#marker = record.find(isMarker) ?? this.#marker;
    return this.#copies().getAll(this.#marker);
  }

  /** The record's lines with a marker, if there is room for one. */
  marked(lines: string[], limit: number): string[] {
    const marked = [...lines, this.#marker];
    return lines.some(isMarker) || marked.join('\n').length > limit ? lines : marked;
  }

  /** The codes that may belong to another course or attempt, and that the learner has not answered for. */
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

  keep(codes: string[]): void {
    this.#edit((copies) => {
      for (const code of codes.filter((it) => !copies.has(this.#marker, it))) {
        copies.append(this.#marker, code);
        copies.delete(ANSWERED, this.#marker);
      }
      for (const marker of markersIn(copies)
        .slice(0, -MAX_COPIES)
        .filter((it) => it !== this.#marker)) {
        copies.delete(marker);
        copies.delete(ANSWERED, marker);
      }
    });
  }

  #others(copies: URLSearchParams): string[] {
    return markersIn(copies).filter((marker) => marker !== this.#marker && !copies.has(ANSWERED, marker));
  }

  #copies(): URLSearchParams {
    return new URLSearchParams(localStore.read(this.#key) ?? '');
  }

  #edit(change: (copies: URLSearchParams) => void): void {
    const copies = this.#copies();
    change(copies);
    localStore.write(this.#key, copies.toString());
  }
}
