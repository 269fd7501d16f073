// Dead-letter triage for programs: the analysis and reports of `dlq-lab triage`.
import source from 'core:dead_letter';
import init, { TriageAnalyzer } from 'bindings/dead_letter.js';
import { compile } from './core.ts';
import { defined, type Inputs, toFiles } from './inputs.ts';
import type { TriageMessage, TriageResult } from './types/intake.ts';
import type { ReportFormat, ReportOptions } from './types/report.ts';

export type { TriageMessage };

/** Whatever is not set is unknown, and an unknown fact holds a message. */
export interface TriageOptions {
  /** A `--terms` file, as an object or as its contents: `{ ttl: '10d', fixed: true, who: 'on-call', source: 'INC-1' }`. */
  terms?: { [name: string]: unknown } | string | Uint8Array | undefined;
  /** The contents of a `--ledger` file. */
  ledger?: string | Uint8Array | undefined;
  /** A system's ID, such as `sqs`, to skip detection. */
  system?: string | undefined;
}

const encode = (content: string | Uint8Array) => (typeof content === 'string' ? new TextEncoder().encode(content) : content);

/** The decisions on one or more exports. */
export class DeadLetterAnalysis {
  readonly #analyzer: TriageAnalyzer;
  /** The readable messages, in input order. */
  readonly messages: readonly TriageMessage[];
  readonly unreadable: TriageResult['unreadable'];
  /** How many ledger entries matched; null without a ledger. */
  readonly ledger: TriageResult['ledger'];
  /** Whether a message is held or unreadable, for which the CLI exits with 1. */
  readonly hasHolds: boolean;

  /** @internal */
  constructor(analyzer: TriageAnalyzer) {
    const result = analyzer.result() as TriageResult;
    this.#analyzer = analyzer;
    this.messages = result.messages;
    this.unreadable = result.unreadable;
    this.ledger = result.ledger;
    this.hasHolds = result.has_holds;
  }

  /** Text and Markdown are redacted unless `redact` is false. JSON and CSV keep exact values. */
  report(format: Exclude<ReportFormat, 'sarif'> = 'text', options: Partial<ReportOptions> = {}): string {
    return this.#analyzer.report(format, defined(options));
  }

  /** The exact bytes of a message, or of the one at this index, from 0. Throws `no_body` if the export lacks them. */
  body(message: TriageMessage | number): Uint8Array {
    return this.#analyzer.body(this.#number(message));
  }

  /** The command that redrives a message, or the one at this index, from 0. Throws `no_resend` if there is none. */
  command(message: TriageMessage | number): string {
    return this.#analyzer.command(this.#number(message));
  }

  /** Releases the WebAssembly memory. The properties stay readable. */
  free(): void {
    this.#analyzer.free();
  }

  #number(message: TriageMessage | number): number | undefined {
    return (typeof message === 'number' ? this.messages[message] : message)?.place.number;
  }
}

/** @internal */
export async function analyze(inputs: Inputs, { terms = {}, ledger, ...rest }: TriageOptions): Promise<DeadLetterAnalysis> {
  await compile(init, source);
  const termsFile = encode(typeof terms === 'string' || terms instanceof Uint8Array ? terms : JSON.stringify(terms));
  const options = { now: Date.now() * 1000, ...defined(rest) };
  return new DeadLetterAnalysis(
    new TriageAnalyzer(...toFiles(inputs), options, termsFile, ledger === undefined ? undefined : encode(ledger)),
  );
}
