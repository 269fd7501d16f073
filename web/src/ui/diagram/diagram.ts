// The lifecycle diagram of one run: the path taken, the next outcome, the gates' verdicts and the message.
import { html, nothing, svg, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { Gate, StateName, Transition } from '../../core/view.ts';
import { gateNumber, numberedName } from '../picture/gate-number.ts';
import { type GateRowInput, gateRow, moveGateFocus, refusalIndex } from './gate-row.ts';
import { type GateRowName, gateAt, restOf } from './geometry.ts';
import type { LaterPart } from './parts.ts';
import { arrowsOf } from './routes.ts';
import { agent, attempts, background, consumer, type DiagramWords, envelope, stateBoxes, usedLabels } from './scenery.ts';
import { arrow, centred, label, type Tone } from './shapes.ts';
import { attemptsAhead, type Leg } from './travel.ts';

export interface DiagramInput extends GateRowInput {
  /** The gates are dashed, because nothing runs them. */
  skipped: boolean | undefined;
  /** The redrive sends a copy, and the last move is the original's own retry. */
  sendsCopy: boolean | undefined;
  /** The transitions to draw as taken. */
  path: Transition[];
  /** The next outcome, where it is shown. */
  next: Transition | undefined;
  /** The state that an exercise asks for. */
  goal: StateName | undefined;
  /** The current state is harm, or was reached without a check that would have failed. */
  ending: 'harmed' | 'doubtful' | '';
  /** The message is an agent's tool call. */
  hasAgent: boolean;
  /** Where the envelope is, while it travels to the screen's state. */
  leg: Leg | undefined;
  isWorried: boolean;
  /** Replaces the line about the gates. It is above `missed`, if there is one. */
  caption: string | undefined;
  /** These keep their places, but are not drawn. */
  unreached?: LaterPart[] | undefined;
  /** Lies over the drawing. */
  overlay?: unknown;
  /** What is to the right of the consumer. */
  downstream: unknown;
}

/** How many attempts of the receive cycle have failed, as far as the envelope has come. */
function failedAttempts({ screen: { view }, marks, path, leg, sendsCopy }: DiagramInput): number {
  if (!sendsCopy && path.some(({ at, to }) => at === 'redrive' && to !== 'HELD' && !leg?.remaining.some((it) => it.at === at)))
    return Number(marks.hasFailedAgain && !leg);
  const isFailure = (it: Transition) => it.at === 'receive' && it.to !== 'SUCCEEDED';
  const isExhausted = path.some(({ at, to }) => at === 'receive' && to === 'QUARANTINED');
  const total = isExhausted ? view.policy.receive_budget : view.record.total_receives - path.filter(({ to }) => to === 'SUCCEEDED').length;
  return total - attemptsAhead(leg).filter(isFailure).length;
}

/** Where the envelope that is not travelling waits: the original, and then its refused copy. */
function otherEnvelope({ sendsCopy, leg, marks, geometry }: DiagramInput): unknown {
  const state = leg && leg.remaining.length > 1 ? 'RETRY' : marks.refusal && 'HELD';
  return sendsCopy && state ? centred('message', restOf(state, geometry), geometry.envelopeSize) : nothing;
}

/** Half the width of a caption above a gate, and its distance from the road at either end. */
const CAPTION_REACH = 140;

function gateCaption(input: DiagramInput, words: DiagramWords): unknown {
  const { geometry, marks, leg, skipped, missed, caption, gateNames } = input;
  const { refusal } = marks;
  const isWide = geometry.name === 'wide';
  const gate = leg ? leg.gate : refusal?.refused_by;
  if (caption && missed && isWide) {
    const [x] = gateAt('redrive', gateNumber[missed] - 1, geometry);
    return label([Math.min(Math.max(x, CAPTION_REACH), geometry.size[0] - CAPTION_REACH), geometry.caption[1]], caption, 'bad');
  }
  if (caption) return label(geometry.caption, caption, missed ? 'bad' : skipped ? 'aside' : 'actor');
  if (gate && !isWide) return label(geometry.caption, numberedName(gate, gateNames), leg ? 'actor' : 'aside');
  return refusal?.at === 'redrive' || input.next?.refused_by ? nothing : label(geometry.caption, words.diagram.gates);
}

export function diagram(input: DiagramInput, description: string, words: DiagramWords): TemplateResult {
  const { screen, geometry, marks, goal, skipped, missed, ending, leg, onGate, isWorried } = input;
  const { refusal } = marks;
  const remaining = leg?.remaining ?? [];
  const current = remaining[0]?.from ?? screen.view.record.state;
  const next = leg ? undefined : input.next;
  const path = input.path.filter(({ from, to }) => !remaining.some((it) => it.from === from && it.to === to));
  // A gate that has the focus stays the subject while the pointer is elsewhere.
  const point = ({ target, currentTarget }: Event) => {
    const tile = (target as Element).closest('[data-icon]') ?? (currentTarget as Element).querySelector('[data-icon]:focus');
    onGate?.((tile?.getAttribute('data-icon') as Gate | null) ?? undefined);
  };
  const arrowsFor = (transition: Transition) => arrowsOf(transition, geometry, refusalIndex(transition, screen));
  const draw = (transition: Transition, tone: Tone) =>
    svg`<g data-transition="${transition.from} ${transition.to}" data-tone=${tone}>${arrowsFor(transition).map((it) => arrow(it.path, tone))}</g>`;
  const reached = (row: GateRowName) => {
    const index = remaining.findIndex(({ at }) => at === row);
    return index < 0 ? undefined : index === 0 ? leg?.evaluated : 0;
  };
  const isPastRedrive = screen.checkpoint === 'consume' || input.path.some(({ at }) => at === 'consume');
  const hasFinalGates = !skipped && isPastRedrive && !remaining.some(({ at }) => at === 'redrive');
  const isRefusedThere = [...input.path, next].some((it) => it?.at === 'consume' && it.refused_by);
  const [x, y] = gateAt('consume', 2, geometry);
  // A refusal runs below the final gates, so its name is above them; in a text column, clear of the coins.
  const isBesideCoins = geometry.scale < 1 && marks.coins.length > 0;
  const refusing =
    !leg &&
    refusal?.at === 'consume' &&
    refusal.refused_by &&
    label(
      [gateAt('consume', isBesideCoins ? 4 : (refusalIndex(refusal, screen) ?? 2), geometry)[0], y - 21 * geometry.scale],
      numberedName(refusal.refused_by, input.gateNames),
      'aside',
    );
  const finalCaption = isRefusedThere ? refusing || nothing : label([x, y + 32 * geometry.scale], words.diagram.finalGates);
  const { heldByYou, failedAgain } = words.diagram;
  const note = leg ? undefined : screen.is_holding ? heldByYou : marks.hasFailedAgain ? failedAgain : undefined;
  const layout = `${geometry.name} ${geometry.scale < 1 ? 'column' : ''}`;
  const used = path.flatMap(arrowsFor).map(({ edge }) => edge);
  return html`<div class="figure ${layout}" @mouseover=${point} @focusin=${point} @mouseleave=${point} @keydown=${moveGateFocus}><svg
    class="diagram ${layout} ${leg ? '' : ending}"
    viewBox="0 0 ${geometry.size.join(' ')}"
    data-unreached=${input.unreached?.join(' ') ?? nothing}
    role=${onGate ? 'group' : 'img'}
    aria-label=${description}
  >
    ${guard([geometry, words], () => background(geometry, words))}
    ${missed || [...path, next].some((it) => it?.refused_by) ? nothing : svg`<g class="possible" data-part="HELD">${arrow(geometry.refusal, 'idle')}</g>`}
    ${path.map((transition) => draw(transition, 'taken'))}${usedLabels(used, geometry, words)}
    ${next ? draw(next, next.refused_by ? 'refusal' : 'ahead') : nothing}
    ${guard([geometry, words, isWorried], () => consumer(geometry, words, isWorried))}${input.downstream}
    <g data-part="gates">${gateCaption({ ...input, next }, words)}${gateRow('redrive', input, words, reached('redrive'))}</g>
    ${hasFinalGates ? gateRow('consume', input, words, reached('consume')) : nothing}
    ${hasFinalGates && geometry.name === 'wide' ? finalCaption : nothing}
    ${guard([geometry, words, current, goal, note], () => stateBoxes(geometry, { current, goal, note }, words))}
    ${input.hasAgent ? guard([geometry], () => agent(geometry)) : nothing}
    ${attempts(screen.view.policy.receive_budget, failedAttempts(input), geometry)}
    ${otherEnvelope(input)}${envelope(current, geometry, leg?.to)}
  </svg>${input.overlay}</div>`;
}
