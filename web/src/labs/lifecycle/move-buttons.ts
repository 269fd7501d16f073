// Receive, Hold, Redrive and Consume in the control bar: which are shown, enabled and highlighted.
import type { LabScreen } from '../../engine/view.ts';
import type { Control, LabAction } from '../../shell/control-bar.ts';
import type { Text } from '../../text/en.ts';
import type { LabControl } from './allowed.ts';
import type { Command } from './keys.ts';

interface MoveContext {
  screen: LabScreen;
  text: Text;
  /** Set in an exercise. */
  allowed: readonly LabControl[] | undefined;
  /** Whether the task line is shown. */
  isGuided: boolean;
  isNarrow: boolean;
  control(command: Command, isEnabled: boolean): Control;
}

export function moveButtons({ screen, text, allowed, isGuided, isNarrow, control }: MoveContext): LabAction[] {
  // A whole cycle has a button only in exercises; elsewhere it has its key.
  const moves = screen.view.moves.filter(({ name }) => allowed?.includes(name) ?? name !== 'receive_cycle');
  const primary = moves.find(({ is_offered }) => is_offered)?.name;
  // Redrive is not highlighted where it is the learner's choice, or while the task line asks for something else first.
  const isOpen = screen.can_hold && (allowed?.includes('hold') || (isGuided && screen.task !== 'redrive'));
  const actions = moves.map(
    ({ name, is_offered, starts_here }): LabAction => ({
      name,
      label: text.moves[name],
      isPrimary: name === primary && !isOpen,
      // In a narrow bar, Redrive would appear under the finger that is tapping Receive.
      ...control(name, allowed ? starts_here : is_offered && (name === primary || !isNarrow)),
    }),
  );
  const hold = { name: 'hold', label: text.actions.hold, ...control('hold', screen.can_hold) };
  if (allowed?.includes('hold') ?? true) actions.splice(moves.filter(({ name }) => name.startsWith('receive')).length, 0, hold);
  return actions;
}
