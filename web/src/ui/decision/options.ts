// A decision's options as buttons, each with its result once it has run.
import { html, nothing, type TemplateResult } from 'lit';
import { withoutMarks } from '../picture/cast.ts';
import { MARKS } from './crash-points.ts';
import type { Choice } from './table.ts';

interface OptionButton {
  id: string;
  label: string | undefined;
  result: string | undefined;
  isPartial?: boolean | undefined;
}

export function optionButtons(
  { decision, option }: Choice,
  question: string,
  options: OptionButton[],
  choose: (id: string) => void,
): TemplateResult {
  const button = ({ id, label, result, isPartial }: OptionButton) =>
    html`<button data-option=${id} aria-current=${id === option} @click=${() => choose(id)}>
      <span>${label}</span> ${result === undefined ? nothing : html`<span class="result" ?data-partial=${isPartial}><span aria-hidden="true">${MARKS[isPartial ? 'partial' : 'bad']}</span> ${result}</span>`}
    </button>`;
  return html`<div class="decision-options" role="group" aria-label=${withoutMarks(question)} data-decision=${decision.id}>${options.map(button)}</div>`;
}
