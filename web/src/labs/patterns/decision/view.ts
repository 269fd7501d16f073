// A decision's part of the page: its controls in the picture, its results by crash point, and its dock.
import { html, nothing, type TemplateResult } from 'lit';
import { snippet } from '../../../ui/decision/snippet.ts';
import { captionOf, type DecisionStep, type DecisionView } from '../../../ui/decision/step.ts';
import { isRight } from '../../../ui/decision/table.ts';
import { payments } from '../decisions.ts';
import { type PictureContext, picture } from '../diagram/picture.ts';
import type { DecisionMode } from '../mode.ts';
import { endOf } from '../run.ts';
import { type Facts, factsOf } from './facts.ts';
import { attemptOf, crashPointsOf, offeredRuns } from './outcomes.ts';
import { snippets } from './snippets.ts';

export function decisionView(
  context: PictureContext,
  { choice, runs }: DecisionMode,
  step: DecisionStep,
  actions: Pick<DecisionView<Facts>, 'onward' | 'share'>,
): TemplateResult {
  const { decision } = choice;
  const { decisions, faults } = context.words;
  const words = decisions.questions[decision.id as keyof typeof decisions.questions];
  const points = crashPointsOf(decision, runs, decisions);
  const control = (count: number) => {
    // A delay comes before any step, so its button is under the delivery that it delays.
    const found = offeredRuns(decision, runs).find(({ after }) => Math.max(after, 1) === count);
    if (!found || choice.phase !== 'start') return undefined;
    const end = endOf(found.run);
    const isCrash = found.fault === 'crash';
    const label = isCrash ? context.text.decision.crashHere : faults[found.fault];
    const where = points.find(({ link }) => link === end.link)?.after;
    return step.causeControl({ id: String(count), label, where, isCrash }, attemptOf(decision, end), decisions.oneReceipt);
  };
  const footer = points.length > 0 ? step.crashPoints(choice, points) : nothing;
  return html`${picture(context, { caption: captionOf(choice, words), isAboutPayments: decision === payments, control, footer })}
    ${isRight(choice) && step.player.isAtEnd ? snippet(snippets[decision.id] ?? '') : nothing}
    ${step.dock({ choice, words, points, facts: factsOf(endOf(context.run)), ...actions })}`;
}
