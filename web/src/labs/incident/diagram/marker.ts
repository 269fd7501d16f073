// The shape and colour of each message type.
import { html, type TemplateResult } from 'lit';

/** Each has a contrast of 3:1 on every box in both themes. Violet is left for the selection. */
export const TYPE_COLOURS = ['#3b78e7', '#c46c00', '#0e8f83', '#d9488f'];

/** A circle, square, triangle or diamond of radius `r`, as path data in whole units relative to its centre. */
export function typeShape(kind: number, r: number): string {
  const times = (factor: number) => Math.round(r * factor);
  const [one, two, side, tip] = [times(1), times(2), times(1.8), times(1.15)];
  const shapes = [
    `m-${one} 0a${one} ${one} 0 1 0 ${two} 0a${one} ${one} 0 1 0 -${two} 0z`,
    `m-${times(0.9)} -${times(0.9)}h${side}v${side}h-${side}z`,
    `m0 -${one}l${times(1.1)} ${two}h-${times(2.2)}z`,
    `m0 -${tip}l${tip} ${tip} -${tip} ${tip} -${tip} -${tip}z`,
  ];
  return shapes[kind] ?? '';
}

/** A decorative marker to put before the type's name. */
export const typeMarker = (kind: number): TemplateResult =>
  html`<svg class="type-marker" viewBox="0 0 120 120" width="12" height="12" aria-hidden="true"><path d="M60 60${typeShape(kind, 50)}" fill=${TYPE_COLOURS[kind] ?? ''} /></svg>`;

/** A disc with a cross cut out of it, in the same form as `typeShape`. It needs the even-odd fill rule. */
export function harmShape(r: number): string {
  const [arm, width] = [Math.round(r * 0.38), Math.round(r * 0.22)];
  const half = [arm, -arm, width, width, -arm, arm, arm, arm, -width, width, -arm, -arm];
  return `${typeShape(0, r)}m${Math.round(r)} -${width}l${half.join(' ')} ${half.map((step) => -step).join(' ')}z`;
}

/** A decorative marker to put before the legend's text. */
export const harmMarker: TemplateResult = html`<svg viewBox="0 0 120 120" width="14" height="14" aria-hidden="true"><path d="M60 60${harmShape(60)}" fill="currentColor" fill-rule="evenodd" /></svg>`;
