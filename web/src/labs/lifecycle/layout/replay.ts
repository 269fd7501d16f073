// A replay, in any placement. The lab around it fills the slot `side`, which takes the place of the gates.
import { html, type TemplateResult } from 'lit';
import { isOnSite } from '../../../ui/shell/placement.ts';
import type { RunContext } from '../context.ts';
import { taskStyles } from '../parts/story/styles.ts';
import type { ReplayParts } from '../views/replay/view.ts';
import { board, hasChangeBelow } from './board.ts';
import type { Room } from './sizes.ts';

export function replayLayout(context: RunContext, parts: ReplayParts, room: Room): TemplateResult {
  const side = html`<div class="side"><slot name="side"></slot></div>`;
  const isBeside = room.gates === 'beside';
  return board(context, parts, room, {
    ...(isOnSite(room.placement) && !isBeside ? { inPicture: side } : { afterDock: side }),
    afterPicture: parts.message,
    dock: parts.verdict ? { messages: parts.verdict, styles: taskStyles } : {},
    // Without a verdict of its own, a compact replay is a part of an exercise.
    role: room.isCompact && !parts.verdict ? 'group' : undefined,
    hasCounters: true,
    isDiagramInView: isBeside || !hasChangeBelow(context),
  });
}
