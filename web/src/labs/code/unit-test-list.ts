// The `unittest` cases that came with a state machine, and their results.
import { html, nothing, type TemplateResult } from 'lit';
import type { CodeUnitTest, CodeUnitTests } from '../../core/types/code.ts';
import { keepInView } from '../../ui/shell/stop-layout.ts';
import type { CodeWords } from './words.en.ts';

/** The results look like those of the invariants. */
const STYLES: Record<string, [status: string, mark: string]> = { passed: ['holds', '✓'], failed: ['broken', '×'] };

function row({ name, result, message, line }: CodeUnitTest, words: CodeWords, isInView: boolean): TemplateResult {
  const [status, mark] = STYLES[result] ?? ['undecided', '?'];
  const labels: Record<string, string> = words.messages.unit_tests.results;
  const breakable = name.split(/(?<=[._])/).map((part) => html`${part}<wbr />`);
  return html`<li data-status=${status} ${keepInView(isInView)}>
    <b aria-hidden="true">${mark}</b>
    <span><span class=${status === 'undecided' ? 'note' : 'unseen'}>${labels[result]}: </span><code>${breakable}</code>
      ${message ? html`<br />${line ? `${words.line(line)}: ` : ''}${message}` : nothing}</span>
  </li>`;
}

/** Those that did not pass come first. */
export function unitTestList({ demo_module, cases }: CodeUnitTests, words: CodeWords, isInView: boolean): TemplateResult {
  const { title, defined_here, not_counted } = words.messages.unit_tests;
  const passed = cases.filter(({ result }) => result === 'passed');
  const ordered = [...cases.filter(({ result }) => result !== 'passed'), ...passed];
  return html`<div class="unit-tests">
    <h3 ${keepInView(isInView)}>${title.replace('{passed}', String(passed.length)).replace('{total}', String(cases.length))}</h3>
    <p class="note">${demo_module ? defined_here.replace('{module}', () => demo_module) : not_counted}</p>
    <ul class="invariants">${ordered.map((it, index) => row(it, words, isInView && index === 0))}</ul>
  </div>`;
}
