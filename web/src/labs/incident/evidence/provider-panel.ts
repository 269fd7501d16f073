// What the provider states and has recorded, beside when the selected messages failed. The learner draws the conclusion.
import { html, nothing, type TemplateResult } from 'lit';
import type { Selection } from '../../../core/types/incident.ts';
import { keyHours } from '../context.ts';
import { withCode } from '../meaning.ts';
import { block, offer, openGroup, type PanelContext, rowTable } from './parts.ts';

const fact = (name: string, value: string, kind: 'theirs' | 'ours'): TemplateResult =>
  html`<div class=${kind}><dt>${name}</dt><dd>${value}</dd></div>`;

function facts(context: PanelContext): TemplateResult {
  const { provider, brief, selection } = context.screen;
  const { provider: words, duration } = context.words;
  const message = selection?.message;
  const hours = keyHours(context.screen);
  // The times are those of the first failure, not of the error that the redrive gave.
  const failed = openGroup(context)?.has_failed_again ? words.firstFailed : words.failed;
  return html`<dl class="facts">
    ${fact(words.report, provider.report_cutoff ? words.coverage(provider.report_cutoff, brief.account) : words.notRequested, 'theirs')}
    ${selection ? fact(failed, words.period(selection.first_failure, selection.last_failure), 'ours') : nothing}
    ${hours ? fact(words.keys, words.retention(hours), 'theirs') : nothing}
    ${hours && message ? fact(words.age(message.operation_id), duration(message.age), 'ours') : nothing}
  </dl>`;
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
  return html`${facts(context)}
    ${provider.has_lookup_failed ? html`<p class="problem">${words.lookupFailed}</p>` : nothing}
    ${selection && (hasReport || selection.with_provider_row > 0) ? rows(context, selection) : nothing}
    ${hasReport ? nothing : offer(context, words, 'provider')}
    ${hasReport && !isComplete ? limits : nothing}
    <p><b>${words.rateLimit(provider.rate_limit)}</b> <span class="soft">${words.outage(provider.outage_from, provider.outage_until)}</span></p>`;
}
