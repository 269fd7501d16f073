// The npm package's model checker for the lifecycle.

import source from 'core:check';
import initCheck, { CheckLab } from 'bindings/check.js';
import { compile } from '../../core/core.ts';
import type { Report } from '../../core/report.ts';
import type { Gate, PolicyView } from '../../core/types/lifecycle.ts';

/** The rules to check. The defaults are 3 receives, 1 redrive, a time to live of 12 ticks, and every gate on. */
export interface CheckRules extends Partial<PolicyView> {
  /** Those of the eight gates that a redrive skips. */
  gates_off?: Exclude<Gate, 'schema'>[];
  /** The final gates that are skipped before the consumer processes a redriven message. */
  final_gates_off?: Extract<Gate, 'known_effect' | 'age' | 'identity' | 'body' | 'schema'>[];
}

/**
 * Explores every reachable state, and reports the shortest run that breaks each invariant.
 * It rejects a policy above 30 receives, 10 redrives or 120 ticks.
 *
 * @param rules An object, or the rules of a link, such as `p3-1-12~r5`.
 * @example
 * ```js
 * const report = await check({ ttl: 5, gates_off: ['age'], final_gates_off: ['age'] });
 * const broken = report.invariants.filter(({ run }) => run !== null);
 * ```
 */
export async function check(rules: CheckRules | string = {}): Promise<Report> {
  await compile(initCheck, source);
  const search = new CheckLab(rules);
  try {
    while (!search.run());
    return search.report();
  } finally {
    search.free();
  }
}
