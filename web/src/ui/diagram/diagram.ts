// The lifecycle diagram of one run: the path taken, the next outcome, the gates' verdicts and the message.
import { html, nothing, svg, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { Gate, StateName, Transition } from '../../core/view.ts';
import { gateNumber } from '../gate-number.ts';
import { type GateRowInput, gateRow, moveGateFocus, numberedName, refusalIndex } from './gate-row.ts';
import { type GateRowName, gateAt } from './geometry.ts';
import { arrowsOf, takesEdge } from './routes.ts';
import { attempts, background, consumer, type DiagramWords, envelope, stateBoxes, usedLabels } from './scenery.ts';
import { arrow, label, type Tone } from './shapes.ts';
import type { Leg } from './travel.ts';

export interface DiagramInput extends GateRowInput {
  /** The transitions to draw as taken. */
  path: Transition[];
  /** The next outcome, where it is shown. */
  next: Transition | undefined;
  /** The state that an exercise asks for. */
  goal: StateName | undefined;
  /** The current state is the harm of a wrong choice. */
  endsBadly: boolean;
  /** Where the envelope is, while it travels to the screen's state. */
  leg: Leg | undefined;
  isWorried: boolean;
  /** Replaces the line about the gates. It is above `missed`, if there is one. */
  caption: string | undefined;
  /** What is to the right of the consumer. */
  downstream: unknown;
}

/** How many attempts of the receive cycle have failed, as far as the envelope has come. */
function failedAttempts({ screen: { view }, path, leg, geometry }: DiagramInput): number {
  if (path.some(({ at, refused_by }) => at === 'redrive' && !refused_by && !leg?.remaining.some((it) => it.at === at))) return 0;
  const isFailure = (it: Transition) => it.at === 'receive' && takesEdge('fails', it, geometry);
  const isExhausted = path.some((it) => it.at === 'receive' && takesEdge('exhausted', it, geometry));
  const successes = path.filter((it) => takesEdge('succeeds', it, geometry)).length;
  const total = isExhausted ? view.policy.receive_budget : view.record.total_receives - successes;
  return total - (leg?.remaining.slice(leg.attempt ? 1 : 0).filter(isFailure).length ?? 0);
}

function gateCaption(input: DiagramInput, refusal: Transition | undefined, words: DiagramWords): unknown {
  const { geometry, leg, skipped, missed, caption, gateNames } = input;
  const isWide = geometry.name === 'wide';
  const gate = leg ? leg.gate : refusal?.refused_by;
  if (caption && missed && isWide)
    return label([gateAt('redrive', gateNumber[missed] - 1, geometry)[0], geometry.caption[1]], caption, 'bad');
  if (caption) return label(geometry.caption, caption, missed ? 'bad' : skipped ? 'aside' : 'actor');
  if (gate && !isWide) return label(geometry.caption, numberedName(gate, gateNames), leg ? 'actor' : 'aside');
  return refusal?.at === 'redrive' || input.next?.refused_by ? nothing : label(geometry.caption, words.diagram.gates);
}

export function diagram(input: DiagramInput, description: string, words: DiagramWords): TemplateResult {
  const { screen, geometry, goal, skipped, endsBadly, leg, onGate, isWorried } = input;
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
  const refusal = screen.view.record.hold ? input.path.findLast(({ refused_by }) => refused_by) : undefined;
  // A refusal runs below the final gates, so its name is above them.
  const refusing =
    !leg &&
    refusal?.refused_by &&
    label(
      [gateAt('consume', refusalIndex(refusal, screen) ?? 2, geometry)[0], y - 21],
      numberedName(refusal.refused_by, input.gateNames),
      'aside',
    );
  const finalCaption = isRefusedThere ? refusing || nothing : label([x, y + 32], words.diagram.finalGates);
  const isHolding = screen.is_holding;
  const used = path.flatMap(arrowsFor).map(({ edge }) => edge);
  return html`<div class="figure ${geometry.name}" @mouseover=${point} @focusin=${point} @mouseleave=${point} @keydown=${moveGateFocus}><svg
    class="diagram ${geometry.name} ${endsBadly && !leg ? 'harmed' : ''}"
    viewBox="0 0 ${geometry.size.join(' ')}"
    role=${onGate ? 'group' : 'img'}
    aria-label=${description}
  >
    ${guard([geometry, words], () => background(geometry, words))}
    ${[...path, next].some((it) => it?.refused_by) ? nothing : svg`<g class="possible">${arrow(geometry.refusal, 'idle')}</g>`}
    ${path.map((transition) => draw(transition, 'taken'))}${usedLabels(used, geometry, words)}
    ${next ? draw(next, next.refused_by ? 'refusal' : 'ahead') : nothing}
    ${guard([geometry, words, isWorried], () => consumer(geometry, words, isWorried))}${input.downstream}
    ${gateCaption({ ...input, next }, refusal, words)}
    ${gateRow('redrive', input, reached('redrive'))}${hasFinalGates ? gateRow('consume', input, reached('consume')) : nothing}
    ${hasFinalGates && geometry.name === 'wide' ? finalCaption : nothing}
    ${guard([geometry, words, current, goal, isHolding], () => stateBoxes(geometry, { current, goal, isHolding }, words))}
    ${attempts(screen.view.policy.receive_budget, failedAttempts(input), geometry)}
    ${envelope(current, geometry, leg?.to)}
  </svg></div>`;
}
