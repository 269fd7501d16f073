// An exercise or a poll, in any placement. The lab around it has the heading and the story, and adds the dock to its own.
import type { TemplateResult } from 'lit';
import type { Gate } from '../../../core/view.ts';
import { isOnSite } from '../../../ui/shell/placement.ts';
import type { RunContext } from '../context.ts';
import { hasControl } from '../parts/gates/gate-inputs.ts';
import { gateList, type ListSize } from '../parts/gates/gate-list.ts';
import type { Gates } from '../parts/gates/gates.ts';
import type { Parts } from '../parts/parts.ts';
import { board, hasChangeBelow, type Slots } from './board.ts';
import { listSize } from './guided.ts';
import { isNarrow, type Room } from './sizes.ts';

function gateSlots(context: RunContext, gates: Gates, message: unknown, room: Room, role: 'group' | undefined): Partial<Slots> {
  const screen = context.travel.before ?? gates.screen;
  const isControl = (gate: Gate): boolean => hasControl(gate, gates);
  const firstControl = screen.view.redrive_gates.find(({ gate }) => isControl(gate))?.gate;
  // An outcome makes the panel taller, which leaves room for the picture alone.
  const awaited = isNarrow(room) && !screen.can_rewind && screen.task !== 'done' ? firstControl : undefined;
  const list = (size?: Partial<ListSize>) => gateList(context, gates, { ...listSize(room), role, awaited, ...size });
  if (room.gates === 'in-picture' || (room.gates === 'listed' && isOnSite(room.placement)))
    return { inPicture: list(), afterPicture: message };
  if (room.gates === 'beside' || !firstControl) return { afterPicture: message, afterDock: list() };
  // In a host page, listed controls come first, because the exercise would look complete without them. The dock must stay within
  // one window of them, so the message follows it. Without verdicts, every gate's input is evidence for the answer.
  if (gates.isEvidence) return { beforePicture: list(), afterDock: message };
  return {
    beforePicture: list({ role: 'group', isListed: isControl }),
    afterDock: [message, list({ role: 'group', isListed: (gate) => !isControl(gate) })],
  };
}

export function exerciseLayout(context: RunContext, parts: Parts, room: Room): TemplateResult {
  const { gates, message } = parts;
  const role = room.isCompact ? 'group' : undefined;
  return board(context, parts, room, {
    ...(gates ? gateSlots(context, gates, message, room, role) : { afterPicture: message }),
    role,
    hasCounters: true,
    isDiagramInView: room.gates === 'beside' || !hasChangeBelow(context),
  });
}
