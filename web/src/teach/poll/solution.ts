// The revealed answer of a poll: the outcome, the gate that decided it, and why.
import { html, nothing, type TemplateResult } from 'lit';
import { rowsAt } from '../../labs/lifecycle/parts/result/refusal.ts';
import { resultOf } from '../../labs/lifecycle/parts/result/result.ts';
import { gateNumber } from '../../ui/picture/gate-number.ts';
import type { Scenario, Wording } from './scenario.ts';

export function solution({ move, after }: Scenario, { text, lab, words }: Wording): TemplateResult {
  const { answer, view } = after;
  const result = resultOf(answer && answer !== 'turned' ? answer : 'start', after, undefined, text, lab);
  const gates = rowsAt(move === 'redrive' || move === 'consume' ? move : 'receive', view).map(({ gate, verdict }) => {
    const mark = verdict === 'stopped' ? '✕' : verdict === 'passed' ? '✓' : '';
    return html`<li class=${verdict}>${mark} ${gateNumber[gate]}. ${text.gates.names[gate]}</li>`;
  });
  return html`<section class="solution" aria-label=${words.explanation}>
    <p><code>${result.code}</code> ${result.words}</p>
    ${gates.length > 0 ? html`<ol>${gates}</ol>` : nothing}
  </section>`;
}
