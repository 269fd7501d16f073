// The verdict, and the progress of the search or of the run that is playing.
import { html, nothing, type TemplateResult } from 'lit';
import type { Report } from '../../core/report.ts';
import { type AddressOf, labLink } from '../../ui/shell/lab-link.ts';
import { type CheckContext, consequence, formatCount, mainRun, playButton, violations } from './findings.ts';
import { hasEffect, stepIn, whole } from './links.ts';

function summary(report: Report, context: CheckContext, link: string): { tone: string; headline: string; detail: string } {
  const { words, sideEffect } = context;
  const twice = sideEffect ? words.happensTwice(sideEffect) : words.chargedTwice;
  const { length } = violations(report);
  const states = formatCount(report.states);
  const duplicate = violations(report).find(({ name }) => name === 'success_is_known')?.run;
  if (duplicate && hasEffect(link) && stepIn(link, duplicate) === duplicate.actions.length) {
    return { tone: 'held', headline: twice, detail: sideEffect ? consequence(report, context) : words.chargedWhy };
  }
  if (length > 0) return { tone: 'held', headline: words.breaks(length), detail: consequence(report, context) };
  if (context.isDuplicated) return { tone: 'held', headline: twice, detail: words.outOfScope };
  if (report.ended !== 'done') return { tone: '', headline: words.holdsSoFar(states), detail: '' };
  if (report.gates.some(({ off }) => off)) return { tone: 'good', headline: words.stillHolds, detail: consequence(report, context) };
  return { tone: 'good', headline: words.holds(states), detail: '' };
}

/** `link` is the step that the diagram shows. */
export function caption(context: CheckContext, link: string, way: AddressOf): unknown {
  const { search, text, words } = context;
  const { report, progress, problem } = search;
  if (progress || problem === 'stopped') {
    const bar =
      progress &&
      html`<span>${words.running(formatCount(progress.states), progress.depth)}</span>
        <progress aria-label=${words.checking} max=${progress.states} value=${progress.states - progress.frontier}></progress>`;
    return html`${bar}<button @click=${progress ? search.stop : search.restart}>${progress ? words.stop : words.again}</button>`;
  }
  if (!report) return nothing;
  const run = mainRun(report);
  if (context.isDuplicated && !run) return words.needsIdempotency;
  if (context.offersDemo) return words.demoLead;
  if (!run) return report.ended === 'done' ? words.verified : nothing;
  const title = violations(report).length > 0 ? words.counterexample : words.example;
  const step = stepIn(link, run);
  if (step === undefined) return html`<span>${title}</span>${playButton(run, context)}`;
  // A phone has room for only one of the two, and the sentence has the step too.
  const beside = way
    ? labLink('lifecycle', text.lab.views.lifecycle, whole(link), way)
    : html`<progress aria-hidden="true" max=${run.actions.length} value=${step}></progress>`;
  return html`<span>${title}: ${words.step(step, run.actions.length)}</span>${beside}`;
}

export function verdict(context: CheckContext, link: string): TemplateResult {
  const { search, words } = context;
  const { tone, headline, detail } = search.report
    ? summary(search.report, context, link)
    : { tone: '', headline: words[search.problem ?? 'checking'], detail: '' };
  return html`<p class=${tone} role="status" aria-label=${words.result}><b>${headline}</b>${detail && ` ${detail}`}</p>`;
}
