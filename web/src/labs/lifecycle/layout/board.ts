// The frame that every layout fills: the picture, the dock, and the reference below them.
import { html, noChange, nothing, type TemplateResult } from 'lit';
import { classMap } from 'lit/directives/class-map.js';
import { type DockOptions, dock, dockOutlet } from '../../../ui/shell/dock.ts';
import { isOnSite } from '../../../ui/shell/placement.ts';
import type { RunContext } from '../context.ts';
import { onKey } from '../parts/controls/commands.ts';
import type { MoveAction } from '../parts/controls/move-buttons.ts';
import { changedGate } from '../parts/gates/gates.ts';
import type { Parts } from '../parts/parts.ts';
import { counters } from '../parts/picture/counters.ts';
import { stage } from '../parts/picture/stage.ts';
import { isFitted, type Room } from './sizes.ts';

/** Where a layout puts the parts, from top to bottom. */
export interface Slots {
  /** Classes for the styles of this layout. */
  kinds?: Record<string, boolean>;
  caseName?: string | undefined;
  above?: unknown;
  beforePicture?: unknown;
  /** Inside the picture's card, under the diagram. */
  inPicture?: unknown;
  afterPicture?: unknown;
  /** The site shows the dock in its panel or story column, and Undo, Reset and Share in its bar. */
  dock?: DockOptions;
  afterDock?: unknown;
  hasCounters: boolean;
  /** The site keeps the diagram in view, unless something below it matters more. */
  isDiagramInView: boolean;
  /** A page can have several compact exercises, whose sections must not be landmarks with equal names. */
  role?: 'group' | undefined;
}

/** Whether the last command changed a gate's input or opened the note, which may not fit into the window together with the diagram. */
export const hasChangeBelow = ({ run, panels }: RunContext): boolean =>
  panels.state.panel === 'note' || changedGate(run.last) !== undefined;

/** In a narrow bar, Redrive would appear under the finger that is tapping Receive. */
const movesThatFit = (moves: MoveAction[], { geometry }: Room): MoveAction[] =>
  moves.filter(({ isEarly }) => !isEarly || geometry.name !== 'narrow');

function below(context: RunContext, { reference, picture }: Parts, room: Room, { hasCounters, role }: Slots): unknown {
  if (!reference) return nothing;
  return context.later((tools, loaded) => {
    if (room.isCompact) return tools.compactReference(loaded, reference, role);
    const moves = reference.moves && movesThatFit(reference.moves, room);
    return tools.fullReference(loaded, { ...reference, moves }, hasCounters ? nothing : counters(picture.screen, context.text));
  });
}

function dockOf({ run, screen, travel, text, later }: RunContext, parts: Parts, room: Room, options: DockOptions): unknown {
  const { result, controls, showResult } = parts;
  const { said } = run.predictions;
  const graded = said && later((tools, loaded) => tools.graded(said, run.last, screen.view, loaded.text));
  const fitted = controls && { ...controls, actions: movesThatFit(controls.actions ?? [], room) };
  return dock(graded ? { ...result, graded } : result, run.count, fitted, text, {
    isPending: travel.leg !== undefined,
    showResult,
    ...options,
  });
}

export function board(context: RunContext, parts: Parts, room: Room, slots: Slots): TemplateResult {
  const { run, panels } = context;
  const { placement, geometry, isCompact } = room;
  const { hasCounters, role } = slots;
  const kinds = { compact: isCompact, column: isFitted(room), 'in-column': placement === 'site-column', 'on-site': isOnSite(placement) };
  const onKeydown = (event: KeyboardEvent): void => onKey(event, parts.keys);
  const isInView = slots.isDiagramInView && !run.predictions.question && !run.options.hidesDiagram;
  const picture = parts.recap ?? stage(context, parts.picture, { geometry, hasCounters, isInView, role }, slots.inPicture);
  return html`<div class="run ${classMap({ ...kinds, ...slots.kinds })}" data-case=${slots.caseName ?? nothing} @keydown=${onKeydown}>
    <div class="frame">
      ${slots.above}
      <div class="board ${room.gates === 'beside' ? 'columns' : ''}">
        ${slots.beforePicture}${picture} ${slots.afterPicture} ${dockOf(context, parts, room, { ...slots.dock, onKey: onKeydown })} ${dockOutlet}
        ${slots.afterDock}
      </div>
    </div>
    <div class="below">${panels.isPainting ? noChange : below(context, parts, room, slots)}</div>
  </div>`;
}
