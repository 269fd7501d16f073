// Signs that pictures share: a tick, a key and the bolt.
import { css, svg, type SVGTemplateResult } from 'lit';

export const signStyles = css`
  .sign {
    display: block;
    flex: none;
    fill: none;
    stroke: currentColor;
    stroke-width: 2.4;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .sign.bolt {
    fill: currentColor;
    stroke: none;
  }
`;

const square = (name: string, size: number, drawn: SVGTemplateResult): SVGTemplateResult =>
  svg`<svg class="sign ${name}" width=${size} height=${size} viewBox="0 0 24 24" aria-hidden="true">${drawn}</svg>`;

export const bolt = (size: number) => square('bolt', size, svg`<path d="M13.500 2 5 13.500h5.600L9.500 22 19 9.800h-6z" />`);
export const tick = (size: number) => square('tick', size, svg`<path d="M4.500 12.500l5 5L19.500 7" />`);
export const key = (size: number) => square('key', size, svg`<circle cx="7.500" cy="12" r="4" /><path d="M11.500 12H21M17.500 12v4" />`);
