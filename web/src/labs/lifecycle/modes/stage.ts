// The picture of every mode: the outcome, the counters, and the diagram with the consumer and the bank.
import { html, nothing, type TemplateResult } from 'lit';
import type { Forecast, LabScreen } from '../../../core/view.ts';
import { diagram } from '../../../ui/diagram/diagram.ts';
import { wide } from '../../../ui/diagram/geometry.ts';
import { gateNumber } from '../../../ui/gate-number.ts';
import { keepInView } from '../../../ui/stop-layout.ts';
import { type Downstream, downstream, type Exchange, exchangeOf } from '../bank.ts';
import type { CaseStep } from '../case-step.ts';
import type { LabContext } from '../context.ts';
import { counters } from '../counters.ts';
import { changedGate, isFolded } from '../gate-list.ts';
import { messageCard } from '../message-card.ts';
import { coinsOf, outcome } from '../outcome.ts';

export const shownScreen = ({ screen }: LabContext, step: CaseStep | undefined): LabScreen => step?.copy ?? step?.unchecked ?? screen;

export function shownMessage(context: LabContext, step: CaseStep | undefined): TemplateResult {
  const screen = shownScreen(context, step);
  const isAsked = !context.showsNext || step?.evidence;
  return messageCard(screen, context, !isAsked || (screen.view.record.hold !== null && !context.run.predictions.question));
}

/** The consumer and the bank as far as the envelope has come. A case's question shows nothing that its evidence must tell. */
function downstreamOf(context: LabContext, step: CaseStep | undefined): Downstream & { count: number | null } {
  const { travel, allowed } = context;
  if (step?.evidence) {
    const { isTimeout } = step.evidence;
    return { exchange: isTimeout ? 'timeout' : 'none', coins: isTimeout ? ['unknown'] : [], count: null, isHarm: false };
  }
  const result = shownScreen(context, step);
  const screen = (!travel.hasAttempted && travel.before) || result;
  const coins = coinsOf(screen);
  const calling: Exchange = exchangeOf(result) === 'repeated' ? 'repeating' : 'calling';
  const exchange = travel.leg?.attempt === 'calling' ? calling : exchangeOf(screen);
  return {
    // In the later cases, the fix is not what happened last.
    exchange: exchange === 'readable' && context.run.anchor ? 'none' : exchange,
    coins: !allowed || allowed.includes('effect') || screen.side_effect || screen.effect !== 'none' ? coins : undefined,
    count: screen.charged,
    isHarm: coins.length > 1 || Boolean(step?.isHarm && screen === result),
  };
}

function caption(context: LabContext, step: CaseStep | undefined): string | undefined {
  const { screen, text, words, pointed, travel } = context;
  if (pointed === 'final') return screen.view.final_gates.map(({ gate }) => text.gates.names[gate]).join(' · ');
  if (!step?.hasNoGates) return undefined;
  if (!step.unchecked || !step.gate || travel.leg) return words.noGates;
  const isLater = screen.gates.every(({ passes }) => passes);
  return (isLater ? words.wouldRefuseLater : words.wouldRefuse)(gateNumber[step.gate]);
}

function picture(context: LabContext, step: CaseStep | undefined, next: Forecast | undefined, facts: Downstream): unknown {
  const { run, text, words, geometry, goal, point, travel, later } = context;
  const screen = shownScreen(context, step);
  if (run.options.hidesDiagram) return step?.evidence ? nothing : later((tools, loaded) => tools.textView({ ...loaded, screen }));
  const { state } = screen.view.record;
  const input = {
    ...{ screen, geometry, goal, leg: travel.leg, gateNames: text.gates.names, onGate: context.mode === 'replay' ? undefined : point },
    path: step?.evidence ? screen.path.filter(({ at }) => at === 'receive') : screen.path,
    // A task says what comes next.
    next: step?.task ? undefined : next?.transition,
    skipped: step?.hasNoGates,
    missed: step?.unchecked && !travel.leg ? step.gate : undefined,
    endsBadly: facts.isHarm,
    isWorried: (facts.isHarm && !screen.is_holding) || facts.exchange === 'unreadable' || facts.exchange === 'timeout',
    caption: caption(context, step),
    downstream: downstream(facts, screen, geometry, words),
  };
  return diagram(input, text.lab.picture(state, text.states[state]), words);
}

/** False where something else has changed, which may not fit into the picture together with the diagram. */
function isInView(context: LabContext, step: CaseStep | undefined): boolean {
  const { run, hasColumns, panel } = context;
  if (run.predictions.question || run.options.hidesDiagram) return false;
  return hasColumns || !(step?.evidence || panel === 'note' || (changedGate(run.last) && !isFolded(context, step)));
}

/** Where they are not in the picture, Experiment has them. */
export const showsCounters = (context: LabContext, step: CaseStep | undefined): boolean =>
  !step?.evidence && !context.isUntouched && !isFolded(context, step) && !(context.compact && step?.isStory);

/** `below` is inside the card, under the diagram. */
export function stage(context: LabContext, step: CaseStep | undefined, next: Forecast | undefined, below: unknown): TemplateResult {
  const { text, words, geometry, travel, later } = context;
  const facts = downstreamOf(context, step);
  const counts = showsCounters(context, step) ? counters(travel.before ?? shownScreen(context, step), text) : nothing;
  const total = facts.coins ? outcome(facts.count, facts.isHarm, facts.exchange === 'timeout', words) : nothing;
  return html`<section class="card stage ${geometry.name}-stage" role=${context.sectionRole ?? nothing} aria-label=${text.lab.title}>
    <slot name="task"></slot>
    <div class="scene" @click=${travel.skip} ${keepInView(isInView(context, step))}>
      <div class="top">${total}${geometry === wide ? counts : nothing}</div>
      ${picture(context, step, next, facts)}
    </div>
    ${geometry === wide ? nothing : counts} ${later((tools, loaded) => tools.prediction(loaded))} ${below}
  </section>`;
}
