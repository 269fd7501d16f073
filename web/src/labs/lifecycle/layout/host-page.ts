// The cases, Free play and a single run in a host page: the lab's own bar, the picture, then the dock.
import { html, nothing, type TemplateResult } from 'lit';
import type { RunContext } from '../context.ts';
import type { Navigation } from '../navigation/navigation.ts';
import type { GuidedParts } from '../parts/parts.ts';
import { bar } from './bar.ts';
import { board, hasChangeBelow, type Slots } from './board.ts';
import {
  alteredNotice,
  askedMessage,
  fixedMoves,
  listSize,
  noteOrGates,
  partsFor,
  placeOfGates,
  simulationNotice,
  storyDock,
  withExhibit,
} from './guided.ts';
import { isFitted, type Room } from './sizes.ts';

/** The bar has the picker, Undo, Reset and Share. On a phone, a lab without a picker has no height to spare for it, and its dock has the three. */
export const hasBar = (room: Room, hasPicker: boolean): boolean => hasPicker || isFitted(room);

/** A list of controls must not come between the picture and the dock, but text may. */
function gateSlots(context: RunContext, parts: GuidedParts, room: Room): Pick<Slots, 'inPicture' | 'afterDock'> {
  const { question, exhibit, gates, note, message } = parts;
  // In a text column, the message takes the place of the gates during case 1's question.
  const own = question ? (note ?? placeOfGates(isFitted(room) ? message : nothing)) : noteOrGates(context, parts, listSize(room));
  const content = withExhibit(own, parts, room);
  const isInPicture = room.gates === 'in-picture' || exhibit?.isNeeded || (isFitted(room) && gates?.inputs === 'readings');
  return isInPicture ? { inPicture: content } : { afterDock: content };
}

function slotsOf(context: RunContext, parts: GuidedParts, room: Room): Slots {
  const { story, picture, question, message } = parts;
  const isOpening = story.kind === 'opening';
  return {
    ...gateSlots(context, parts, room),
    kinds: { tiled: room.isCompact, full: !room.isCompact },
    above: [html`<h2 class="unseen">${context.text.lab.title}</h2>`, alteredNotice(context)],
    afterPicture: story.kind === 'advice' ? message : nothing,
    dock: {
      // The host page may not say that this is a simulation. After the opening, the bar does.
      ...storyDock(context, parts, [isOpening ? simulationNotice(context) : nothing, isFitted(room) ? nothing : askedMessage(parts)]),
      header: fixedMoves(context, parts),
    },
    hasCounters: picture.counters === 'shown' || (picture.counters === 'optional' && isFitted(room) && !isOpening),
    isDiagramInView: question?.kind !== 'evidence' && !hasChangeBelow(context),
  };
}

export function hostPageLayout(context: RunContext, given: GuidedParts, room: Room, navigation: Navigation | undefined): TemplateResult {
  const parts = partsFor(given, room);
  const slots = slotsOf(context, parts, room);
  if (!hasBar(room, navigation !== undefined))
    return board(context, parts, room, { ...slots, dock: { ...slots.dock, footer: simulationNotice(context) } });
  const { undo, reset, share, ...controls } = parts.controls ?? {};
  const content = { navigation, isOpening: parts.story.kind === 'opening', controls: { undo, reset, share } };
  return board(context, { ...parts, controls }, room, {
    ...slots,
    kinds: { ...slots.kinds, framed: true },
    caseName: navigation?.caseName,
    above: [bar(context, content, isFitted(room) ? 'wide' : 'narrow'), alteredNotice(context)],
  });
}

/** The lesson has its own heading and forward button, so the run's is one of its moves. */
export function lessonLayout(context: RunContext, parts: GuidedParts, room: Room): TemplateResult {
  const { forward, ...controls } = parts.controls ?? {};
  const first = forward ? [forward] : [];
  const nested = parts.moves
    ? { ...parts, controls, moves: [...first, ...parts.moves] }
    : { ...parts, controls: { ...controls, actions: [...first, ...(controls.actions ?? [])] } };
  return board(context, nested, room, slotsOf(context, nested, room));
}
