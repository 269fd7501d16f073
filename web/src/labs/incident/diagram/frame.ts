// The diagram's boxes, arrows, gates and counts.
import { nothing, type SVGTemplateResult, svg } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { Screen } from '../../../core/types/drill.ts';
import type { Box } from '../../../ui/diagram/geometry.ts';
import { arrow } from '../../../ui/diagram/shapes.ts';
import { centre, type Geometry, pathThrough, STATES, type State } from './geometry.ts';
import type { DiagramText } from './words.en.ts';

const rectangle = ([x, y, width, height]: Box, radius: number): SVGTemplateResult =>
  svg`<rect x=${x} y=${y} width=${width} height=${height} rx=${radius} />`;

function pill(box: Box, label: string): SVGTemplateResult {
  const [x, y] = centre(box);
  return svg`<g class="pill">${rectangle(box, box[3] / 2)}<text x=${x} y=${y} dy="0.35em">${label}</text></g>`;
}

function stateBox(state: State, count: number, { boxes, padding, titleHeight }: Geometry): SVGTemplateResult {
  const [x, y, width] = boxes[state];
  const [name, baseline] = [state.toUpperCase(), y + titleHeight * 0.76];
  return svg`<g class="state ${count > 0 ? 'occupied' : ''}" data-state=${name}>
    ${rectangle(boxes[state], padding)}
    <text class="start" x=${x + padding + 1} y=${baseline}>${name}</text>
    <text class="end count" x=${x + width - padding - 1} y=${baseline}>${count}</text>
  </g>`;
}

function archiveBox(label: string, { boxes, padding, titleHeight }: Geometry): SVGTemplateResult {
  const [x, y] = boxes.archived;
  return svg`<g class="archived">${rectangle(boxes.archived, padding)}<text class="start" x=${x + padding + 1} y=${y + titleHeight * 0.76}>${label}</text></g>`;
}

function arrows({ edges, gates, dlq, boxes, padding }: Geometry, words: DiagramText): SVGTemplateResult {
  const area = dlq.map((box) => rectangle(box, padding));
  return svg`<marker id="head-idle" class="idle" viewBox="0 0 10 10" refX="9" refY="5" markerUnits="userSpaceOnUse" markerWidth="8" markerHeight="8" orient="auto"><path d="M0 0 10 5 0 10z" fill="currentColor" /></marker>
    <g class="queue"><g class="outline">${area}</g>${area}<text class="start" x=${padding} y=${boxes.quarantined[1] - 4}>DLQ</text></g>
    ${edges.map(({ points }) => arrow(pathThrough(points), 'idle'))}
    ${pill(gates.redrive, words.gates)}${pill(gates.final, words.finalGates)}`;
}

/** Explains the hollow markers. Only the wide layout has room for it. */
function holdLegend({ boxes, titleHeight }: Geometry, words: DiagramText): SVGTemplateResult {
  const [x, y] = [centre(boxes.quarantined)[0] + 8, boxes.quarantined[1] + titleHeight * 0.76];
  return svg`<g class="legend"><circle cx=${x} cy=${y - 4.5} r="4" /><text class="start" x=${x + 9} y=${y}>${words.onHold}</text></g>`;
}

/** Tells HELD from the learner's Hold, while the box is empty. */
function heldCaption({ boxes, titleHeight }: Geometry, words: DiagramText): SVGTemplateResult {
  const [x, y] = centre(boxes.held);
  return svg`<g class="legend"><text x=${x} y=${y + titleHeight / 2} dy="0.35em">${words.held}</text></g>`;
}

export function frame(screen: Screen, geometry: Geometry, words: DiagramText): SVGTemplateResult {
  const { counts, new_failures_per_minute: rate } = screen;
  const [x, y] = geometry.newFailures;
  return svg`${guard([geometry, words], () => arrows(geometry, words))}
    ${STATES.map((state) => guard([counts[state], geometry], () => stateBox(state, counts[state], geometry)))}
    ${counts.held ? nothing : heldCaption(geometry, words)}
    ${archiveBox(words.archived(counts.archived), geometry)}
    <text class="start new-failures ${rate > 0 ? 'ongoing' : ''}" x=${x} y=${y}>${words.newFailures(rate)}</text>
    ${screen.dots.some((dot) => dot.is_on_hold) ? holdLegend(geometry, words) : nothing}`;
}
