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
  if (stage === 0) {
    const current = run.length > 1 ? card(run, title(0), true) : card(normal, words.normalRun, true);
    return html`${current} ${card(stages[1] && [stages[1][0]], title(1), false)}`;
  }
  const failure = stages
    .slice(0, stage ?? 1)
    .map(endOf)
    .map(isBroken)
    .lastIndexOf(true);
  return html`${card(stages[failure], title(failure), false)} ${card(run, stage ? title(stage) : words.ownRun, true)}`;
}
