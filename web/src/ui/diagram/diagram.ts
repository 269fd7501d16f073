// The lifecycle diagram: six states, labelled arrows, the path taken, the next outcome and the message.
import { css, html, nothing, type SVGTemplateResult, svg, type TemplateResult } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { Gate, LabScreen, StateName, Transition, Verdict } from '../../core/view.ts';
import { gateNumber } from '../gate-number.ts';
import { gateIcon, redriveGateOf } from '../gate-signs.ts';
import { type Box, type EdgeName, type Geometry, narrow, type Point, restOf, routeOf, wide } from './geometry.ts';

type Labels = Partial<Record<EdgeName | 'main' | 'dlq' | 'receive' | 'skipped', string>>;

/** The narrow diagram shortens some labels. */
export interface DiagramWords {
  diagram: { wide: Labels; narrow: Labels };
}

export const diagramStyles = css`
  /* With its own size, the diagram is not laid out again when a sentence beside it changes. */
  .figure {
    width: 100%;
    max-width: 46rem;
    margin: auto;
    aspect-ratio: ${wide.size[0]} / ${wide.size[1]};
    contain: size layout;
  }
  .figure.narrow {
    max-width: 26rem;
    aspect-ratio: ${narrow.size[0]} / ${narrow.size[1]};
  }
  .diagram {
    display: block;
    overflow: visible;
    font-size: 13.5px;
    text-anchor: middle;
    fill: var(--ink-soft);
  }
  .diagram.narrow {
    font-size: 12px;
  }
  .diagram .main {
    fill: var(--page);
  }
  .diagram .dlq {
    fill: var(--aside-soft);
  }
  .edge {
    fill: none;
    stroke: currentColor;
    stroke-width: 2.6;
    stroke-linejoin: round;
  }
  .diagram .idle {
    color: var(--line-strong);
    stroke-width: 1.2;
  }
  .diagram .taken {
    color: var(--strong);
  }
  .diagram .ahead {
    color: var(--focus);
    stroke-dasharray: 7 4;
  }
  .diagram .refusal {
    color: var(--held);
    stroke-dasharray: 7 4;
  }
  .diagram :is(.state, .checkpoint) rect {
    fill: var(--card);
    stroke: var(--line-strong);
  }
  .state text {
    font-size: 1.06em;
    font-weight: 700;
    fill: var(--ink);
  }
  .diagram .state.goal rect {
    stroke: var(--hand);
    stroke-width: 3;
    stroke-dasharray: 6 4;
  }
  .diagram .state.current rect {
    fill: var(--tint, var(--card));
    stroke: var(--tone, var(--strong));
    stroke-width: 3;
    stroke-dasharray: none;
  }
  [data-state='QUARANTINED'] {
    --tone: var(--aside);
  }
  [data-state='HELD'] {
    --tone: var(--held);
    --tint: var(--held-soft);
  }
  [data-state='SUCCEEDED'] {
    --tone: var(--pass);
    --tint: var(--pass-soft);
  }
  .checkpoint path {
    fill: none;
    stroke: var(--ink-soft);
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .checkpoint circle {
    fill: var(--page);
  }
  .checkpoint .passed {
    fill: var(--pass);
  }
  /* Larger too, so that colour is not the only sign. */
  .checkpoint .stopped {
    fill: var(--held);
    stroke: var(--held);
    stroke-width: 8;
  }
  .checkpoint :is(.passed, .stopped) + path {
    stroke: var(--on-strong);
  }
  /* The number is below its icon. The narrow diagram has room for only one of them. */
  .checkpoint text {
    font-size: 18px;
    font-weight: 700;
  }
  .narrow .checkpoint text {
    font-size: 20px;
  }
  .narrow .checkpoint :is(.passed, .stopped) ~ text {
    fill: var(--on-strong);
  }
  .checkpoint .off {
    fill: var(--card);
    stroke: var(--held);
    stroke-width: 1.5;
    stroke-dasharray: 4 3;
  }
  .checkpoint .highlighted circle {
    stroke: var(--focus);
    stroke-width: 5;
  }
  .skipped .checkpoint rect {
    stroke-dasharray: 4 3;
  }
  .diagram .unchecked {
    color: var(--held);
  }
  .diagram text.unchecked {
    font-weight: 700;
    fill: var(--held-ink);
  }
  .message {
    fill: var(--paper);
    stroke: var(--ink);
    stroke-width: 1.8;
    stroke-linejoin: round;
  }
  .narrow .message path {
    scale: 0.75;
  }
`;

