// The panels of a case: its evidence, its export with the team's policy, the gates, and the question after Hold.
import { html, nothing, type TemplateResult } from 'lit';
import type { TriageGate } from '../../core/types/triage.ts';
import type { Gate } from '../../core/view.ts';
import { signs } from '../../ui/gate-signs.ts';
import { gates } from '../../ui/gates.ts';
import { icon } from '../../ui/shell/icon.ts';
import type { Text } from '../../ui/text/en.ts';
import type { TriageCase } from './cases.ts';
import type { CaseStory } from './texts.ts';
import type { CasesText } from './words.en.ts';

const file = (name: string, lines: string[]): TemplateResult =>
  html`<figure><figcaption class="note">${name}</figcaption><pre>${lines.join('\n')}</pre></figure>`;

export const evidencePanel = ({ joins = {}, ledger }: TriageCase, { evidence }: CaseStory, words: CasesText): TemplateResult =>
  html`<h4>${words.evidence}</h4>
    <ul>${evidence.map((fact) => html`<li>${fact}</li>`)}</ul>
    ${Object.entries(joins).map(([name, lines]) => file(name, lines))}
    ${ledger ? file(words.ledger, ledger) : nothing}`;

const redriveGates = gates.filter((gate) => gate !== 'final');

const POLICY = ['now', 'ttl', 'budget', 'supports', 'operation'] as const;

export const exportPanel = ({ system, export: lines, terms }: TriageCase, words: CasesText): TemplateResult =>
  html`<section class="card export">
    <h3>${words.export(system)}</h3>
    <pre tabindex="0" role="group" aria-label=${words.export(system)}>${lines.join('\n')}</pre>
    <dl>${POLICY.map((name) => html`<dt>${words.policy[name]}</dt><dd><code>${[terms[name]].flat().join(', ')}</code></dd>`)}</dl>
  </section>`;

function statusOf(result: TriageGate | undefined): keyof CasesText['statuses'] {
  if (!result) return 'hidden';
  if (result.passes === null) return 'unknown';
  return result.passes ? 'passes' : 'fails';
}

/** Without `results` the gates are a checklist that gives nothing away. */
export function gatesPanel(results: TriageGate[] | undefined, text: Text, words: CasesText): TemplateResult {
  const rows = redriveGates.map((gate, index) => {
    const result = results?.find((it) => it.gate === gate);
    const status = statusOf(result);
    return html`<li data-gate=${gate} data-status=${status}>
      ${icon(signs[gate])}<b>${index + 1}. ${text.gates.names[gate]}</b>
      ${result ? html`<span>${words.statuses[status]}</span><small>${result.explanation}</small>` : nothing}
    </li>`;
  });
  return html`<section class="card gates">
    <h3>${text.gates.title}</h3>
    <ol>${rows}</ol>
    ${results ? nothing : html`<p class="note">${words.statuses.hidden}</p>`}
  </section>`;
}

export const gateQuestion = (choose: (gate: Gate) => void, text: Text, words: CasesText): TemplateResult =>
  html`<div class="which-gate" role="group" aria-labelledby="which-gate">
    <h2 id="which-gate" tabindex="-1">${words.whichGate}</h2>
    ${redriveGates.map((gate) => html`<button class="option" data-answer=${gate} @click=${() => choose(gate)}>${icon(signs[gate])}${text.gates.names[gate]}</button>`)}
  </div>`;
