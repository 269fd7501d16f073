// The gate that refused the message: its row, its number and its name.
import type { Checkpoint, Gate, GateRow, View } from '../../../../core/view.ts';
import { gateNumber } from '../../../../ui/picture/gate-number.ts';
import type { Text } from '../../../../ui/text/en.ts';

/** The gates of a receive have no rows of their own. */
export function rowsAt(at: Checkpoint, view: View): GateRow[] {
  const rows: Record<Checkpoint, GateRow[]> = { receive: [], redrive: view.redrive_gates, consume: view.final_gates };
  return rows[at];
}

function refusingGate(at: Checkpoint, view: View): Gate | undefined {
  if (at === 'receive') return view.redrive_gates.find(({ reason }) => reason === view.record.hold?.reason)?.gate;
  return rowsAt(at, view).find(({ verdict }) => verdict === 'stopped')?.gate;
}

/** The checkpoint in words, with the number of the gate that refused the message there. */
export function where(at: Checkpoint, view: View, { answer }: Text): string {
  const gate = refusingGate(at, view);
  return gate ? answer.where(answer.heldAt[at], answer.gate(gateNumber[gate])) : answer.heldAt[at];
}

/** The gate that holds the message, in words; empty when none does. */
export function stopped(view: View, text: Text): string {
  const { hold } = view.record;
  if (!hold) return '';
  const gate = refusingGate(hold.at, view);
  return gate ? `${text.answer.gate(gateNumber[gate])} (${text.gates.names[gate]})` : text.answer.heldAt[hold.at];
}
