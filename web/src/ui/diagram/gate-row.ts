// A checkpoint's gates in the lifecycle diagram: numbered tiles, with the verdicts of the last move there.
import { nothing, svg } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { Gate, GateRow, LabScreen, Transition, Verdict } from '../../core/view.ts';
import { gateNumber, numberedName } from '../picture/gate-number.ts';
import { type Box, type GateRowName, type Geometry, gateAt, ROW_TILE_REACH } from './geometry.ts';
import type { Marks } from './marks.ts';
import type { DiagramWords } from './scenery.ts';
import { box, label } from './shapes.ts';

/** The size of a press on a gate. */
const TARGET = 44;

export interface GateRowInput {
  screen: LabScreen;
  geometry: Geometry;
  marks: Marks;
  /** The skipped gate that would have refused. */
  missed?: Gate | undefined;
  /** Reports the gate that is pointed at, pressed or focused, and undefined when it is left. It makes the tiles focusable. */
  onGate?: ((gate: Gate | 'final' | undefined) => void) | undefined;
  gateNames: Record<Gate, string>;
}

export const gatesOf = (row: GateRowName, { view }: LabScreen): GateRow[] => (row === 'redrive' ? view.redrive_gates : view.final_gates);

/** The position in its row of the gate that refused. */
export const refusalIndex = ({ at, refused_by }: Transition, screen: LabScreen): number | undefined =>
  at === 'receive' || !refused_by ? undefined : gatesOf(at, screen).findIndex(({ gate }) => gate === refused_by);

/** The final gates run in the order 4, 5, 6, 7, 3, from right to left. Where their numbers have no caption, one tile stands for them all. */
function rowTile({ screen, geometry, onGate, gateNames }: GateRowInput, verdicts: Verdict[], { diagram }: DiagramWords): unknown {
  const refusing = gatesOf('consume', screen)[verdicts.indexOf('stopped')]?.gate;
  const verdict = (['stopped', 'off', 'not_reached'] as const).find((it) => verdicts.includes(it)) ?? 'passed';
  const { first, radius } = geometry.gates.consume;
  const area = (half: number): Box => [-ROW_TILE_REACH, -half, 2 * ROW_TILE_REACH, 2 * half];
  return svg`<g class="checkpoint consume"><g
    data-icon="final"
    class=${verdict}
    transform="translate(${first.join(' ')})"
    role=${onGate ? 'img' : nothing}
    aria-label=${onGate ? (refusing ? numberedName(refusing, gateNames) : diagram.finalGates) : nothing}
    tabindex=${onGate ? -1 : nothing}
  >${box(area(TARGET / 2), 0, 'target')}${box(area(radius), radius / 2, 'tile')}${label([0, 4.5], refusing ? diagram.gate(gateNumber[refusing]) : diagram.recheck, 'number')}</g></g>`;
}

/** Only the first `reached` gates show their verdict. */
export function gateRow(row: GateRowName, input: GateRowInput, words: DiagramWords, reached = Number.POSITIVE_INFINITY): unknown {
  const { screen, geometry, marks, missed, onGate, gateNames } = input;
  const gates = gatesOf(row, screen);
  const verdicts = marks.verdicts[row].map((verdict, index): Verdict => (verdict === 'off' || index < reached ? verdict : 'not_reached'));
  const isColumn = geometry.scale < 1;
  const { pitch, radius } = geometry.gates[row];
  if (pitch === 0) return rowTile(input, verdicts, words);
  const reach = Math.min(Math.abs(pitch) / 2, TARGET / 2);
  const tile = ({ gate }: GateRow, index: number) => {
    const number = label([0, row === 'redrive' ? 5 : 4.5], String(gateNumber[gate]), 'number');
    const title = isColumn && gate === 'redrive_budget' ? words.diagram.budget : gateNames[gate];
    const name = row === 'redrive' && geometry.name === 'wide' ? label([0, radius + (isColumn ? 16 : 18)], title, 'actor') : nothing;
    return svg`<g
      data-icon=${row === 'redrive' ? gate : 'final'}
      class="${verdicts[index]} ${gate === missed ? 'missed' : ''}"
      transform="translate(${gateAt(row, index, geometry).join(' ')})"
      role=${onGate ? 'img' : nothing}
      aria-label=${onGate ? numberedName(gate, gateNames) : nothing}
      tabindex=${onGate ? (row === 'redrive' && index === 0 ? 0 : -1) : nothing}
    >${box([-reach, -TARGET / 2, 2 * reach, TARGET], 0, 'target')}${box([-radius, -radius, 2 * radius, 2 * radius], radius / 2, 'tile')}${number}${name}</g>`;
  };
  return guard([geometry, missed, onGate, gateNames, ...verdicts], () => svg`<g class="checkpoint ${row}">${gates.map(tile)}</g>`);
}

/** The tiles are one tab stop, and the arrow keys move between them. */
export function moveGateFocus(event: KeyboardEvent): void {
  const offset = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (!offset || event.altKey || event.metaKey) return;
  event.preventDefault();
  event.stopPropagation();
  const icons = [...(event.currentTarget as Element).querySelectorAll<SVGElement>('[data-icon]')];
  icons[icons.indexOf(event.target as SVGElement) + offset]?.focus();
}
