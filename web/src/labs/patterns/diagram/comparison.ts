// The two diagrams of the rebalance: the run on screen, beside the failure before it or the place of its fix.
import { html, type TemplateResult } from 'lit';
import { sequenceCard } from '../../../ui/sequence.ts';
import type { Text } from '../../../ui/text/en.ts';
import type { GuidedRuns } from '../client.ts';
import type { Run } from '../run.ts';
import type { PatternsText } from '../words.en.ts';
import { sequence } from './sequence.ts';

/** `stage` is undefined for the learner's own run. */
export function comparison(
  run: Run,
  stage: number | undefined,
  { normal, stages }: GuidedRuns,
  words: PatternsText,
  text: Text,
): TemplateResult {
  const title = (index: number) => `${index + 1}. ${words.guide.stages[index]?.title}`;
  const card = (shown: Run | undefined, name: string, isCurrent: boolean) =>
    shown && sequenceCard(sequence(shown, name, words), isCurrent, text);
  if (stage === 0) {
    const current = run.length > 1 ? card(run, title(stage), true) : card(normal, words.normalRun, true);
    const fix = stages[1];
    return html`${current} ${card(fix && [fix[0]], title(1), false)}`;
  }
  // Both fixes change one setting of the first design.
  return html`${card(stages[0], words.before(title(0)), false)} ${card(run, stage ? title(stage) : words.ownRun, true)}`;
}
