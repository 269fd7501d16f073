// What ends a run, in the console and in a quiz, and the buttons that lead on from there.
import type { Debrief } from '../../core/types/incident.ts';
import type { Controls, LabAction } from '../../ui/shell/control-bar.ts';
import { levelsTexts } from '../../ui/text/levels.ts';
import type { DrillContext } from './context.ts';
import { debriefTexts } from './debrief/words.en.ts';

export interface Ending {
  debrief: Debrief;
  controls: Controls;
  /** The links under the buttons. */
  others: LabAction[];
  /** The takeaway. */
  lesson: unknown;
  completionCode: unknown;
  /** Nothing until the learner opens it. */
  fullDebrief: unknown;
}

/** What the lab can do from a closed incident. */
export interface Exits {
  /** To the next stop or drill, or else a new variant. */
  onward: LabAction;
  openNewVariant(): void;
  replay(link: string): void;
  showFullDebrief(): void;
}

interface WaysOn {
  forward: LabAction;
  /** Beside the forward button. */
  actions: LabAction[];
  others: LabAction[];
}

/**
 * After a failure, the forward button replays from where the run can still be passed, and the way onward is Skip.
 * After a pass without a mark, it starts the variant that can earn one.
 */
export function waysOn({ language, lacksMark }: DrillContext, debrief: Debrief, exits: Exits): WaysOn {
  const words = debriefTexts[language];
  const { onward } = exits;
  const hasNext = onward.name !== 'again';
  const newVariant = { name: 'new-variant', label: lacksMark ? words.noMark.newVariant : words.newVariant, run: exits.openNewVariant };
  const others = [{ name: 'full-debrief', label: words.analysis, run: exits.showFullDebrief }, ...(lacksMark ? [] : [newVariant])];
  if (debrief.is_passed && lacksMark) return { forward: newVariant, actions: hasNext ? [onward] : [], others };

  const actions = lacksMark ? [newVariant] : [];
  // A run can be too long for a link to its first mistake.
  const link = debrief.is_passed ? null : (debrief.second_chance?.link ?? debrief.replay);
  if (!link) return { forward: onward, actions, others };
  const start = link === debrief.replay ? words.findings.replayFromAlert : words.replay;
  const forward = { name: 'replay', label: lacksMark ? words.noMark.replay(start) : start, run: () => exits.replay(link) };
  const skip = { name: 'skip', label: levelsTexts[language].skip, run: onward.run };
  return { forward, actions, others: hasNext ? [...others, skip] : others };
}
