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

const asOpening = (context: RunContext, parts: GuidedParts, order: 'unsent' | 'sent'): GuidedParts => ({
  ...parts,
  story: { kind: 'opening', task: ['', ...context.words.opening], hasTerms: true, setup: '', offersModes: true },
  picture: { ...parts.picture, opening: openingCard(context, order) },
  gates: parts.gates && { ...parts.gates, inputs: 'brief', isIdle: true },
});

/** The button stays, but is not to be pressed: a late press would land on an option of the question that replaces it. */
function whileDelivering(context: RunContext, { question: _, ...parts }: GuidedParts): GuidedParts {
  const forward = { name: 'receive_cycle', label: context.words.deliver, isEnabled: false, run: context.travel.skip };
  return { ...asOpening(context, parts, 'sent'), controls: { ...parts.controls, forward, due: undefined }, showResult: undefined };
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
    const { run, travel } = context;
    const ahead = screen.story.kind !== 'advice' && !run.anchor && this.#reveal ? unreached(this.#reveal, run.opened) : undefined;
    const parts = { ...screen, picture: { ...screen.picture, unreached: ahead } };
    if (isOpening(run)) return asOpening(context, parts, 'unsent');
    return travel.leg && ahead?.includes('QUARANTINED') ? { ...parts, meanwhile: whileDelivering(context, parts) } : parts;
  }
}
