// The result of a handler check: the shortest failing run for each kind of fault, or the bounds of a pass.
import { html, nothing, type TemplateResult } from 'lit';
import type { HandlerBounds, HandlerCounterexample, HandlerFault, HandlerReport, HandlerStep } from '../../core/types/code-handler.ts';
import { fold } from '../../ui/fold.ts';
import { keepInView } from '../../ui/shell/stop-layout.ts';
import { handlerSequence, harmfulSteps, subjectOf } from './handler-sequence.ts';
import { dropdown, type ResultContext } from './result-context.ts';
import { withCode } from './texts.ts';
import { causeOf } from './verdict.ts';
import type { CodeWords } from './words.en.ts';

const isTimedOutAck = ({ event, fault }: HandlerStep): boolean =>
  fault === 'timeout_done' && event.kind === 'call' && event.name === 'broker.ack';

/** Names the ack, because "Lost" beside "call took effect" reads as a contradiction. */
const faultName = (fault: HandlerFault, steps: HandlerStep[], { handler }: CodeWords): string =>
  fault === 'timeout_done' && steps.some(isTimedOutAck) ? handler.ackTimedOut : handler.faults[fault];

function failingRuns(runs: HandlerCounterexample[], context: ResultContext): unknown {
  const { words, selected, select } = context;
  const { handler } = words;
  const run = runs[selected];
  if (!run) return nothing;
  const { violation, variant, money, steps } = run;
  const cause = causeOf(run, words);
  const label = ({ violation, faults, steps }: HandlerCounterexample) =>
    faults.length === 0
      ? handler.noFault(violation === 'lost' ? handler.unpaid : handler.violations[violation].name)
      : `${handler.violations[violation].name}: ${faults.map((fault) => faultName(fault, steps, words)).join(' + ')}`;
  // The verdict already says this, unless the runs fail in different ways.
  const { name, meaning } = handler.violations[violation];
  const isOnlyKind = runs.every((other) => other.violation === violation);
  const amounts = money && handler.money(subjectOf(money, words), money.expected, money.actual);
  const headline = isOnlyKind ? (amounts ?? name) : `${meaning} ${amounts ?? ''}`;
  return html`<label class="field runs"><span>${handler.runs(runs.length)}</span>${dropdown(handler.runs(runs.length), runs.map(label), selected, select)}</label>
    <div class="failing-run" ${keepInView(context.isInView)}>
      <p class="changed" ${keepInView(context.isInView)}>${headline}</p>
      ${cause ? html`<p class="run-cause">${withCode(cause)}</p>` : nothing}
      ${variant ? html`<p class="note">${handler.variants[variant]}</p>` : nothing}
      ${run.outside_transaction === undefined ? nothing : html`<p class="note">${withCode(handler.outsideTransaction)}</p>`}
      ${run.unawaited_line === undefined ? nothing : html`<p class="note">${withCode(handler.unawaited(run.unawaited_line))}</p>`}
      ${run.keyed_by_broker_id ? html`<p class="note">${withCode(handler.brokerId)}</p>` : nothing}
      ${handlerSequence(steps, context, harmfulSteps(run))}
    </div>
    ${steps.some(({ event }) => event.kind === 'call' && event.name === 'sql') ? html`<p class="note">${withCode(words.sql.reading[context.codeLanguage])}</p>` : nothing}`;
}

const outageLimits = (bounds: HandlerBounds, handler: CodeWords['handler']): TemplateResult =>
  html`${handler.outageLimit(bounds.outage_calls)}<br />${handler.endlessOutageLimit(bounds.endless_outage_calls.toLocaleString('en'))}`;

const boundsOfPass = (bounds: HandlerBounds, { handler, boundsTitle }: CodeWords): TemplateResult =>
  fold(
    boundsTitle,
    html`<ul class="bounds">
      ${bounds.scopes.map(({ messages, faults }) => html`<li>${handler.scope(messages, faults)}</li>`)}
      ${bounds.variants.map(
        ({ variant, scope }) =>
          html`<li>${handler.scope(scope.messages, scope.faults)} ${handler.variants[variant]} ${variant === 'outage' ? outageLimits(bounds, handler) : nothing}</li>`,
      )}
      ${bounds.situation ? html`<li>${handler.situations[bounds.situation]}</li>` : nothing}
      <li>${handler.limits(bounds.workers, bounds.max_deliveries, bounds.max_calls, bounds.states.toLocaleString('en'))}</li>
      <li>${handler.oneAtATime}</li>
      <li>${handler.accounts}</li>
      <li>${handler.injected(bounds.faults.map((fault) => handler.faults[fault]).join('; '))}</li>
    </ul>
    <p class="note">${handler.teachingTool}</p>`,
  );

export function handlerResult(report: HandlerReport, context: ResultContext): unknown {
  const { words } = context;
  switch (report.verdict) {
    case 'failed':
      return failingRuns(report.counterexamples, context);
    case 'passed':
      return html`${boundsOfPass(report.bounds, words)}
        ${report.held ? html`<p>${words.handler.held}</p>${fold(words.handler.showHeld, handlerSequence(report.held, context))}` : nothing}`;
    case 'could_not_check':
      return report.steps.length > 0
        ? html`<h3>${words.runToError}</h3>${handlerSequence(report.steps, context)}`
        : html`<p class="note">${words.noRun}</p>`;
  }
}