export interface DiagramInput {
  screen: LabScreen;
  geometry: Geometry;
  /** The next outcome; undefined while the learner predicts. */
  next: Transition | undefined;
  /** The state that an exercise asks for. */
  goal: StateName | undefined;
  /** The message was redriven without its gates. */
  skipped?: boolean | undefined;
  /** The last arrow is the harm of a wrong choice. */
  endsBadly?: boolean | undefined;
  highlighted?: Gate | undefined;
  /** Reports the gate that is pointed at or focused, and undefined when it is left. */
  onGate?: ((gate: Gate | undefined) => void) | undefined;
  /** Labels the icons, which `onGate` makes focusable. */
  gateNames?: Record<Gate, string>;
}

const NUMBER_HEIGHT = 14;

const TONES = ['idle', 'taken', 'ahead', 'refusal', 'unchecked'] as const;

const box = ([x, y, width, height]: Box, radius: number, kind = ''): SVGTemplateResult =>
  svg`<rect class=${kind} x=${x} y=${y} width=${width} height=${height} rx=${radius} />`;

const label = ([x, y]: Point, words: string | undefined, kind = ''): SVGTemplateResult =>
  svg`<text class=${kind} x=${x} y=${y}>${words}</text>`;

export const arrow = (path: string, tone: (typeof TONES)[number]): SVGTemplateResult =>
  svg`<path class="edge ${tone}" d=${path} marker-end="url(#head-${tone})" />`;

/** What does not depend on the run. */
export function background({ name, queues, edges, gates }: Geometry, { diagram }: DiagramWords, skipped = false): SVGTemplateResult {
  const labels = { ...diagram.wide, ...diagram[name] };
  const head = (tone: string) =>
    svg`<marker id="head-${tone}" class=${tone} viewBox="0 0 10 10" refX="8" refY="5" markerUnits="userSpaceOnUse" markerWidth="10" markerHeight="10" orient="auto"><path d="M0 0 10 5 0 10z" fill="currentColor" /></marker>`;
  const edge = (key: EdgeName) => {
    const [path, at] = edges[key];
    const [words, kind] = skipped && key === 'redrive' ? [labels.skipped, 'unchecked'] : [labels[key]];
    return [arrow(path, 'idle'), at ? label(at, words, kind) : nothing];
  };
  return svg`${TONES.map(head)}
    ${(['main', 'dlq'] as const).map((queue) => [box(queues[queue][0], 12, queue), label(queues[queue][1], labels[queue])])}
    ${label(gates.receive, labels.receive)}
    ${(Object.keys(edges) as EdgeName[]).map(edge)}`;
}

const rowsOf = (at: 'redrive' | 'consume', { view }: LabScreen) => (at === 'redrive' ? view.redrive_gates : view.final_gates);

/** The verdicts that the next move would get at a checkpoint, or else those of the last move there. */
function verdictsAt(at: 'redrive' | 'consume', { screen, next, skipped }: DiagramInput): Verdict[] {
  const rows = rowsOf(at, screen);
  const stop = rows.findIndex(({ gate }) => gate === next?.refused_by);
  return rows.map(({ verdict }, index) => {
    if (skipped) return 'off';
    if (next?.at !== at || verdict === 'off') return verdict;
    if (index === stop) return 'stopped';
    return stop < 0 || index < stop ? 'passed' : 'not_reached';
  });
}

