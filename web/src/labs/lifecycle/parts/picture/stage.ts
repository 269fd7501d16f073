// Draws a picture: the outcome, the counters, and the diagram with the consumer and the bank.
import { html, nothing, type TemplateResult } from 'lit';
import { type DiagramInput, diagram } from '../../../../ui/diagram/diagram.ts';
import type { Geometry } from '../../../../ui/diagram/geometry.ts';
import { type Marks, marksOf } from '../../../../ui/diagram/marks.ts';
import { attemptsAhead } from '../../../../ui/diagram/travel.ts';
import { keepInView } from '../../../../ui/shell/stop-layout.ts';
import type { RunContext } from '../../context.ts';
import { type Downstream, downstream, type Exchange, exchangeOf } from './bank.ts';
import { counters } from './counters.ts';
import { outcome } from './outcome.ts';
import type { Picture } from './picture.ts';

export interface StageSize {
  geometry: Geometry;
  hasCounters: boolean;
  /** The site scrolls to the diagram. */
  isInView: boolean;
  /** Replaces the section's landmark. */
  role: 'group' | undefined;
}

type Facts = Downstream & Parameters<typeof outcome>[0];

function withheldFacts({ isTimeout = false }: Picture): Facts {
  const coins = isTimeout ? [{ cause: 'timeout', isUnknown: true } as const] : [];
  return { exchange: isTimeout ? 'timeout' : 'none', coins, count: null, isHarm: false, isDoubtful: false, isUnrecorded: isTimeout };
}

/** The consumer and the bank as far as the envelope has come. */
function factsOf({ travel }: RunContext, picture: Picture, resultMarks: Marks): Facts {
  const { screen: result, remarks } = picture;
  const screen = travel.downstream ?? result;
  const { coins, unchecked } = screen === result ? resultMarks : marksOf(screen, picture);
  const calling: Exchange = coins.length > 0 ? 'repeating' : 'calling';
  const exchange = travel.leg?.attempt === 'calling' ? calling : exchangeOf(screen, coins);
  const isSilent = (exchange === 'readable' && remarks !== 'always') || (exchange === 'unreadable' && remarks === 'never');
  return {
    exchange: isSilent ? 'none' : exchange,
    coins: picture.hasBank || screen.side_effect || screen.effect !== 'none' ? coins : undefined,
    count: screen.charged,
    isHarm: coins.length > 1 || Boolean(picture.isHarm && screen === result),
    isDoubtful: unchecked.length > 0,
    isUnrecorded: exchange === 'timeout' && coins.length === 1,
  };
}

function figure(context: RunContext, picture: Picture, geometry: Geometry, facts: Facts, marks: Marks): unknown {
  const { run, text, words, panels, travel, later } = context;
  const { screen, goal, next, missed, sendsCopy, onGate, isWithheld } = picture;
  if (run.options.hidesDiagram) return isWithheld ? nothing : later((tools, loaded) => tools.textView({ ...loaded, screen }));
  const { state } = screen.view.record;
  const finalGates = (): string => context.screen.view.final_gates.map(({ gate }) => text.gates.names[gate]).join(' · ');
  const input: DiagramInput = {
    ...{ screen, geometry, marks, goal, next, missed, sendsCopy, onGate },
    leg: travel.leg,
    gateNames: text.gates.names,
    path: isWithheld ? marks.path.filter(({ at }) => at === 'receive') : marks.path,
    skipped: picture.hasNoGates,
    ending: facts.isHarm ? 'harmed' : facts.isDoubtful && screen.task === 'done' ? 'doubtful' : '',
    hasAgent: run.isToolCall,
    isWorried: (facts.isHarm && !screen.is_holding) || facts.exchange === 'unreadable' || facts.exchange === 'timeout',
    caption: panels.state.pointed === 'final' ? finalGates() : picture.caption,
    ...(geometry.name === 'narrow' && { unreached: picture.unreached, overlay: picture.opening }),
    downstream: downstream(facts, screen, geometry, words),
  };
  return diagram(input, text.lab.picture(state, marks.hasFailedAgain ? words.diagram.failedAgain : text.states[state]), words);
}

/** The receives are counted as the envelope makes them. A redrive restarts the cycle's count, so it has the counts before it. */
function countersInMotion({ travel, text }: RunContext, { screen }: Picture): TemplateResult {
  const isBeforeRedrive = travel.leg?.remaining.some(({ at }) => at === 'redrive');
  if (isBeforeRedrive && travel.before) return counters(travel.before, text);
  return counters(screen, text, attemptsAhead(travel.leg).length);
}

/** `below` is inside the card, under the diagram. */
export function stage(context: RunContext, picture: Picture, size: StageSize, below: unknown): TemplateResult {
  const { text, words, travel, later } = context;
  const { geometry } = size;
  const marks = marksOf(picture.screen, picture);
  const facts = picture.isWithheld ? withheldFacts(picture) : factsOf(context, picture, marks);
  const isWide = geometry.name === 'wide';
  const counts = size.hasCounters ? countersInMotion(context, picture) : nothing;
  const total = facts.coins ? outcome(facts, words) : nothing;
  return html`<section class="card stage ${geometry.name}-stage" role=${size.role ?? nothing} aria-label=${text.lab.title}>
    <slot name="task"></slot>
    <div class="scene" @click=${travel.skip} ${keepInView(size.isInView)}>
      <div class="top">${total}${isWide ? counts : nothing}</div>
      ${figure(context, picture, geometry, facts, marks)}
    </div>
    ${isWide ? nothing : counts} ${later((tools, loaded) => tools.prediction(loaded))} ${picture.footnote}${below}
  </section>`;
}
