// The result of the state machine check: one failing run, each invariant's status, and any difference from the course.
import { html, nothing, type TemplateResult } from 'lit';
import type { CodeCounterexample, CodeInvariantResult } from '../../core/types/code.ts';
import { fold } from '../../ui/fold.ts';
import { keepInView } from '../../ui/shell/stop-layout.ts';
import type { Changes } from './changes.ts';
import type { LifecycleReport } from './code-client.ts';
import { editingWords } from './editing/words.en.ts';
import { gateProgress } from './gate-progress.ts';
import type { ResultContext } from './result-context.ts';
import './run-player.ts';
import { unitTestList } from './unit-test-list.ts';

const MARKS = { holds: '✓', broken: '×', undecided: '?' };

export function lifecycleResult(
  report: LifecycleReport,
  { language, codeLanguage, words, selected, select, labAddress, isInView }: ResultContext,
  changes: Changes | undefined,
): TemplateResult {
  const { messages, lifecycle } = words;
  const { invariants, difference, error, verdict, bounds, progress } = report;
  const broken = report.broken.flatMap((name) => invariants.filter(({ invariant }) => invariant === name));
  const findings = [
    ...broken.map(({ invariant, counterexample }) => ({ title: lifecycle.broken(messages.invariants[invariant]), run: counterexample })),
    { title: words.runToError, run: error?.run },
    { title: messages.verdicts.differs, run: difference },
  ].flatMap(({ title, run }) => (run ? [{ title, run }] : []));
  const shown = findings[selected];

  const showButton = (run: CodeCounterexample | null, describedBy: string) => {
    const show = () => select(findings.findIndex((finding) => finding.run === run));
    return run
      ? html`<button aria-describedby=${describedBy} aria-current=${run === shown?.run} @click=${show}>${lifecycle.show}</button>`
      : nothing;
  };
  const changeLabel = (invariant: CodeInvariantResult['invariant']) => {
    const change = changes?.get(invariant);
    return change ? html` <strong>(${words.changes.labels[change]})</strong>` : nothing;
  };
  const row = ({ invariant, status, counterexample }: CodeInvariantResult) => html`<li data-status=${status}>
    <b aria-hidden="true">${MARKS[status]}</b>
    <span id=${invariant}><span class=${status === 'undecided' ? 'note' : 'unseen'}>${messages.statuses[status]}: </span>${messages.invariants[invariant]}${changeLabel(invariant)}</span>
    ${showButton(counterexample, invariant)}
  </li>`;
  const figures: Record<string, number> = { ...bounds, ...progress };
  const limits = messages.bounds.replace(/\{(\w+)\}/g, (_, name: string) => figures[name]?.toLocaleString('en') ?? '');
  const holding = invariants.filter(({ status }) => status === 'holds').length;

  const failingRun =
    shown &&
    html`<div class="failing-run" ${keepInView(isInView)}>
      <h3 class="finding" tabindex="-1" ${keepInView(isInView)}>${shown.title}</h3>
      <dlq-code-run .run=${shown.run} .language=${language} .codeLanguage=${codeLanguage}></dlq-code-run>
    </div>`;

  return html`${failingRun}
    ${shown?.run.note ? html`<p>${messages.notes[shown.run.note]}</p>` : nothing}
    ${shown?.run.link && labAddress ? html`<a href="${labAddress}#${shown.run.link}" target="_blank">${lifecycle.openInLab}</a>` : nothing}
    ${report.unit_tests ? unitTestList(report.unit_tests, words, isInView && !shown && verdict === 'differs') : nothing}
    ${gateProgress(report, codeLanguage, editingWords[language])}
    ${verdict === 'passes' ? fold(words.boundsTitle, html`<p class="bounds">${limits}</p>`) : nothing}
    ${report.notes.map((note) => html`<p class="note">${messages.notes[note]}</p>`)}
    ${
      error && verdict !== 'could_not_check'
        ? html`<h3 id="error">${messages.errors[error.code]}</h3>
          <div class="difference"><span>${error.line ? `${words.line(error.line)}: ` : ''}${error.detail}</span>${showButton(error.run, 'error')}</div>`
        : nothing
    }
    <h3>${lifecycle.holding(holding, invariants.length)}</h3>
    <ul class="invariants">${[...broken, ...invariants.filter((result) => !broken.includes(result))].map(row)}</ul>
    ${
      difference
        ? html`<h3 id="difference">${messages.verdicts.differs}</h3>
          <div class="difference"><span>${lifecycle.difference}</span>${showButton(difference, 'difference')}</div>`
        : nothing
    }`;
}
