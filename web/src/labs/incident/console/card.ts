// The open group's card in the console. A source that is unread is a button, and one that was read opens in full from its line.
import { html, nothing, type TemplateResult } from 'lit';
import type { Action, GroupCard } from '../../../core/types/incident.ts';
import { type DrillContext, type EvidenceName, hasTranscripts, keyHours, openGroupOf } from '../context.ts';
import { failedMessage } from '../evidence/message-panel.ts';
import { evidenceTexts } from '../evidence/words.en.ts';
import { meaningOf } from '../meaning.ts';
import { fact, groupCard } from './card.ts';
import { cardTexts } from './words.en.ts';

type Reading = Extract<Action, { type: 'read_logs' | 'read_deploys' | 'read_database' | 'request_report' }>['type'];

const opener = (name: EvidenceName, label: string, { openDialog }: DrillContext): TemplateResult =>
  html`<button class="link opener" data-open=${name} aria-haspopup="dialog" @click=${() => openDialog(name)}>${label}</button>`;

function unread(type: Reading, label: string, minutes: number, { words, act, openDialog }: DrillContext): TemplateResult {
  const read = (): void => {
    act({ type });
    if (type === 'read_deploys') openDialog('deploys');
  };
  return html`<button class="unread" data-action=${type} @click=${read}>${label} <small>(${words.minutes(minutes)})</small></button>`;
}

function keyFact({ attempt }: GroupCard, { screen, language }: DrillContext): unknown {
  const hours = keyHours(screen);
  if (!hours || !attempt?.calls) return nothing;
  const words = cardTexts[language];
  const { has_key, age } = attempt.calls;
  const content = has_key
    ? html`<b>${words.keySent(evidenceTexts[language].duration(age))}</b> ${words.keyKept(hours)}`
    : html`<b>${words.noKey}</b>`;
  return fact('key', words.key, content);
}

function databaseFact(context: DrillContext): unknown {
  const { evidence, language } = context;
  const words = cardTexts[language];
  if (!evidence.has_database) return nothing;
  const status = meaningOf(openGroupOf(evidence)?.database_text ?? '', language, evidence.card?.message_type);
  return fact('database', opener('database', words.database, context), html`<b>${status.replaceAll('_', ' ')}</b>`);
}

function deadlineFact({ evidence, words, language }: DrillContext): unknown {
  const { deadline } = cardTexts[language];
  const { expires_in, expired } = openGroupOf(evidence) ?? {};
  if (expired) return fact('deadline', deadline, html`<b class="problem">${words.table.expired(expired)}</b>`);
  return expires_in ? fact('deadline', deadline, html`<b class="problem">${words.table.expiresIn(expires_in)}</b>`) : nothing;
}

/** After a redrive has timed out, "recovered" would mislead. */
function statusFact({ evidence: { provider, failed_rate }, language }: DrillContext): TemplateResult {
  const words = cardTexts[language];
  const health = failed_rate ? html`<b class="problem">${words.failedRate(failed_rate)}</b>` : words.recovered(provider.outage_until);
  return fact('status', words.status, html`${health} <small>${words.rateLimit(provider.rate_limit)}</small>`);
}

function unreadSources(context: DrillContext): unknown[] {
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
function openers(context: DrillContext): TemplateResult {
  const { selection, deploys } = context.evidence;
  const words = cardTexts[context.language];
  const message = selection ? opener('message', words.message(selection.message.operation_id), context) : nothing;
  return html`<p class="fact">${message}${deploys ? opener('deploys', words.deploys, context) : nothing}</p>`;
}

export function consoleCard(context: DrillContext): TemplateResult {
  const { evidence, language } = context;
  const { card, selection, provider } = evidence;
  const words = cardTexts[language];
  if (!card || !selection)
    return html`<div class="group-card"><div class="facts"><p>${words.noGroup}</p>${unreadSources(context)}${openers(context)}</div></div>`;
  const isAgent = hasTranscripts(evidence);
  const facts = [
    provider.has_lookup_failed ? fact('lookup', words.lookup, html`<b class="problem">${words.lookupFailed}</b>`) : nothing,
    unreadSources(context),
    databaseFact(context),
    deadlineFact(context),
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
