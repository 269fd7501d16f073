// The lifecycle diagram: six states, labelled arrows, the gates, the path taken and the message.
import { html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { Gate, StateName, Transition } from '../../core/view.ts';
import { cast } from '../cast.ts';
import { gateNumber } from '../gate-number.ts';
import { type GateRowInput, gateRow, moveGateFocus, numberedName, refusalIndex } from './gate-row.ts';
import {
  type Box,
  type EdgeName,
  edgeOf,
  type GateRowName,
  type Geometry,
  gateAt,
  type Point,
  restOf,
  rounded,
  routeOf,
} from './geometry.ts';
import type { Leg } from './travel.ts';

export { diagramStyles } from './styles.ts';

type Labels = Partial<Record<EdgeName | 'main' | 'dlq' | 'skipped', string>>;

/** The narrow diagram shortens some labels. */
export interface DiagramWords {
  diagram: { wide: Labels; narrow: Labels };
}

interface DiagramInput extends GateRowInput {
  /** The next outcome, where it is shown. */
  next: Transition | undefined;
  /** The state that an exercise asks for. */
  goal: StateName | undefined;
  /** The last arrow and its state are the harm of a wrong choice. */
  endsBadly: boolean;
  /** Where the envelope is, while it travels to the screen's state. */
  leg: Leg | undefined;
}

/** With a larger receive budget, only the counters show the attempts. */
const MAX_ATTEMPT_DOTS = 4;

const TONES = ['idle', 'taken', 'ahead', 'refusal', 'unchecked'] as const;

const box = ([x, y, width, height]: Box, radius: number, kind = ''): SVGTemplateResult =>
  svg`<rect class=${kind} x=${x} y=${y} width=${width} height=${height} rx=${radius} />`;

const label = (at: Point | undefined, words: string | undefined, kind = ''): unknown =>
  at && words ? svg`<text class=${kind} x=${at[0]} y=${at[1]}>${words}</text>` : nothing;

const labelsOf = ({ name }: Geometry, { diagram }: DiagramWords): Labels => ({ ...diagram.wide, ...diagram[name] });

export const arrow = (path: string, tone: (typeof TONES)[number]): SVGTemplateResult =>
  svg`<path class="edge ${tone}" d=${rounded(path)} marker-end="url(#head-${tone})" />`;

/** The queues and the arrows. A run draws the parts in `replaced` itself: the arrow of `refused`, and the label of any other. */
export function background(geometry: Geometry, words: DiagramWords, replaced: readonly (EdgeName | false)[] = []): SVGTemplateResult {
  const { queues, edges } = geometry;
  const labels = labelsOf(geometry, words);
  const head = (tone: string) =>
    svg`<marker id="head-${tone}" class=${tone} viewBox="0 0 10 10" refX="8" refY="5" markerUnits="userSpaceOnUse" markerWidth="9" markerHeight="9" orient="auto"><path d="M0 0 10 5 0 10z" fill="currentColor" /></marker>`;
  const edge = (name: EdgeName) => {
    const [path, at] = edges[name];
    const [line, text] = [arrow(path, 'idle'), label(at, labels[name])];
    if (name === 'refused') return [replaced.includes(name) ? nothing : svg`<g class="possible">${line}</g>`, text];
    return [line, replaced.includes(name) ? nothing : text];
  };
  return svg`${TONES.map(head)}
    ${(['main', 'dlq'] as const).map((queue) => [box(queues[queue][0], 12, queue), label(queues[queue][1], labels[queue], 'queue-name')])}
    ${(Object.keys(edges) as EdgeName[]).map(edge)}`;
}

export function stateBoxes(geometry: Geometry, current: StateName | undefined, goal: StateName | undefined): SVGTemplateResult[] {
  const state = ([name, area]: [string, Box]) =>
    svg`<g class="state ${name === current ? 'current' : ''} ${name === goal ? 'goal' : ''}" data-state=${name}>
      ${box(area, 10)}${label([area[0] + area[2] / 2, area[1] + area[3] / 2 + 5], name)}
    </g>`;
  return Object.entries(geometry.states).map(state);
}

export function envelope(current: StateName, geometry: Geometry, at = restOf(current, geometry)): SVGTemplateResult {
  const size = geometry.envelopeSize;
  return svg`<g class="message" transform="translate(${at.join(' ')})"><g transform="translate(${-size / 2} ${-size / 2})">${cast('message', size)}</g></g>`;
}

/** One dot for each attempt of the receive cycle, crossed once it has failed. */
function attempts({ screen: { view, path }, geometry, leg }: DiagramInput): unknown {
  const dots = view.policy.receive_budget;
  if (dots > MAX_ATTEMPT_DOTS) return nothing;
  const count = (transitions: Transition[], ...edges: (EdgeName | undefined)[]) =>
    transitions.filter((it) => edges.includes(edgeOf(it))).length;
  const total = count(path, 'exhausted') > 0 ? dots : view.record.total_receives - count(path, 'succeeds', 'recovers', 'consume');
  const failed = total - count(leg?.remaining ?? [], 'fails', 'retries');
  const [x, y] = geometry.attempts;
  const dot = (_: unknown, index: number) =>
    svg`<g class="attempt ${index < failed ? 'failed' : ''}" transform="translate(${x + (index - (dots - 1) / 2) * 16} ${y})"><circle r="6" /><path d="m-2.500-2.500 5 5m0-5-5 5" /></g>`;
  return Array.from({ length: dots }, dot);
}

/** Above the gates: the one that the envelope is at, that refused or that is pointed at; otherwise what the gates are for. */
function gateCaption({ screen, geometry, leg, skipped, highlighted, gateNames }: DiagramInput, words: DiagramWords): unknown {
  const [at, labels] = [geometry.edges.redrive[1], labelsOf(geometry, words)];
  if (skipped) return label(at, labels.skipped, 'unchecked');
  const last = screen.path.at(-1);
  const refusing = screen.view.record.hold && last?.at === 'redrive' ? last.refused_by : undefined;
  const gate = leg ? leg.gate : (highlighted ?? refusing);
  if (!gate || !at) return label(at, labels.redrive);
  // The narrow diagram has room for a name in only one place.
  const follows = geometry.name === 'wide' && leg?.remaining[0]?.at !== 'consume';
  const x = follows ? Math.max(gateAt('redrive', gateNumber[gate] - 1, geometry)[0], gateAt('redrive', 0.5, geometry)[0]) : at[0];
  return label([x, at[1]], numberedName(gate, gateNames), !leg && gate === refusing ? 'refused' : 'reached');
}

export function diagram(input: DiagramInput, description: string, words: DiagramWords): TemplateResult {
  const { screen, geometry, goal, skipped, endsBadly, leg, onGate } = input;
  const remaining = leg?.remaining ?? [];
  const current = remaining[0]?.from ?? screen.view.record.state;
  const next = leg ? undefined : input.next;
  const path = screen.path.filter(({ from, to }) => !remaining.some((it) => it.from === from && it.to === to));
  const enter = ({ target }: Event) =>
    onGate?.(((target as Element).closest('[data-icon]')?.getAttribute('data-icon') as Gate | null) ?? undefined);
  const leave = () => onGate?.(undefined);
  const route = (transition: Transition) => routeOf(transition, geometry, refusalIndex(transition, screen));
  const isRed = (transition: Transition) => (skipped && transition.at !== 'receive') || (endsBadly && transition === screen.path.at(-1));
  const reached = (row: GateRowName) => {
    const index = remaining.findIndex(({ at }) => at === row);
    return index < 0 ? undefined : index === 0 ? leg?.evaluated : 0;
  };
  const hasFinalGates =
    screen.checkpoint === 'consume'
      ? !remaining.some(({ at }) => at === 'redrive')
      : remaining[0]?.at === 'consume' || path.some(({ at }) => at === 'consume');
  const replaced = ['redrive', hasFinalGates && 'consume', [...path, next].some((it) => it?.refused_by) && 'refused'] as const;
  return html`<div class="figure ${geometry.name}" @mouseover=${enter} @focusin=${enter} @mouseleave=${leave} @focusout=${leave} @keydown=${moveGateFocus}><svg
    class="diagram ${geometry.name} ${skipped ? 'skipped' : ''} ${endsBadly && !leg ? 'harmed' : ''}"
    viewBox="0 0 ${geometry.size.join(' ')}"
    role=${onGate ? 'group' : 'img'}
    aria-label=${description}
  >
    ${guard([geometry, words, ...replaced], () => background(geometry, words, replaced))}
    ${path.map((transition) => arrow(route(transition), isRed(transition) ? 'unchecked' : 'taken'))}
    ${screen.is_holding ? arrow(geometry.edges.hold[0], 'taken') : nothing}
    ${next ? arrow(route(next), next.refused_by ? 'refusal' : 'ahead') : nothing}
    ${attempts(input)}${gateCaption(input, words)}
    ${gateRow('redrive', input, reached('redrive'))}${hasFinalGates ? gateRow('consume', input, reached('consume')) : nothing}
    ${guard([geometry, current, goal], () => stateBoxes(geometry, current, goal))}
    ${envelope(current, geometry, leg?.to)}
  </svg></div>`;
}
