// The cases and Free play on the site: beside the story column, or with the panel. The site's bar has the picker, Undo, Reset and Share.
import { html, nothing, type TemplateResult } from 'lit';
import { labHeading } from '../../../ui/shell/heading.ts';
import type { RunContext } from '../context.ts';
import type { Navigation } from '../navigation/navigation.ts';
import type { GuidedParts } from '../parts/parts.ts';
import { board, hasChangeBelow } from './board.ts';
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
import { isNarrow, type Room } from './sizes.ts';

/** The site's first screen has no Undo, Reset, counters or Experiment until something is pressed. */
function onFirstScreen({ run }: RunContext, parts: GuidedParts): GuidedParts {
  if (parts.story.kind !== 'opening' || run.last !== 'start') return parts;
  const controls = { ...parts.controls, undo: undefined, reset: undefined };
  return { ...parts, controls, picture: { ...parts.picture, counters: 'hidden' }, reference: undefined };
}

/** Under the narrow diagram, a case lists only the gate in question. */
const isFolded = ({ story }: GuidedParts, room: Room): boolean => isNarrow(room) && story.kind !== 'advice';

/** During a question, only the wide diagram keeps the gates' readings. */
function underDiagram(context: RunContext, parts: GuidedParts, room: Room): unknown {
  const { question, note } = parts;
  if (question && (question.kind === 'evidence' || isNarrow(room))) return note ?? placeOfGates();
  return noteOrGates(context, parts, isFolded(parts, room) ? { form: 'folded' } : listSize(room));
}

const hasCounters = ({ picture: { counters } }: GuidedParts, room: Room): boolean =>
  counters === 'shown' || (counters === 'optional' && !isNarrow(room));

/** A folded list fits together with the diagram. */
const isDiagramInView = (context: RunContext, parts: GuidedParts, room: Room): boolean =>
  isFolded(parts, room) ? context.panels.state.panel !== 'note' : !hasChangeBelow(context);

export function siteColumnLayout(context: RunContext, given: GuidedParts, room: Room, navigation: Navigation | undefined): TemplateResult {
  const { words } = context;
  const parts = onFirstScreen(context, partsFor(given, room));
  const { story, message, exhibit } = parts;
  const isOpening = story.kind === 'opening';
  // The picture has the heading for screen readers.
  const title = html`<p class="story-title lab-header ${isOpening ? 'hero' : ''}" aria-hidden="true">${isOpening ? words.title.replace('. ', '.\n') : (navigation?.title ?? words.title)}</p>`;
  return board(context, parts, room, {
    kinds: { full: true },
    caseName: navigation?.caseName,
    above: [labHeading(words.title, story.setup || (story.reminder ?? '')), alteredNotice(context)],
    inPicture: [underDiagram(context, parts, room)],
    dock: {
      ...storyDock(context, parts, [isOpening && isNarrow(room) ? nothing : message, exhibit?.card]),
      header: [title, fixedMoves(context, parts)],
      footer: [isOpening ? simulationNotice(context) : nothing, navigation?.modes],
    },
    hasCounters: hasCounters(parts, room),
    isDiagramInView: isDiagramInView(context, parts, room),
  });
}

export function sitePanelLayout(context: RunContext, given: GuidedParts, room: Room, navigation: Navigation | undefined): TemplateResult {
  const { words } = context;
  const shown = onFirstScreen(context, partsFor(given, room));
  const { story, question, message, moves } = shown;
  // The panel grows upwards, so the moves keep their places at its bottom.
  const parts = moves ? { ...shown, controls: { ...shown.controls, actions: moves } } : shown;
  // Above the picture, the title would move it when it goes.
  const title = story.kind === 'opening' ? html`<p class="opening-title" aria-hidden="true">${words.title}</p>` : nothing;
  return board(context, parts, room, {
    kinds: { full: true },
    caseName: navigation?.caseName,
    above: [labHeading(words.title, story.setup), alteredNotice(context)],
    inPicture: withExhibit(underDiagram(context, parts, room), parts, room),
    afterPicture: [story.kind === 'advice' ? message : nothing, story.offersModes ? navigation?.modes : nothing],
    dock: { ...storyDock(context, parts, [askedMessage(parts)]), header: title },
    hasCounters: hasCounters(parts, room),
    isDiagramInView: question?.kind !== 'evidence' && isDiagramInView(context, parts, room),
  });
}
