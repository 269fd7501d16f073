// The number of each gate, which is the same at every checkpoint.
import type { Gate } from '../../core/view.ts';

export const gateNumber: Record<Gate, number> = {
  quarantined: 1,
  approval: 2,
  remediation: 3,
  schema: 3,
  known_effect: 4,
  age: 5,
  identity: 6,
  body: 7,
  redrive_budget: 8,
};

export const numberedName = (gate: Gate, names: Record<Gate, string>): string => `${gateNumber[gate]}. ${names[gate]}`;

/** The final Schema gate is the half of Remediation that can change after a redrive. */
export const redriveGateOf = (gate: Gate): Exclude<Gate, 'schema'> => (gate === 'schema' ? 'remediation' : gate);
