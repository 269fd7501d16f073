// The buttons of the moves: Receive, Hold in DLQ, Redrive and Consume.
import type { LabScreen, Move, MoveView } from '../../../../core/view.ts';
import type { LabAction } from '../../../../ui/shell/control-bar.ts';
import type { RunContext } from '../../context.ts';
import { type Commands, controlOf } from './commands.ts';

export interface MoveAction extends LabAction {
  /** The move is offered, but another comes first. */
  isEarly?: boolean;
}

/** A whole cycle has a button of its own only in exercises and Free play. */
const usualMoves = ({ view }: LabScreen): MoveView[] => view.moves.filter(({ name }) => name !== 'receive_cycle');

/** The first move that leads on from the current state. */
export const firstMove = (screen: LabScreen, moves = usualMoves(screen)): Move | undefined =>
  moves.find(({ is_offered }) => is_offered)?.name;

export const moveAction = (name: Move | 'hold', { text }: RunContext, commands: Commands): LabAction => ({
  name,
  label: name === 'hold' ? text.actions.hold : text.moves[name],
  ...controlOf(name, commands),
});

/** A whole receive cycle in one press. A cycle that has begun continues with its next attempt. */
export const deliverAction = (context: RunContext, commands: Commands): LabAction =>
  context.screen.view.moves.some(({ name, starts_here }) => name === 'receive_cycle' && starts_here)
    ? { ...moveAction('receive_cycle', context, commands), label: context.words.deliver }
    : moveAction('receive_once', context, commands);

/** Only a refusal that work or a finding can resolve offers another attempt. */
export function afterRefusal({ screen: { guide }, run, words, panels }: RunContext): LabAction[] {
  if (guide.advice === 'rewind') return [{ name: 'rewind', label: words.rewind, run: run.rewind }];
  const note = { name: 'note', label: words.writeNote, run: () => panels.open('note') };
  return guide.advice === 'different_case' ? [note, { name: 'rewind', label: words.exploreCase, run: run.rewind }] : [note];
}

/** Hold comes after the receives. */
export const withHold = (moves: MoveAction[], hold: MoveAction): MoveAction[] =>
  moves.toSpliced(moves.filter(({ name }) => name.startsWith('receive')).length, 0, hold);

/** The moves that apply now. */
export function offeredMoves(context: RunContext, commands: Commands): MoveAction[] {
  const { screen } = context;
  const offered = usualMoves(screen).filter(({ is_offered }) => is_offered);
  const moves = offered.map(({ name }, index) => ({ ...moveAction(name, context, commands), isEarly: index > 0 }));
  return screen.can_hold ? withHold(moves, moveAction('hold', context, commands)) : moves;
}
