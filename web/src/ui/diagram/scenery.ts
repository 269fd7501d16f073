// The parts of the lifecycle diagram that every run has: the DLQ, the arrows, the consumer, the six states and the message.
import { nothing, type SVGTemplateResult, svg } from 'lit';
import type { StateName } from '../../core/view.ts';
import { type Box, type EdgeName, type Geometry, type Point, restOf } from './geometry.ts';
import { PART_OF_EDGE } from './parts.ts';
import { arrow, arrowHeads, box, centred, label } from './shapes.ts';

export interface DiagramWords {
  diagram: {
    dlq: string;
    consumer: string;
    /** Below each state's name. */
    states: Partial<Record<StateName, string>>;
    heldByYou: string;
    failedAgain: string;
    /** Gate 8's name in a text column. */
    budget: string;
    edges: Partial<Record<EdgeName, string>>;
    gates: string;
    finalGates: string;
    /** The one tile of the final gates, and that tile when one of them refuses. */
    recheck: string;
    gate(number: number): string;
  };
}

/** The others are labelled once the run has used them. */
const ALWAYS_LABELLED: EdgeName[] = ['fails', 'retries'];

/** With a larger receive budget, a number replaces the dots. */
const MAX_ATTEMPT_DOTS = 3;

/** RETRY has room for the budget too while that has two digits. */
const MAX_SHOWN_BUDGET = 99;

export const edgeLabel = (edge: EdgeName, { edges }: Geometry, { diagram }: DiagramWords): unknown =>
  label(edges[edge][1], diagram.edges[edge]);

export function background(geometry: Geometry, words: DiagramWords): SVGTemplateResult {
  const { name, dlq, edges } = geometry;
  // The narrow diagram has no room for the loop until it is taken.
  const idle = Object.entries(edges).filter(([edge]) => name === 'wide' || edge !== 'retries');
  const idleArrow = (edge: EdgeName, path: string) =>
    svg`<g data-edge=${edge} data-part=${PART_OF_EDGE[edge] ?? nothing}>${arrow(path, 'idle')}</g>`;
  return svg`${arrowHeads}<g data-part="QUARANTINED">${box(dlq[0], 14, 'dlq')}${label(dlq[1], name === 'wide' ? words.diagram.dlq : 'DLQ', 'aside')}</g>
    ${idle.map(([edge, [path]]) => idleArrow(edge as EdgeName, path))}${ALWAYS_LABELLED.map((edge) => edgeLabel(edge, geometry, words))}`;
}

export const usedLabels = (edges: (EdgeName | undefined)[], geometry: Geometry, words: DiagramWords): unknown[] =>
  [...new Set(edges)].map((edge) => (edge && !ALWAYS_LABELLED.includes(edge) ? edgeLabel(edge, geometry, words) : nothing));

export function consumer({ consumer: [[x, y], size] }: Geometry, { diagram }: DiagramWords, isWorried = false): SVGTemplateResult {
  return svg`<g class="consumer">${label([x, y - size / 2 - 4], diagram.consumer, 'actor')}${centred('worker', [x, y], size, isWorried && 'worried')}</g>`;
}

export interface States {
  current: StateName | undefined;
  /** The state that an exercise asks for. */
  goal: StateName | undefined;
  /** Replaces the description of the current state. */
  note?: string | undefined;
}

export function stateBoxes(
  { name: layout, scale, states }: Geometry,
  { current, goal, note }: States,
  { diagram }: DiagramWords,
): unknown[] {
  const isLarge = layout === 'wide' && scale === 1;
  const line = isLarge ? 17 : 15;
  const labels = (name: StateName, [x, y, width, height]: Box) => {
    if (name === 'RETRY') return label([x + line / 2 + 1, y + height / 2 + 4.5], name, 'name start');
    const own = name === current ? note : undefined;
    const top = y + (isLarge ? 22 : 16);
    return [label([x + width / 2, top], name, 'name'), label([x + width / 2, top + line], own ?? diagram.states[name], own ? 'aside' : '')];
  };
  return (Object.entries(states) as [StateName, Box][]).map(
    ([name, area]) =>
      svg`<g class="state ${name === current ? 'current' : ''} ${name === goal ? 'goal' : ''}" data-state=${name} data-part=${name}>${box(area, Math.min(12, area[3] / 2))}${labels(name, area)}</g>`,
  );
}

/** One dot for each attempt of the receive cycle, filled once it has failed. */
export function attempts(budget: number, failed: number, { name, states }: Geometry): unknown {
  const [x, y, width, height] = states.RETRY;
  if (budget > MAX_ATTEMPT_DOTS) {
    const count = `${Math.min(failed, budget)}${budget > MAX_SHOWN_BUDGET ? '×' : `/${budget}`}`;
    return svg`<g data-part="RETRY">${label([x + width - 8, y + height / 2 + 4.5], count, `attempts ${failed > 0 ? 'bad' : ''}`)}</g>`;
  }
  const [pitch, radius] = name === 'wide' ? [16, 5.5] : [12, 4.2];
  const dot = (_: unknown, index: number) =>
    svg`<circle class="attempt ${index < failed ? 'failed' : ''}" cx=${x + width - (MAX_ATTEMPT_DOTS - index) * pitch} cy=${y + height / 2} r=${radius} />`;
  return svg`<g data-part="RETRY">${Array.from({ length: budget }, dot)}</g>`;
}

/** The agent stands in READY, beside its call. */
export function agent({ states, envelopeSize }: Geometry): SVGTemplateResult {
  const [x, y, , height] = states.READY;
  return svg`<g class="agent">${centred('agent', [x + envelopeSize * 0.55, y + height - envelopeSize * 0.55], envelopeSize * 0.85)}</g>`;
}

export const envelope = (current: StateName, geometry: Geometry, at: Point = restOf(current, geometry)): SVGTemplateResult =>
  svg`<g class="message" transform="translate(${at.join(' ')})">${centred('message', [0, 0], geometry.envelopeSize)}</g>`;
