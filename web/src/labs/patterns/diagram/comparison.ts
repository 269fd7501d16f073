// The two diagrams of a pattern: the run on screen, beside the failure before it or the place of its fix.
import { html, type TemplateResult } from 'lit';
import { sequenceCard } from '../../../ui/sequence.ts';
import type { Text } from '../../../ui/text/en.ts';
import type { GuidedRuns } from '../client.ts';
import { endOf, isBroken, type Run } from '../run.ts';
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
  const title = (index: number) => `${index + 1}. ${words.patterns[run[0].pattern].stages[index]?.title}`;
  const card = (shown: Run | undefined, name: string, isCurrent: boolean) =>
    shown && sequenceCard(sequence(shown, name, words), isCurrent, text);
  const previous = stage ? stages[stage - 1] : undefined;
  // A failure after a fix is a new problem, so it starts a new comparison.
  if (stage === 0 || (stage && previous && !isBroken(endOf(previous)) && isBroken(endOf(run)))) {
    const current = run.length > 1 ? card(run, title(stage), true) : card(normal, words.normalRun, true);
    const fix = stages[stage + 1];
    return html`${current} ${card(fix && [fix[0]], title(stage + 1), false)}`;
  }
  // Both fixes of a rebalance change one setting of its first design.
  const failure = stages
    .slice(0, run[0].pattern === 'rebalance' ? 1 : (stage ?? 1))
    .map(endOf)
    .map(isBroken)
    .lastIndexOf(true);
  return html`${card(stages[failure], words.before(title(failure)), false)} ${card(run, stage ? title(stage) : words.ownRun, true)}`;
}
