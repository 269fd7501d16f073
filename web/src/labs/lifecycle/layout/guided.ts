// What the layouts of the cases, Free play and a single run have in common.
import { html, nothing, type TemplateResult } from 'lit';
import { controlBar } from '../../../ui/shell/control-bar.ts';
import type { DockOptions } from '../../../ui/shell/dock.ts';
import type { RunContext } from '../context.ts';
import { gateList, type ListSize } from '../parts/gates/gate-list.ts';
import type { GuidedParts } from '../parts/parts.ts';
import { taskStyles } from '../parts/story/styles.ts';
import { taskLine } from '../parts/story/task-line.ts';
import { isNarrow, type Room } from './sizes.ts';

/** Only the narrow diagram reveals its parts one by one. */
export const partsFor = (parts: GuidedParts, room: Room): GuidedParts => (isNarrow(room) && parts.meanwhile) || parts;

export const alteredNotice = ({ screen, text }: RunContext): unknown =>
  screen.view.altered ? html`<p class="problem">${text.lab.altered}</p>` : nothing;

export const simulationNotice = ({ words }: RunContext): TemplateResult => html`<p class="small-print">${words.simulation}</p>`;

/** Before the result, a longer sentence cannot move these buttons. */
export const fixedMoves = ({ text }: RunContext, { moves }: GuidedParts): unknown =>
  moves ? controlBar({ actions: moves }, text) : nothing;

/** Keeps the height of the gates' controls, so that the diagram does not move. */
export const placeOfGates = (content: unknown = nothing): TemplateResult => html`<div class="exhibit-place">${content}</div>`;

export const listSize = ({ gates }: Room): ListSize => ({ form: gates === 'in-picture' ? 'columns' : 'rows' });

export const noteOrGates = (context: RunContext, { note, gates }: GuidedParts, size: ListSize): unknown =>
  note ?? (gates && gateList(context, gates, size));

/** Without a story column, a case's exhibit is under the gates while it is needed, or in their place where both do not fit. */
export function withExhibit(gates: unknown, { exhibit, question }: GuidedParts, room: Room): unknown {
  const card = exhibit?.isNeeded ? exhibit.card : undefined;
  return card && (question || room.isCompact || isNarrow(room)) ? card : [gates, card];
}

/** The task and the question. `more` follows the task. */
export function storyDock({ words }: RunContext, parts: GuidedParts, more: unknown[]): DockOptions {
  const { story, question, styles = taskStyles } = parts;
  return {
    messages: [taskLine(parts, words), story.outlook, ...more],
    inputs: question?.kind === 'options' ? question.options : undefined,
    hasTerms: story.hasTermsInResult,
    styles,
    // The opening gives no result away.
    ...(story.kind === 'opening' && { isPending: false }),
  };
}

/** A phone has room for the message in a case only where the question is about it. */
export const askedMessage = ({ question, message }: GuidedParts): unknown =>
  question?.kind === 'options' && question.isAboutMessage ? message : nothing;
