// Marks where the gates belong in the state machine's starter. Reason codes and field names need no translation.
import { type CodeLanguage, codeLanguages } from '../../core/code-language.ts';

/** The values that each gate reads. */
const inputs = {
  javascript: {
    approval: 'request.approved',
    remediation: 'request.remediation_fixed, world.supported, (request.body ?? record.body).schema_version',
    schema: 'world.supported, record.body.schema_version',
    effect: 'record.unknown_effect',
    age: 'world.now, record.created_at, TTL_TICKS',
    identity: 'record.operation_id, record.original_operation_id',
    body: 'bodyHash(record.body), record.original_hash',
    candidate: 'bodyHash(record.body), request.body, record.original_hash',
    budget: 'record.redrives, MAX_REDRIVES',
  },
  python: {
    approval: 'approved',
    remediation: 'remediation_fixed, self._supports(self.record.body if body is None else body)',
    schema: 'self._supports(self.record.body)',
    effect: 'self.record.unknown_effect',
    age: 'self.now, self.record.created_at, TTL_TICKS',
    identity: 'self.record.operation_id, self.record.original_operation_id',
    body: 'body_hash(self.record.body), self.record.original_hash',
    candidate: 'body_hash(self.record.body), body, self.record.original_hash',
    budget: 'self.record.redrives, MAX_REDRIVES',
  },
};

type Gate = keyof typeof inputs.javascript;

const reasons: Record<Gate, string> = {
  approval: 'approval_required',
  remediation: 'unfixed',
  schema: 'unfixed',
  effect: 'unknown_effect',
  age: 'expired',
  identity: 'operation_id_changed',
  body: 'body_changed',
  candidate: 'body_changed',
  budget: 'replay_limit',
};

/** The gates that the starter lacks, in order, by the state that each function starts from. */
const missingGates: Record<string, Gate[]> = {
  READY: ['identity', 'body'],
  QUARANTINED: ['approval', 'remediation', 'effect', 'age', 'identity', 'candidate', 'budget'],
  REDRIVEN: ['effect', 'age', 'identity', 'body', 'schema'],
};

/** A function's check of the state, after which its gates belong. */
const stateChecks = {
  javascript: /^( +)if \(record\.state !== '(\w+)'\).*\n/gm,
  python: /^( +)if self\.record\.state != "(\w+)":\n.*\n/gm,
};

export const withTodos = (source: string, language: CodeLanguage): string =>
  source.replace(stateChecks[language], (check, indent: string, state: string) => {
    const todo = (gate: Gate, index: number) =>
      `${indent}${codeLanguages[language].comment} ${index === 0 ? 'TODO: ' : ''}${reasons[gate]} (${inputs[language][gate]})\n`;
    return [check, ...(missingGates[state] ?? []).map(todo)].join('');
  });
