// The picture of every mode: the outcome, the counters, and the diagram with the consumer and the bank.
import { html, nothing, type TemplateResult } from 'lit';
import type { Forecast, LabScreen } from '../../../../core/view.ts';
import { type DiagramInput, diagram } from '../../../../ui/diagram/diagram.ts';
import { type Marks, marksOf } from '../../../../ui/diagram/marks.ts';
import { attemptsAhead } from '../../../../ui/diagram/travel.ts';
import { gateNumber } from '../../../../ui/picture/gate-number.ts';
import { keepInView } from '../../../../ui/shell/stop-layout.ts';
import { type Downstream, downstream, type Exchange, exchangeOf } from './bank.ts';
import type { CaseStep } from '../../views/cases/case-step.ts';
import type { LabContext } from '../../context.ts';
import { counters } from './counters.ts';
import { changedGate, isFolded } from '../gates/gate-list.ts';
import { messageCard } from '../message-card.ts';
import { outcome } from './outcome.ts';

export const shownScreen = ({ screen }: LabContext, step: CaseStep | undefined): LabScreen => step?.copy ?? step?.unchecked ?? screen;

export function shownMessage(context: LabContext, step: CaseStep | undefined): TemplateResult {
  const screen = shownScreen(context, step);
  const isAsked = !context.showsNext || step?.evidence;
  return messageCard(screen, context, !isAsked || (screen.view.record.hold !== null && !context.run.predictions.question));
}

type Facts = Downstream & Parameters<typeof outcome>[0];

/** The consumer and the bank as far as the envelope has come. A case's question shows nothing that its evidence must tell. */
function downstreamOf(context: LabContext, step: CaseStep | undefined, resultMarks: Marks): Facts {
  const { travel, allowed, run, mode, showsNext } = context;
  if (step?.evidence) {
    const isUnrecorded = Boolean(step.isTimeout);
    const coins = isUnrecorded ? [{ cause: 'timeout', isUnknown: true } as const] : [];
    return { exchange: isUnrecorded ? 'timeout' : 'none', coins, count: null, isHarm: false, isDoubtful: false, isUnrecorded };
  }
  const result = shownScreen(context, step);
  const screen = travel.downstream ?? result;
  const { coins, unchecked } = screen === result ? resultMarks : marksOf(screen, step);
  const calling: Exchange = coins.length > 0 ? 'repeating' : 'calling';
  const exchange = travel.leg?.attempt === 'calling' ? calling : exchangeOf(screen, coins);
  // In the later cases, the fix is not what happened last. Where the verdicts are hidden, a remark would give gate 3's away.
  const isSilent = (exchange === 'readable' && run.anchor) || (exchange.endsWith('readable') && !showsNext && mode === 'operate');
  return {
    exchange: isSilent ? 'none' : exchange,
    coins: !allowed || allowed.includes('effect') || screen.side_effect || screen.effect !== 'none' ? coins : undefined,
    count: screen.charged,
    isHarm: coins.length > 1 || Boolean(step?.isHarm && screen === result),
    isDoubtful: unchecked.length > 0,
    isUnrecorded: exchange === 'timeout' && coins.length === 1,
  };
}

function caption(context: LabContext, step: CaseStep | undefined): string | undefined {
  const { screen, text, words, pointed, travel } = context;
  if (pointed === 'final') return screen.view.final_gates.map(({ gate }) => text.gates.names[gate]).join(' · ');
  if (!step?.hasNoGates) return step?.checksChoice ? words.gatesOn : undefined;
  if (!step.unchecked || !step.gate || travel.leg) return words.noGates;
  const isLater = screen.gates.every(({ passes }) => passes);
  return (isLater ? words.wouldRefuseLater : words.wouldRefuse)(gateNumber[step.gate]);
}

