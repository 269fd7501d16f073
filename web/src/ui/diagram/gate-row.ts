// A checkpoint's gates in the lifecycle diagram: their icons, with the verdicts of the last move there.
import { nothing, svg } from 'lit';
import { guard } from 'lit/directives/guard.js';
import type { Gate, GateRow, LabScreen, Transition, Verdict } from '../../core/view.ts';
import { gateNumber } from '../gate-number.ts';
import { gateIcon, redriveGateOf } from '../gate-signs.ts';
import { type GateRowName, type Geometry, gateAt } from './geometry.ts';

export interface GateRowInput {
  screen: LabScreen;
  geometry: Geometry;
  /** The message was redriven without its gates. */
  skipped?: boolean | undefined;
  highlighted?: Gate | undefined;
  /** Reports the gate that is pointed at or focused, and undefined when it is left. It makes the icons focusable. */
  onGate?: ((gate: Gate | undefined) => void) | undefined;
  gateNames: Record<Gate, string>;
}

export const gatesOf = (row: GateRowName, { view }: LabScreen): GateRow[] => (row === 'redrive' ? view.redrive_gates : view.final_gates);

/** The position in its row of the gate that refused. */
export const refusalIndex = ({ at, refused_by }: Transition, screen: LabScreen): number | undefined =>
  at === 'receive' || !refused_by ? undefined : gatesOf(at, screen).findIndex(({ gate }) => gate === refused_by);

export const numberedName = (gate: Gate, names: Record<Gate, string>): string => `${gateNumber[gate]}. ${names[gate]}`;

/** Only the first `reached` gates show their verdict. */
export function gateRow(row: GateRowName, input: GateRowInput, reached = Number.POSITIVE_INFINITY): unknown {
  const { screen, geometry, skipped, highlighted, onGate, gateNames } = input;
  const gates = gatesOf(row, screen);
  const verdicts = gates.map(({ verdict }, index): Verdict => {
    if (skipped || verdict === 'off') return 'off';
    return index < reached ? verdict : 'not_reached';
  });
  const { first, pitch, radius } = geometry.gates[row];
  const icon = ({ gate }: GateRow, index: number) => {
    const tabIndex = row === 'redrive' && index === 0 ? 0 : -1;
    return svg`<g
      data-icon=${redriveGateOf(gate)}
      class=${highlighted && redriveGateOf(highlighted) === redriveGateOf(gate) ? 'highlighted' : ''}
      transform="translate(${gateAt(row, index, geometry).join(' ')}) scale(${radius / 18}) translate(-12 -12)"
      role=${onGate ? 'img' : nothing}
      aria-label=${onGate ? numberedName(gate, gateNames) : nothing}
      tabindex=${onGate ? tabIndex : nothing}
    ><circle class=${verdicts[index]} cx="12" cy="12" r="18" /><path d=${gateIcon(gate)} /></g>`;
  };
  const number = ({ gate }: GateRow, index: number) =>
    svg`<text aria-hidden="true" x=${gateAt(row, index, geometry)[0]} y=${first[1] - radius - 4}>${gateNumber[gate]}</text>`;
  // The final gates cross their arrow, so an outline joins them.
  const half = radius + 3;
  const outline = () =>
    svg`<rect x=${first[0] - half} y=${first[1] - half} width=${(gates.length - 1) * pitch + 2 * half} height=${2 * half} rx=${half} />`;
  return guard(
    [geometry, highlighted, onGate && gateNames, ...verdicts],
    () => svg`<g class="checkpoint ${row}">${row === 'consume' ? outline() : gates.map(number)}${gates.map(icon)}</g>`,
  );
}

/** The icons are one tab stop, and the arrow keys move between them. */
export function moveGateFocus(event: KeyboardEvent): void {
  const offset = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (!offset || event.altKey || event.metaKey) return;
  event.preventDefault();
  event.stopPropagation();
  const icons = [...(event.currentTarget as Element).querySelectorAll<SVGElement>('[data-icon]')];
  icons[icons.indexOf(event.target as SVGElement) + offset]?.focus();
}
