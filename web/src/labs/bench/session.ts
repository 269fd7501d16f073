// Leads what was pasted: asks the core about each thing that a person does, and keeps the answer for the screen.
//
// What is stated has effect on one export only. For another one it is laid aside until a person says that it holds there, too.
import { Bench } from './bench-client.ts';
import type { NoteOptions } from './bench-worker.ts';
import type { Decision, Format, Letter, Record, Said, Sending, Sorted, Statement, Summary } from '../../engine/types/intake.ts';
import type { ReportFormat } from '../../engine/types/report.ts';
import type { Gate } from '../../engine/view.ts';
import { NotLoaded } from '../../engine/remote.ts';
import type { Change } from './answers.ts';
import { situations, stated } from './situations.ts';
import type { Stating } from './stated-panel.ts';
import { momentOf, noTerms, type Typed, termsOf } from './terms-panel.ts';
import type { CaseName } from './texts.ts';

/** The most bytes that are read; a browser holds a few times that. */
const MOST = 200_000_000;

/** The name of a record's saved bytes, without its ending. */
export const fileOf = (at: number): string => `dlq-lab-body-${at + 1}`;

/** All that a decision rests on beside the export. */
interface Answers {
  typed: Typed;
  common: Statement;
  own: Map<number, Statement>;
}

const none = (): Answers => ({ typed: noTerms, common: {}, own: new Map() });

/** What the element is told. */
interface Listener {
  noteOptions(): NoteOptions;
  changed(): void;
  decided(decision: Decision): void;
  failed(error: unknown): void;
  crashed(error: unknown): void;
}

/** Whether two exports are the same file, or the same bytes. */
const isSame = (one: Blob | Uint8Array, other: Blob | Uint8Array | undefined): boolean =>
  one === other || (one instanceof Uint8Array && other instanceof Uint8Array && one.length === other.length && one.every((byte, at) => byte === other[at]));

const isEmpty = ({ typed, common }: Answers): boolean => Object.keys(common).length === 0 && Object.values(typed).every((text) => text === '');

const defined = (statement: Statement): Statement => Object.fromEntries(Object.entries(statement).filter(([, said]) => said !== undefined)) as Statement;

export class BenchSession {
  wanted: Format | null = null;
  isReading = false;
  isTooLarge = false;
  summary: Summary | undefined;
  sorted: Sorted | undefined;
  answers: Answers = none();
  stating: Stating = { who: '', source: '', scope: 'common' };
  /** Who answered last, and from what. */
  lastStating: Stating | undefined;
  /** What was answered for another export. */
  aside: Answers | undefined;
  at = 0;
  record: Record | undefined;
  decision: Decision | undefined;
  letter: Letter | undefined;
  sending: Sending | null = null;
  /** The decision note of the shown message, in Markdown. */
  note = '';
  /** The prepared case that is open. */
  open: CaseName | undefined;
  /** The gate that holds it as it was prepared, whatever is changed afterwards. */
  holding: Gate | null | undefined;
  /** What was read last: a file, or the bytes of the pasted text. */
  from: Blob | Uint8Array | undefined;

  readonly #listener: Listener;
  #bench: Bench | undefined;
  /** The answers before each change, the last one at the end. */
  #history: Answers[] = [];
  /** What a prepared case replaces, for it brings its own. */
  #before: { from: Blob | Uint8Array | undefined; answers: Answers; stating: Stating; history: Answers[] } | undefined;
  /** Counts what was asked, so that an answer that is no longer wanted is left aside. */
  #asked = 0;

  constructor(listener: Listener) {
    this.#listener = listener;
  }

  start(): void {
    this.#bench = new Bench();
  }

  close(): void {
    this.#bench?.close();
    this.#bench = undefined;
  }

  get hasOwn(): boolean {
    return this.#before?.from !== undefined;
  }

  get canUndo(): boolean {
    return this.#history.length > 0;
  }