function picture(context: LabContext, step: CaseStep | undefined, next: Forecast | undefined, facts: Facts, marks: Marks): unknown {
  const { run, text, words, geometry, goal, point, travel, later } = context;
  const screen = shownScreen(context, step);
  if (run.options.hidesDiagram) return step?.evidence ? nothing : later((tools, loaded) => tools.textView({ ...loaded, screen }));
  const { state } = screen.view.record;
  const input: DiagramInput = {
    ...{
      screen,
      geometry,
      marks,
      goal,
      leg: travel.leg,
      gateNames: text.gates.names,
      onGate: context.mode === 'replay' ? undefined : point,
    },
    path: step?.evidence ? marks.path.filter(({ at }) => at === 'receive') : marks.path,
    // A task says what comes next.
    next: step?.task ? undefined : next?.transition,
    skipped: step?.hasNoGates,
    sendsCopy: step?.sendsCopy,
    missed: step?.unchecked && !travel.leg ? step.gate : undefined,
    ending: facts.isHarm ? 'harmed' : facts.isDoubtful && screen.task === 'done' ? 'doubtful' : '',
    hasAgent: run.options.isAgent && !screen.side_effect,
    isWorried: (facts.isHarm && !screen.is_holding) || facts.exchange === 'unreadable' || facts.exchange === 'timeout',
    caption: caption(context, step),
    unreached: step?.isStory ? context.reveal?.advance(marks.path, travel.leg) : undefined,
    downstream: downstream(facts, screen, geometry, words),
  };
  return diagram(input, text.lab.picture(state, marks.hasFailedAgain ? words.diagram.failedAgain : text.states[state]), words);
}

/** False where something else has changed, which may not fit into the picture together with the diagram. */
function isInView(context: LabContext, step: CaseStep | undefined): boolean {
  const { run, hasColumns, panel } = context;
  if (run.predictions.question || run.options.hidesDiagram) return false;
  const hasEvidenceBelow = step?.evidence && !context.hasStoryColumn;
  return hasColumns || !(hasEvidenceBelow || panel === 'note' || (changedGate(run.last) && !isFolded(context, step)));
}

/** Where they are not in the picture, Experiment has them. */
export function showsCounters(context: LabContext, step: CaseStep | undefined): boolean {
  if (step?.evidence || step?.sendsCopy || context.isUntouched) return false;
  // The first case's redrive restarts the cycle's count, but not the total.
  if (!context.run.anchor && !step?.hasReadings && context.screen.checkpoint === 'consume') return true;
  return !isFolded(context, step) && !(context.hasBar && (context.isNarrow ? step?.isStory : step?.isOpening));
}

/** The receives are counted as the envelope makes them. A redrive restarts the cycle's count, so it has the counts before it. */
function countersInMotion(context: LabContext, step: CaseStep | undefined): TemplateResult {
  const { travel, text } = context;
  const isBeforeRedrive = travel.leg?.remaining.some(({ at }) => at === 'redrive');
  if (isBeforeRedrive && travel.before) return counters(travel.before, text);
  return counters(shownScreen(context, step), text, attemptsAhead(travel.leg).length);
}

/** `below` is inside the card, under the diagram. */
export function stage(context: LabContext, step: CaseStep | undefined, next: Forecast | undefined, below: unknown): TemplateResult {
  const { text, words, geometry, travel, later } = context;
  const marks = marksOf(shownScreen(context, step), step);
  const facts = downstreamOf(context, step, marks);
  const isWide = geometry.name === 'wide';
  const counts = showsCounters(context, step) ? countersInMotion(context, step) : nothing;
  const total = facts.coins ? outcome(facts, words) : nothing;
  return html`<section class="card stage ${geometry.name}-stage" role=${context.sectionRole ?? nothing} aria-label=${text.lab.title}>
    <slot name="task"></slot>
    <div class="scene" @click=${travel.skip} ${keepInView(isInView(context, step))}>
      <div class="top">${total}${isWide ? counts : nothing}</div>
      ${picture(context, step, next, facts, marks)}
    </div>
    ${isWide ? nothing : counts} ${later((tools, loaded) => tools.prediction(loaded))} ${below}
  </section>`;
}
