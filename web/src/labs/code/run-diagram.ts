// A run of the learner's code on the lifecycle diagram. Unlike the main lab's, it can take transitions that the course forbids.
import { html, nothing, svg, type TemplateResult } from 'lit';
import type { CodeCounterexample, CodeStep } from '../../core/types/code.ts';
import type { StateName } from '../../core/view.ts';
import { type Geometry, gateAt, type Point, restOf, wide } from '../../ui/diagram/geometry.ts';
import { animateAlong } from '../../ui/diagram/motion.ts';
import { arrowsOf } from '../../ui/diagram/routes.ts';
import { background, consumer, type DiagramWords, envelope, stateBoxes } from '../../ui/diagram/scenery.ts';
import { arrow, box, label } from '../../ui/diagram/shapes.ts';
import { gateNumber } from '../../ui/picture/gate-number.ts';

export const MOVE_MILLISECONDS = 1000;

/** The learner's code can set any text as the state. */
const known = (state: string | undefined): StateName | undefined =>
  state !== undefined && Object.hasOwn(wide.states, state) ? (state as StateName) : undefined;

/** The state after `position` steps. A call without a reply leaves it unchanged. */
export const stateAt = ({ start, steps }: CodeCounterexample, position: number): string =>
  (steps.slice(0, position).findLast(({ actual }) => actual)?.actual?.record ?? start).state;

/** A curve for a transition that has no arrow on the diagram. */
function shortcut(from: StateName, to: StateName, { states }: Geometry): string {
  const anchor = (state: StateName, other: StateName): Point => {
    const [x, y, width, height] = states[state];
    return [x + width / 2, states[other][1] < y ? y : y + height];
  };
  const [[x1, y1], [x2, y2]] = [anchor(from, to), anchor(to, from)];
  return `M${x1} ${y1}Q${(x1 + x2) / 2} ${(y1 + y2) / 2 + (y1 === y2 ? 50 : 0)} ${x2} ${y2}`;
}

function routes({ action }: CodeStep, from: StateName | undefined, to: StateName | undefined, geometry: Geometry): string[] {
  if (!from || !to || from === to) return [];
  const { edges } = geometry;
  // The trace does not say which gate refused. Any gate will do, because the arrow leaves from the middle of the row.
  const route = (at: 'receive' | 'redrive' | 'consume', isRefused = false) =>
    arrowsOf({ from, to, at, refused_by: isRefused ? 'age' : null }, geometry).map(({ path }) => path);
  switch (`${action.kind} ${from} ${to}`) {
    case 'receive_cycle READY QUARANTINED':
      return [edges.receive[0], edges.fails[0], edges.retries[0], edges.exhausted[0]];
    case 'receive_cycle READY RETRY':
    case 'receive_cycle READY SUCCEEDED':
    case 'receive_cycle READY HELD':
      return route('receive');
    case `redrive ${from} REDRIVEN`:
      return route('redrive');
    case `redrive ${from} HELD`:
      return route('redrive', true);
    case 'consume REDRIVEN SUCCEEDED':
      return route('consume');
    case 'consume REDRIVEN HELD':
      return route('consume', true);
    default:
      return [shortcut(from, to, geometry)];
  }
}

function gates(geometry: Geometry): unknown {
  const { radius } = geometry.gates.redrive;
  const tile = (number: number) => {
    const [x, y] = gateAt('redrive', number - 1, geometry);
    return [box([x - radius, y - radius, 2 * radius, 2 * radius], radius / 2, 'tile'), label([x, y + 5], String(number), 'number')];
  };
  return svg`<g class="checkpoint">${[...new Set(Object.values(gateNumber))].map(tile)}</g>`;
}

export interface RunView {
  run: CodeCounterexample;
  /** How many steps are shown. */
  position: number;
  geometry: Geometry;
}

export function runDiagram({ run, position, geometry }: RunView, description: string, words: DiagramWords): TemplateResult {
  const at = (index: number) => known(stateAt(run, index));
  const shown = run.steps.slice(0, position);
  const current = at(position);
  // The first wrong transition is the one to fix; later ones follow from it.
  const wrongIndex = shown.findIndex(({ differences }) => differences.some(({ field }) => field === 'state'));
  const wrong = shown[wrongIndex];
  const missed = known(wrong?.expected.record.state);
  const taken = shown.flatMap((step, index) => routes(step, at(index), at(index + 1), geometry));
  const content = svg`${background(geometry, words)}
    ${wrong ? routes(wrong, at(wrongIndex), missed, geometry).map((route) => arrow(route, 'ahead')) : nothing}
    ${taken.map((route) => arrow(route, 'taken'))}
    ${consumer(geometry, words)}${gates(geometry)}${stateBoxes(geometry, { current, goal: missed }, words)}
    ${current ? envelope(current, geometry) : nothing}`;
  return html`<div class="figure ${geometry.name} ${wrong ? 'diverged' : ''}">
    <svg class="diagram ${geometry.name}" viewBox="0 0 ${geometry.size.join(' ')}" role="img" aria-label=${description}>${content}</svg>
  </div>`;
}

/** Moves the message along the last step that is shown. */
export function animateStep(message: Element, { run, position, geometry }: RunView): Animation | undefined {
  const step = run.steps[position - 1];
  if (!step) return undefined;
  const [from, to] = [known(stateAt(run, position - 1)), known(stateAt(run, position))];
  return (
    from && to && animateAlong(message, restOf(from, geometry), routes(step, from, to, geometry), restOf(to, geometry), MOVE_MILLISECONDS)
  );
}