  /** An answer of the worker; none when it was given up, or a fault was told. */
  async #ask<Answer>(ask: (bench: Bench) => Promise<Answer>): Promise<Answer | undefined> {
    if (!this.#bench) return undefined;
    try {
      return await ask(this.#bench);
    } catch (error) {
      if (error instanceof DOMException) return undefined;
      if (error instanceof NotLoaded) this.#listener.failed(error);
      else this.#crash(error);
      return undefined;
    }
  }

  /** A fault of the core ends its worker, not what was pasted. */
  #crash(error: unknown): void {
    this.cancel();
    this.#forget();
    this.#listener.crashed(error);
  }

  /** Opens a prepared case: its export, its terms and what it states. */
  async openCase(name: CaseName, who: string, source: string): Promise<void> {
    const situation = situations.find((one) => one.name === name)?.level;
    if (!situation) return;
    const { paste, at, typed, statement } = situation;
    this.#before ??= { from: this.from, answers: this.answers, stating: this.stating, history: this.#history };
    this.open = name;
    this.holding = undefined;
    this.stating = { who, source, scope: 'common' };
    this.answers = { typed, common: stated(statement, who, source, momentOf(typed.now) ?? 0), own: new Map() };
    this.#history = [];
    await this.#read(new TextEncoder().encode(paste.join('\n')), null, at);
    if (this.open === name) this.holding = this.decision?.stopped;
    this.#listener.changed();
  }

  /** Gives back what was answered before; nothing of a prepared case may speak for a real message. */
  #closeCase(): void {
    if (!this.#before) return;
    this.open = undefined;
    this.answers = this.#before.answers;
    this.stating = this.#before.stating;
    this.from = this.#before.from;
    this.#history = this.#before.history;
    this.#before = undefined;
  }

  /** Leaves a prepared case for what was there before it. */
  async leaveCase(): Promise<void> {
    this.#closeCase();
    if (this.from) await this.#read(this.from, null);
    else this.#forget();
    this.#listener.changed();
  }

  /** Reads an export of one's own. */
  async read(from: Blob | Uint8Array, wanted: Format | null): Promise<void> {
    this.#closeCase();
    if (!isSame(from, this.from)) {
      this.#history = [];
      if (!isEmpty(this.answers)) this.aside = this.answers;
      this.answers = none();
    }
    await this.#read(from, wanted);
  }

  /** Reads the same export as one of another system. */
  async want(wanted: Format | null): Promise<void> {
    this.#closeCase();
    await this.#read(this.from ?? new Uint8Array(), wanted);
  }

  /** Ten thousand letters to try. */
  async crowd(): Promise<void> {
    const letters = await this.#ask((bench) => bench.crowd());
    if (letters) await this.read(letters, null);
  }

