// The answers of a class as one picture: a pile for each place where somebody sees the message end.
import { html, nothing, type TemplateResult } from 'lit';
import type { Tally } from './class-client.ts';
import type { ToolsText } from '../../text/tools.ts';
import { optionsOf } from '../lifecycle/options.ts';
import type { ClassText } from './texts.ts';

/** With `isShown` it says which of them is right, also where nobody saw it. */
export function pilesPicture(piles: Tally['piles'], isShown: boolean, text: ToolsText, words: ClassText): TemplateResult {
  const told = optionsOf(piles.map(({ answer, right }) => ({ answer, right, turns: null })), () => undefined, text);
  const drawn = piles.map((pile, at) => ({ ...pile, told: told[at] })).filter(({ names, right }) => names.length > 0 || (isShown && right));
  return html`<ul class="piles">
    ${drawn.map(
      ({ names, right, told }) => html`<li class=${isShown && right ? 'right' : ''}>
        <code>${told?.code}</code> ${told?.meaning} ${names.length > 0 ? html`· ${words.counted(names.length)}` : nothing}
        ${isShown && right ? html`<strong>${words.right}</strong>` : nothing}
        <ul class="names">
          ${names.map((name) => html`<li dir="auto">${name || words.unnamed}</li>`)}
        </ul>
      </li>`,
    )}
  </ul>`;
}
