// The panels around a pattern's picture: its program, its design, its guarantees and its cost.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import type { Cost, Growth, GuaranteeView, LineView, Screen } from '../../core/types/patterns.ts';
import { bolt } from '../../ui/signs.ts';
import type { Language } from '../../ui/text/language.ts';
import type { PatternsText } from './words.en.ts';

function line({ operation, code, is_next, executions, faults_before }: LineView, words: PatternsText): TemplateResult {
  const faults = faults_before.map((fault) => html`<span class="fault">${bolt(14)}${words.faults[fault]}</span>`);
  return html`<li aria-current=${is_next ? 'step' : 'false'}>
    ${faults.length > 0 ? html`<span class="faults">${faults}</span>` : nothing}
    <span>${words.operations[operation]}</span>
    <small>${is_next ? words.next : executions > 0 ? words.ran(executions) : ''}</small>
    <code lang="en">${code}</code>
  </li>`;
}

export const program = ({ lines }: Screen, words: PatternsText): TemplateResult =>
  html`<ol class="program" aria-label=${words.program}>${lines.map((it) => line(it, words))}</ol>`;

export const design = ({ settings }: Screen, open: (link: string) => void, words: PatternsText): TemplateResult =>
  html`<div class="design" role="group" aria-label=${words.design}>
    ${settings.map(
      ({ name, choices }) => html`<label for=${name}>${words.settings[name]}</label>
        <select id=${name} @change=${(event: Event) => open((event.target as HTMLSelectElement).value)}>
          ${choices.map((it) => html`<option value=${it.link} .selected=${live(it.is_selected)}>${words.choices[it.name]}</option>`)}
        </select>`,
    )}
  </div>`;

function guarantee(view: GuaranteeView, show: (link: string) => void, words: PatternsText): TemplateResult {
  const { counterexample } = view;
  const name = words.guarantees[view.guarantee].name;
  const verdict = !counterexample
    ? html`<span class="same">✓ ${words.holds}</span>`
    : view.is_broken
      ? html`<span class="changed">✕ ${words.broken}</span>`
      : html`<button aria-describedby=${view.guarantee} @click=${() => show(counterexample)}>${words.canFail}</button>`;
  return html`<li><span id=${view.guarantee}>${name}</span> ${verdict}</li>`;
}

export const guarantees = (screen: Screen, show: (link: string) => void, words: PatternsText): TemplateResult =>
  html`<ul class="guarantees" aria-label=${words.checks}>${screen.guarantees.map((it) => guarantee(it, show, words))}</ul>`;

function growthTable(growth: Growth, language: Language, words: PatternsText): TemplateResult {
  const count = new Intl.NumberFormat(language, { notation: 'compact', compactDisplay: 'long' });
  const gigabytes = new Intl.NumberFormat(language, { maximumSignificantDigits: 2 });
  const cell = ([ids, megabytes]: [number, number]) =>
    html`<td>${count.format(ids)} ${ids > 0 ? html`<small>${gigabytes.format(megabytes / 1000)} GB</small>` : nothing}</td>`;
  return html`<section class="card growth">
    <h3 id="growth">${words.growth.title}</h3>
    <table aria-labelledby="growth">
      <tr><th scope="col">${words.settings['dedup-table']}</th>${growth.days.map((days) => html`<th scope="col">${words.growth.after(days)}</th>`)}</tr>
      ${growth.rows.map(
        ({ choice, is_selected, sizes }) =>
          html`<tr aria-current=${is_selected}><th scope="row">${words.choices[choice]}</th>${sizes.map(cell)}</tr>`,
      )}
    </table>
    <p class="note">${words.growth.assumes(growth.messages_per_second, growth.bytes_per_row)} ${words.growth.lookup}</p>
  </section>`;
}

export const commitCost = (cost: Cost | null, words: PatternsText): unknown =>
  cost?.kind === 'offset_commits' ? html`<p class="note">${words.commits(cost.commits, cost.records)}</p>` : nothing;

export const storageCost = (cost: Cost | null, language: Language, words: PatternsText): unknown =>
  cost?.kind === 'growth' ? growthTable(cost, language, words) : nothing;
