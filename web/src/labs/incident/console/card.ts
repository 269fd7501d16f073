// The open group's card in the console. A source that is unread is a button, and one that was read opens in full from its line.
import { html, nothing, type TemplateResult } from 'lit';
import type { Action } from '../../../core/types/incident.ts';
import { fact, groupCard } from '../card/card.ts';
import { databaseFact, deadlineFact, failedLookupFact, keyFact } from '../card/facts.ts';
import { cardTexts } from '../card/words.en.ts';
import { hasTranscripts } from '../context.ts';
import { failedMessage } from '../evidence/message-panel.ts';
import { type ConsoleContext, type EvidenceName, openGroupOf } from './context.ts';

type Reading = Extract<Action, { type: 'read_logs' | 'read_deploys' | 'read_database' | 'request_report' }>['type'];

const opener = (name: EvidenceName, label: string, { openDialog }: ConsoleContext): TemplateResult =>
  html`<button class="link opener" data-open=${name} aria-haspopup="dialog" @click=${() => openDialog(name)}>${label}</button>`;

function unread(type: Reading, label: string, minutes: number, { words, act, openDialog }: ConsoleContext): TemplateResult {
  const read = (): void => {
    act({ type });
    if (type === 'read_deploys') openDialog('deploys');
  };
  return html`<button class="unread" data-action=${type} @click=${read}>${label} <small>(${words.minutes(minutes)})</small></button>`;
}

/** After a redrive has timed out, "recovered" would mislead. */
function statusFact({ evidence: { provider, failed_rate }, language }: ConsoleContext): TemplateResult {
  const words = cardTexts[language];
  const health = failed_rate ? html`<b class="problem">${words.failedRate(failed_rate)}</b>` : words.recovered(provider.outage_until);
  return fact('status', words.status, html`${health} <small>${words.rateLimit(provider.rate_limit)}</small>`);
}

function unreadSources(context: ConsoleContext): unknown[] {
  const { has_logs, has_database, deploys, provider, durations } = context.evidence;
  const { read } = cardTexts[context.language];
  return [
    has_logs ? nothing : unread('read_logs', hasTranscripts(context.evidence) ? read.transcripts : read.logs, durations.logs, context),
    provider.report_cutoff ? nothing : unread('request_report', read.report, durations.report, context),
    has_database ? nothing : unread('read_database', read.database, durations.database, context),
    deploys ? nothing : unread('read_deploys', read.deploys, durations.deploys, context),
  ];
}

/** The deploys are about no group, so they open even if none is left. */
function openers(context: ConsoleContext): TemplateResult {
  const { selection, deploys } = context.evidence;
  const words = cardTexts[context.language];
  const message = selection ? opener('message', words.message(selection.message.operation_id), context) : nothing;
  return html`<p class="fact">${message}${deploys ? opener('deploys', words.deploys, context) : nothing}</p>`;
}

export function consoleCard(context: ConsoleContext): TemplateResult {
  const { evidence, language } = context;
  const { card, selection } = evidence;
  const words = cardTexts[language];
  if (!card || !selection)
    return html`<div class="group-card"><div class="facts"><p>${words.noGroup}</p>${unreadSources(context)}${openers(context)}</div></div>`;
  const group = openGroupOf(evidence);
  const isAgent = hasTranscripts(evidence);
  const facts = [
    failedLookupFact(context),
    unreadSources(context),
    databaseFact(group, card, context, opener('database', words.database, context)),
    deadlineFact(group, context),
    statusFact(context),
    openers(context),
  ];
  const hasRows = selection.provider_rows.length > 0;
  return html`${failedMessage(selection, context)}${groupCard(card, context, {
    logTitle: opener('log', isAgent ? words.transcript : words.log, context),
    callFact: keyFact(card, context),
    reportTitle: hasRows && !card.lookup ? opener('rows', words.report, context) : undefined,
    lookupTitle: opener('rows', words.lookup, context),
    facts,
  })}`;
}
