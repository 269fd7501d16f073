// The contents of `cmi.suspend_data`: completion codes, coding pass tokens, receipts and a marker (`backup.ts`), one per line.
//
// A receipt, `dlqr1.SET.EXERCISE`, replaces a verified code that does not fit, so that the exercise still scores after a relaunch.
// Any line that the lab has not accepted is written back unchanged: it may belong to another set or to a later version.
//
// The lab's own lines come first, the shortest first. `versions.ts` has the size limits.

export const SUSPEND_DATA = 'cmi.suspend_data';

/** The detail of the lab's progress event. */
export interface Progress {
  solved: number;
  total: number;
  codes: string[];
}

export interface Packed {
  lines: string[];
  /** The codes that did not fit. */
  omitted: string[];
}

export const linesOf = (text: string): string[] =>
  text
    .split(/[\r\n]+/)
    .map((line) => line.trim())
    .filter(Boolean);

/** A different text with the same lines. It is longer only if it has one line. */
export const respelled = (text: string): string => (text.includes('\n') ? text.replace('\n', '\r') : `${text}\n`);

/** Undefined unless the line is a completion code. */
const exerciseOf = (line: string): string | undefined => /^dlq1\.([^.]+)\./.exec(line)?.[1];

/** What a line is about: its exercise, or for a token the token itself. */
const keyOf = (line: string): string => exerciseOf(line) ?? line;

const byLength = (a: string, b: string): number => a.length - b.length;

/** What the learner has solved in one set. It only grows, so a lab that restarts or is reset cannot erase a stored code. */
export class SolvedWork {
  readonly #receiptPrefix: string;
  /** Every line that the lab has accepted in this session. */
  readonly #accepted = new Set<string>();
  #latest: Progress | undefined;

  constructor(set: string) {
    this.#receiptPrefix = `dlqr1.${set}.`;
  }

  add(progress: Progress): void {
    this.#latest = progress;
    for (const code of progress.codes) this.#accepted.add(code);
  }

  has(line: string): boolean {
    return this.#accepted.has(line);
  }

  /** The shortest code of each exercise, and every token; shortest first. */
  get codes(): string[] {
    const longestFirst = [...this.#accepted].sort((a, b) => byLength(b, a));
    return [...new Map(longestFirst.map((code) => [keyOf(code), code])).values()].sort(byLength);
  }

  /** Whether any exercise or token has no accepted line among the stored ones. Solving an exercise again adds nothing. */
  addsTo(stored: string[], everRead: Iterable<string>): boolean {
    const verified = new Set([...everRead].filter((line) => this.has(line)).map(keyOf));
    // Another tab may have replaced the line since, with a code that the lab has yet to verify.
    const keys = new Set(stored.map(keyOf));
    return this.codes.map(keyOf).some((key) => !verified.has(key) || !keys.has(key));
  }

  /** One of these codes for each exercise or token that has neither a line nor a receipt among the stored ones. */
  lacking(codes: string[], stored: string[]): string[] {
    const keys = new Set(stored.map(keyOf));
    const isLacking = (code: string) => !keys.has(keyOf(code)) && !keys.has(this.#receiptPrefix + keyOf(code));
    return [...new Map(codes.filter(isLacking).map((code) => [keyOf(code), code])).values()];
  }

  /** The exercises that count only by a receipt. */
  receipted(stored: string[]): string[] {
    const solved = new Set(this.codes.map(exerciseOf));
    const names = stored.filter((line) => line.startsWith(this.#receiptPrefix)).map((line) => line.slice(this.#receiptPrefix.length));
    return [...new Set(names)].filter((name) => !solved.has(name));
  }

  /** Undefined until the lab has reported. */
  count(stored: string[]): { solved: number; total: number } | undefined {
    if (!this.#latest?.total) return undefined;
    const { solved, total, codes } = this.#latest;
    const reported = new Set(codes.map(exerciseOf));
    const earlier = this.codes.map(exerciseOf).filter((name) => name && !reported.has(name));
    return { solved: Math.min(total, solved + earlier.length + this.receipted(stored).length), total };
  }

  /** Merges this work into the stored lines, within `limit` characters. No line is ever cut. */
  pack(stored: string[], limit: number): Packed {
    const { codes } = this;
    const receiptOf = (code: string) => (exerciseOf(code) ? this.#receiptPrefix + exerciseOf(code) : code);
    const receipts = new Set(codes.map(receiptOf));
    const others = [...new Set(stored)].filter((line) => !this.has(line) && !receipts.has(line));
    const own = new Map<string, string>();
    const putIfFits = (code: string, line: string) => {
      if ([...others, ...new Map(own).set(code, line).values()].join('\n').length <= limit) own.set(code, line);
    };
    // Every exercise gets room for its receipt before any gets room for its code. What was stored keeps its place.
    const isStored = (code: string) => Number(stored.includes(code) || stored.includes(receiptOf(code)));
    const ordered = codes.toSorted((a, b) => isStored(b) - isStored(a));
    for (const code of ordered) putIfFits(code, code.length < receiptOf(code).length ? code : receiptOf(code));
    for (const code of ordered) putIfFits(code, code);
    return { lines: [...[...own.values()].sort(byLength), ...others], omitted: codes.filter((code) => own.get(code) !== code) };
  }
}
