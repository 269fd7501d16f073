// The view that plays a given run, such as a counterexample: Play and Step in place of the moves, and no gate controls.
import type { LabAction } from '../../../../ui/shell/control-bar.ts';
import type { RunContext } from '../../context.ts';
import { controlOf, historyCommands, undoAndReset } from '../../parts/controls/commands.ts';
import { messageCard } from '../../parts/message-card.ts';
import type { Parts } from '../../parts/parts.ts';
import { pictureOf } from '../../parts/picture/picture.ts';
import { resultOf } from '../../parts/result/result.ts';
import type { Replay } from './replay.ts';

/** What the lab around a replay gives it. */
export interface ReplayHost {
  forward: LabAction | undefined;
  /** Follows the result. */
  verdict: unknown;
  hasBank: boolean;
  hasShortcuts: boolean;
  share: (() => void) | undefined;
  reset(): void;
}

export type ReplayParts = Parts & Pick<ReplayHost, 'verdict'>;

export function replayView(context: RunContext, replay: Replay, host: ReplayHost): ReplayParts {
  const { forward, verdict, hasBank, hasShortcuts, share, reset } = host;
  const { run, screen, text, words } = context;
  const { isPlaying } = replay;
  const commands = historyCommands(context, reset);
  const play = {
    isPlaying,
    isPrimary: !forward,
    isEnabled: screen.moments.length > 1,
    run: () => (isPlaying ? replay.pause() : replay.play()),
  };
  return {
    picture: { ...pictureOf(context), remarks: 'always', hasBank, onGate: undefined },
    gates: undefined,
    message: messageCard(screen, context, false),
    result: resultOf(run.last, screen, undefined, text, words),
    verdict,
    showResult: undefined,
    controls: {
      forward,
      play,
      step: controlOf('forward', commands, run.canRedo),
      ...undoAndReset(commands),
      share: share && { run: share },
    },
    keys: hasShortcuts ? commands : undefined,
    reference: { screen, hasHistory: true },
  };
}
