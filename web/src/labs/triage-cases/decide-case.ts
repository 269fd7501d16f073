// Analyzes a practice case inside the cases' worker.
import { TriageAnalyzer } from 'bindings/triage.js';
import type { TriageGate, TriageResult } from '../../core/types/triage.ts';
import type { Language } from '../../ui/text/language.ts';
import type { TriageCase } from './cases.ts';

export interface CaseVerdict {
  /** The hold code; null if the message can be redriven. */
  hold: string | null;
  gates: Record<Language, TriageGate[]>;
}

const encode = (lines: string[]) => new TextEncoder().encode(lines.join('\n'));

export function decideCase({ name, export: lines, message, terms, ledger, joins = {} }: TriageCase, languages: Language[]): CaseVerdict {
  const analyzer = TriageAnalyzer.withDefaults(
    [name],
    [encode(lines)],
    encode([JSON.stringify(terms)]),
    ledger && encode(ledger),
    Object.keys(joins),
    Object.values(joins).map(encode),
  );
  try {
    const decided = (analyzer.result() as TriageResult).messages.find(({ place }) => place.number === message);
    if (!decided) throw new RangeError(`${name}: ${message}`);
    const gates = Object.fromEntries(languages.map((language) => [language, analyzer.gates(message, language)]));
    return { hold: decided.hold, gates: gates as CaseVerdict['gates'] };
  } finally {
    analyzer.free();
  }
}
