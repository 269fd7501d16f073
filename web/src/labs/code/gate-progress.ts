// Which of the state machine's gates work, by function.
import { html, nothing, type TemplateResult } from 'lit';
import type { CodeLanguage } from '../../core/code-language.ts';
import type { CodeGateResult, CodeReport } from '../../core/types/code.ts';
import type { EditingWords } from './editing/words.en.ts';

const countWorking = (gates: CodeGateResult[]): number => gates.filter(({ status }) => status === 'works').length;

/** A pass needs no list, and an unfinished check has none. */
const hasProgress = ({ gates, verdict }: CodeReport): boolean => gates.length > 0 && verdict !== 'passes';

export const gateSummary = (report: CodeReport, words: EditingWords): string =>
  hasProgress(report) ? words.gates.summary(countWorking(report.gates), report.gates.length) : '';

export function gateProgress(report: CodeReport, language: CodeLanguage, { gates: words }: EditingWords): TemplateResult | typeof nothing {
  if (!hasProgress(report)) return nothing;
  const { gates } = report;
  // The usual case, a gate that is not written yet, is shown by its mark alone.
  const item = ({ reason, status }: CodeGateResult) => html`<li data-gate=${status}>
    <b aria-hidden="true">${{ works: '✓', not_reached: '?' }[status as string] ?? '×'}</b> <code>${reason}</code>
    <span class=${status === 'works' || status === 'lets_through' ? 'unseen' : ''}>(${words.statuses[status]})</span>
  </li>`;
  const group = (
    name: string,
  ) => html`<dt><code>${language === 'javascript' && name === 'receive_cycle' ? 'receiveCycle' : name}</code></dt>
    <dd><ul>${gates.filter((gate) => gate.function === name).map(item)}</ul></dd>`;
  return html`<h3>${words.title(countWorking(gates), gates.length)}</h3>
    <dl class="gate-progress">${[...new Set(gates.map((gate) => gate.function))].map(group)}</dl>`;
}