  /** Nothing is read. */
  #forget(): void {
    this.#asked += 1;
    this.from = undefined;
    this.#clear();
  }

  #clear(): void {
    this.summary = undefined;
    this.sorted = undefined;
    this.record = undefined;
    this.decision = undefined;
    this.letter = undefined;
  }

  async #read(from: Blob | Uint8Array, wanted: Format | null, at = 0): Promise<void> {
    this.isTooLarge = (from instanceof Blob ? from.size : from.length) > MOST;
    if (this.isTooLarge) return this.#listener.changed();
    this.from = from;
    this.wanted = wanted;
    this.isReading = true;
    this.#clear();
    this.answers = { ...this.answers, own: new Map() };
    this.at = at;
    const asked = ++this.#asked;
    this.#listener.changed();
    const summary = await this.#ask((bench) => bench.read(from, wanted));
    if (asked !== this.#asked) return;
    this.isReading = false;
    this.summary = summary;
    if (summary && summary.records > 0) await this.#decide();
    this.#listener.changed();
  }

  cancel(): void {
    this.#asked += 1;
    this.#bench?.cancel();
    this.isReading = false;
    this.#listener.changed();
  }

  /** Changes what the decision rests on, so that it can be taken back. */
  async #change(answers: Partial<Answers>): Promise<void> {
    this.#history = [...this.#history, this.answers];
    this.answers = { ...this.answers, ...answers };
    // A field shows at once what it holds, not when the core has answered: by then its next text may be there.
    this.#listener.changed();
    await this.#decide();
  }

  type(typed: Typed): Promise<void> {
    return this.#change({ typed });
  }

  /** States facts of every record, or of the one that is shown. */
  state(change: Statement, scope: Stating['scope']): Promise<void> {
    const { common, own } = this.answers;
    if (scope === 'common') return this.#change({ common: defined({ ...common, ...change }) });
    return this.#change({ own: new Map(own).set(this.at, defined({ ...own.get(this.at), ...change })) });
  }

  /** Answers a question. */
  answer({ states = {}, sets }: Change, scope: Stating['scope']): Promise<void> {
    if (sets) return this.type({ ...this.answers.typed, ...sets });
    const { who, source } = this.stating;
    const said = <Value>(value: Value): Said<Value> => ({ value, who: who.trim(), source: source.trim(), when: Date.now() * 1000 });
    const change = Object.fromEntries(Object.entries(states).map(([fact, value]) => [fact, value === undefined ? undefined : said(value)]));
    // Nobody vouches for a fact unasked: each answer has its own name.
    this.lastStating = this.stating;
    this.stating = { ...this.stating, who: '', source: '' };
    return this.state(change as Statement, scope);
  }

  async undo(): Promise<void> {
    const before = this.#history.at(-1);
    if (!before) return;
    this.#history = this.#history.slice(0, -1);
    this.answers = before;
    await this.#decide();
  }

  /** Says that what was answered for another export holds for this one, too. */
  async takeOver(): Promise<void> {
    const { aside, answers } = this;
    if (!aside) return;
    this.aside = undefined;
    const typed = Object.fromEntries(Object.entries(answers.typed).map(([name, text]) => [name, text || aside.typed[name as keyof Typed]])) as unknown as Typed;
    await this.#change({ typed, common: { ...aside.common, ...answers.common } });
  }

  async #decide(): Promise<void> {
    const { typed, common, own } = this.answers;
    // What is being mended decides nothing: the decision of before stands, with its time.
    if (momentOf(typed.now) === undefined) return this.#listener.changed();
    const asked = this.#asked;
    const terms = { ...termsOf(typed), common, own: [...own] };
    const sorted = await this.#ask((bench) => bench.decide(terms));
    if (asked !== this.#asked || !sorted) return;
    this.sorted = sorted;
    await this.show(this.at);
  }

  async show(at: number): Promise<void> {
    const decision = await this.#load(at);
    if (decision) this.#listener.decided(decision);
  }

  /** Loads the shown message again after its note options have changed. */
  async refresh(): Promise<void> {
    if (this.sorted) await this.#load(this.at);
  }

  async #load(at: number): Promise<Decision | null | undefined> {
    const asked = this.#asked;
    this.at = at;
    const [record, decision, letter, sending, note] = await Promise.all([
      this.#ask((bench) => bench.record(at)),
      this.#ask((bench) => bench.decision(at)),
      this.#ask((bench) => bench.letter(at, this.#listener.noteOptions())),
      this.#ask((bench) => bench.resend(at, `${fileOf(at)}.bin`)),
      this.report('markdown', at),
    ]);
    if (asked !== this.#asked || this.at !== at) return undefined;
    this.record = record ?? undefined;
    this.decision = decision ?? undefined;
    this.letter = letter ?? undefined;
    this.sending = sending ?? null;
    this.note = note ?? '';
    this.#listener.changed();
    return decision;
  }

  body(isEnvelope: boolean): Promise<Uint8Array<ArrayBuffer> | undefined> {
    return this.#ask((bench) => bench.body(this.at, isEnvelope));
  }

  decoded(): Promise<Uint8Array<ArrayBuffer> | undefined> {
    return this.#ask((bench) => bench.decoded(this.at));
  }

  report(format: ReportFormat, at?: number): Promise<string | null | undefined> {
    return this.#ask((bench) => bench.report(format, this.#listener.noteOptions(), at));
  }
}
