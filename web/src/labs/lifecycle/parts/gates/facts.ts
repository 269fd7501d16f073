// What a gate decides on, in words.
import type { GateFact } from '../../../../core/view.ts';
import type { Text } from '../../../../ui/text/en.ts';

/** A fact in words. */
export function fact(it: GateFact, { facts }: Text): string {
  if ('state' in it) return facts.state(it.state);
  if ('approved' in it) return facts.approved(it.approved);
  if ('remediation' in it) {
    const { fixed, schema, covered, of_candidate } = it.remediation;
    const of = of_candidate ? ` (${facts.ofCandidate})` : '';
    return `${facts.schema(schema, covered)}${of} · ${facts.remediation(fixed)}`;
  }
  if ('effect_known' in it) return facts.effect(it.effect_known);
  if ('age' in it) return facts.age(it.age.age, it.age.ttl);
  if ('identity' in it) return facts.identity(it.identity);
  if ('body' in it) {
    const { stored, candidate } = it.body;
    return facts.stored(stored) + (candidate === null ? '' : ` · ${facts.candidate(candidate)}`);
  }
  if ('redrives' in it) return facts.redrives(it.redrives.redrives, it.redrives.budget);
  return facts.schema(it.schema.schema, it.schema.covered);
}
