// The page's client of the dead-letter worker.
import workerUrl from 'core:bench/bench-worker';
import type { NoteOptions, Question } from './bench-worker.ts';
import type { Decision, Letter, Record, Sending, Sorted, Summary, Terms } from '../../engine/types/intake.ts';
import type { ReportFormat } from '../../engine/types/report.ts';
import { Remote } from '../../engine/remote.ts';

export class Bench extends Remote<Question> {
  constructor() {
    super(workerUrl);
  }

  /** Reads a paste; `wanted` names the system where it is not to be recognised. */
  read(from: Blob | Uint8Array, wanted: string | null): Promise<Summary> {
    return this.ask({ ask: 'read', from, wanted }) as Promise<Summary>;
  }

  decide(terms: Terms): Promise<Sorted> {
    return this.ask({ ask: 'decide', terms }) as Promise<Sorted>;
  }

  record(at: number): Promise<Record | null> {
    return this.ask({ ask: 'record', at }) as Promise<Record | null>;
  }

  decision(at: number): Promise<Decision | null> {
    return this.ask({ ask: 'decision', at }) as Promise<Decision | null>;
  }

  /** What is still asked about a record, and its text with what was read in it; null where there is no such record. */
  letter(at: number, options: NoteOptions): Promise<Letter | null> {
    return this.ask({ ask: 'letter', at, options }) as Promise<Letter | null>;
  }

  /** The command that sends it again, or why there is none; null where there is no such record. */
  resend(at: number, file: string): Promise<Sending | null> {
    return this.ask({ ask: 'resend', at, file }) as Promise<Sending | null>;
  }

  body(at: number, envelope: boolean): Promise<Uint8Array<ArrayBuffer> | undefined> {
    return this.ask({ ask: 'body', at, envelope }) as Promise<Uint8Array<ArrayBuffer> | undefined>;
  }

  /** What the body says as base64; none when it is none. */
  decoded(at: number): Promise<Uint8Array<ArrayBuffer> | undefined> {
    return this.ask({ ask: 'decoded', at }) as Promise<Uint8Array<ArrayBuffer> | undefined>;
  }

  /** A report on the message at this index, or on all messages. */
  report(format: ReportFormat, options: NoteOptions, at?: number): Promise<string | null | undefined> {
    return this.ask({ ask: 'report', format, options, at }) as Promise<string | null | undefined>;
  }

  /** Ten thousand letters to try, as an export of this moment. */
  crowd(): Promise<Uint8Array<ArrayBuffer>> {
    return this.ask({ ask: 'crowd', now: Math.floor(Date.now() / 1000) }) as Promise<Uint8Array<ArrayBuffer>>;
  }
}
