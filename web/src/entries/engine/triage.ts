// Dead-letter triage for programs: the analysis and reports of `dlq-lab triage`.
import source from 'core:command';
import init, { TriageAnalyzer } from 'bindings/command.js';
import { compile } from '../../core/core.ts';
import { defined, type Inputs, toFiles } from '../../core/inputs.ts';
import type { ReportFormat, ReportOptions } from '../../core/types/report.ts';
import type { TriageGate, TriageMessage, TriageOverview, TriageResult } from '../../core/types/triage.ts';

export type { TriageGate, TriageMessage, TriageOverview };

type FieldValue = string | number | boolean | null;

/** Statements about the messages that `where` selects. */
export interface TriageRule {
  /** Every path must match. A list matches any of its values, and `null` a missing or empty field. */
  where: { [path: string]: FieldValue | readonly FieldValue[] };
  /**
   * Whether an earlier attempt had its side effect. Only `none` passes. If a file in `joins` has a row for a message, some
   * matching rule with `none` must select on that file, as with `provider.status` or `has_row.provider`.
   */
  effect?: 'none' | 'happened' | 'unknown';
  [statement: string]: unknown;
}

/** Whatever is not set is unknown, and an unknown fact holds a message. */
export interface TriageOptions {
  /** A `--terms` file, as an object or as its contents: `{ ttl: '10d', fixed: true, who: 'on-call', source: 'INC-1' }`. */
  terms?: { rules?: readonly TriageRule[]; [name: string]: unknown } | string | Uint8Array | undefined;
  /** `--join` files. The column `status` of `provider.csv` becomes the path `provider.status`. */
  joins?: readonly { name: string; content: string | Uint8Array }[] | undefined;
  /** The paths to group by, in place of those in `terms`. The outcome column of each join always splits the groups too. */
  by?: string | readonly string[] | undefined;
  /** The contents of a `--ledger` file. */
  ledger?: string | Uint8Array | undefined;
  /** A system's ID, such as `sqs`, to skip detection. */
  system?: string | undefined;
}

/**
 * The bytes of terms, a ledger or a join. A file in another encoding that was read as UTF-8 has U+FFFD in place of its letters, so
 * a rule that holds a message would match nothing. Those characters become invalid bytes again, which the core reports.
 */
function encode(content: string | Uint8Array): Uint8Array {
  if (typeof content !== 'string') return content;
  if (!content.includes('\ufffd')) return new TextEncoder().encode(content);
  return new TextEncoder().encode(content.replaceAll('\ufffd', '\0')).map((byte) => byte || 0xff);
}

/** The decisions on one or more exports. */
export class DeadLetterAnalysis {
  readonly #analyzer: TriageAnalyzer;
  /** The readable messages, in input order. */
  readonly messages: readonly TriageMessage[];
  /** The groups, the count of each outcome, the open questions, and how the joins and rules matched. */
  readonly overview: TriageOverview;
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
    this.overview = analyzer.overview() as TriageOverview;
    this.unreadable = result.unreadable;
    this.ledger = result.ledger;
    this.hasHolds = result.has_holds;
  }

  /** Text and Markdown are redacted unless `redact` is false. JSON and CSV keep exact values. */
  report(format: Exclude<ReportFormat, 'sarif'> = 'text', options: Partial<ReportOptions> = {}): string {
    return this.#analyzer.report(format, defined(options));
  }

  /** The files that `--plan` writes, by relative path. `options` apply to the incident note; bodies are always exact. */
  plan(options: Partial<ReportOptions> = {}): Map<string, Uint8Array> {
    return this.#analyzer.plan(defined(options));
  }

  /** Each gate's result for a message, or for the one at this index, from 0. */
  gates(message: TriageMessage | number, language: ReportOptions['language'] = 'en'): TriageGate[] {
    return this.#analyzer.gates(this.#number(message), language) as TriageGate[];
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

function termsFile(terms: TriageOptions['terms'] = {}): Uint8Array {
  if (typeof terms === 'string' || terms instanceof Uint8Array) return encode(terms);
  // JSON drops an undefined condition, which would widen its rule to other messages.
  const json = JSON.stringify(terms, (key, value) => {
    if (
      key === 'where' &&
      Object.values(value ?? {})
        .flat()
        .includes(undefined)
    ) {
      throw new TypeError('A value in `where` is undefined. Use null to match a missing field.');
    }
    return value;
  });
  return encode(json);
}

/** @internal */
export async function analyze(inputs: Inputs, { terms, ledger, joins = [], by = [], ...rest }: TriageOptions): Promise<DeadLetterAnalysis> {
  await compile(init, source);
  const options = { now: Date.now() * 1000, terms: by.length > 0 ? { by: [by].flat().join(',') } : {}, ...defined(rest) };
  const evidence = toFiles([joins].flat().map(({ name, content }) => ({ name, content: encode(content) })));
  return new DeadLetterAnalysis(
    new TriageAnalyzer(...toFiles(inputs), options, termsFile(terms), ledger === undefined ? undefined : encode(ledger), ...evidence),
  );
}