function checkpoint(at: 'redrive' | 'consume', input: DiagramInput): unknown {
  const { geometry, highlighted, onGate, gateNames } = input;
  const { pitch, redriveRows } = geometry.gates;
  const verdicts = verdictsAt(at, input);
  const rows = at === 'redrive' ? redriveRows : 1;
  const columns = verdicts.length / rows;
  const [width, height, radius] = [(columns - 1) * pitch, (rows - 1) * pitch, (pitch * 2) / 3];
  const [x, y] = [geometry.gates[at][0] - width / 2, geometry.gates[at][1] - height / 2];
  const isWide = geometry === wide;
  const icon = ({ gate }: { gate: Gate }, index: number) => {
    const name = onGate && gateNames && `${gateNumber[gate]}. ${gateNames[gate]}`;
    const tabIndex = at === 'redrive' && index === 0 ? 0 : -1;
    return svg`<g
      data-icon=${redriveGateOf(gate)}
      class=${highlighted && redriveGateOf(highlighted) === redriveGateOf(gate) ? 'highlighted' : ''}
      transform="translate(${x + (index % columns) * pitch} ${y + Math.floor(index / columns) * pitch}) scale(${pitch / 36}) translate(-12 -12)"
      role=${name ? 'img' : nothing}
      aria-label=${name ?? nothing}
      tabindex=${name ? tabIndex : nothing}
    ><circle class=${verdicts[index]} cx="12" cy="12" r="16" />${isWide ? svg`<path d=${gateIcon(gate)} />` : nothing}<text x="12" y=${isWide ? 47 : 19}>${gateNumber[gate]}</text></g>`;
  };
  const outline: Box = [x - radius, y - radius, width + 2 * radius, height + 2 * radius + (isWide ? NUMBER_HEIGHT : 0)];
  return guard(
    [geometry, highlighted, onGate && gateNames, ...verdicts],
    () => svg`<g class="checkpoint ${at}">${box(outline, isWide ? 14 : radius)}${rowsOf(at, input.screen).map(icon)}</g>`,
  );
}

/** The icons are one tab stop, and the arrow keys move between them. */
function moveFocus(event: KeyboardEvent): void {
  const offset = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (!offset || event.altKey || event.metaKey) return;
  event.preventDefault();
  event.stopPropagation();
  const icons = [...(event.currentTarget as Element).querySelectorAll<SVGElement>('[data-icon]')];
  icons[icons.indexOf(event.target as SVGElement) + offset]?.focus();
}

export function stateBoxes(geometry: Geometry, current: StateName | undefined, goal: StateName | undefined): SVGTemplateResult[] {
  const state = ([name, area]: [string, Box]) =>
    svg`<g class="state ${name === current ? 'current' : ''} ${name === goal ? 'goal' : ''}" data-state=${name}>
      ${box(area, 9)}${label([area[0] + area[2] / 2, area[1] + area[3] / 2 + 5], name)}
    </g>`;
  return Object.entries(geometry.states).map(state);
}

export const envelope = (current: StateName, geometry: Geometry): SVGTemplateResult =>
  svg`<g class="message" transform="translate(${restOf(current, geometry).join(' ')})"><path d="M-17-12h34v23h-34zM-17-12h34L0 2z" /></g>`;

export function diagram(input: DiagramInput, description: string, words: DiagramWords): TemplateResult {
  const { screen, geometry, next, goal, skipped, onGate } = input;
  const current = screen.view.record.state;
  const enter = ({ target }: Event) =>
    onGate?.(((target as Element).closest('[data-icon]')?.getAttribute('data-icon') as Gate | null) ?? undefined);
  const leave = () => onGate?.(undefined);
  const isRed = (transition: Transition) =>
    (skipped && transition.at !== 'receive') || (input.endsBadly && transition === screen.path.at(-1));
  const taken = (transition: Transition) => arrow(routeOf(transition, geometry), isRed(transition) ? 'unchecked' : 'taken');
  return html`<div class="figure ${geometry.name}" @mouseover=${enter} @focusin=${enter} @mouseleave=${leave} @focusout=${leave} @keydown=${moveFocus}><svg
    class="diagram ${geometry.name} ${skipped ? 'skipped' : ''}"
    viewBox="0 0 ${geometry.size.join(' ')}"
    role=${onGate ? 'group' : 'img'}
    aria-label=${description}
  >
    ${guard([geometry, words, skipped], () => background(geometry, words, skipped))}
    ${screen.path.map(taken)}
    ${screen.is_holding ? arrow(geometry.edges.hold[0], 'taken') : nothing}
    ${next ? arrow(routeOf(next, geometry), next.refused_by ? 'refusal' : 'ahead') : nothing}
    ${checkpoint('redrive', input)}${checkpoint('consume', input)}
    ${guard([geometry, current, goal], () => stateBoxes(geometry, current, goal))}
    ${envelope(current, geometry)}
  </svg></div>`;
}
