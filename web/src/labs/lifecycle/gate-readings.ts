// Each gate's input as text, where it has no control.
import type { Gate, LabScreen } from '../../core/view.ts';
import { marksOf } from '../../ui/diagram/marks.ts';
import type { LabContext } from './context.ts';

function quarantineReading(screen: LabScreen, { inputs: { dlq } }: LabContext['words']): string {
  const { quarantine } = marksOf(screen);
  return quarantine.is === 'refused' ? dlq.was(quarantine.state) : dlq[quarantine.is === 'held' ? 'inside' : quarantine.is];
}

/** One string for each line. */
export function readingOf(gate: Gate, { screen, text, words }: LabContext): string[] {
  const { inputs } = words;
  const { record, request, policy, supported } = screen.view;
  switch (gate) {
    case 'quarantined':
      return [quarantineReading(screen, words)];
    case 'approval':
      return [request.approved ? inputs.approved : inputs.notYet];
    case 'remediation':
    case 'schema':
      return [inputs.supports(supported.map((it) => `v${it}`).join(', ')), ...(request.remediation_fixed ? [inputs.markedFixed] : [])];
    case 'known_effect':
      return [inputs.earlier, inputs.effects[screen.effect]];
    case 'age':
      return [inputs.age(Math.max(0, record.age), policy.ttl)];
    case 'identity':
      return [record.operation_id_same ? inputs.original : inputs.changed];
    case 'body':
      return [record.body.same_as_original ? inputs.original : inputs.changed];
    case 'redrive_budget':
      return [text.facts.redrives(record.redrives, policy.redrive_budget)];
  }
}
