// What the provider states and has recorded, beside when the selected messages failed. The learner draws the conclusion.
import { html, nothing, type TemplateResult } from 'lit';
import type { Selection } from '../../../core/types/incident.ts';
import { keyHours } from '../context.ts';
import { withCode } from '../meaning.ts';
import { timeBar } from '../time-bar.ts';
import { block, offer, openGroup, type PanelContext, rowTable } from './parts.ts';

const fact = (name: string, value: string, kind: 'theirs' | 'ours'): TemplateResult =>
  html`<div class=${kind}><dt>${name}</dt><dd>${value}</dd></div>`;

function coverage(context: PanelContext): TemplateResult {
  const { screen } = context;
  const { provider, brief, selection } = screen;
  const words = context.words.provider;
  const cutoff = provider.report_cutoff;
  const report = { cutoff, label: cutoff ? words.coverage(cutoff, brief.account) : words.notRequested };
  if (!selection) return timeBar(screen, { calls: undefined, report });
  // The times are those of the first failure, not of the error that the redrive gave.
  const failed = openGroup(context)?.has_failed_again ? words.firstFailed : words.failed;
  const { first_failure: first, last_failure: last } = selection;
  return timeBar(screen, { calls: { first, last, label: html`${failed} <b>${words.period(first, last)}</b>` }, report });
}

function keyFacts({ screen, words: { provider: words, duration } }: PanelContext): unknown {
  const message = screen.selection?.message;
  const hours = keyHours(screen);
  if (!hours) return nothing;
  return html`<dl class="facts">
    ${fact(words.keys, words.retention(hours), 'theirs')}
    ${message ? fact(words.age(message.operation_id), duration(message.age), 'ours') : nothing}
  </dl>`;
}

/** After a redrive has timed out, "now recovered" would mislead. */
function health({ screen: { provider, failed_rate }, words: { provider: words } }: PanelContext): TemplateResult {
  return failed_rate
    ? html`<span class="problem">${words.failedRate(failed_rate)}</span>`
    : html`<span class="soft">${words.outage(provider.outage_from, provider.outage_until)}</span>`;
}

function rows(context: PanelContext, { provider_rows, with_provider_row, operations }: Selection): TemplateResult {
  const { screen, language, words } = context;
  const status = (code: string): unknown => withCode(code, language);
  const missing = operations - with_provider_row;
  const showing = provider_rows.length < with_provider_row ? words.provider.showing(provider_rows.length, with_provider_row) : nothing;
  return html`<p>${missing > 0 ? words.provider.withoutRow(missing, operations) : nothing} ${showing} ${screen.brief.can_resume ? words.provider.lastWrite : nothing}</p>
    ${provider_rows.length > 0 ? block(words.provider.rows, rowTable(provider_rows, status, context)) : nothing}`;
}

export function providerPanel(context: PanelContext): TemplateResult {
  const { provider, brief, selection } = context.screen;
  const words = context.words.provider;
  const hasReport = provider.report_cutoff !== null;
  const contents = provider.report_lists_failures ? words.listsAll : words.listsExecuted;
  // These sentences tell what a missing row means.
  const limits = html`<p>${contents}</p>${brief.account ? html`<p>${words.lookupScope}</p>` : nothing}`;
  const isComplete = selection && selection.with_provider_row === selection.operations;
  return html`<div class="coverage">${coverage(context)}${keyFacts(context)}</div>
    ${provider.has_lookup_failed ? html`<p class="problem">${words.lookupFailed}</p>` : nothing}
    ${selection && (hasReport || selection.with_provider_row > 0) ? rows(context, selection) : nothing}
    ${hasReport ? nothing : offer(context, words, 'provider')}
    ${hasReport && !isComplete ? limits : nothing}
    <p><b>${words.rateLimit(provider.rate_limit)}</b> ${health(context)}</p>`;
}
