// The controls of a run that the learner steps through, in the simulator or in an exercise.
import { html } from 'lit';
import type { Screen } from '../../core/types/patterns.ts';
import type { Controls, LabAction } from '../../ui/shell/control-bar.ts';
import { bolt } from '../../ui/signs.ts';
import type { Text } from '../../ui/text/en.ts';
import { BEFORE_REBALANCE, FIXED_REBALANCE } from './links.ts';
import { counterexampleOf, isBroken } from './run.ts';
import type { PatternsText } from './words.en.ts';

export interface Commands {
  act(action: string): void;
  finish(): void;
  undo(): void;
  reset(): void;
  play(link: string): void;
}

/** The rebalance's next stage. For the learner's own run: its end, its design's failure, then the fix. */
export function forward(screen: Screen, { play, finish }: Commands, words: PatternsText): LabAction | undefined {
  const { guide, pattern, log, link } = screen;
  const isGuided = pattern === 'rebalance';
  const show = (label: string, link: string): LabAction => ({ name: 'guide', label, run: () => play(link) });
  if (guide && link === BEFORE_REBALANCE) return show(words.showFailure, guide.run);
  if (isGuided && guide?.is_shown) return guide.next ? show(words.guide.stages[guide.stage]?.next ?? '', guide.next) : undefined;
  const failure = counterexampleOf(screen);
  if (!screen.is_finished && (log.length > 0 || !failure)) return { name: 'finish', label: words.finish, run: finish };
  if (failure && !isBroken(screen)) return show(words.showFailure, failure);
  return isGuided && isBroken(screen) ? show(words.showFix, FIXED_REBALANCE) : undefined;
}

export function stepControls(screen: Screen, commands: Commands, words: PatternsText): Controls {
  return {
    actions: screen.faults
      .filter(({ fault }) => fault !== 'crash')
      .map(({ fault, action, is_enabled }) => ({
        name: fault,
        label: words.faults[fault],
        isEnabled: is_enabled,
        run: () => commands.act(action),
      })),
    step: { run: () => commands.act('s'), isEnabled: !screen.is_finished },
    undo: { run: commands.undo, isEnabled: screen.log.length > 0 },
    reset: { run: commands.reset },
  };
}

/** In the picture, under the latest step. */
export function crashButton({ faults }: Screen, act: Commands['act'], text: Text): unknown {
  const crash = faults.find(({ fault, is_enabled }) => fault === 'crash' && is_enabled);
  return (
    crash &&
    html`<button class="cause" data-cause="crash" data-action="crash" @click=${() => act(crash.action)}>${bolt(16)}${text.decision.crashHere}</button>`
  );
}
