// Receive, Hold in DLQ, Redrive and Consume in the control bar: which are shown and enabled.
import type { Move, MoveView } from '../../../../core/view.ts';
import type { LabAction } from '../../../../ui/shell/control-bar.ts';
import { controlOf } from './commands.ts';
import type { LabContext } from '../../context.ts';

/** A whole cycle has a button of its own only in exercises and Free play. */
const shownMoves = ({ screen, allowed }: LabContext): MoveView[] =>
  screen.view.moves.filter(({ name }) => allowed?.includes(name) ?? name !== 'receive_cycle');

/** The first move that leads on from the current state. */
export const firstMove = (context: LabContext): Move | undefined => shownMoves(context).find(({ is_offered }) => is_offered)?.name;

export const moveAction = (name: Move | 'hold', context: LabContext): LabAction => ({
  name,
  label: name === 'hold' ? context.text.actions.hold : context.text.moves[name],
  ...controlOf(name, context),
});

/** A whole receive cycle in one press. A cycle that has begun continues with its next attempt. */
export const deliverAction = (context: LabContext): LabAction =>
  context.screen.view.moves.some(({ name, starts_here }) => name === 'receive_cycle' && starts_here)
    ? { ...moveAction('receive_cycle', context), label: context.words.deliver }
    : moveAction('receive_once', context);

/** Only a refusal that work or a finding can resolve offers another attempt. */
export function afterRefusal({ screen: { guide }, run, words, openPanel }: LabContext): LabAction[] {
  if (guide.advice === 'rewind') return [{ name: 'rewind', label: words.rewind, run: run.rewind }];
  const note = { name: 'note', label: words.writeNote, run: () => openPanel('note') };
  return guide.advice === 'different_case' ? [note, { name: 'rewind', label: words.exploreCase, run: run.rewind }] : [note];
}

export function moveButtons(context: LabContext, primary: Move | 'hold' | undefined): LabAction[] {
  const { screen, allowed, geometry } = context;
  const moves = shownMoves(context);
  const first = firstMove(context);
  const actions = moves.map(
    ({ name, is_offered, starts_here }): LabAction => ({
      ...moveAction(name, context),
      isPrimary: name === primary,
      // In a narrow bar, Redrive would appear under the finger that is tapping Receive.
      isEnabled: allowed ? starts_here : is_offered && (name === first || geometry.name !== 'narrow'),
    }),
  );
  const hold = { ...moveAction('hold', context), isPrimary: primary === 'hold', isEnabled: screen.can_hold };
  if (context.allows('hold')) actions.splice(moves.filter(({ name }) => name.startsWith('receive')).length, 0, hold);
  return actions;
}
