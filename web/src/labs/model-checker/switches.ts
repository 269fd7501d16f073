// Gates that are switched one by one.
import { css, html, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { icon } from '../../ui/shell/icon.ts';
import { signs } from '../../ui/gate-signs.ts';
import { gateNumber } from '../../ui/picture/gate-number.ts';
import type { CheckText } from './words.en.ts';
import type { Text } from '../../ui/text/en.ts';

export const switchStyles = css`
  .switches {
    display: grid;
    gap: 0.5rem 1.5rem;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 17rem), 1fr));
  }
  .gates fieldset {
    display: flex;
    flex-wrap: wrap;
    column-gap: 1.1rem;
  }
  fieldset {
    border: 1px solid var(--line);
    border-radius: 10px;
    margin: 0;
    padding: 0.25rem 0.9rem 0.6rem;
    min-width: 0;
    display: grid;
    align-content: start;
  }
  legend {
    font-weight: 700;
    padding-inline: 0.35rem;
  }
`;

/** `off` holds the positions in `gates` of those that are off, counted from 1 as in a link. */
export function gateSwitches(
  legend: string,
  gates: readonly (keyof Text['gates']['names'])[],
  off: number[],
  turn: (off: number[]) => void,
  text: Text,
  words: CheckText,
): TemplateResult {
  return html`<fieldset>
    <legend>${legend}</legend>
    ${gates.map((gate, index) => {
      const number = index + 1;
      const others = off.filter((other) => other !== number);
      const isOn = !off.includes(number);
      return html`<label class="check">
        <input type="checkbox" .checked=${live(isOn)} @change=${() => turn(isOn ? [...others, number] : others)} />
        <span>${words.gate(gateNumber[gate], text.gates.names[gate])}</span>${icon(signs[gate === 'schema' ? 'remediation' : gate])}
      </label>`;
    })}
  </fieldset>`;
}
