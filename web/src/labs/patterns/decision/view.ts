// A decision's part of the page: its controls in the picture, its results by crash point, and its dock.
import { html, type TemplateResult } from 'lit';
import { captionOf, type DecisionStep, type DecisionView } from '../../../ui/decision/step.ts';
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
  actions: Pick<DecisionView<Facts>, 'onward' | 'share' | 'takeaway' | 'experiment'>,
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
    const point = points.find(({ link }) => link === end.link);
    return step.causeControl({ id: String(count), label, where: point?.after, isCrash }, attemptOf(decision, end), point);
  };
  const footer = step.crashPoints(choice, points);
  return html`${picture(context, { caption: captionOf(choice, words), isAboutPayments: decision === payments, control, footer })}
    ${step.dock({ choice, words, points, facts: factsOf(endOf(context.run)), code: snippets[decision.id], ...actions })}`;
}
