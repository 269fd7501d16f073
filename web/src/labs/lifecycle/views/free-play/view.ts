// Free play: every action at any time, and no question.
import type { LabAction } from '../../../../ui/shell/control-bar.ts';
import type { LoadedContext } from '../../context.ts';
import { adviceOf } from '../../guide/advice.ts';
import { type Commands, commandsOf } from '../../parts/controls/commands.ts';
import { moveAction } from '../../parts/controls/move-buttons.ts';
import { guidedParts, startAgain } from '../../parts/guided-parts.ts';
import type { GuidedParts } from '../../parts/parts.ts';
import { showsForecast } from '../../parts/result/forecast.ts';
import type { ScenarioForm } from '../../scenario/form.ts';

const MOVES = ['receive_once', 'receive_cycle', 'hold', 'redrive', 'consume'] as const;

export interface FreePlay {
  /** Introduces a prepared run until the next action. */
  introduction: readonly string[] | undefined;
  /** Undefined where the learner stays in the author's scenario. */
  form: ScenarioForm | undefined;
  reset(): void;
  share(): void;
}

const allMoves = (context: LoadedContext, commands: Commands, primary?: string): LabAction[] =>
  MOVES.map((name) => ({
    ...moveAction(name, context, commands),
    isPrimary: name === primary,
    isEnabled: name !== 'hold' || context.screen.can_hold,
  }));

/** The safe next step is the highlighted move, or else the forward button. */
export function freePlayView(context: LoadedContext, { introduction, form, reset, share }: FreePlay): GuidedParts {
  const { run, words } = context;
  const commands = commandsOf(context, reset);
  const missingSchema = form?.missingSchema(context);
  const { forward } = missingSchema ?? adviceOf(context, commands, () => startAgain(context, commands));
  const task = introduction ?? missingSchema?.task ?? form?.shareTask(run);
  const isMove = MOVES.some((name) => name === forward?.name);
  const parts = guidedParts(
    context,
    { commands, share },
    { task, gate: missingSchema?.gate, forward: isMove ? undefined : forward, actions: [] },
  );
  return {
    ...parts,
    story: { ...parts.story, setup: parts.story.setup && words.freePlay, reminder: words.freePlay, offersModes: true },
    gates: { ...parts.gates, hasShortcut: true },
    moves: allMoves(context, commands, showsForecast(run) ? forward?.name : undefined),
  };
}

/** A gate's control on the first screen has opened Free play. The learner did not choose that, so the forward button is the way back. */
export function detourView(context: LoadedContext, { reset, share }: Pick<FreePlay, 'reset' | 'share'>, goBack: () => void): GuidedParts {
  const { screen, words } = context;
  const commands = commandsOf(context, reset);
  const parts = guidedParts(
    context,
    { commands, share },
    { forward: { name: 'back-to-case', label: words.detour.back, run: goBack }, actions: [] },
  );
  return {
    ...parts,
    story: { ...parts.story, setup: words.detour.why, offersModes: true },
    // The control that was just used keeps its form until the first move.
    gates: screen.path.length === 0 ? { ...parts.gates, inputs: 'brief' } : { ...parts.gates, hasShortcut: true },
    moves: allMoves(context, commands),
  };
}
