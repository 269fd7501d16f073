// How the message stands, in sentences made from the view alone.
import type { GateRow, View } from '../../../../core/view.ts';
import type { ToolsText } from '../../../../ui/text/tools.ts';
import { fact } from '../gates/facts.ts';
import { gateNumber } from '../../../../ui/picture/gate-number.ts';

export function sentences(view: View, effect: string, text: ToolsText): string[] {
  const words = text.twin;
  const { record, policy, request } = view;
  const compatible = view.final_gates.map((row) => row.fact).find((it) => 'schema' in it);
  const told = (title: string, rows: GateRow[]) =>
    words.gates(title, rows.map((row) => words.gate(gateNumber[row.gate], text.gates.names[row.gate], text.gates.verdicts[row.verdict])).join(', '));
  const all = [
    words.where(record.operation_id, record.state, text.states[record.state]),
    words.counted(record.receives_this_cycle, policy.receive_budget, record.total_receives, record.redrives, policy.redrive_budget),
    words.age(record.age, policy.ttl, record.alive),
    words.identity(record.operation_id_same, record.body.same_as_original),
    compatible ? words.schema(fact(compatible, text), effect) : '',
    words.request(request.approved, request.remediation_fixed),
  ];
  const judged: string[] = [];
  if (view.redrive_judged) judged.push(told(text.gates.title, view.redrive_gates));
  if (view.final_judged) judged.push(told(text.gates.finalTitle, view.final_gates));
  return [all.filter(Boolean).join(' '), ...judged];
}
