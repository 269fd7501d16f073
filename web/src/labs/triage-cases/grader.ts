// Grades the cases and verifies their completion codes by the answer keys, without loading the triage analyzer.
import source from 'core:patterns';
import init, { CaseKeys } from 'bindings/patterns.js';
import { compile } from '../../core/core.ts';
import type { Row } from '../../core/types/exercises.ts';
import type { Verifier } from '../../core/verifier.ts';
import type { Gate } from '../../core/view.ts';
import { cases } from './cases.ts';

/** A redrive, or the gate that the learner holds the message for. */
export type CaseAnswer = 'redrive' | Gate;

export class CaseGrader {
  readonly #core = new CaseKeys(cases.map(({ name, key }) => ({ name, level: key })));

  static async load(): Promise<CaseGrader> {
    await compile(init, source);
    return new CaseGrader();
  }

  isCorrect(name: string, answer: string): boolean {
    return this.#core.isCorrect(name, answer);
  }

  /** Undefined unless this answer and the learner's first one are both correct. */
  code(name: string, first: string, answer: CaseAnswer): string | undefined {
    return this.#core.code(name, first, answer);
  }

  /** Verifies a list of completion codes: one row for each line. */
  roster(text: string): Row[] {
    return this.#core.roster(text) as Row[];
  }
}

export const loadVerifier = (): Promise<Verifier> => CaseGrader.load();
