// The answers of a class as one picture: a pile for each place where somebody sees the message end.
import { html, nothing, type TemplateResult } from 'lit';
import type { Tally } from './class-client.ts';
import type { ToolsText } from '../../ui/text/tools.ts';
import { optionsOf } from '../../labs/lifecycle/parts/prediction/options.ts';
import type { ClassText } from './words.en.ts';

/** With `isShown` it says which of them is right, also where nobody saw it. */
export function pilesPicture(piles: Tally['piles'], isShown: boolean, showsNames: boolean, text: ToolsText, words: ClassText): TemplateResult {
  const told = optionsOf(piles.map(({ answer, right }) => ({ answer, right, turns: null })), () => undefined, text);
  const drawn = piles.map((pile, at) => ({ ...pile, told: told[at] })).filter(({ names, right }) => names.length > 0 || (isShown && right));
  const total = piles.reduce((sum, { names }) => sum + names.length, 0);
  return html`<ul class="piles">
    ${drawn.map(
      ({ names, right, told }) => html`<li class=${isShown && right ? 'right' : ''}>
        <code>${told?.code}</code> ${told?.meaning} ${names.length > 0 ? html`· ${words.counted(names.length)}` : nothing}
        ${isShown && right ? html`<strong>${words.right}</strong>` : nothing}
        <svg class="votes" aria-hidden="true"><rect width="${(100 * names.length) / total}%" height="100%" rx="4" /></svg>
        ${showsNames ? html`<ul class="names">${names.map((name) => html`<li dir="auto">${name || words.unnamed}</li>`)}</ul>` : nothing}
      </li>`,
    )}
  </ul>`;
}
