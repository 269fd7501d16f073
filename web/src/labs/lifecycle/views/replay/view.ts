// The lab as a player of a given run: Play and Step in place of the actions, and the host's slot in place of the gates.
import { html, type TemplateResult } from 'lit';
import type { LabAction } from '../../../../ui/shell/control-bar.ts';
import { controlOf } from '../../parts/controls/commands.ts';
import type { LabContext } from '../../context.ts';
import type { Replay } from './replay.ts';
import { board, standardControls } from '../../layout/board.ts';

export function replayMode(context: LabContext, replay: Replay, forward: LabAction | undefined, verdict: unknown): TemplateResult {
  const { isPlaying } = replay;
  const run = () => (isPlaying ? replay.pause() : replay.play());
  const play = { isPlaying, isPrimary: !forward, isEnabled: context.screen.moments.length > 1, run };
  return board(context, {
    controls: { forward, play, step: controlOf('forward', context, context.run.canRedo), ...standardControls(context) },
    side: html`<div class="side"><slot name="side"></slot></div>`,
    messages: verdict,
    hasToolbar: false,
  });
}
