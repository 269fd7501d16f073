// Each gate's input as text, where it has no control.
import type { Gate, LabScreen } from '../../../../core/view.ts';
import { marksOf } from '../../../../ui/diagram/marks.ts';
import type { RunContext } from '../../context.ts';

/** Which of gate 3's two inputs fail. Its second check asks only about the schema. */
export function remediationFaults({ gates }: LabScreen): { isUnreadable: boolean; isUnconfirmed: boolean } {
  const facts = gates.map(({ fact }) => fact);
  return {
    isUnreadable: facts.some((it) => ('remediation' in it && !it.remediation.covered) || ('schema' in it && !it.schema.covered)),
    isUnconfirmed: facts.some((it) => 'remediation' in it && !it.remediation.fixed),
  };
}

export interface Line {
  text: string;
  /** It is beside the input that fails. */
  passes?: boolean;
}

function quarantineReading(screen: LabScreen, { inputs: { dlq } }: RunContext['words']): string {
  const { quarantine } = marksOf(screen);
  return quarantine.is === 'refused' ? dlq.was(quarantine.state) : dlq[quarantine.is === 'held' ? 'inside' : quarantine.is];
}

function remediationReading({ screen, words }: RunContext): Line[] {
  const { inputs } = words;
  const { request, supported } = screen.view;
  const { isUnreadable, isUnconfirmed } = remediationFaults(screen);
  const reads = { text: inputs.supports(supported.map((it) => `v${it}`).join(', ')), passes: !isUnreadable };
  if (isUnconfirmed && !isUnreadable) return [reads, { text: words.notMarkedFixed }];
  if (request.candidate) return [reads, { text: inputs.candidateVersion(request.candidate.schema), passes: !isUnreadable }];
  return request.remediation_fixed ? [reads, { text: inputs.markedFixed, passes: true }] : [reads];
}

export function readingOf(gate: Gate, context: RunContext): Line[] {
  const { screen, text, words } = context;
  const { inputs } = words;
  const { record, request, policy } = screen.view;
  const lines = (...texts: string[]): Line[] => texts.map((it) => ({ text: it }));
  const original = (isSame: boolean) => lines(isSame ? inputs.original : inputs.changed);
  switch (gate) {
    case 'quarantined':
      return lines(quarantineReading(screen, words));
    case 'approval':
      return lines(request.approved ? inputs.approved : inputs.notYet);
    case 'remediation':
    case 'schema':
      return remediationReading(context);
    case 'known_effect':
      return lines(inputs.earlier, inputs.effects[screen.effect]);
    case 'age':
      return lines(inputs.age(Math.max(0, record.age), policy.ttl));
    case 'identity':
      return original(record.operation_id_same);
    case 'body':
      return original(record.body.same_as_original && request.candidate?.same_as_original !== false);
    case 'redrive_budget':
      return lines(text.facts.redrives(record.redrives, policy.redrive_budget));
  }
}
