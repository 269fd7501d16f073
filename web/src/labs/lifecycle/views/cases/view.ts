// The view of the cases. It has the first screen itself, and gets every other screen from `screens.ts`, which loads after that.
import { marksOf } from '../../../../ui/diagram/marks.ts';
import type { RunContext } from '../../context.ts';
import { cautiousCommands } from '../../parts/controls/commands.ts';
import { firstGuidance } from '../../parts/guided-parts.ts';
import type { GuidedParts } from '../../parts/parts.ts';
import type { Travel } from '../../parts/picture/travel.ts';
import { showsForecast } from '../../parts/result/forecast.ts';
import type { LabRun } from '../../run.ts';
import { isCustom } from '../../scenario/link.ts';
import { stepParts } from './case-step.ts';
import { openingCard } from './opening-card.ts';
import { advance, type Reveal, restart, unreached } from './reveal.ts';

/** Nothing has happened yet to the course's message or the agent's call. */
export const isOpening = (run: LabRun): boolean =>
  run.screen?.can_undo === false && showsForecast(run) && !run.anchor && !isCustom(run.home) && run.last !== 'not_in_dlq';

/** Case 1 until the other screens have loaded. */
export function firstScreen(context: RunContext, reset: () => void, share: () => void): GuidedParts {
  const commands = cautiousCommands(context, reset);
  return stepParts(context, { commands, share }, { ...firstGuidance(context, commands), isStory: isOpening(context.run) });
}

export class CasesView {
  #reveal: Reveal | undefined;

  /** Follows the run before each render. */
  update(run: LabRun, travel: Travel): void {
    // A wrong option plays on a copy of the run.
    const shown = run.playback?.screen ?? run.screen;
    if (isOpening(run)) this.#reveal = restart(run.opened);
    else if (this.#reveal && shown) this.#reveal = advance(this.#reveal, marksOf(shown).path, travel.leg?.remaining ?? []);
  }

  /** Adds the opening's words, and what the picture has yet to reveal, to the current screen. */
  parts(context: RunContext, screen: GuidedParts): GuidedParts {
    const { run, words } = context;
    const { story, picture, gates } = screen;
    const isRevealing = story.kind !== 'advice' && !run.anchor;
    const parts =
      isRevealing && this.#reveal ? { ...screen, picture: { ...picture, unreached: unreached(this.#reveal, run.opened) } } : screen;
    if (!isOpening(run)) return parts;
    return {
      ...parts,
      story: { ...story, kind: 'opening', task: ['', ...words.opening], hasTerms: true, setup: '', offersModes: true },
      picture: { ...parts.picture, opening: openingCard(context) },
      gates: gates && { ...gates, isIdle: true },
    };
  }
}
